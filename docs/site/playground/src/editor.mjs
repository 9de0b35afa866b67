// The files of the playground in CodeMirror. Each has its own selection, scroll position, and history.

/** @import { File } from "./protocol.mjs" */
/** @import { Scroll } from "./scroll.mjs" */
/** @import { Diagnostic } from "@codemirror/lint" */
/** @import { EditorSelection, Text, Transaction } from "@codemirror/state" */
import { defaultKeymap, history, historyKeymap, insertNewline, isolateHistory, redo, undo } from "@codemirror/commands";
import { json } from "@codemirror/lang-json";
import { StreamLanguage, bracketMatching, syntaxHighlighting } from "@codemirror/language";
import { toml } from "@codemirror/legacy-modes/mode/toml";
import { nextDiagnostic, previousDiagnostic, setDiagnostics } from "@codemirror/lint";
import { Compartment, EditorState } from "@codemirror/state";
import { EditorView, highlightSpecialChars, keymap, lineNumbers, runScopeHandlers } from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";
import { hcl } from "codemirror-lang-hcl";
import { ActionHistory, statesOf } from "./actions.mjs";
import { difference } from "./difference.mjs";
import { Movement } from "./movement.mjs";
import { exactScrolling, readScroll, restoreScroll } from "./scroll.mjs";

// Nothing closes brackets or indents lines, so the text is exactly what was typed. Tab is not bound, so that it leaves
// the editor.
const EXTENSIONS = [
  lineNumbers(),
  history(),
  bracketMatching(),
  highlightSpecialChars(),
  syntaxHighlighting(classHighlighter),
  exactScrolling,
  keymap.of([
    { key: "Enter", run: insertNewline, shift: insertNewline },
    ...defaultKeymap,
    { key: "F8", run: nextDiagnostic, shift: previousDiagnostic },
  ]),
  EditorView.clipboardInputFilter.of((text, state) => text.replace(/\r?\n/g, state.lineBreak)),
];

/** The scope of the keys for Undo and Redo, which also work while a control outside the editor has the focus. */
const CONTROLS = "controls";

/** @param {Transaction} transaction */
const isEdit = (transaction) => transaction.docChanged && !["undo", "redo"].some((event) => transaction.isUserEvent(event));

/** @param {string} name */
function language(name) {
  if (name.endsWith(".json")) return json();
  return name.endsWith(".toml") ? StreamLanguage.define(toml) : hcl();
}

/**
 * Returns what separates the lines of a text. If it has both endings, its carriage returns stay as characters.
 * @param {string} text
 */
const lineBreakOf = (text) => (text.includes("\r\n") && !/(?<!\r)\n/.test(text) ? "\r\n" : "\n");

/** The extensions that depend on a file's name. Replacing only these preserves the undo history. */
const BY_NAME = new Compartment();

/** @param {string} name */
const extensionsFor = (name) => [language(name), EditorView.contentAttributes.of({ "aria-label": `Text of ${name}` })];

/** @typedef {{name: string, state: EditorState, scroll?: Scroll}} OpenFile */

