// Uses the playground in headless Firefox, which is FIREFOX or Debian's `firefox-esr` on PATH. Puppeteer drives it,
// because Playwright only supports its own patched build.

import assert from "node:assert/strict";
import { execSync } from "node:child_process";
import { test } from "node:test";
import { launch } from "puppeteer-core";
import { base } from "../server.mjs";

test("in Firefox, a mistake is typed, fixed, and shared", async (context) => {
  const executablePath = process.env.FIREFOX ?? execSync("command -v firefox-esr", { encoding: "utf8" }).trim();
  const browser = await launch({ browser: "firefox", executablePath, defaultViewport: { width: 1280, height: 800 } });
  context.after(() => browser.close());
  const errors = [];
  const open = async (address) => {
    const page = await browser.newPage();
    page.on("pageerror", (error) => errors.push(error.message));
    await page.goto(address);
    await page.waitForSelector("[aria-busy=false] ::-p-text(Checked 3 files)");
    return page;
  };

  const page = await open(`${base}docs/playground.html?example=terraform`);
  await page.click(".cm-content");
  await page.keyboard.down("Control");
  await page.keyboard.press("a");
  await page.keyboard.up("Control");
  await page.keyboard.type('output "here" { value = path.rot }');
  await page.locator('[aria-busy=false] li > button ::-p-text("root")').click();
  await page.waitForSelector('.cm-line::-p-text("path.root")');
  await page.click("#playground-share");
  await page.waitForSelector("[role=alert]::-p-text(The link is)");

  // Another tab has its own storage, so the files can only come from the link.
  const recipient = await open(await page.evaluate("location.href"));
  const text = await recipient.$eval(".cm-content", ({ textContent }) => textContent);
  assert.equal(text, 'output "here" { value = path.root }');
  assert.deepEqual(errors, []);
});
