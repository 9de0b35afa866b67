// The files of the playground in CodeMirror. Each has its own selection and history.

/** @import { File } from "./protocol.mjs" */
/** @import { Diagnostic } from "@codemirror/lint" */
import { closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, isolateHistory } from "@codemirror/commands";
import { json } from "@codemirror/lang-json";
import { StreamLanguage, bracketMatching, indentOnInput, syntaxHighlighting } from "@codemirror/language";
import { toml } from "@codemirror/legacy-modes/mode/toml";
import { nextDiagnostic, previousDiagnostic, setDiagnostics } from "@codemirror/lint";
import { EditorState } from "@codemirror/state";
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";
import { hcl } from "codemirror-lang-hcl";

// Tab is not bound, so that it leaves the editor.
const EXTENSIONS = [
  lineNumbers(),
  history(),
  indentOnInput(),
  bracketMatching(),
  closeBrackets(),
  highlightSpecialChars(),
  syntaxHighlighting(classHighlighter),
  keymap.of([
    ...closeBracketsKeymap,
    ...defaultKeymap,
    ...historyKeymap,
    { key: "F8", run: nextDiagnostic, shift: previousDiagnostic },
  ]),
  // The carriage returns of a link stay in the text, since lints report them. Those of the clipboard do not.
  EditorState.lineSeparator.of("\n"),
  EditorView.clipboardInputFilter.of((text) => text.replaceAll("\r\n", "\n")),
];

/** @param {string} name */
function language(name) {
  if (name.endsWith(".json")) return json();
  return name.endsWith(".toml") ? StreamLanguage.define(toml) : hcl();
}

/** @param {File} file */
function newState({ name, text }) {
  const label = EditorView.contentAttributes.of({ "aria-label": `Text of ${name}` });
  return EditorState.create({ doc: text, extensions: [EXTENSIONS, language(name), label] });
}

export class Editor {
  /** @type {{name: string, state: EditorState}[]} */
  #files = [];
  #shown = 0;
  #view;
  #onChange;

  /**
   * @param {HTMLElement} parent
   * @param {() => void} onChange Is called after a text or the list of files has changed.
   */
  constructor(parent, onChange) {
    this.#onChange = onChange;
    this.#view = new EditorView({
      parent,
      dispatchTransactions: (transactions, view) => {
        view.update(transactions);
        this.#files[this.#shown].state = view.state;
        if (transactions.some(({ docChanged }) => docChanged)) onChange();
      },
    });
  }

  /** @returns {File[]} */
  get files() {
    return this.#files.map(({ name, state }) => ({ name, text: state.doc.toString() }));
  }

  get names() {
    return this.#files.map(({ name }) => name);
  }

  get shownName() {
    return this.#files[this.#shown].name;
  }

  /**
   * Replaces all files, and shows the first.
   * @param {File[]} files
   */
  open(files) {
    this.#files = files.map((file) => ({ name: file.name, state: newState(file) }));
    this.#showAt(0);
  }

  /** @param {string} name */
  show(name) {
    this.#showAt(this.names.indexOf(name));
  }

  /** @param {number} index */
  #showAt(index) {
    this.#shown = index;
    this.#view.setState(this.#files[index].state);
  }

  /** @param {string} name */
  add(name) {
    this.#files.push({ name, state: newState({ name, text: "" }) });
    this.show(name);
    this.#onChange();
  }

  /** @param {string} name */
  renameShown(name) {
    this.#files[this.#shown] = { name, state: newState({ name, text: this.#view.state.doc.toString() }) };
    this.show(name);
    this.#onChange();
  }

  deleteShown() {
    this.#files.splice(this.#shown, 1);
    this.#showAt(Math.max(0, this.#shown - 1));
    this.#onChange();
  }

  /**
   * Changes the text of a file in one step that can be undone. The cursor stays if it is outside of the change.
   * @param {File} changed
   */
  setText({ name, text }) {
    const index = this.names.indexOf(name);
    const file = this.#files[index];
    const change = { changes: difference(file.state.doc.toString(), text), annotations: isolateHistory.of("full") };
    if (index === this.#shown) {
      this.#view.dispatch(change);
    } else {
      file.state = file.state.update(change).state;
      this.#onChange();
    }
  }

  /** @param {Diagnostic[]} diagnostics Those of the shown file. */
  underline(diagnostics) {
    this.#view.dispatch(setDiagnostics(this.#view.state, diagnostics));
  }

  /** @param {number} [offset] Moves the cursor there. */
  focus(offset) {
    if (offset !== undefined) {
      const anchor = Math.min(offset, this.#view.state.doc.length);
      this.#view.dispatch({ selection: { anchor }, scrollIntoView: true });
    }
    this.#view.focus();
  }
}

/**
 * Returns the change between the common start and the common end of two texts.
 * @param {string} before
 * @param {string} after
 */
function difference(before, after) {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && before[start] === after[start]) start += 1;
  let end = 0;
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end += 1;
  return { from: start, to: before.length - end, insert: after.slice(start, after.length - end) };
}
