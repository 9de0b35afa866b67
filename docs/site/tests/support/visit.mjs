import assert from "node:assert/strict";
import { after, test } from "node:test";
import { browser } from "../../chromium.mjs";
import { base } from "../../server.mjs";

after(() => browser.close());

/** Adds a test that also fails on errors in scripts, missing files and requests that leave the site. */
export function visit(name, path, check, options = {}) {
  test(name, async () => {
    const page = await browser.newPage(options);
    const problems = [];
    page.on("pageerror", (error) => problems.push(error.message));
    page.on("response", (response) => response.ok() || problems.push(response.url()));
    await page.context().route((url) => !url.href.startsWith(base), (route) => {
      problems.push(route.request().url());
      return route.abort();
    });
    await page.goto(base + path);
    await check(page);
    await page.close();
    assert.deepEqual(problems, []);
  });
}
