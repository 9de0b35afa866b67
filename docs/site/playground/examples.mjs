// The examples of the playground: the directories in `examples/`, and one for each lint.

/** @import { Lint } from "../lints.mjs" */
/** @import { Answer, File } from "./src/protocol.mjs" */
import { readFileSync, readdirSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path/posix";
import { expand, surround } from "./surroundings.mjs";

/** @typedef {(files: File[]) => Answer} Check */

const CONFIG = "rf-lint.toml";
const EMPTY_CONFIG = '[fmt]\n# canonical = true\n\n[lints]\n# Levels are "allow", "warn" and "deny".\n# pedantic = "warn"\n';

/** The titles of the directories in `examples/`, in the order of the menu. */
export const TITLES = {
  hcl: "Plain HCL",
  schema: "Plain HCL with a schema",
  terraform: "Terraform and OpenTofu",
  terragrunt: "Terragrunt",
  nomad: "Nomad",
  packer: "Packer",
  bake: "Docker Bake",
  rootform: "Rootform",
  "custom-lints": "Custom lints",
};

/**
 * Reads a file, or all files in a directory.
 * @param {string} path
 * @returns {File[]}
 */
function readFiles(path) {
  if (statSync(path).isFile()) return [{ name: basename(path), text: readFileSync(path, "utf8") }];
  const names = readdirSync(path, { recursive: true, encoding: "utf8" }).sort();
  const isFile = (/** @type {string} */ name) => statSync(join(path, name)).isFile();
  return names.filter(isFile).map((name) => ({ name, text: readFileSync(join(path, name), "utf8") }));
}

/**
 * Returns the fixtures of a lint whose names start with `kind`, each with the schemas that it names.
 * @param {Lint} lint
 * @param {string} kind
 * @returns {{name: string, files: File[]}[]}
 */
export function readFixtures(lint, kind) {
  const folder = dirname(lint.path);
  const entries = readdirSync(folder).sort();
  const schemas = entries.filter((name) => /\.schema\.hcl(\.json)?$/.test(name));
  return entries.filter((name) => name.startsWith(kind) && !name.endsWith(".expect")).map((name) => {
    const files = readFiles(join(folder, name));
    // The loop also visits the schemas that it adds, which can import others.
    for (const { text } of files) {
      const named = schemas.filter((schema) => text.includes(schema) && files.every((file) => file.name !== schema));
      files.push(...named.flatMap((schema) => readFiles(join(folder, schema))));
    }
    return { name, files };
  });
}

/**
 * Returns the files with a configuration at the end, in which the lint is enabled.
 * @param {File[]} files
 * @param {Lint} [lint]
 * @returns {File[]}
 */
export function withConfig(files, lint) {
  let text = files.find(({ name }) => name === CONFIG)?.text ?? EMPTY_CONFIG;
  if (lint?.level === "allow" && !text.includes(`${lint.name} =`)) {
    const table = `[lints]\n${lint.name} = "warn"\n`;
    text = text.includes("[lints]\n") ? text.replace("[lints]\n", table) : `${text}\n${table}`;
  }
  return [...files.filter(({ name }) => name !== CONFIG), { name: CONFIG, text }];
}

/**
 * Returns the first example on a lint's page, with the schema and the files that its introduction gives it.
 * @param {Lint} lint
 */
export function codeOnPage(lint) {
  const section = lint.page.split("\n## Example\n")[1].split("\n## ")[0];
  const [first, second] = Array.from(section.matchAll(/^```\w+\n(.*?)^```/gms), ([, code]) => code);
  const sentences = section.matchAll(/^With a file `(.+?)` that contains `(.+?)`/gm);
  const mentioned = Array.from(sentences, ([, name, text]) => ({ name, text }));
  const hasSchema = section.trimStart().startsWith("With the schema");
  return hasSchema ? { code: second, schema: first, mentioned } : { code: first, mentioned };
}

/**
 * Returns the first candidate that shows the lint in its first file, with the fewest other errors, and then warnings.
 * @param {File[][]} candidates
 * @param {Lint} lint
 * @param {Check} check
 */
function bestOf(candidates, lint, check) {
  let best;
  for (const candidate of candidates) {
    const files = withConfig(candidate, lint);
    const { problems } = check(files);
    if (!problems.some((problem) => problem.lint === lint.name && problem.file === files[0].name)) continue;
    const unrelated = problems.filter((problem) => problem.lint !== lint.name);
    if (unrelated.length === 0) return files;
    const errors = unrelated.filter(({ level }) => level === "error").length;
    if (!best || (errors - best.errors || unrelated.length - best.count) < 0) best = { files, errors, count: unrelated.length };
  }
  return best?.files;
}

/**
 * Returns the example on a lint's page with the lines that it needs around it, or else one of the lint's fixtures.
 * @param {Lint} lint
 * @param {Check} check
 */
function exampleOf(lint, check) {
  const { code, schema, mentioned } = codeOnPage(lint);
  const text = expand(code);
  // Each file of a fixture gets a turn as the first.
  const fixtures = readFixtures(lint, "bad").flatMap(({ files }) =>
    files.map((first) => [first, ...files.filter((file) => file !== first)]),
  );
  const isJson = (/** @type {File[]} */ [{ name }]) => Number(name.endsWith(".json"));
  fixtures.sort((a, b) => isJson(a) - isJson(b) || JSON.stringify(a).length - JSON.stringify(b).length);
  const inFixtures = fixtures.map(([{ name }, ...others]) => [{ name, text }, ...others]);
  const surrounded = surround(text, schema).map((files) => [...files, ...mentioned]);
  const files = bestOf(surrounded, lint, check) ?? bestOf(inFixtures, lint, check) ?? bestOf(fixtures, lint, check);
  if (!files) throw new Error(`no fixture of ${lint.name} is reported in the playground`);
  return files;
}

/**
 * Returns the files of all examples by their names.
 * @param {Lint[]} lints
 * @param {Check} check
 * @returns {Record<string, File[]>}
 */
export function readExamples(lints, check) {
  const inMenu = Object.keys(TITLES).map((name) => [name, withConfig(readFiles(`docs/site/playground/examples/${name}`))]);
  const ofLints = lints.filter((lint) => lint.hasExample).map((lint) => [lint.name, exampleOf(lint, check)]);
  return Object.fromEntries([...inMenu, ...ofLints]);
}
