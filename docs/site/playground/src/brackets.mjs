// Closes brackets as they're opened, and steps over the closing bracket when it's typed anyway.

import { closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { EditorView, keymap } from "@codemirror/view";

/** @type {Record<string, string>} */
const OPENING = { "}": "{", "]": "[", ")": "(" };

/**
 * Handles a closing bracket that's typed on a blank line, right above the one that was inserted. CodeMirror only steps
 * over a bracket next to the cursor.
 * @param {EditorView} view
 * @param {number} from
 * @param {number} to
 * @param {string} typed
 */
function stepOverNextLine(view, from, to, typed) {
  const { doc } = view.state;
  const line = doc.lineAt(from);
  if (!Object.hasOwn(OPENING, typed) || from !== to || line.text.trim() !== "" || line.number === doc.lines) return false;

  const next = doc.line(line.number + 1).text;
  const count = (/** @type {string} */ bracket) => doc.toString().split(bracket).length - 1;
  const isMissing = count(OPENING[typed]) > count(typed);
  if (isMissing || !next.trimStart().startsWith(typed)) return false;

  view.dispatch({
    changes: { from: line.from, to: line.to + 1 },
    selection: { anchor: line.from + next.indexOf(typed) + 1 },
    scrollIntoView: true,
    userEvent: "input.type",
  });
  return true;
}

export const BRACKETS = [closeBrackets(), EditorView.inputHandler.of(stepOverNextLine), keymap.of(closeBracketsKeymap)];
