// Uses the playground in headless Chromium.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import { fromFragment } from "../playground/src/link.mjs";
import { ROOT, base } from "../server.mjs";
import { visit } from "./support/visit.mjs";

const PAGE = "docs/playground.html";
const linkTo = (content) => `${PAGE}#files=${deflateRawSync(JSON.stringify(content)).toString("base64url")}`;
const withMain = (text) => linkTo([{ name: "main.tf", text }]);

const button = (page, name) => page.locator("main").getByRole("button", { name });
const editor = (page) => page.getByRole("textbox", { name: /^Text of/ });
const shownText = async (page) => (await page.locator(".cm-line").allTextContents()).join("\n");
const tabNames = async (page) => (await page.getByRole("tab").allTextContents()).map((tab) => tab.split(" ")[0]);
const expectStatus = (page, text) => page.locator("[aria-busy=false]").getByRole("status").getByText(text).waitFor();
const expectMessage = (page, text) => page.getByRole("alert").getByText(text).waitFor();

async function typeAtEnd(page, text) {
  await editor(page).press("Control+End");
  await page.keyboard.type(text);
}

visit("a typed mistake is underlined and fixed, and the file is formatted", withMain(""), async (page) => {
  await expectStatus(page, "no problems found");
  await typeAtEnd(page, 'variable "region" { type = string }\noutput "where" {\nvalue=var.regoin\n}');
  await page.locator(".cm-lintRange-error", { hasText: "regoin" }).waitFor();
  await button(page, "Unsafe fix: did you mean region?").click();
  await expectStatus(page, "no problems found");
  assert.deepEqual(await page.locator("ins").allTextContents(), ["+  value = var.region"]);

  await button(page, "Format").click();
  await page.getByText("Format would change nothing").waitFor();
  assert.equal(await shownText(page), 'variable "region" { type = string }\noutput "where" {\n  value = var.region\n}');
  await page.keyboard.press("Control+z");
  assert.match(await shownText(page), /value=var.region/);
});

visit("the tooltip of a problem applies its fix", withMain('output "a" {\n  value = path.rot\n}\n'), async (page) => {
  await page.locator(".cm-lintRange-error").last().hover();
  await page.locator(".cm-tooltip").getByRole("button", { name: "did you mean root?" }).click();
  await expectStatus(page, "no problems found");
  assert.match(await shownText(page), /value = path.root\n/);
});

visit("a late answer does not overwrite what was typed since", "index.html", async (page) => {
  const download = new Promise((resolve) => page.context().route("**/engine.wasm", resolve));
  await page.goto(base + withMain("a=1"));
  await button(page, "Format").click();
  await typeAtEnd(page, "23");
  await (await download).continue();
  await expectMessage(page, "The files have changed in the meantime.");
  assert.equal(await shownText(page), "a=123");
});

visit("fix all changes every file, and applies unsafe fixes only on request", linkTo([
  { name: "a.tf", text: 'output "a" {\n  value = var.nmae\n}\n' },
  { name: "b.tf", text: 'variable "name" { type = string }\n\noutput "b" {\n  value = "${var.name}"\n}\n' },
]), async (page) => {
  await expectStatus(page, "1 error, 1 warning");
  await button(page, "Fix all").click();
  await expectStatus(page, "1 error, 0 warnings");
  await button(page, "Fix all").click();
  await expectMessage(page, "There are no safe fixes. To apply the others, check “with unsafe fixes”.");
  await page.getByLabel("with unsafe fixes").check();
  await button(page, "Fix all").click();
  await expectStatus(page, "no problems found");
  await page.keyboard.press("Control+z");
  assert.match(await shownText(page), /var.nmae/);
});

visit("fix all doesn't point to the checkbox if there's no unsafe fix either", linkTo([{ name: "a.hcl", text: "a = 1\n" }]), async (page) => {
  await button(page, "Fix all").click();
  await expectMessage(page, /^There are no fixes.$/);
});

visit("a link carries the files, and only after the `#`", `${PAGE}?example=terraform`, async (page) => {
  await expectStatus(page, "Checked 3 files");
  const requests = [];
  page.context().on("request", (request) => request.url().includes("/favicon") || requests.push(request.url()));
  await typeAtEnd(page, "# grüße 😀");
  await button(page, "Copy link").click();
  await expectMessage(page, "The link is copied.");
  assert.deepEqual(requests, []);
  const link = await page.evaluate("navigator.clipboard.readText()");
  assert.ok(link.startsWith(`${base}${PAGE}#files=`));
  const text = await shownText(page);

  await page.goto("about:blank");
  await page.goto(link);
  await expectStatus(page, "Checked 3 files");
  assert.equal(await shownText(page), text);
  assert.deepEqual(await tabNames(page), ["main.tf", "variables.tf", "versions.tf", "rf-lint.toml"]);
}, { permissions: ["clipboard-read", "clipboard-write"] });

visit("a link of the first version opens", `${PAGE}#files=i65WykvMTVWyUkrUy0jOUdJRKkmtKAFxFWwVDGPylGpjAQ`, async (page) => {
  await expectStatus(page, "Checked 1 file");
  assert.equal(await shownText(page), "a = 1\n");
});

visit("a broken or huge link gets a message and the first example", PAGE, async (page) => {
  const named = (...names) => linkTo(names.map((name) => ({ name, text: "" })));
  for (const [link, message] of [
    [withMain("a = 1\n".repeat(50)).slice(0, -5), "This link is broken."],
    [`${PAGE}#files=%%%`, "This link is broken."],
    [linkTo({ name: "a.tf" }), "This link is broken."],
    [linkTo([null]), "This link is broken."],
    [withMain(" ".repeat(100_000_000)), "at most 1 MB"],
    [named("../a.tf"), "Expected a relative path"],
    [named("a.tf", "a.tf"), "Another file is named a.tf."],
    [named("a", "a/b.tf"), "A file and a directory"],
    [named(...Array.from({ length: 51 }, (_, index) => `${index}.tf`)), "at most 50 files"],
    [`${PAGE}?example=constructor`, "does not exist"],
    [`${PAGE}?draft=elsewhere`, "aren't stored in this tab"],
  ]) {
    await page.goto("about:blank");
    await page.goto(base + link);
    await expectMessage(page, message);
    assert.match(await shownText(page), /^service "shop"/);
  }
});

