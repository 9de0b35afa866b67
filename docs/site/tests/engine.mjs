// Compares the WebAssembly build of the playground with the program.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { readLints } from "../lints.mjs";
import { TITLES, codeOnPage, readFixtures, withConfig } from "../playground/examples.mjs";
import { expand } from "../playground/surroundings.mjs";
import { startEngine } from "../playground/src/engine.mjs";
import { fromFragment, toFragment } from "../playground/src/link.mjs";

process.chdir(fileURLToPath(new URL("../../../", import.meta.url)));
const BUILT = "target/site/playground";
const code = readFileSync(join(BUILT, "engine.wasm"));
const examples = JSON.parse(readFileSync(join(BUILT, "examples.json"), "utf8"));
const engine = await startEngine(code);
const lints = readLints();
const check = (files) => engine({ files, action: { kind: "check" } });

/** Runs the program on the files. Returns its output and the files that it has changed. */
function runProgram(files, ...args) {
  const root = mkdtempSync(join(tmpdir(), "rf-engine-"));
  mkdirSync(join(root, ".git"));
  for (const { name, text } of files) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  // The playground treats a lone Rootform file as an excerpt, as the program does if the file is passed by name.
  const { sources } = check(files);
  const isExcerpt = sources.length === 1 && /\.rf(\.hcl|\.json)?$/.test(sources[0].name);
  const paths = isExcerpt ? [sources[0].name] : ["."];
  const { stdout } = spawnSync(process.env.RF ?? "rf", [...args, ...paths], { cwd: root, encoding: "utf8", maxBuffer: Infinity });
  const after = files.map(({ name }) => ({ name, text: readFileSync(join(root, name), "utf8") }));
  rmSync(root, { recursive: true });
  return { stdout, changes: after.filter(({ text }, index) => text !== files[index].text) };
}

