// Connects the editor, the engine and the controls of the playground.

/** @import { Action, Answer, Problem } from "./protocol.mjs" */
/** @import { Handlers } from "./results.mjs" */
import { Client } from "./client.mjs";
import { element, part, withCode } from "./dom.mjs";
import { ignoreRepeatedClicks } from "./double-clicks.mjs";
import { draftKeys, loadShownFile, storeShownFile } from "./drafts.mjs";
import { Editor } from "./editor.mjs";
import {
  isOutdated,
  readFallback,
  readLocation,
  removeDraft,
  save,
  setLocation,
  setShown,
  share,
  shownKey,
} from "./location.mjs";
import { showDiff, showProblems, toDiagnostic } from "./results.mjs";
import { Tabs } from "./tabs.mjs";

const root = part("root", HTMLElement);
const exampleMenu = part("example", HTMLSelectElement);
const draftMenu = part("draft", HTMLSelectElement);
const removeDraftButton = part("remove-draft", HTMLButtonElement);
const client = new Client();
const editor = new Editor(part("editor", HTMLElement), onChange, onRestore);
const tabs = new Tabs(editor, show);

/** Counts the changes of the files. */
let revision = 0;
/** @type {{revision: number, answer: Answer} | undefined} */
let lastCheck;
/**
 * The checks that are running.
 * @type {Promise<void> | undefined}
 */
let checking;
/** The actions of the toolbar that are running. Each waits for the last, whose result it would mistake for an edit. */
let toolbarActions = Promise.resolve();
/** The example that was opened last, which the editor shows until it's edited. */
let example = "";

/** @type {Handlers} */
const handlers = {
  goTo(problem) {
    reveal(problem);
    editor.focus();
  },
  async fix(clicked, click) {
    const shown = lastCheck?.answer.problems ?? [];
    await checking;

    const problems = currentAnswer()?.problems ?? [];
    const index = findAgain(clicked, shown, problems);
    if (index < 0) return tell("This problem has changed in the meantime.");
    reveal(problems[index]);
    if (click) editor.focusAfter(click);
    else editor.focus();
    apply({ kind: "fix", problem: index });
  },
};

/** @param {Problem} problem */
function reveal({ file, from }) {
  if (!editor.names.includes(file)) return;
  show(file);
  editor.moveCursor(from);
}

/**
 * Returns the index that a problem from the list `before` has in the list `after`, or -1 if that's unclear.
 * @param {Problem} problem
 * @param {Problem[]} before
 * @param {Problem[]} after
 */
function findAgain(problem, before, after) {
  const keyOf = (/** @type {Problem} */ { file, message, fix }) => JSON.stringify([file, message, fix]);
  const isAlike = (/** @type {Problem} */ other) => keyOf(other) === keyOf(problem);

  const [oldProblems, newProblems] = [before.filter(isAlike), after.filter(isAlike)];
  return oldProblems.length === newProblems.length ? after.indexOf(newProblems[oldProblems.indexOf(problem)]) : -1;
}

/** Returns the result of the last check, unless the files have changed since. */
const currentAnswer = () => (lastCheck?.revision === revision ? lastCheck.answer : undefined);

/** @param {string} message */
function tell(message) {
  part("message", HTMLElement).replaceChildren(...withCode(message).filter((piece) => piece !== ""));
}

/** @param {string} name */
function show(name) {
  editor.show(name);
  render();
}

function render() {
  storeShownFile(shownKey() ?? example, editor.shownName);
  tabs.render(lastCheck?.answer.problems ?? []);
  const answer = currentAnswer();
  if (!answer) return;
  const inShownFile = answer.problems.filter(({ file }) => file === editor.shownName);
  editor.underline(inShownFile.map((problem) => toDiagnostic(problem, handlers)));
  showDiff(answer.sources, editor.shownName);
}

/** Lists the drafts, unless the only one is already in the editor. */
function renderDrafts() {
  const keys = draftKeys();
  const options = keys.map((key, index) => element("option", { value: key }, `Your draft ${index + 1}`));
  draftMenu.replaceChildren(draftMenu.options[0], ...options);
  draftMenu.value = keys.find((key) => key === shownKey()) ?? "";
  draftMenu.hidden = keys.every((key) => key === shownKey());
  removeDraftButton.hidden = draftMenu.value === "";
}

function onChange() {
  const isStored = save(editor.files, { isEdit: true });
  tell(isStored ? "" : "The browser cannot store your files. Copy the link before you leave.");
  exampleMenu.value = "";
  renderDrafts();
  check();
}

/**
 * @param {"undo" | "redo"} direction
 * @param {string[]} restored
 * @param {string[]} edited
 */
function onRestore(direction, restored, edited) {
  const sentences = [];
  const isVisible = restored.every((name) => name === editor.shownName);
  if (!isVisible) sentences.push(`${direction === "undo" ? "Undid" : "Redid"} the changes in ${listed(restored)}.`);
  if (edited.length > 0) sentences.push(`Cannot ${direction} the changes in ${listed(edited)}, which you have edited since.`);
  if (sentences.length > 0) tell(sentences.join(" "));
}

/** @param {string[]} names */
const listed = (names) => new Intl.ListFormat("en").format(names.map((name) => `\`${name}\``));

/**
 * Returns the answer for the current files, or nothing if the engine has failed.
 * @param {Action} action
 */
async function ask(action) {
  try {
    return await client.ask({ files: editor.files, action });
  } catch (error) {
    const reason = /** @type {Error} */ (error).message;
    tell(`The engine has stopped: ${reason}. Your files are kept, and it restarts with your next change.`);
    return undefined;
  }
}

/** Checks the files after a change. Changes during a check lead to one more. */
function check() {
  revision += 1;
  render();
  checking ??= checkUntilCurrent();
}