const MARKUP = "<img src=x onerror=alert(1)>";
visit("markup in names, messages and diffs stays text", linkTo([
  { name: `${MARKUP}.tf`, text: `locals {\na={ "${MARKUP}" = 1, "${MARKUP}" = 2 }\n}\n` },
]), async (page) => {
  await page.locator("#playground-problems code", { hasText: MARKUP }).waitFor();
  await editor(page).press("F8");
  await page.locator(".cm-lintRange").last().hover();
  await page.locator(".cm-tooltip").waitFor();
  assert.match(await page.locator("ins").textContent(), /<img/);
  assert.equal(await page.locator("main img[src]").count(), 0);
});

/** A module of WebAssembly with a memory and the functions of the engine, of which `rf_answer` traps. */
function trappingEngine() {
  const sized = (bytes) => [bytes.length, ...bytes];
  const section = (id, entries) => [id, ...sized([entries.length, ...entries.flat()])];
  const exported = (name, kind, index) => [...sized([...Buffer.from(name)]), kind, index];
  const functions = ["rf_answer", "rf_reserve", "rf_buffer_address", "rf_buffer_length"];
  const [unreachable, constant, end] = [0x00, 0x41, 0x0b];
  const bodies = [[unreachable], [constant, 0], [constant, 0], [constant, 0xff, 0x1f]];
  return Buffer.from([
    ...[0, 0x61, 0x73, 0x6d, 1, 0, 0, 0],
    ...section(1, [[0x60, 0, 1, 0x7f]]),
    ...section(3, functions.map(() => [0])),
    ...section(5, [[0, 1]]),
    ...section(7, [exported("memory", 2, 0), ...functions.map((name, index) => exported(name, 0, index))]),
    ...section(10, bodies.map((body) => sized([0, ...body, end]))),
  ]);
}

visit("after a panic, the files stay and the worker restarts", "index.html", async (page) => {
  await page.context().route("**/engine.wasm", (route) => route.fulfill({ body: trappingEngine() }), { times: 1 });
  await page.goto(base + withMain("a = "));
  await expectMessage(page, "The engine has stopped");
  await page.getByText("Not checked: all files").waitFor();
  await typeAtEnd(page, "1");
  await expectStatus(page, "Checked 1 file");
  assert.equal(await shownText(page), "a = 1");
});

visit("the page of a lint opens its example, which links back", "lints/legacy_lookup/page.html", async (page) => {
  await page.getByRole("link", { name: "Try it in the playground" }).click();
  const link = page.locator("#playground-problems").getByRole("link", { name: "legacy-lookup" }).first();
  assert.equal(await link.evaluate(({ href }) => href), `${base}lints/legacy_lookup/page.html`);
});

visit("the link to the playground is right below the example that it opens", "index.html", async (page) => {
  // The first page has three examples, and the second starts with a schema.
  for (const folder of ["wrong_type", "no_matching_variant"]) {
    await page.goto(`${base}lints/${folder}/page.html`);
    const code = await page.locator("pre:has(+ p > a[href*='?example=']) code").textContent();
    await page.getByRole("link", { name: "Try it in the playground" }).click();
    await expectStatus(page, "Checked");
    assert.ok((await shownText(page)).includes(code), code);
  }
});

visit("edits survive an anchor, another example, Back and Reload", PAGE, async (page) => {
  await typeAtEnd(page, "# mine");
  await page.locator("h1 a").click();
  await page.getByLabel("Example").selectOption("Nomad");
  await expectMessage(page, "returns to your files");
  await page.getByLabel("Example").selectOption("Custom lints");
  await page.locator("#playground-problems").getByText("required-tags").waitFor();
  assert.equal(await page.getByRole("link", { name: "required-tags" }).count(), 0);
  await page.goBack();
  await page.locator(".cm-line", { hasText: "# mine" }).waitFor();
  await editor(page).press("Control+End");
  await page.keyboard.insertText(" too");
  await page.reload();
  await page.locator(".cm-line", { hasText: "# mine too" }).waitFor();
  await page.goto(`${base}index.html`);
  await page.goto(base + PAGE);
  await page.locator(".cm-line", { hasText: "# mine too" }).waitFor();
});

const expectLine = (page, text) => page.locator(".cm-line", { hasText: text }).waitFor();

async function chooseExample(page, title, firstFile) {
  await page.getByLabel("Example").selectOption(title);
  await page.getByRole("textbox", { name: `Text of ${firstFile}` }).waitFor();
}

async function searchSite(page) {
  await page.getByRole("button", { name: "Toggle Searchbar" }).click();
  await page.getByRole("searchbox").pressSequentially("neovim");
  return page.getByRole("link", { name: "Editors » Neovim" });
}

for (const [subject, path, typed] of [["edits", PAGE, "# mine"], ["shared files", withMain("# mine"), ""]]) {
  visit(`${subject} survive the site's search`, path, async (page) => {
    await typeAtEnd(page, typed);
    await (await searchSite(page)).click();
    await page.getByRole("heading", { name: "Neovim" }).waitFor();
    await page.goBack();
    await expectLine(page, "# mine");
    await page.reload();
    await expectLine(page, "# mine");
  });
}

async function leaveAndReturn(page) {
  const sidebar = page.getByRole("navigation", { name: "Table of contents" });
  await sidebar.getByRole("link", { name: "FAQ" }).click();
  await sidebar.getByRole("link", { name: "Playground" }).click();
  await expectStatus(page, "Checked");
}

visit("Back returns to files that were reopened through the sidebar", PAGE, async (page) => {
  await typeAtEnd(page, "# mine");
  await leaveAndReturn(page);
  await expectLine(page, "# mine");
  await chooseExample(page, "Nomad", "web.nomad.hcl");
  await expectMessage(page, "returns to your files");
  await typeAtEnd(page, "# other");
  await page.goBack();
  await expectLine(page, "# mine");
  await page.goForward();
  await expectLine(page, "# other");
});

