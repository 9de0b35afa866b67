"use strict";

const { execFile } = require("node:child_process");
const { promisify } = require("node:util");
const vscode = require("vscode");
const { LanguageClient } = require("vscode-languageclient/node");
const { properties } = require("./package.json").contributes.configuration;

const FILES = [
  { scheme: "file", pattern: "**/*.{hcl,nomad,rf,tf,tfvars,tofu}" },
  { scheme: "file", pattern: "**/*.{hcl,pkr*,rf,tf*,tofu*}.json" },
  { scheme: "file", pattern: "**/docker-bake*.json" },
  // Other names that the user associates with HCL.
  { scheme: "file", language: "hcl" },
];

const MARKDOWN = { scheme: "file", pattern: "**/*.{md,markdown}" };

// On Windows, programs are first searched in the working directory. This must not be the workspace.
const WORKING_DIRECTORY = __dirname;

/** The output channel of all servers. */
let log;
/** The client of the running server. */
let client;
/** Settles after all starts and stops that were requested, so that they never overlap. */
let idle = Promise.resolve();

/** Returns the path and the arguments of the program, and the initialization options of the server. */
function settings() {
  const { path, arguments: others, markdown, ...options } = vscode.workspace.getConfiguration().get("rf");
  // Defaults are not sent, since a server of another version may not know all options.
  const changed = Object.entries(options).filter(([name, value]) => value !== properties[`rf.${name}`]?.default);
  return { path, others, markdown, options: Object.fromEntries(changed) };
}

/** Runs the program and returns its output. */
async function run(...args) {
  const options = { cwd: WORKING_DIRECTORY, timeout: 10_000 };
  const { stdout } = await promisify(execFile)(settings().path, args, options);
  return stdout.trim();
}

/** Shows why the program cannot be used, and offers to correct the settings. */
async function reportError(error) {
  const { path } = settings();
  const message =
    error.code === "ENOENT"
      ? `${path} was not found. Install rf, or set rf.path to its location.`
      : `${path} cannot be used as a language server: ${error.message}`;
  const button = await vscode.window.showErrorMessage(message, "Open Settings", "Try Again");
  if (button === "Open Settings") {
    await vscode.commands.executeCommand("workbench.action.openSettings", "rf.path");
  } else if (button === "Try Again") {
    await restart();
  }
}

async function start() {
  try {
    // Fails if the program is missing, is another one, or is too old.
    await run("lsp", "--help");
  } catch (error) {
    // Not awaited, since a message can stay open for a long time.
    void reportError(error);
    return;
  }
  const { path, others, markdown, options } = settings();
  const server = { command: path, args: ["lsp", ...others], options: { cwd: WORKING_DIRECTORY } };
  const starting = new LanguageClient("rf", server, {
    documentSelector: markdown ? [...FILES, MARKDOWN] : FILES,
    initializationOptions: options,
    outputChannel: log,
  });
  try {
    await starting.start();
    client = starting;
  } catch {
    // The client has shown the error.
  }
}

async function stop() {
  try {
    await client?.dispose();
  } catch (error) {
    log.error(error);
  }
  client = undefined;
}

/** Starts the server with the current settings, after the running one has ended. */
function restart() {
  idle = idle.then(stop).then(start);
  return idle;
}

async function showVersion() {
  await run("--version").then((version) => vscode.window.showInformationMessage(version), reportError);
}

function activate(context) {
  log = vscode.window.createOutputChannel("rf", { log: true });
  context.subscriptions.push(
    log,
    vscode.commands.registerCommand("rf.restart", restart),
    vscode.commands.registerCommand("rf.showVersion", showVersion),
    vscode.workspace.onDidChangeConfiguration((change) => {
      if (change.affectsConfiguration("rf")) {
        void restart();
      }
    }),
  );
  return restart();
}

function deactivate() {
  idle = idle.then(stop);
  return idle;
}

module.exports = { activate, deactivate };
