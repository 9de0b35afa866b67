// Renders the list of lints and the page of each lint.

import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { codeOnPage } from "./playground/examples.mjs";

/**
 * @typedef {Record<"name" | "group" | "level" | "scope" | "fix" | "summary", string> & {codes: string[], languages: string[]}} Metadata
 * @typedef {Metadata & {path: string, page: string, hasExample: boolean}} Lint
 */

/** @param {string[]} args */
const rf = (...args) => execFileSync(process.env.RF ?? "rf", args, { encoding: "utf8" });

/** @param {string} text */
const escape = (text) => text.replace(/[&<>"\n]/g, (it) => `&#${it.charCodeAt(0)};`);

/**
 * The values of a lint for each filter.
 * @type {Record<string, (lint: Lint) => string[]>}
 */
const FILTERS = {
  Language: (lint) => lint.scope.split(", "),
  Group: (lint) => [lint.group],
  Fix: (lint) => (lint.fix || "none").split(" or "),
};

/** @returns {Lint[]} */
export function readLints() {
  /** @type {Metadata[]} */
  const all = JSON.parse(rf("lints", "--format", "json"));
  all.sort((a, b) => a.name.localeCompare(b.name, "en"));
  return all.map((lint) => {
    const path = `lints/${lint.name.replaceAll("-", "_")}/page.md`;
    const page = readFileSync(path, "utf8");
    const scope = lint.languages.join(", ").replace("with a schema", "HCL with a schema");
    // The playground cannot show a lint that needs flags on the command line.
    return { ...lint, scope, path, page, hasExample: !existsSync(path.replace("page.md", "flags")) };
  });
}

/** @param {Lint} lint */
function badges({ level, group, fix, scope }) {
  return `<p class="badges"><span class="${level}">${level}</span> <span>${group}</span>
    ${fix && `<span class="fix">${fix} fix</span>`} <small>Languages: ${scope}</small></p>`;
}

/**
 * @param {Lint} lint
 * @param {boolean} hasPlayground
 */
export function lintPage(lint, hasPlayground) {
  // Only the program knows the defaults of options.
  const options = rf("explain", lint.name).split("\n## Options\n")[1];
  let text = lint.page.split("\n## Options\n")[0].replace("\n", `\n\n${badges(lint)}\n`);
  if (hasPlayground && lint.hasExample) {
    // mdBook drops the query of a link in Markdown.
    const link = `<a href="../../docs/playground.html?example=${lint.name}">Try it in the playground</a>`;
    const ending = `\n${codeOnPage(lint).code}\`\`\`\n`;
    const end = text.indexOf(ending, text.indexOf("\n## Example\n")) + ending.length;
    text = `${text.slice(0, end)}\n${link}\n${text.slice(end)}`;
  }
  if (options) text += `\n## Options\n${options}`;
  return `${text}\n[All lints](../../docs/lints.md)\n`;
}

/** @param {Lint} lint */
function listItem(lint) {
  const description = lint.page.split(/^## .*/m)[1];
  const text = [lint.name, lint.summary, ...lint.codes, description].join(" ");
  const data = Object.entries(FILTERS).map(
    ([label, values]) => `data-${label}="${values(lint).join()}"`.toLowerCase(),
  );
  return `<li ${data.join(" ")} data-text="${escape(text)}">
    <a href="../${lint.path}">${lint.name}</a>
    <p>${escape(lint.summary).replace(/`(.+?)`/g, "<code>$1</code>")}</p>${badges(lint)}</li>`;
}

/**
 * Returns the whole list, with a hidden form that `browser/filter.js` shows.
 * @param {Lint[]} lints
 */
export function lintList(lints) {
  const selects = Object.entries(FILTERS).map(([label, values]) => {
    const name = label.toLowerCase();
    const choices = [...new Set(lints.flatMap(values))].filter((it) => it !== "all").sort();
    const options = choices.map((it) => `<option value="${it.toLowerCase()}">${it}</option>`);
    return `<div><label for="${name}">${label}</label>
      <select id="${name}" name="${name}"><option value="">any</option>${options.join("")}</select></div>`;
  });
  return `<form id="lint-filter" role="search" aria-label="Lints" autocomplete="off" hidden>
    <div><label for="q">Search lints</label>
    <input id="q" name="q" type="search" placeholder="Name, description or code"></div>
    ${selects.join("")}
    <p id="lint-count" role="status"></p><button type="reset">Clear</button></form>
    <p id="no-lints" hidden>No lints match. Try fewer words, or clear the filters.</p>
    <ul id="lint-list">${lints.map(listItem).join("")}</ul>\n`;
}
