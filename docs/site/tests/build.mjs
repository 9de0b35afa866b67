// Builds a copy of the site with mistakes in its pages.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));

function buildWith(context, page, text) {
  const copy = mkdtempSync(join(tmpdir(), "rf-site-"));
  context.after(() => rmSync(copy, { recursive: true }));
  for (const name of readdirSync(ROOT)) {
    if (name !== "docs" && name !== "target") symlinkSync(join(ROOT, name), join(copy, name));
  }
  cpSync(join(ROOT, "docs"), join(copy, "docs"), { recursive: true, filter: (path) => !path.endsWith("node_modules") });
  writeFileSync(join(copy, "docs", page), text, { flag: "a" });
  const withoutRust = { ...process.env, RUSTC: "false" };
  return { copy, ...spawnSync(join(copy, "docs/site/build"), { encoding: "utf8", env: withoutRust }) };
}

test("without the WebAssembly target, the site is built without the playground and says so", (context) => {
  const { copy, status, stderr } = buildWith(context, "faq.md", "");
  assert.match(stderr, /without the playground, which needs the Rust target wasm32-unknown-unknown/);
  assert.equal(status, 0);
  const read = (path) => readFileSync(join(copy, "target/site", path), "utf8");
  assert.match(read("docs/playground.html"), /This site was built without the playground/);
  assert.doesNotMatch(read("lints/wrong_type/page.html"), /Try it in the playground/);
});

test("only the page of a lint with options has a section about them", (context) => {
  const { copy } = buildWith(context, "faq.md", "");
  const page = (lint) => readFileSync(join(copy, "target/site/lints", lint, "page.html"), "utf8");
  assert.match(page("near_limit"), /id="options"/);
  assert.doesNotMatch(page("wrong_type"), /id="options"/);
});

test("a page that is not listed fails the build", (context) => {
  const { status, stderr } = buildWith(context, "new.md", "# New\n");
  assert.match(stderr, /docs\/new.md is not on the site/);
  assert.equal(status, 1);
});

test("only broken links and foreign resources fail the build", (context) => {
  const good = "[a](../README.md) [a](#faq) [a](../lints/wrong_type/page.md#why) [a](../deny.toml) [a](../src/)";
  const bad = "[a](gone.md) [a](terraform.md#gone) [a](#gone) [a](../..) ![a](https://example.com/a.png)";
  const { copy, status, stderr } = buildWith(context, "faq.md", `\n${good} ${bad}\n\n~~~rust\nfn main() {}\n~~~\n`);
  assert.deepEqual([...new Set(stderr.match(/(?<=^docs\/faq.html: ).*/gm))], [
    "broken link: gone.html",
    "broken link: terraform.html#gone",
    "broken link: #gone",
    "broken link: ../..",
    "resource on another host: https://example.com/a.png",
  ]);
  assert.equal(status, 1);
  const read = (path) => readFileSync(join(copy, path), "utf8");
  assert.match(read("target/site/docs/faq.html"), /href="..\/deny.toml.txt"/);
  assert.doesNotMatch(read("target/site/docs/faq.html"), /class="playground"/);
  assert.equal(read("target/site/deny.toml.txt"), read("deny.toml"));
});
