// Writes the scripts, the styles and the examples of the playground to the directory with its engine, and
// adds the licenses of the bundled packages to its notices.

import { buildSync } from "esbuild";
import { appendFileSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path/posix";
import { readLints } from "../lints.mjs";
import { readExamples } from "./examples.mjs";
import { startEngine } from "./src/engine.mjs";

const directory = process.argv[2];

const { metafile } = buildSync({
  entryPoints: ["main.mjs", "worker.mjs", "style.css"].map((name) => `docs/site/playground/src/${name}`),
  outdir: directory,
  bundle: true,
  minify: true,
  format: "esm",
  metafile: true,
});

const engine = await startEngine(readFileSync(join(directory, "engine.wasm")));
const examples = readExamples(readLints(), (files) => engine({ files, action: { kind: "check" } }));
writeFileSync(join(directory, "examples.json"), JSON.stringify(examples));

const packages = Object.keys(metafile.inputs).flatMap((path) => path.match(/.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []);
for (const folder of new Set(packages.sort())) {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const files = readdirSync(folder).filter((file) => /^licen[sc]e/i.test(file));
  const texts = files.map((file) => readFileSync(join(folder, file), "utf8").trim());
  const notice = `\n${"=".repeat(80)}\n${name} ${version} (${license})\n\n${texts.join("\n\n")}\n`;
  appendFileSync(join(directory, "NOTICES.txt"), notice);
}
