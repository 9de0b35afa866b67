// Uses the built site in headless Chromium, which is CHROMIUM or `chromium` on PATH.

import assert from "node:assert/strict";
import { execSync } from "node:child_process";
import { once } from "node:events";
import { readFile, readdir } from "node:fs/promises";
import { createServer } from "node:http";
import { extname } from "node:path";
import { after, test } from "node:test";
import { chromium } from "playwright-core";

const ROOT = new URL("../../../", import.meta.url);
const TYPES = { ".html": "text/html", ".css": "text/css", ".js": "text/javascript" };
const LIST = "docs/lints.html";
const total = (await readdir(new URL("lints", ROOT))).filter((name) => !extname(name)).length;

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? execSync("command -v chromium", { encoding: "utf8" }).trim(),
  args: ["--disable-gpu", "--disable-quic", "--disable-background-networking", "--disable-component-update", "--disable-sync"],
});
const server = createServer((request, response) => {
  const path = new URL(request.url, base).pathname;
  readFile(new URL(`target${path}`, ROOT)).then(
    (body) => response.writeHead(200, { "content-type": TYPES[extname(path)] ?? "text/plain" }).end(body),
    () => response.writeHead(404).end(),
  );
});
await once(server.listen(0, "127.0.0.1").unref(), "listening");
const base = `http://127.0.0.1:${server.address().port}/site/`;
after(() => browser.close());

/** Adds a test that also fails on errors in scripts, missing files and requests that leave the site. */
function visit(name, path, check, options = {}) {
  test(name, async () => {
    const page = await browser.newPage(options);
    const problems = [];
    page.on("pageerror", (error) => problems.push(error.message));
    page.on("response", (response) => response.ok() || problems.push(response.url()));
    await page.route((url) => !url.href.startsWith(base), (route) => {
      problems.push(route.request().url());
      return route.abort();
    });
    await page.goto(base + path);
    await check(page);
    await page.close();
    assert.deepEqual(problems, []);
  });
}

const shown = (page) => page.locator("#lint-list a:visible").allTextContents();

visit("the search finds names, descriptions and codes", LIST, async (page) => {
  for (const [query, name] of [
    ["Double_Negation", "double-negation"],
    [" heredocs  crlf", "mixed-line-endings"],
    ["DIALECT_RESERVED", "reserved-owner"],
    ["!(a == b)", "negated-comparison"],
  ]) {
    await page.getByLabel("Search lints").fill(query);
    assert.deepEqual(await shown(page), [name]);
    assert.equal(await page.getByRole("status").textContent(), `1 of ${total} lints`);
  }
});

visit("each filter narrows the list, and the URL restores it", LIST, async (page) => {
  for (const [label, value, removed] of [
    ["Language", "Nomad", "legacy-lookup"],
    ["Group", "deprecated", "unknown-function"],
    ["Fix", "safe", "deprecated-attribute"],
  ]) {
    assert.ok((await shown(page)).includes(removed), removed);
    await page.getByLabel(label, { exact: true }).selectOption({ label: value });
    assert.ok(!(await shown(page)).includes(removed), removed);
  }
  assert.equal(new URL(page.url()).search, "?language=nomad&group=deprecated&fix=safe");
  await page.reload();
  await page.locator("#lint-list a:visible").click();
  await page.getByRole("heading", { name: "legacy-index" }).waitFor();
  await page.goBack();
  assert.deepEqual(await shown(page), ["legacy-index"]);
});

visit("each tool has the lints that its test cases expect", LIST, async (page) => {
  for (const tool of ["nomad", "packer", "bake", "terragrunt"]) {
    await page.getByLabel("Language", { exact: true }).selectOption(tool);
    const listed = await shown(page);
    const cases = await readFile(new URL(`tests/it/tools/${tool}.txt`, ROOT), "utf8");
    for (const name of cases.match(/(?<=^\w+ )[a-z-]+/gm)) {
      assert.ok(listed.includes(name), `add ${tool} to the languages of ${name}`);
    }
  }
});

visit("an empty result is explained and can be cleared", `${LIST}?q=zzz&fix=none&group=zzz`, async (page) => {
  assert.equal(await page.locator("#group :checked").textContent(), "any");
  assert.deepEqual(await shown(page), []);
  assert.ok(await page.getByText("No lints match").isVisible());
  await page.getByRole("button", { name: "Clear" }).click();
  assert.equal((await shown(page)).length, total);
  assert.ok(await page.getByText("No lints match").isHidden());
  assert.equal(page.url(), base + LIST);
});

visit("the keyboard reaches the filters and the results", LIST, async (page) => {
  await page.getByLabel("Search lints").pressSequentially("slash");
  for (const key of ["ArrowLeft", "Enter", "Tab", "Tab", "Tab", "s", "Tab", "Tab"]) await page.keyboard.press(key);
  assert.equal(new URL(page.url()).search, "?q=slash&fix=safe");
  await page.keyboard.press("Enter");
  await page.locator(".language-hcl .hljs-comment", { hasText: "//" }).waitFor();
});

visit("the list is complete without JavaScript", LIST, async (page) => {
  assert.equal((await shown(page)).length, total);
  assert.ok(await page.getByLabel("Search lints").isHidden());
}, { javaScriptEnabled: false });

visit("the search of the whole site finds the manual", "index.html?search=neovim", async (page) => {
  await page.getByRole("link", { name: "Editors » Neovim" }).click();
  await page.getByRole("heading", { name: "Neovim" }).waitFor();
});

for (const path of [LIST, "SECURITY.html", "docs/providers.html"]) {
  visit(`${path} fits a narrow screen`, path, async (page) => {
    assert.equal(await page.locator("main").evaluate((main) => main.scrollWidth - main.clientWidth), 0);
  }, { viewport: { width: 400, height: 800 } });
}
