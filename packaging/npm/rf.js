#!/usr/bin/env node
// Starts the program in the package for this platform, which is an optional dependency.
"use strict";

const { spawn } = require("node:child_process");

/** Exit status if the program cannot be started. 1 would mean that the files have errors. */
const NOT_STARTED = 127;

/** @type {NodeJS.Signals[]} */
const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"];

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  console.error(`error: ${message}`);
  process.exit(NOT_STARTED);
}

/** @returns {string} */
function findProgram() {
  const name = `rf-hcl-${process.platform}-${process.arch}`;
  try {
    return require.resolve(`${name}/${process.platform === "win32" ? "rf.exe" : "rf"}`);
  } catch {
    const { optionalDependencies } = require(`${__dirname}/package.json`);
    return fail(
      name in optionalDependencies
        ? `package \`${name}\` is not installed: install \`rf-hcl\` again, with its optional dependencies`
        : `there is no package for ${process.platform} on ${process.arch}: build \`rf\` with cargo`,
    );
  }
}

const child = spawn(findProgram(), process.argv.slice(2), { stdio: "inherit" });
// Editors stop the language server with a signal to this process. Windows only emulates SIGTERM.
for (const signal of SIGNALS) {
  process.on(signal, () => child.kill(process.platform === "win32" ? "SIGTERM" : signal));
}
child.on("error", (error) => fail(`cannot start \`rf\`: ${error.message}`));
child.on("exit", (status, signal) => {
  process.exitCode = status ?? 1;
  if (signal) {
    process.removeAllListeners(signal);
    process.kill(process.pid, signal);
  }
});