async function checkUntilCurrent() {
  root.ariaBusy = "true";
  let checked;
  let answer;
  while (checked !== revision) {
    checked = revision;
    answer = await ask({ kind: "check" });
    // The results replace the tabs and the problems, and a click is lost if its button is replaced while it's down.
    while (root.querySelector(":is(a, button):active")) await new Promise(requestAnimationFrame);
  }
  checking = undefined;
  root.ariaBusy = "false";
  const omissions = ["all files: the engine has stopped"];
  const failure = { changes: [], summary: [], problems: [], sources: [], omissions };
  lastCheck = { revision, answer: answer ?? failure };
  showProblems(lastCheck.answer, handlers);
  render();
}

/** @param {Action} action */
async function apply(action) {
  const before = revision;
  const answer = await ask(action);
  if (!answer) return;
  if (revision !== before) return tell("The files have changed in the meantime. Try again.");
  editor.applyAction(answer.changes);

  if (answer.sources.length === 0) return tell("No file could be checked.");
  const sentences = describe(action, answer);
  if (sentences.length === 0 && answer.changes.length === 0) sentences.push(whyUnchanged(action, answer));
  const hint = answer.sources.find(({ name }) => name === editor.shownName)?.hint;
  if (action.kind === "format" && hint) sentences.push(`${hint}.`);
  if (sentences.length > 0) tell(sentences.join(" "));
}

/**
 * Returns the message for an action that changed nothing.
 * @param {Action} action
 * @param {Answer} answer
 */
function whyUnchanged(action, { problems }) {
  if (action.kind === "format") return "There is nothing to format.";
  if (action.kind !== "fix-all") return "This fix changes nothing.";
  if (action.isUnsafe || !problems.some(({ fix }) => fix?.isUnsafe)) return "There are no fixes.";
  return "There are no safe fixes. To apply the others, check “with unsafe fixes”.";
}

/**
 * Returns sentences about what an action did, apart from what the editor shows.
 * @param {Action} action
 * @param {Answer} answer
 */
function describe(action, { changes, summary, sources }) {
  if (action.kind === "fix-all") return summary.map((line) => `${line[0].toUpperCase()}${line.slice(1)}.`);

  const failures = sources.flatMap(({ name, form }) =>
    form.kind === "failed" ? [`Cannot format \`${name}\`: ${form.reason}.`] : [],
  );
  const sentences = action.kind === "format" ? failures : [];
  const others = changes.map(({ name }) => name).filter((name) => name !== editor.shownName);
  if (others.length > 0) sentences.push(`${others.length < changes.length ? "Also changed" : "Changed"} ${listed(others)}.`);
  return sentences;
}

/**
 * @param {PointerEvent} click
 * @param {Action} action
 */
function applyFromToolbar(click, action) {
  editor.focusAfter(click);
  // An error must not cancel the later actions.
  toolbarActions = toolbarActions.then(() => apply(action)).catch(reportError);
}

/** @param {KeyboardEvent} event */
function onKey(event) {
  // mdBook uses letters and arrows as shortcuts.
  event.stopPropagation();
  // The editor and the field for a file's name undo their own changes.
  if (event.target instanceof Element && !event.target.closest(".cm-content, dialog")) editor.handleHistoryKey(event);
}

/**
 * Shows the files that the address refers to.
 * @param {string} [message]
 * @param {typeof readLocation} [read]
 */
async function open(message = "", read = readLocation) {
  const before = (revision += 1);
  try {
    const content = await read();
    // An edit or another address takes precedence over a slow download.
    if (revision !== before) return;
    editor.open(content.files, loadShownFile(content.draft ?? content.example ?? ""));
    example = content.example ?? "";
    setShown(content);
    exampleMenu.value = example;
    // The examples of lints are not in the menu.
    exampleMenu.value ||= "";
  } catch (error) {
    if (read === readFallback) throw error;
    if (revision === before) await open(/** @type {Error} */ (error).message, readFallback);
    return;
  }
  root.hidden = false;
  renderDrafts();
  const hasLeftDrafts = !draftMenu.hidden && draftMenu.value === "";
  tell(message || (hasLeftDrafts ? "The menu “Your drafts” returns to your files." : ""));
  check();
}

function followHistory() {
  if (isOutdated()) open();
  else renderDrafts();
}

async function copyLink() {
  try {
    const link = await share(editor.files);
    const isCopied = await navigator.clipboard?.writeText(link).then(() => true, () => false);
    tell(isCopied ? "The link is copied. It contains all files." : "The link is in the address bar.");
  } catch (error) {
    tell(/** @type {Error} */ (error).message);
  }
}

exampleMenu.onchange = () => {
  setLocation({ example: exampleMenu.value });
  open();
};
draftMenu.onchange = () => {
  setLocation({ draft: draftMenu.value });
  open();
};
removeDraftButton.onclick = (click) => {
  if (!confirm("Remove this draft with all its files?")) return;
  // The button may disappear with the draft, and the focus would be lost with it.
  exampleMenu.focus();
  editor.focusAfter(click);
  removeDraft();
  open();
};
part("format", HTMLButtonElement).onclick = (click) => applyFromToolbar(click, { kind: "format" });
part("fix-all", HTMLButtonElement).onclick = (click) => {
  applyFromToolbar(click, { kind: "fix-all", isUnsafe: part("unsafe", HTMLInputElement).checked });
};
part("share", HTMLButtonElement).onclick = copyLink;
root.addEventListener("keydown", onKey);
ignoreRepeatedClicks(root);
addEventListener("popstate", followHistory);
// The browser may restore the page from memory after a later visit has edited its draft or added one.
addEventListener("pageshow", ({ persisted }) => persisted && followHistory());
open();