/** Returns the program's problems and its notes on what was not checked, in the form of the engine. */
function checkWithProgram(files) {
  const report = JSON.parse(runProgram(files, "lint", "--format", "json").stdout);
  const omissions = report.not_checked.map(({ path, names, reason }) => {
    const place = path === "." ? "this directory" : `\`${path}\``;
    return `${place}${names.length > 0 ? ` (\`${names.join("`, `")}\`)` : ""}: ${reason}`;
  });
  const problems = report.diagnostics.map(({ path, span, level, lint, message, help, fix }) => {
    const bytes = Buffer.from(files.find(({ name }) => name === path).text);
    const [from, to] = [span.start, span.end].map(({ offset }) => bytes.subarray(0, offset).toString().length);
    const quickFix = fix && { title: fix.message, isUnsafe: fix.safety === "unsafe" };
    return { file: path, from, to, line: span.start.line, level, lint, message, help, fix: quickFix };
  });
  return { problems, omissions };
}

/** Removes the reason for a missing fix, which has a field of its own in the JSON of the program. */
function withoutReason(help) {
  return help?.replace(/(^|; )no automatic fix: .*$/, "") || null;
}

function assertSameAsProgram(name, files) {
  const sorted = (items) => items.map((item) => JSON.stringify(item)).sort();
  const answer = check(files);
  const expected = checkWithProgram(files);
  const problems = answer.problems.map((problem) => ({
    ...problem,
    // In the program's JSON, the title of a fix stands in for a missing help.
    help: withoutReason(problem.help) ?? problem.fix?.title ?? null,
    hasPage: undefined,
  }));
  assert.deepEqual(sorted(problems), sorted(expected.problems), name);
  assert.deepEqual(answer.omissions, expected.omissions, name);
  for (const [action, ...args] of [
    [{ kind: "format" }, "fmt"],
    [{ kind: "fix-all", isUnsafe: true }, "lint", "--fix", "--unsafe-fixes"],
  ]) {
    assert.deepEqual(sorted(engine({ files, action }).changes), sorted(runProgram(files, ...args).changes), name);
  }
}

test("the fixtures of all lints have the diagnostics, notes, fixes and format of the program", (context) => {
  const differences = [];
  let count = 0;
  for (const lint of lints) {
    for (const { name, files } of [...readFixtures(lint, "bad"), ...readFixtures(lint, "good")]) {
      count += 1;
      try {
        assertSameAsProgram(name, withConfig(files, lint));
      } catch (error) {
        differences.push(`${lint.name}/${name}: ${error.message}`);
      }
    }
  }
  context.diagnostic(`compared ${count} fixtures`);
  assert.ok(differences.length === 0, differences.join("\n"));
});

test("the examples of the menu have errors, and the results of the program", () => {
  for (const name of Object.keys(TITLES)) {
    assertSameAsProgram(name, examples[name]);
    assert.ok(check(examples[name]).problems.some(({ lint, level }) => lint && level === "error"), name);
  }
});

test("the example of each lint shows that lint in its first file, and can be shared", async () => {
  for (const { name } of lints.filter((lint) => lint.hasExample)) {
    const files = examples[name];
    assert.ok(check(files).problems.some(({ lint, file }) => lint === name && file === files[0].name), name);
    assert.deepEqual(await fromFragment(await toFragment(files)), files);
  }
});

test("the example of each lint has no errors of other lints", () => {
  const others = lints.filter((lint) => lint.hasExample).flatMap(({ name }) => {
    const errors = check(examples[name]).problems.filter(({ lint, level }) => level === "error" && lint !== name);
    return errors.map(({ lint }) => `${name}: ${lint}`);
  });
  // This lint is explained by the errors of the closest variant.
  assert.deepEqual(others, ["no-matching-variant: unknown-attribute"]);
});

test("the example of each lint is the code on its page, with only a few lines around it", () => {
  const lines = (text) => text.split("\n").map((line) => line.trim());
  const isOnPage = (lint) => {
    const opened = examples[lint.name].flatMap(({ text }) => lines(text));
    let next = 0;
    return lines(expand(codeOnPage(lint).code)).every((line) => line === "" || (next = opened.indexOf(line, next) + 1) > 0);
  };
  const withExample = lints.filter((lint) => lint.hasExample);
  assert.deepEqual(withExample.filter((lint) => !isOnPage(lint)).map(({ name }) => name), [
    // These pages abbreviate code that is too large to show.
    "invalid-definition",
    "nesting-too-deep",
  ]);
  for (const { name } of withExample) {
    assert.ok(examples[name].flatMap(({ text }) => lines(text)).length <= 60, name);
  }
});

test("plain HCL has the notes of the program, with and without an unlinked schema", () => {
  const plain = { name: "app.hcl", text: "port = 80\n" };
  assertSameAsProgram("alone", [plain]);
  assertSameAsProgram("with a schema", [plain, { name: "app.schema.hcl", text: "body {}\n" }]);
});

test("a single fix can change another file", () => {
  const lint = lints.find(({ name }) => name === "undeclared-identity");
  const files = withConfig(readFixtures(lint, "bad").find(({ name }) => name === "bad_dialect").files, lint);
  const { problems } = check(files);
  const changedElsewhere = problems.flatMap(({ file }, problem) => {
    return engine({ files, action: { kind: "fix", problem } }).changes.filter(({ name }) => name !== file);
  });
  assert.ok(changedElsewhere.some(({ name }) => name.endsWith("targets.rf.hcl")));
  assert.ok(changedElsewhere.every(({ name, text }) => files.find((file) => file.name === name).text !== text));
});

test("the help says why there is no fix", () => {
  const files = [{ name: "main.tf", text: 'data "example_image" "linux" {}\n' }];
  const { help } = check(files).problems.find(({ lint }) => lint === "unused-definition");
  assert.match(help, /^use it or remove it; no automatic fix: this data source/);
});

test("positions are right after a byte order mark, wide characters and CRLF", () => {
  const text = '\uFEFF# é\r\noutput "a" {\r\n  value = ["😀語", var.missing]\r\n}\r\n';
  const files = [{ name: "main.tf", text }];
  assertSameAsProgram("wide", files);
  const { from, to, line } = check(files).problems.find(({ lint }) => lint === "unknown-symbol");
  assert.deepEqual([text.slice(from, to), line], ["var.missing", 3]);
});

test("an error in the configuration is a problem of that file, and nothing else is checked", () => {
  const text = '[lints]\nwrong-typ = "allow"\n';
  const { problems, sources, omissions } = check([{ name: "a.hcl", text: "a =" }, { name: "rf-lint.toml", text }]);
  assert.deepEqual(problems.map(({ file, from, to }) => [file, text.slice(from, to)]), [["rf-lint.toml", "wrong-typ"]]);
  assert.deepEqual([sources, omissions], [[], ["all files: the configuration has errors"]]);
});

test("deep nesting does not overflow the stack", () => {
  for (const depth of [50, 100, 250, 1000, 100_000]) {
    for (const [open, close] of [["[", "]"], ["upper(", ")"], ['"${', '}"'], ["{ a = ", " }"]]) {
      const text = `output "a" {\n  value = ${open.repeat(depth)}var.missing${close.repeat(depth)}\n}\n`;
      assertSameAsProgram(`${depth} times ${open}`, [{ name: "main.tf", text }]);
    }
  }
});

test("a panic becomes an error with its message", async () => {
  const doomed = await startEngine(code);
  assert.throws(() => doomed({ files: [], action: { kind: "unknown" } }), /panicked at .*unknown variant/s);
});

test("the download has at most 6.6 MB, even with the data of the providers", (context) => {
  const sizes = readdirSync(BUILT).map((name) => gzipSync(readFileSync(join(BUILT, name))).length);
  const total = sizes.reduce((sum, size) => sum + size);
  context.diagnostic(`${total} bytes with gzip`);
  assert.ok(total <= 6_600_000);
});
