// Uses the pages of the built site in headless Chromium.

import assert from "node:assert/strict";
import { readFile, readdir } from "node:fs/promises";
import { extname } from "node:path";
import { ROOT, base } from "../server.mjs";
import { visit } from "./support/visit.mjs";

const LIST = "docs/lints.html";
const total = (await readdir(new URL("lints", ROOT))).filter((name) => !extname(name)).length;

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
    ["Language", "Terragrunt", "legacy-lookup"],
    ["Group", "deprecated", "unknown-function"],
    ["Fix", "safe", "unlabeled-include"],
  ]) {
    assert.ok((await shown(page)).includes(removed), removed);
    await page.getByLabel(label, { exact: true }).selectOption({ label: value });
    assert.ok(!(await shown(page)).includes(removed), removed);
  }
  assert.equal(new URL(page.url()).search, "?language=terragrunt&group=deprecated&fix=safe");
  await page.reload();
  await page.locator("#lint-list a:visible").last().click();
  await page.getByRole("heading", { name: "legacy-index" }).waitFor();
  await page.goBack();
  assert.deepEqual(await shown(page), ["deprecated-attribute", "legacy-index"]);
});

visit("each tool has the lints that its test cases expect", LIST, async (page) => {
  for (const tool of ["nomad", "packer", "bake", "terragrunt"]) {
    await page.getByLabel("Language", { exact: true }).selectOption(tool);
    const listed = await shown(page);
    const path = tool === "terragrunt" ? "terragrunt/units.md" : `tools/${tool}.md`;
    const cases = await readFile(new URL(`tests/cases/${path}`, ROOT), "utf8");
    for (const name of cases.match(/(?<=# (error|warning)\[)[a-z-]+/g)) {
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
  await page.getByLabel("Search lints").pressSequentially("slash-comment");
  for (const key of ["ArrowLeft", "Enter", "Tab", "Tab", "Tab", "s", "Tab", "Tab"]) await page.keyboard.press(key);
  assert.equal(new URL(page.url()).search, "?q=slash-comment&fix=safe");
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

for (const query of ["CI", "check formatting"]) {
  visit(`a search for "${query}" has the CI page among its first results`, `index.html?search=${query}`, async (page) => {
    const results = page.locator("#mdbook-searchresults a");
    await results.first().waitFor();
    assert.match((await results.allTextContents()).slice(0, 5).join(), /Continuous integration/);
  });
}

visit("the front page links to a list of all pages", "index.html", async (page) => {
  await page.locator("main").getByRole("link", { name: "all pages" }).click();
  await page.locator("main").getByRole("link", { name: "Playground" }).click();
  await page.getByRole("heading", { name: "Playground" }).waitFor();
});

for (const width of [1280, 400]) {
  visit(`the table of the canonical form fits its column, ${width} pixels wide`, "docs/formatter.html", async (page) => {
    const overflow = (wrapper) => wrapper.scrollWidth - wrapper.clientWidth;
    assert.equal(await page.locator(".table-wrapper", { hasText: "You write" }).evaluate(overflow), 0);
  }, { viewport: { width, height: 800 } });
}

for (const path of [LIST, "SECURITY.html", "docs/limits.html", "docs/provider-schemas.html"]) {
  visit(`${path} fits a narrow screen`, path, async (page) => {
    assert.equal(await page.locator("main").evaluate((main) => main.scrollWidth - main.clientWidth), 0);
  }, { viewport: { width: 400, height: 800 } });
}

visit("no flag breaks across lines, at any width", "docs/formatter.html", async (page) => {
  const brokenFlags = (main) => [...main.querySelectorAll(":not(pre) > code")].flatMap((code) => {
    const texts = main.ownerDocument.createNodeIterator(code, main.ownerDocument.defaultView.NodeFilter.SHOW_TEXT);
    const broken = [];
    for (let text; (text = texts.nextNode()); ) {
      for (const { 0: flag, index } of text.data.matchAll(/--[a-z-]+/g)) {
        const range = main.ownerDocument.createRange();
        range.setStart(text, index);
        range.setEnd(text, index + flag.length);
        if (range.getClientRects().length > 1) broken.push(flag);
      }
    }
    return broken;
  });
  assert.ok((await page.locator("main .flag").count()) > 0);
  for (let width = 320; width <= 620; width += 10) {
    await page.setViewportSize({ width, height: 800 });
    assert.deepEqual(await page.locator("main").evaluate(brokenFlags), [], `${width} pixels wide`);
  }
});
