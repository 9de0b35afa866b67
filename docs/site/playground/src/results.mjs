// Shows the problems and the canonical form.

/** @import { Answer, Form, Problem, Source } from "./protocol.mjs" */
/** @import { Diagnostic } from "@codemirror/lint" */
import { element, part, withCode } from "./dom.mjs";

/** Longer lists make typing slow. */
const MAX_LISTED_PROBLEMS = 200;
const MAX_DIFF_LINES = 2000;

const NAME_ADVICE = "`rf` chooses files by name, like `main.tf` or `app.hcl`, and skips hidden and excluded ones.";

/**
 * @typedef {object} Handlers
 * @property {(problem: Problem) => void} goTo
 * @property {(problem: Problem, click?: PointerEvent) => void} fix The click is missing for a tooltip in the editor.
 */

/** @param {NonNullable<Problem["fix"]>} fix */
const fixLabel = ({ title, isUnsafe }) => `${isUnsafe ? "Unsafe fix" : "Fix"}: ${title}`;

/**
 * @param {number} count
 * @param {string} noun
 */
const counted = (count, noun) => `${count} ${noun}${count === 1 ? "" : "s"}`;

/**
 * @param {Problem} problem
 * @param {Handlers} handlers
 * @returns {Diagnostic}
 */
export function toDiagnostic(problem, handlers) {
  const { from, to, level, lint, message, fix } = problem;
  return {
    from,
    to,
    severity: level,
    source: lint ?? undefined,
    message,
    renderMessage: () => element("span", {}, ...withCode(message)),
    actions: fix ? [{ name: fixLabel(fix).replaceAll("`", ""), apply: () => handlers.fix(problem) }] : [],
  };
}

/**
 * @param {Answer} answer
 * @param {Handlers} handlers
 */
export function showProblems({ problems, sources, omissions }, handlers) {
  const summary = summarize(problems, sources.length);
  const status = part("summary", HTMLElement);
  // Screen readers repeat a status whenever it is set.
  if (status.textContent !== summary) status.textContent = summary;

  const items = problems.slice(0, MAX_LISTED_PROBLEMS).map((problem) => problemItem(problem, handlers));
  const notes = omissions.map((omission) => `Not checked: ${omission}`);
  if (sources.length === 0 && notes.length === 0) notes.push(NAME_ADVICE);
  if (problems.length > items.length) notes.unshift(`Only the first ${items.length} problems are listed.`);
  const noteItems = notes.map((note) => element("li", { className: "note" }, ...withCode(note)));

  // The focus would be lost with the button that has it.
  const list = part("problems", HTMLElement);
  if (list.contains(document.activeElement)) list.focus({ preventScroll: true });
  list.replaceChildren(...items, ...noteItems);
}

/**
 * @param {Problem[]} problems
 * @param {number} files
 */
function summarize(problems, files) {
  const checked = `Checked ${counted(files, "file")}`;
  if (problems.length === 0) return files === 0 ? checked : `${checked}: no problems found`;
  const errors = problems.filter(({ level }) => level === "error").length;
  return `${checked}: ${counted(errors, "error")}, ${counted(problems.length - errors, "warning")}`;
}

/**
 * @param {Problem} problem
 * @param {Handlers} handlers
 */
function problemItem(problem, handlers) {
  const { file, line, level, lint, hasPage, message, help, fix } = problem;
  const page = `../lints/${lint?.replaceAll("-", "_")}/page.html`;
  const heading = element(
    "p",
    { className: "heading" },
    element("strong", {}, level),
    element("button", { className: "place", onclick: () => handlers.goTo(problem) }, `${file}:${line}`),
    hasPage ? element("a", { href: page, target: "_blank" }, lint ?? "") : (lint ?? ""),
  );
  const item = element("li", { className: `level-${level}` }, heading, element("p", {}, ...withCode(message)));
  if (help) item.append(element("p", { className: "note" }, ...withCode(`help: ${help}`)));
  if (fix) {
    item.append(element("button", { onclick: (click) => handlers.fix(problem, click) }, ...withCode(fixLabel(fix))));
  }
  return item;
}

/**
 * @param {Source[]} sources
 * @param {string} shownName
 */
export function showDiff(sources, shownName) {
  const { form, hint } = sources.find(({ name }) => name === shownName) ?? {};
  const lines = form?.kind === "diff" && form.diff ? form.diff.replace(/\n$/, "").split("\n") : [];
  const rows = lines.slice(0, MAX_DIFF_LINES).map((line) => {
    const tag = line.startsWith("+") ? "ins" : line.startsWith("-") ? "del" : "span";
    return element(tag, {}, line);
  });
  const diff = part("diff", HTMLElement);
  diff.replaceChildren(...rows);
  diff.hidden = rows.length === 0;
  part("diff-note", HTMLElement).replaceChildren(...withCode(sources.length > 0 ? diffNote(shownName, form, lines.length) : ""));
  part("hint", HTMLElement).replaceChildren(...withCode(hint ? `${hint}.` : ""));
}

/**
 * @param {string} name
 * @param {Form | undefined} form
 * @param {number} lines
 */
function diffNote(name, form, lines) {
  if (name.split("/").at(-1) === "rf-lint.toml") return "This file configures `rf`. Format leaves it as it is.";
  if (!form) return `This file is not formatted or checked as HCL. ${NAME_ADVICE}`;
  if (form.kind === "exempt") return "`rf` checks this kind of file, but doesn't format it.";
  if (form.kind === "failed") return `Cannot format this file: ${form.reason}.`;
  if (lines === 0) return "Format would change nothing in this file.";
  const changes = lines > MAX_DIFF_LINES ? `this (only the first ${MAX_DIFF_LINES} lines are shown)` : "this";
  const condition = form.needsSetting ? "With `canonical = true` under `[fmt]` in `rf-lint.toml`, " : "";
  return `${condition}Format would change ${changes}:`;
}
