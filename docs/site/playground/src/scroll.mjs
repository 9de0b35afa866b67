// The editor's scroll position, in lines. CodeMirror's own snapshots can only be mapped through a diff, which has no moves.

/** @import { Text } from "@codemirror/state" */
import { EditorView } from "@codemirror/view";

/**
 * @typedef {object} Scroll
 * @property {number} line The number of the first visible line.
 * @property {number} lineCount How many whole lines fit in the editor.
 * @property {number} offset How many pixels of the first line are hidden.
 * @property {number} left
 */

/**
 * @param {EditorView} view
 * @returns {Scroll}
 */
export function readScroll(view) {
  // This comes first, since it also carries out any scrolling that CodeMirror has scheduled.
  const { height } = view.lineBlockAtHeight(0);
  const { scrollTop, scrollLeft, clientHeight } = view.scrollDOM;
  const { from, top } = view.lineBlockAtHeight(scrollTop);
  const line = view.state.doc.lineAt(from).number;
  return { line, lineCount: Math.floor(clientHeight / height), offset: scrollTop - top, left: scrollLeft };
}

/**
 * Returns the effect that restores a scroll position. The editor needs the extension `exactScrolling`.
 * @param {Scroll} scroll
 * @param {Text} document
 */
export function restoreScroll({ line, offset, left }, document) {
  return EditorView.scrollIntoView(document.line(line).from, { x: "start", y: "start", xMargin: -left, yMargin: -offset });
}

/** Handles the effect of `restoreScroll`. By default, CodeMirror would also scroll the page. */
export const exactScrolling = EditorView.scrollHandler.of((view, { head }, { x, y, xMargin, yMargin }) => {
  if (x !== "start" || y !== "start") return false;
  view.scrollDOM.scrollTo(-xMargin, view.lineBlockAt(head).top - yMargin);
  return true;
});
