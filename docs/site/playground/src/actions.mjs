// The history of Format and the fixes. CodeMirror has one history for each file, but these actions can change several
// files, or only one that isn't shown.

/** @import { EditorState } from "@codemirror/state" */
import { undoDepth } from "@codemirror/commands";

/**
 * @typedef {{state: EditorState}} OpenFile
 * @typedef {Map<OpenFile, EditorState>} States
 */

/**
 * The way back from an action, or from its reversal.
 * @typedef {object} Step
 * @property {States} from What all files were like right afterwards.
 * @property {States} to What the changed files were like before.
 */

/** @param {OpenFile[]} files */
export const statesOf = (files) => new Map(files.map((file) => [file, file.state]));

/**
 * Checks whether a file has no edits since a step.
 * @param {OpenFile} file
 * @param {Step} step
 */
function isUnedited(file, { from }) {
  const state = from.get(file);
  return state !== undefined && undoDepth(state) === undoDepth(file.state) && state.doc.eq(file.state.doc);
}

export class ActionHistory {
  /** @type {{undo: Step[], redo: Step[]}} */
  #steps = { undo: [], redo: [] };

  /**
   * @param {States} before What the changed files were like before the action.
   * @param {OpenFile[]} files All files.
   */
  record(before, files) {
    this.#steps.undo.push({ from: statesOf(files), to: before });
    this.clearRedo();
  }

  /** Forgets the undone actions. Redoing one replaces a file's whole state, which would drop any edit since. */
  clearRedo() {
    this.#steps.redo = [];
  }

  /**
   * Undoes or redoes the last action, unless the shown file has a later edit. Other files with later edits keep the
   * action in their own histories. Returns both kinds of files, or nothing if no action is next. The restored files whose
   * selection hasn't changed since the action are also listed as `unmoved`.
   * @template {OpenFile} File
   * @param {"undo" | "redo"} direction
   * @param {File} shown
   * @param {File[]} files All files.
   */
  travel(direction, shown, files) {
    const steps = this.#steps[direction];
    const index = steps.findLastIndex((step) => isUnedited(shown, step) && files.some((file) => step.to.has(file)));
    if (index < 0) return undefined;

    const [step] = steps.splice(index, 1);
    const changed = files.filter((file) => step.to.has(file));
    const restored = changed.filter((file) => isUnedited(file, step));
    const edited = changed.filter((file) => !restored.includes(file));
    const unmoved = restored.filter((file) => step.from.get(file)?.selection.eq(file.state.selection));

    const before = statesOf(restored);
    for (const file of restored) file.state = step.to.get(file) ?? file.state;
    this.#steps[direction === "undo" ? "redo" : "undo"].push({ from: statesOf(files), to: before });
    return { restored, edited, unmoved };
  }
}