export class Editor {
  /** @type {OpenFile[]} */
  #files = [];
  #shown = 0;
  #view;
  #onChange;
  #onRestore;
  #actions = new ActionHistory();
  #historyKeys = keymap.of(historyKeymap.map((binding) => {
    const scope = `editor ${CONTROLS}`;
    if (binding.run === undo) return { ...binding, scope, run: () => this.#travel("undo") || undo(this.#view) };
    if (binding.run === redo) return { ...binding, scope, run: () => this.#travel("redo") || redo(this.#view) };
    return binding;
  }));

  /**
   * @param {HTMLElement} parent
   * @param {() => void} onChange Is called after a text or the list of files has changed.
   * @param {(direction: "undo" | "redo", restored: string[], edited: string[]) => void} onRestore Is also called after
   *   an action was undone or redone, with the files that were restored and those that were skipped for later edits.
   */
  constructor(parent, onChange, onRestore) {
    this.#onChange = onChange;
    this.#onRestore = onRestore;
    this.#view = new EditorView({
      parent,
      dispatchTransactions: (transactions, view) => {
        view.update(transactions);
        this.#files[this.#shown].state = view.state;
        if (transactions.some(isEdit)) this.#actions.clearRedo();
        if (transactions.some(({ docChanged }) => docChanged)) onChange();
      },
    });
  }

  /** @returns {File[]} */
  get files() {
    return this.#files.map(({ name, state }) => ({ name, text: state.sliceDoc() }));
  }

  get names() {
    return this.#files.map(({ name }) => name);
  }

  get shownName() {
    return this.#files[this.#shown].name;
  }

  /**
   * Replaces all files, or throws an error with a message for the visitor.
   * @param {File[]} files
   * @param {string | null} shownName The file to show. If there's no such file, it's the first.
   */
  open(files, shownName) {
    try {
      this.#files = files.map((file) => ({ name: file.name, state: this.#newState(file) }));
      this.#actions = new ActionHistory();
      this.#showAt(Math.max(0, files.findIndex(({ name }) => name === shownName)));
    } catch (error) {
      throw new Error(`The editor cannot open these files (${error}).`, { cause: error });
    }
  }

  /** @param {File} file */
  #newState({ name, text }) {
    const lineBreak = EditorState.lineSeparator.of(lineBreakOf(text));
    const extensions = [EXTENSIONS, this.#historyKeys, BY_NAME.of(extensionsFor(name)), lineBreak];
    return EditorState.create({ doc: text, extensions });
  }

  /** @param {string} name */
  show(name) {
    this.#files[this.#shown].scroll = readScroll(this.#view);
    this.#showAt(this.names.indexOf(name));
  }

  /** @param {number} index */
  #showAt(index) {
    this.#shown = index;
    const { state, scroll } = this.#files[index];
    this.#view.setState(state);
    if (scroll) this.#view.dispatch({ effects: restoreScroll(scroll, state.doc) });
    else this.#view.scrollDOM.scrollTo(0, 0);
  }

  /**
   * Takes the focus after a mouse click on a control, so that typing continues at the cursor. With a keyboard, a second
   * Enter would edit the text, and after a touch, the focus would open the on-screen keyboard.
   * @param {PointerEvent} click
   */
  focusAfter({ pointerType }) {
    if (pointerType === "mouse") this.focus();
  }

  focus() {
    this.#view.focus();
  }

  /**
   * Undoes or redoes a change if the key for that was pressed on a control outside the editor.
   * @param {KeyboardEvent} event
   */
  handleHistoryKey(event) {
    if (runScopeHandlers(this.#view, event, CONTROLS)) event.preventDefault();
  }

  /** @param {string} name */
  add(name) {
    this.#files.push({ name, state: this.#newState({ name, text: "" }) });
    this.show(name);
    this.#view.focus();
    this.#onChange();
  }

  /** @param {string} name */
  renameShown(name) {
    this.#files[this.#shown].name = name;
    this.#view.dispatch({ effects: BY_NAME.reconfigure(extensionsFor(name)) });
    this.#view.focus();
    this.#onChange();
  }

  deleteShown() {
    this.#view.focus();
    this.#files.splice(this.#shown, 1);
    this.#showAt(Math.max(0, this.#shown - 1));
    this.#onChange();
  }

  /**
   * Changes the texts of some files in one step that can be undone from any file.
   * @param {File[]} changes
   */
  applyAction(changes) {
    const before = statesOf(this.#files.filter((file) => changes.some(({ name }) => name === file.name)));
    for (const change of changes) this.#setText(change);
    if (changes.length > 0) this.#actions.record(before, this.#files);
  }

  /**
   * Undoes or redoes an action, and returns whether one was next.
   * @param {"undo" | "redo"} direction
   */
  #travel(direction) {
    const before = statesOf(this.#files);
    const outcome = this.#actions.travel(direction, this.#files[this.#shown], this.#files);
    if (!outcome) return false;

    const { restored, edited, unmoved } = outcome;
    for (const file of restored) {
      // The file may have been renamed since.
      file.state = file.state.update({ effects: BY_NAME.reconfigure(extensionsFor(file.name)) }).state;
      // Following a selection there and back can't recover what the action removed, like the quotes of a wrapper.
      const oldSelection = unmoved.includes(file) ? file.state.selection : undefined;
      this.#keepPlace(file, before.get(file) ?? file.state, oldSelection);
    }
    this.#onChange();
    this.#onRestore(direction, restored.map(({ name }) => name), edited.map(({ name }) => name));
    return true;
  }

  /**
   * Changes the text of a file in one step of its history. The cursor and the view stay with the text around them.
   * @param {File} changed
   */
  #setText({ name, text }) {
    const file = this.#files[this.names.indexOf(name)];
    const before = file.state;
    if (before.lineBreak === "\r\n" && lineBreakOf(text) === "\n") {
      // A state cannot change its line break.
      file.state = this.#newState({ name, text });
      this.#keepPlace(file, before);
    } else {
      const after = before.toText(text);
      const selection = this.#follow(file, before, after);
      const change = { changes: difference(before.doc, after), selection, annotations: isolateHistory.of("full") };
      if (file === this.#files[this.#shown]) {
        return this.#view.dispatch({ ...change, effects: file.scroll && restoreScroll(file.scroll, after) });
      }
      file.state = before.update(change).state;
    }
    this.#onChange();
  }

  /**
   * Carries the cursor and the view over to a file's new state, which isn't the result of a transaction.
   * @param {OpenFile} file
   * @param {EditorState} before
   * @param {EditorSelection} [known] The new selection, if it doesn't have to be worked out.
   */
  #keepPlace(file, before, known) {
    file.state = file.state.update({ selection: this.#follow(file, before, file.state.doc, known) }).state;
    if (file === this.#files[this.#shown]) this.#showAt(this.#shown);
  }

  /**
   * Returns the selection for a file's new text, and stores the scroll position for it.
   * @param {OpenFile} file
   * @param {EditorState} before
   * @param {Text} after
   * @param {EditorSelection} [known]
   */
  #follow(file, before, after, known) {
    const movement = new Movement(before.doc, after);
    const selection = known ?? movement.selection(before.selection.main);
    const scroll = file === this.#files[this.#shown] ? readScroll(this.#view) : file.scroll;
    file.scroll = scroll && movement.scroll(scroll, before.selection.main.head, selection.main.head);
    return selection;
  }

  /** @param {Diagnostic[]} diagnostics Those of the shown file, with offsets in its text. */
  underline(diagnostics) {
    const placed = diagnostics.map(({ from, to, ...rest }) => {
      return { from: this.#position(from), to: this.#position(to), ...rest };
    });
    this.#view.dispatch(setDiagnostics(this.#view.state, placed));
  }

  /** @param {number} offset */
  moveCursor(offset) {
    this.#view.dispatch({ selection: { anchor: this.#position(offset) }, scrollIntoView: true });
  }

  /**
   * Converts an offset in the shown text to a position of CodeMirror, for which every line break has one character.
   * @param {number} offset
   */
  #position(offset) {
    const { state } = this.#view;
    const position = state.lineBreak === "\n" ? offset : state.toText(state.sliceDoc().slice(0, offset)).length;
    return Math.min(position, state.doc.length);
  }
}