visit("going back to a copied link doesn't displace later edits", PAGE, async (page) => {
  await typeAtEnd(page, "# first");
  await button(page, "Copy link").click();
  await expectMessage(page, "The link is");
  await leaveAndReturn(page);
  await typeAtEnd(page, " and second");
  await page.goBack();
  await page.goBack();
  await expectLine(page, /^# first$/);
  await leaveAndReturn(page);
  assert.match(await shownText(page), /# first and second$/);
});

const draftMenu = (page) => page.getByLabel("Your drafts");

visit("a menu returns to each draft after fixes in a lint's example and a shared link", PAGE, async (page) => {
  await typeAtEnd(page, "# mine");
  assert.ok(await draftMenu(page).isHidden());
  await page.goto(`${base}lints/legacy_lookup/page.html`);
  await page.getByRole("link", { name: "Try it in the playground" }).click();
  await button(page, "Fix all").click();
  await page.waitForURL(/draft=/);
  const fixedExample = await shownText(page);
  await page.goto(base + withMain('output "shared" {\n  value = "${path.root}"\n}\n'));
  await button(page, "Fix all").click();
  await expectLine(page, "value = path.root");
  await leaveAndReturn(page);

  await draftMenu(page).selectOption("Your draft 1");
  await expectLine(page, "# mine");
  await draftMenu(page).selectOption("Your draft 2");
  await leaveAndReturn(page);
  assert.equal(await shownText(page), fixedExample);
});

visit("without a draft, the sidebar returns to a shared link", withMain("# shared"), async (page) => {
  await expectLine(page, "# shared");
  await leaveAndReturn(page);
  assert.equal(await shownText(page), "# shared");
});

visit("a draft from before the list of drafts opens, and joins the menu", "index.html", async (page) => {
  await page.evaluate(`sessionStorage["rf-playground-last-draft"] = "old";
    sessionStorage["rf-playground-old"] = '[{"name":"main.tf","text":"# old"}]';`);
  await page.goto(base + withMain("# shared"));
  await typeAtEnd(page, " and edited");
  await draftMenu(page).selectOption("Your draft 1");
  await expectLine(page, "# old");
});

visit("an example that was chosen after a click on the heading keeps its edits", PAGE, async (page) => {
  await expectStatus(page, "Checked 1 file");
  await page.locator("h1 a").click();
  await chooseExample(page, "Nomad", "web.nomad.hcl");
  await typeAtEnd(page, "# mine");
  await page.reload();
  await expectLine(page, "# mine");
});

visit("going back to a shared link doesn't overwrite later edits", withMain("# shared"), async (page) => {
  await expectLine(page, "# shared");
  await page.locator("h1 a").click();
  await typeAtEnd(page, " and edited");
  await page.goBack();
  await expectLine(page, /^# shared$/);
  await page.goForward();
  await expectLine(page, "# shared and edited");
});

visit("without storage, the page warns, keeps the files at a heading, and promises nothing", PAGE, async (page) => {
  await page.evaluate('Storage.prototype.setItem = () => { throw new Error("full"); }');
  await typeAtEnd(page, "# mine");
  await expectMessage(page, "cannot store your files");
  await page.locator("h1 a").click();
  await typeAtEnd(page, " too");
  await expectLine(page, "# mine too");
  await chooseExample(page, "Nomad", "web.nomad.hcl");
  assert.equal(await page.getByRole("alert").textContent(), "");
});

/** Changes the stored draft that contains `# mine`, as another visit to the page in the same tab could. */
const replaceDraft = (page, files) => page.evaluate(`for (const [key, value] of Object.entries(sessionStorage)) {
  if (value.includes("# mine")) sessionStorage.setItem(key, ${JSON.stringify(JSON.stringify(files))});
}`);

visit("a page that is restored from memory shows the edits of a later visit", PAGE, async (page) => {
  await typeAtEnd(page, "# mine");
  await replaceDraft(page, [{ name: "main.tf", text: "# later" }]);
  // Playwright turns off the back/forward cache.
  await page.evaluate('dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true }))');
  await expectLine(page, "# later");
});

visit("a page that is restored from memory lists the drafts of a later visit", PAGE, async (page) => {
  await typeAtEnd(page, "# mine");
  await page.evaluate(`const key = "rf-playground-all-drafts";
    sessionStorage[key] = JSON.stringify([...JSON.parse(sessionStorage[key]), "later"]);
    dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true }));`);
  assert.deepEqual(await draftMenu(page).locator("option:enabled").allTextContents(), ["Your draft 1", "Your draft 2"]);
});

visit("files that the editor cannot open get a message and the first example", PAGE, async (page) => {
  await typeAtEnd(page, "# mine");
  await replaceDraft(page, [{ text: "" }]);
  await page.reload();
  await expectMessage(page, "The editor cannot open these files");
  await expectStatus(page, "Checked 1 file");
});

visit("a file with CRLF keeps it while it is edited and fixed", withMain('output "a" {\r\n  value = [\r\n  ]\r\n}\r\n'), async (page) => {
  await page.locator(".cm-line").nth(1).click();
  await page.keyboard.type("\npath.rot,");
  await expectStatus(page, "1 error, 0 warnings");
  assert.match(await page.locator(".cm-lintRange-error").allTextContents().then((parts) => parts.join("")), /^(path\.)?rot$/);
  await button(page, "did you mean root?").click();
  await expectStatus(page, "no problems found");
  await button(page, "Copy link").click();
  await expectMessage(page, "The link");
  const [{ text }] = await fromFragment(new URL(page.url()).hash);
  assert.match(text, /^output "a" {\r\n {2}value = \[\r\n *path.root,\r\n {2}]\r\n}\r\n$/);
});

visit("Format says which files it cannot format, and why", linkTo([
  { name: "a.hcl", text: "a=1\n" },
  { name: "b.hcl", text: "a = {" },
  { name: "rf-lint.toml", text: "[lints" },
]), async (page) => {
  await button(page, "Format").click();
  await expectMessage(page, "No file could be checked.");
  await page.getByRole("tab", { name: "rf-lint.toml" }).click();
  await typeAtEnd(page, "]");
  await button(page, "Format").click();
  await expectMessage(page, /^Cannot format b.hcl: line 1 has an error: { is never closed/);
  await page.getByRole("tab", { name: "a.hcl" }).click();
  assert.equal(await shownText(page), "a = 1\n");
});

visit("plain HCL only gets a note if a schema is not linked", linkTo([{ name: "app.hcl", text: "a = 1\n" }]), async (page) => {
  const notes = () => page.locator("#playground-problems li.note").allTextContents();
  await expectStatus(page, "Checked 1 file");
  assert.deepEqual(await notes(), []);
  await button(page, "New file").click();
  await page.keyboard.type("app.schema.hcl\nbody {}");
  await expectStatus(page, "Checked 2 files: no problems found");
  assert.match((await notes()).join(), /^Not checked: app.hcl: no file uses app.schema.hcl; to link it, add # rf-lint: schema/);
});

const panel = (page) => page.getByRole("region", { name: "Canonical form" });

visit("the panel names the setting that a file needs for the canonical form", linkTo([
  { name: "main.tf", text: 'output "kind" {\n  value = true ? "http" : "grpc"\n}\n' },
  { name: "rf-lint.toml", text: "[fmt]\n" },
]), async (page) => {
  await expectStatus(page, "Checked 1 file");
  assert.match(await panel(page).textContent(), /With canonical = true under \[fmt].*\+ {2}value = "http"/s);
  await page.getByRole("tab", { name: "rf-lint.toml" }).click();
  await typeAtEnd(page, "canonical = true");
  await page.getByRole("tab", { name: "main.tf" }).click();
  await panel(page).getByText(/^Format would change this/).waitFor();
});

visit("the panel shows the canonical form of plain HCL until Format applies it", linkTo([
  { name: "service.hcl", text: readFileSync(new URL("samples/untidy/service.hcl", ROOT), "utf8") },
]), async (page) => {
  await expectStatus(page, "Checked 1 file");
  assert.match(await panel(page).textContent(), /\+service "web" {.*\+ {2}kind = "http"/s);
  await panel(page).getByText(/^Format would change this/).waitFor();
  await button(page, "Format").click();
  await panel(page).getByText("Format would change nothing").waitFor();
  assert.match(await shownText(page), /^service "web" {\n {2}# Shown in logs.\n {2}name = var.name\n/);
});

visit("the panel says why a file is not formatted", linkTo([
  { name: "a.hcl", text: "a = 1\nb = [" },
  { name: "b.tf.json", text: '{"locals":' },
  { name: "c/main.tf", text: "locals {\n{% if a %}\n  b = 1\n{% endif %}\n}\n" },
]), async (page) => {
  await expectStatus(page, "Checked");
  for (const [name, note] of [
    ["a.hcl", /Cannot format this file: line 2 has an error: \[ is never closed/],
    ["b.tf.json", /rf checks this kind of file, but doesn't format it/],
    ["c/main.tf", /Cannot format this file: the file looks like a template/],
  ]) {
    await page.getByRole("tab", { name }).click();
    assert.match(await panel(page).textContent(), note);
  }
});

visit("the panel says what the configuration is for", PAGE, async (page) => {
  await expectStatus(page, "Checked 1 file");
  await page.getByRole("tab", { name: "rf-lint.toml" }).click();
  assert.match(await panel(page).textContent(), /This file configures rf/);
});

visit("Format and the panel say why a file keeps a wrapper", linkTo([
  { name: "a/main.tf", text: 'output "a" {\n  value = (1)\n}\n' },
  { name: "app.hcl", text: 'port=80\nname = "${name}"\n' },
  { name: "vault.hcl", text: 'storage "raft" {\n  path = "${var.dir}"\n}\n\nlistener "tcp" {\n  address = "a"\n}\n' },
]), async (page) => {
  await expectStatus(page, "Checked 3 files");
  assert.doesNotMatch(await panel(page).textContent(), /keeps its|--canonical/);

  for (const [name, hint] of [
    ["app.hcl", 'app.hcl:2 keeps its "${…}", because a script or a program that reads HCL 1 might fill it in.'],
    ["vault.hcl", 'vault.hcl keeps its "${…}", because it looks like a file for Consul, Vault, or another program'],
  ]) {
    await page.getByRole("tab", { name }).click();
    await panel(page).getByText(hint).waitFor();
    await button(page, "Format").click();
    await expectMessage(page, hint);
  }

  await editor(page).fill("a = 1\n");
  await panel(page).getByText("keeps its").waitFor({ state: "detached" });
});

visit("a new file has the focus, and keeps its undo history when it's renamed", withMain(""), async (page) => {
  await button(page, "New file").click();
  await page.keyboard.type("a.tf\na = 1");
  assert.equal(await shownText(page), "a = 1");
  await button(page, "Rename").click();
  await page.getByLabel("File name").fill("b.hcl");
  await button(page, "Save").click();
  await page.getByRole("textbox", { name: "Text of b.hcl" }).press("Control+z");
  assert.equal(await shownText(page), "");
});

visit("a double click applies one fix", withMain('output "a" {\n  value = ["${path.root}", "${path.cwd}"]\n}\n'), async (page) => {
  await expectStatus(page, "2 warnings");
  await button(page, "Fix: ").first().click();
  await expectStatus(page, "1 warning");
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  // The engine answers in order, so a second fix would arrive before this message.
  await button(page, "Format").click();
  await expectMessage(page, /nothing to format|in the meantime/);
  assert.match(await shownText(page), /\[path.root, "\${path.cwd}"]/);
});

visit("a double click formats once, and can be undone", "index.html", async (page) => {
  const download = new Promise((resolve) => page.context().route("**/engine.wasm", resolve));
  await page.goto(base + withMain("a=1\n"));
  await button(page, "Format").dblclick();
  await (await download).continue();
  await page.getByText("Format would change nothing").waitFor();
  assert.equal(await page.getByRole("alert").textContent(), "");
  await page.keyboard.press("Control+z");
  assert.equal(await shownText(page), "a=1\n");
});

visit("each file keeps its scroll position", linkTo(["a", "b"].map((name) => ({
  name: `${name}.hcl`,
  text: Array.from({ length: 300 }, (_, line) => `${name}${line} = 1`).join("\n"),
}))), async (page) => {
  const expectInView = async (name) => {
    const line = await page.getByText(`${name} = 1`, { exact: true }).elementHandle();
    await page.waitForFunction((line) => {
      const { x, y, height } = line.getBoundingClientRect();
      return line.contains(line.ownerDocument.elementFromPoint(x + 1, y + height / 2));
    }, line);
  };
  await editor(page).press("Control+End");
  await expectInView("a298");
  await page.getByRole("tab", { name: "b.hcl" }).click();
  await expectInView("b0");
  await page.getByRole("tab", { name: "a.hcl" }).click();
  await expectInView("a298");
});

visit("the editor contains exactly what was typed", withMain(""), async (page) => {
  for (const text of [
    "a = merge(a, {\n  b = 1\n})",
    "a = b and 'c'",
    'a = [\n  "${b}",\n  { c = ("d") },\n]',
    "a = <<EOT\n  {\n}\n    it's \"(\nEOT\n",
    "locals {\n\n      a = {}\n  }",
  ]) {
    await editor(page).press("Control+a");
    await page.keyboard.type(text);
    assert.equal(await shownText(page), text);
  }
});

const UNFORMATTED = ["a", "b", "c"].map((name) => ({ name: `${name}.hcl`, text: `${name}=1\n` }));
visit("Format names the other files that it changed", linkTo(UNFORMATTED), async (page) => {
  await button(page, "Format").click();
  await expectMessage(page, "Also changed b.hcl and c.hcl.");
});

async function textOf(page, name) {
  await page.getByRole("tab", { name }).click();
  return shownText(page);
}

visit("Ctrl+Z undoes Format in a file that isn't shown, and only then the last edit", withMain("locals {\na=1\n}\n"), async (page) => {
  const pasted = 'output "a" {\n  value = local.a\n}\n';
  await button(page, "New file").click();
  await page.keyboard.type("outputs.tf\n");
  await page.keyboard.insertText(pasted);
  await expectStatus(page, "Checked 2 files");
  await button(page, "Format").click();
  await expectMessage(page, "Changed main.tf.");

  await page.keyboard.press("Control+z");
  await expectMessage(page, "Undid the changes in main.tf.");
  assert.equal(await shownText(page), pasted);
  await page.keyboard.press("Control+z");
  assert.equal(await shownText(page), "");
  assert.equal(await textOf(page, "main.tf"), "locals {\na=1\n}\n");
});

visit("an action is undone and redone in all its files, even after a rename", linkTo(UNFORMATTED), async (page) => {
  await button(page, "Format").click();
  await expectMessage(page, "Also changed");
  await button(page, "Rename").click();
  await page.keyboard.type("d.hcl\n");
  const texts = async () => [await textOf(page, "d.hcl"), await textOf(page, "b.hcl"), await textOf(page, "c.hcl")];

  await page.getByRole("textbox", { name: "Text of d.hcl" }).press("Control+z");
  await page.getByRole("textbox", { name: "Text of d.hcl" }).waitFor();
  assert.deepEqual(await texts(), ["a=1\n", "b=1\n", "c=1\n"]);
  await editor(page).press("Control+y");
  assert.deepEqual(await texts(), ["a = 1\n", "b = 1\n", "c = 1\n"]);
});

visit("undoing an action keeps later edits", linkTo(UNFORMATTED), async (page) => {
  await button(page, "Format").click();
  await expectMessage(page, "Also changed");
  await page.getByRole("tab", { name: "b.hcl" }).click();
  await editor(page).press("Control+End");
  await page.keyboard.insertText("# kept");
  await page.getByRole("tab", { name: "a.hcl" }).click();
  await editor(page).press("Control+End");
  await page.keyboard.insertText("# undone");

  await page.keyboard.press("Control+z");
  assert.equal(await shownText(page), "a = 1\n");
  await page.keyboard.press("Control+z");
  await expectMessage(page, "Undid the changes in a.hcl and c.hcl. Cannot undo the changes in b.hcl");
  assert.equal(await textOf(page, "b.hcl"), "b = 1\n# kept");
});

visit("an action that cannot be undone says so, and spares the edit before it", withMain("a=1\n"), async (page) => {
  await button(page, "New file").click();
  await page.keyboard.type("b.hcl\n");
  await page.keyboard.insertText("# pasted\n");
  await button(page, "Format").click();
  await expectMessage(page, "Changed main.tf.");
  await page.getByRole("tab", { name: "main.tf" }).click();
  await typeAtEnd(page, "# kept");
  await page.getByRole("tab", { name: "b.hcl" }).click();

  await page.keyboard.press("Control+z");
  await expectMessage(page, "Cannot undo the changes in main.tf, which you have edited since.");
  assert.equal(await shownText(page), "# pasted\n");
  assert.equal(await textOf(page, "main.tf"), "a = 1\n# kept");
});

async function press(page, ...keys) {
  for (const key of keys) await page.keyboard.press(key);
}

visit("Redo brings back what was typed after an undone action, and not the action", withMain("a=1\n"), async (page) => {
  await button(page, "Format").click();
  await expectLine(page, "a = 1");
  await press(page, "Control+z", "Control+End");
  await page.keyboard.insertText("# notes");
  await press(page, "Control+z", "Control+y", "Control+y");
  assert.equal(await shownText(page), "a=1\n# notes");
});

visit("Redo in one file keeps the history of what was typed in another", linkTo(UNFORMATTED), async (page) => {
  await button(page, "Format").click();
  await expectMessage(page, "Also changed");
  await press(page, "Control+z");
  await page.getByRole("tab", { name: "b.hcl" }).click();
  await press(page, "Control+End");
  await page.keyboard.insertText("# notes");
  await press(page, "Control+z");

  await page.getByRole("tab", { name: "a.hcl" }).click();
  await press(page, "Control+y");
  await page.getByRole("tab", { name: "b.hcl" }).click();
  await press(page, "Control+y");
  assert.equal(await shownText(page), "b=1\n# notes");
});

visit("edits and actions are redone in their order", withMain(""), async (page) => {
  await editor(page).focus();
  await page.keyboard.insertText("a=1\n");
  await button(page, "Format").click();
  await expectLine(page, "a = 1");
  await page.keyboard.insertText("# notes");
  await press(page, "Control+z", "Control+z", "Control+z");
  assert.equal(await shownText(page), "");

  for (const text of ["a=1\n", "a = 1\n", "a = 1\n# notes"]) {
    await press(page, "Control+y");
    assert.equal(await shownText(page), text);
  }
});

/** Returns a file of 300 lines between two others. */
const longFile = (first, line, last, lineBreak = "\n") => {
  const lines = Array.from({ length: 300 }, (_, index) => line(100 + index));
  return [first, ...lines, last, ""].join(lineBreak);
};
const tidyLine = (number) => `k${number} = 1`;
const CONSTANT = 'true ? "x" : "y"';

for (const [subject, name, text] of [
  ["changes in the first and last lines", "Format", longFile("a=[\n\n1]\n", tidyLine, "\nz=1")],
  ["changes in every line", "Format", longFile("b {\nc {}", (number) => `k${number}=1`, "}")],
  ["changes in a file with CRLF", "Format", longFile("a=1\r\n", tidyLine, "\r\nz=1", "\r\n")],
  ["fixes in the first and last lines", "Fix all", longFile(`a = (\n  true\n  ? "x"\n  : "y"\n)\n`, tidyLine, `\nz = ${CONSTANT}`)],
]) {
  visit(`${name} and its undoing keep the cursor and the view, with ${subject}`, linkTo([{ name: "a.hcl", text }]), async (page) => {
    const line = page.locator(".cm-line", { hasText: "k250" });
    const top = async () => {
      await page.evaluate("new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))");
      return (await line.boundingBox()).y - (await page.locator(".cm-scroller").boundingBox()).y;
    };
    await expectStatus(page, "Checked 1 file");
    await page.locator(".cm-scroller").evaluate((scroller) => scroller.scrollTo(0, scroller.scrollHeight / 2 - 100));
    await line.click();
    const before = await top();
    const expectSameView = async () => {
      const distance = (await top()) - before;
      assert.ok(Math.abs(distance) <= 1, `the line moved by ${distance} pixels`);
    };

    await button(page, name).click();
    await page.waitForURL(/draft=/);
    await expectStatus(page, "Checked 1 file");
    await expectSameView();
    await page.keyboard.insertText("0");
    assert.match(await line.textContent(), /k250 = 10$/);

    await press(page, "Control+z", "Control+z");
    await expectSameView();
    await page.keyboard.insertText("5");
    assert.match(await line.textContent(), /k250 ?= ?15$/);
  });
}

const README_EXAMPLE = readFileSync(new URL("samples/untidy/web/web.hcl", ROOT), "utf8");
const readmeResult = (comment) =>
  `service "web" {\n  name = var.name # ${comment}\n  port = 8080\n\n  check {\n    path = "/health"\n  }\n}\n`;

async function applyAndWait(page, name) {
  await expectStatus(page, "Checked");
  const before = await editor(page).textContent();
  await button(page, name).click();
  await page.waitForFunction(([content, text]) => content.textContent !== text, [await editor(page).elementHandle(), before]);
  await expectStatus(page, "Checked");
}

visit("the README's example gets the canonical form when it's pasted over the first example", PAGE, async (page) => {
  await page.getByRole("textbox", { name: "Text of app.hcl" }).press("Control+a");
  assert.equal(await page.getByLabel("Example").evaluate((menu) => menu.options[1].selected && menu.options[1].text), "Plain HCL");
  await page.keyboard.insertText(README_EXAMPLE);
  await applyAndWait(page, "Format");
  assert.equal(await shownText(page), readmeResult("shown in logs"));
  await expectStatus(page, "no problems found");
});

for (const [endings, lineBreak] of [["LF", "\n"], ["CRLF", "\r\n"]]) {
  const link = linkTo([{ name: "app.hcl", text: README_EXAMPLE.replaceAll("\n", lineBreak) }]);
  visit(`the cursor follows a line that Format moves, and back, with ${endings}`, link, async (page) => {
    await page.locator(".cm-line", { hasText: "# shown in logs" }).click({ position: { x: 450, y: 8 } });
    await applyAndWait(page, "Format");
    await page.keyboard.insertText(" only");
    assert.equal(await shownText(page), readmeResult("shown in logs only"));

    await press(page, "Control+z", "Control+z");
    await page.keyboard.insertText(" too");
    assert.equal(await shownText(page), README_EXAMPLE.replace("logs", "logs too"));
  });
}

visit("a selection follows a line that Format moves in a file that isn't shown", linkTo([
  { name: "app.hcl", text: README_EXAMPLE },
  { name: "other.hcl", text: "a=1\n" },
]), async (page) => {
  await page.locator(".cm-line", { hasText: "# shown in logs" }).click({ position: { x: 450, y: 8 } });
  await press(page, ...Array("logs".length).fill("Shift+ArrowLeft"));
  await page.getByRole("tab", { name: "other.hcl" }).click();
  await applyAndWait(page, "Format");
  await page.getByRole("tab", { name: "app.hcl" }).click();
  await page.keyboard.type("traces");
  assert.equal(await shownText(page), readmeResult("shown in traces"));
});

for (const [subject, selected] of [
  ["a wrapper", '"${var.name}"'],
  ["lines that swap places", 'path = "/health"\n  }\n  name'],
]) {
  visit(`undoing Format restores a selection of ${subject}`, linkTo([{ name: "app.hcl", text: README_EXAMPLE }]), async (page) => {
    await editor(page).press("Control+Home");
    await press(page, ...Array(README_EXAMPLE.indexOf(selected)).fill("ArrowRight"));
    await press(page, ...Array(selected.length).fill("Shift+ArrowRight"));
    await applyAndWait(page, "Format");

    await press(page, "Control+z");
    await page.keyboard.insertText("x");
    assert.equal(await shownText(page), README_EXAMPLE.replace(selected, "x"));
  });
}

visit("undoing Format keeps a cursor that has moved since", linkTo([{ name: "app.hcl", text: README_EXAMPLE }]), async (page) => {
  await applyAndWait(page, "Format");
  await page.locator(".cm-line", { hasText: "# shown in logs" }).click({ position: { x: 450, y: 8 } });

  await press(page, "Control+z");
  await page.keyboard.insertText(" too");
  assert.equal(await shownText(page), README_EXAMPLE.replace("logs", "logs too"));
});

/** Returns the cursor's distance from the top of the editor, and the page's scroll position. */
async function placeOnScreen(page) {
  await page.evaluate("new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))");
  return page.locator(".cm-scroller").evaluate((scroller) => {
    const window = scroller.ownerDocument.defaultView;
    const { focusNode } = window.getSelection();
    const line = (focusNode.closest ? focusNode : focusNode.parentElement).closest(".cm-line");
    return [line.getBoundingClientRect().top - scroller.getBoundingClientRect().top, window.scrollY];
  });
}

for (const [subject, name, block, line, newLine] of [
  ["unindented", "Format", "service {\nname = 1\nport = 2\n}\n", 2, 2],
  ["reordered", "Format", "service {\ncheck {\nport = 2\n}\nport = 2\n}\n", 4, 1],
  ["fixed", "Fix all", "service {\n  a = (\n    true\n    ? 1\n    : 2\n  )\n  port = 2\n}\n", 6, -2],
]) {
  const text = Array(10).fill(block).join("\n");
  visit(`${name} keeps the cursor and the view in one of ten identical, ${subject} blocks`, linkTo([{ name: "a.hcl", text }]), async (page) => {
    await editor(page).press("Control+End");
    const blockLines = block.split("\n").length;
    await press(page, ...Array(4 * blockLines - 1 - line).fill("ArrowUp"), "End");
    const [top, pageTop] = await placeOnScreen(page);

    await applyAndWait(page, name);
    const [newTop, newPageTop] = await placeOnScreen(page);
    assert.ok(Math.abs(newTop - top) <= 1, `the line moved by ${newTop - top} pixels`);
    assert.equal(newPageTop, pageTop);

    await page.keyboard.type("0");
    await button(page, "Copy link").click();
    await expectMessage(page, "The link");
    const [file] = await fromFragment(new URL(page.url()).hash);
    const blocks = file.text.split(/^(?=service)/m);
    assert.equal(blocks[6].trim().split("\n").at(newLine), "  port = 20");
  });
}

for (const name of ["Format", "Fix all", "Fix: "]) {
  const text = `a = ${CONSTANT}\n`;
  visit(`a second Enter on “${name}” types nothing, and Ctrl+Z works`, linkTo([{ name: "a.hcl", text }]), async (page) => {
    await expectStatus(page, "1 warning");
    await button(page, name).focus();
    await press(page, "Enter", "Enter");
    await expectStatus(page, "no problems found");
    await press(page, "Enter");
    assert.equal(await shownText(page), 'a = "x"\n');
    await press(page, "Control+z");
    assert.equal(await shownText(page), text);
  });
}

for (const count of [1, 2]) {
  const text = ["a", "b"].slice(0, count).map((name) => `${name} = ${CONSTANT}\n`).join("");
  visit(`Ctrl+Z works after a double click on one of ${count} fixes`, linkTo([{ name: "a.hcl", text }]), async (page) => {
    await button(page, "Fix: ").first().click();
    await expectStatus(page, count === 1 ? "no problems found" : "1 warning");
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await press(page, "Control+z");
    assert.equal(await shownText(page), text);
  });
}

for (const name of ["New file", "Rename"]) {
  visit(`a double click on ${name} leaves the focus in the name field`, withMain(""), async (page) => {
    await button(page, name).dblclick();
    await page.keyboard.type("b.hcl\n");
    assert.equal((await tabNames(page)).at(-1), "b.hcl");
  });
}

visit("a double click in the editor still selects a word", withMain("# word\n"), async (page) => {
  await button(page, "Format").click();
  await expectMessage(page, "nothing to format");
  await editor(page).getByText("# word").dblclick({ position: { x: 30, y: 5 } });
  await page.keyboard.type("text");
  assert.match(await shownText(page), /^# text/);
});

visit("Ctrl+Z works right after a file was deleted", linkTo(UNFORMATTED), async (page) => {
  await button(page, "Format").click();
  await expectMessage(page, "Also changed");
  page.once("dialog", (dialog) => dialog.accept());
  await button(page, "Delete").click();

  await page.keyboard.press("Control+z");
  await expectMessage(page, "Undid the changes in b.hcl and c.hcl.");
});

visit("Fix all names every lint that it fixed, and Ctrl+Z restores every file", linkTo([
  { name: "main.tf", text: "locals {\n  spare = local.other\n}\n" },
  { name: "more.tf", text: 'locals {\n  other = 1\n}\n\noutput "a" {\n  value = "${path.root}"\n}\n' },
]), async (page) => {
  await expectStatus(page, "Checked 2 files");
  assert.doesNotMatch(await page.locator("#playground-problems").textContent(), /other/);
  await page.getByLabel("with unsafe fixes").check();
  await button(page, "Fix all").click();
  await expectMessage(page, "Fixed main.tf: unused-definition (1). Fixed more.tf: interpolation-only (1), unused-definition (1).");

  await page.keyboard.press("Control+z");
  assert.match(await shownText(page), /spare/);
  assert.match(await textOf(page, "more.tf"), /other = 1.*"\${path.root}"/s);
});

for (const width of [1280, 400]) {
  visit(`no button moves after the first edit, ${width} pixels wide`, withMain("a=1\n"), async (page) => {
    const places = () => page.locator(".toolbar > *, [role=tablist]").evaluateAll((controls) => {
      return controls.map((control) => [control.offsetLeft, control.offsetTop]);
    });
    await expectStatus(page, "Checked 1 file");
    const before = await places();
    await button(page, "Format").click();
    await button(page, "Remove draft").waitFor();
    await expectLine(page, "a = 1");
    await expectStatus(page, "Checked 1 file");
    await button(page, "Format").click();
    await expectMessage(page, "There is nothing to format.");
    assert.deepEqual(await places(), before);
  }, { viewport: { width, height: 800 } });
}

visit("a click on a fix survives a check that ends while the button is down", withMain('output "a" {\n  value = path.rot\n}\n'), async (page) => {
  await expectStatus(page, "1 error");
  await button(page, "did you mean root?").hover();
  await page.mouse.down();
  await page.evaluate(`
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", "\\n");
    document.querySelector(".cm-content").dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));`);
  await page.waitForTimeout(500);
  await page.mouse.up();
  await expectLine(page, "value = path.root");
});

visit("a click on a tab survives a check that ends while the button is down", "index.html", async (page) => {
  const download = new Promise((resolve) => page.context().route("**/engine.wasm", resolve));
  await page.goto(base + linkTo(UNFORMATTED));
  await page.getByRole("tab", { name: "b.hcl" }).hover();
  await page.mouse.down();
  await (await download).continue();
  await page.waitForTimeout(3000);
  await page.mouse.up();
  await expectLine(page, "b=1");
  await expectStatus(page, "Checked 3 files");
});

visit("a Rootform block in a Terraform file gets a hint, and Rename selects the old name", withMain('concept "queue" {}\n'), async (page) => {
  await page.locator("#playground-problems").getByText("belongs in a file named *.rf.hcl").waitFor();
  await button(page, "Rename").click();
  await page.keyboard.type("shop.rf.hcl\n");
  assert.deepEqual(await tabNames(page), ["shop.rf.hcl"]);
});

const MANY_FILES = Array.from({ length: 50 }, (_, index) => ({ name: `modules/part-${index}/app.hcl`, text: "" }));
visit("the selected tab is in sight, and stays selected after a reload", linkTo([
  ...MANY_FILES.slice(0, -1),
  { name: "last.tf", text: 'output "a" {\n  value = path.rot\n}\n' },
]), async (page) => {
  const expectLastInSight = async () => {
    const list = await page.getByRole("tablist", { name: "Files" }).boundingBox();
    const tab = await page.getByRole("tab", { name: "last.tf", selected: true }).boundingBox();
    assert.ok(tab.y >= list.y - 1 && tab.y + tab.height <= list.y + list.height + 1, JSON.stringify({ list, tab }));
  };
  await button(page, "last.tf:2").click();
  await expectLastInSight();
  await page.reload();
  await expectStatus(page, "1 error");
  await expectLastInSight();
});

visit("a Fix button waits for the check that's running", withMain('output "a" {\n  value = path.rot\n}\n'), async (page) => {
  await expectStatus(page, "1 error");
  await editor(page).press("Control+Home");
  // The edit and the click are in one task, so that the engine can't answer between them.
  await page.evaluate(`
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", "# mine\\n");
    document.querySelector(".cm-content").dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
    document.querySelector("[aria-busy=true] li > button").click();`);
  await expectStatus(page, "no problems found");
  assert.equal(await shownText(page), '# mine\noutput "a" {\n  value = path.root\n}\n');
});

visit("a draft can be removed, and the others stay", PAGE, async (page) => {
  await typeAtEnd(page, "# first");
  await chooseExample(page, "Nomad", "web.nomad.hcl");
  assert.ok(await button(page, "Remove draft").isHidden());
  await typeAtEnd(page, "# second");

  page.on("dialog", (dialog) => dialog.accept());
  await button(page, "Remove draft").click();
  await expectLine(page, "# first");
  await button(page, "Remove draft").click();
  await button(page, "Remove draft").waitFor({ state: "hidden" });

  await leaveAndReturn(page);
  assert.doesNotMatch(await page.evaluate("JSON.stringify(sessionStorage)"), /# first|# second/);
  assert.match(await shownText(page), /^service "shop"/);
});

for (const [device, activate, focused] of [
  ["mouse", (control) => control.click(), /^Text of/],
  ["keyboard", (control) => control.press("Enter"), /^Example$/],
]) {
  visit(`the focus stays in the playground when the last draft is removed with the ${device}`, PAGE, async (page) => {
    await typeAtEnd(page, "# mine");
    page.on("dialog", (dialog) => dialog.accept());
    await activate(button(page, "Remove draft"));
    await button(page, "Remove draft").waitFor({ state: "hidden" });
    assert.match(await page.locator("#playground-root :focus").getAttribute("aria-label"), focused);
  });
}

visit("a file with an unknown name gets a reason", linkTo([{ name: "main", text: "a = 1\n" }]), async (page) => {
  await expectStatus(page, "Checked 0 files");
  assert.match(await page.locator("#playground-problems").textContent(), /chooses files by name, like main.tf/);
});

visit("the keyboard reaches the tabs, the files and the fixes", linkTo([
  { name: "main.tf", text: "" },
  { name: "b.tf", text: 'output "b" {\n  value = "${path.root}"\n}\n' },
]), async (page) => {
  await expectStatus(page, "1 warning");
  await button(page, "Copy link").focus();
  await press(page, "Tab", "ArrowRight");
  assert.match(await shownText(page), /output "b"/);

  await press(page, "Tab", "Tab", "Enter");
  await page.keyboard.type("b.tf\n");
  assert.ok(await page.getByRole("dialog").isVisible());
  await press(page, "Home");
  await page.keyboard.type("sub/\n");
  await expectStatus(page, "Checked 3 files");
  await press(page, "Tab", "Tab", "Enter", "Control+a");
  await page.keyboard.type("c.tf\n");
  assert.deepEqual(await tabNames(page), ["main.tf", "b.tf", "c.tf"]);
  page.once("dialog", (dialog) => dialog.accept());
  await press(page, "Tab", "Tab", "Tab", "Enter");
  await expectStatus(page, "Checked 2 files");

  await press(page, ...Array(6).fill("Tab"), "Enter");
  await expectStatus(page, "no problems found");
  assert.match(await shownText(page), /value = path.root/);
});

visit("the playground fits a narrow screen, and follows the dark theme", PAGE, async (page) => {
  await expectStatus(page, "Checked 1 file");
  assert.equal(await page.locator("main").evaluate((main) => main.scrollWidth - main.clientWidth), 0);
  const color = await page.evaluate('getComputedStyle(document.querySelector(".tok-string")).color');
  assert.equal(color, "rgb(152, 208, 127)");
}, { viewport: { width: 400, height: 800 }, colorScheme: "dark" });

visit("the buttons for files fit a laptop's screen, even below a message", `${PAGE}?example=gone`, async (page) => {
  await expectMessage(page, "does not exist");
  const { y, height } = await button(page, "New file").boundingBox();
  assert.ok(y + height <= 800, `the button ends at ${y + height}`);
}, { viewport: { width: 1280, height: 800 } });

const MISTAKES = `output "a" {\n  value=[\n${"    path.rot,\n".repeat(8)}  ]\n}\n`;
visit("the canonical form stays on a laptop's screen below many problems", withMain(MISTAKES), async (page) => {
  await expectStatus(page, "8 errors");
  const { y, height } = await page.locator("ins").boundingBox();
  assert.ok(y + height <= 800, `the first change ends at ${y + height}`);
}, { viewport: { width: 1280, height: 800 } });

visit("many problems use the space that the canonical form leaves", withMain(MISTAKES.replace("=", " = ")), async (page) => {
  await expectStatus(page, "8 errors");
  const [results, problems, form] = await Promise.all(
    [page.locator(".results"), page.getByRole("region", { name: "Problems" }), panel(page)].map((part) => part.boundingBox()),
  );
  assert.ok(form.height < 100 && problems.height + form.height >= results.height - 1, JSON.stringify({ results, problems, form }));
}, { viewport: { width: 1280, height: 800 } });
