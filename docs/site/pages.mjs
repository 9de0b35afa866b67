// Writes the sources of the book to the given directory. Pages keep the paths that they have in the
// repository, so that the same links work in both places.

import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path/posix";
import { lintList, lintPage, readLints } from "./lints.mjs";
import { TITLES } from "./playground/examples.mjs";

/** @type {Map<string, string>} */
const pages = new Map();
const lints = readLints();
const hasPlayground = existsSync(join(process.argv[2], "playground"));

/** The build instructions in `docs/installing.md`, which the site replaces with the playground itself. */
const INSTRUCTIONS = /<!-- playground -->.*<!-- \/playground -->/s;

/**
 * Returns the playground's own page, which is made from the last section of `docs/installing.md`.
 * @param {string} installing
 */
function playgroundPage(installing) {
  const text = installing.slice(installing.indexOf("## Playground")).replace("##", "#");
  if (!hasPlayground) return text.replace(INSTRUCTIONS, "**This site was built without the playground.**");
  const options = Object.entries(TITLES).map(([name, title]) => `<option value="${name}">${title}</option>`);
  const html = readFileSync("docs/site/playground/page.html", "utf8").replace("<!-- examples -->", options.join(""));
  return `${text.replace(INSTRUCTIONS, () => html)}\n[Licenses of the code and data in the playground](../playground/NOTICES.txt)\n`;
}

const summary = readFileSync("docs/site/SUMMARY.md", "utf8").replace(/\]\((.+)\)/g, (_, link) => {
  const path = join("docs/site", link);
  let text = readFileSync(path, "utf8");
  let entry = `](${path})`;
  if (path === "docs/lints.md") {
    text = text.replace(/<!-- lints -->.*/s, () => lintList(lints));
    entry += lints.map((lint) => `\n  - [${lint.name}](${lint.path})`).join("");
  }
  if (path === "docs/site/SUMMARY.md") {
    // mdBook needs the title of each part as a top-level heading, but a page has only one.
    text = text.replaceAll("\n# ", "\n## ").replace(/^- \[Installing\].*/m, "$&\n- [Playground](../playground.md)");
  }
  if (path === "docs/installing.md") {
    pages.set("docs/playground.md", playgroundPage(text));
    text = text.replace(INSTRUCTIONS, "[Open the playground](playground.md).");
    entry += "\n- [Playground](docs/playground.md)";
  }
  pages.set(path, text);
  return entry;
});
pages.set("SUMMARY.md", summary);
for (const lint of lints) pages.set(lint.path, lintPage(lint, hasPlayground));

for (const name of readdirSync("docs", { recursive: true, encoding: "utf8" })) {
  if (name.endsWith(".md") && !name.startsWith("site/") && !pages.has(`docs/${name}`)) {
    console.error(`docs/${name} is not on the site: add it to docs/site/SUMMARY.md`);
    process.exitCode = 1;
  }
}

for (const [path, text] of pages) {
  const target = join(process.argv[2], path);
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(target, text);
}
