// Carries the cursor, the selection, and the scroll position over to the text that Format or a fix has produced.

/** @import { SelectionRange, Text } from "@codemirror/state" */
/** @import { Lines } from "./line-pairs.mjs" */
/** @import { Scroll } from "./scroll.mjs" */
import { EditorSelection } from "@codemirror/state";
import { difference } from "./difference.mjs";
import { pairLines } from "./line-pairs.mjs";

export class Movement {
  #before;
  #after;
  #pairs;

  /**
   * @param {Text} before
   * @param {Text} after
   */
  constructor(before, after) {
    this.#before = before;
    this.#after = after;
    this.#pairs = pairLines(before, after);
  }

  /**
   * Returns the new selection. If the selected lines have moved apart, it also covers what is now between them.
   * @param {SelectionRange} range
   */
  selection({ from, to, head, empty }) {
    if (empty) return EditorSelection.single(this.#cursor(head));

    // A selection of whole lines ends at the start of a line that it doesn't contain.
    const endsWithNewline = this.#before.lineAt(to).from === to;
    const last = this.#before.lineAt(to - Number(endsWithNewline));
    const first = this.#before.lineAt(from);
    const positions = [this.#position(from, 1), this.#position(Math.min(to, last.to), -1)];
    if (first.number < last.number) positions.push(this.#position(first.to, -1), this.#position(last.from, 1));
    for (const { after } of this.#pairs.slice(first.number, last.number - 1)) {
      if (after.start < after.end) positions.push(...boundsOf(this.#after, after));
    }

    let start = positions.reduce((a, b) => Math.min(a, b));
    let end = positions.reduce((a, b) => Math.max(a, b));
    if (from === first.from && (endsWithNewline || to >= first.to)) start = this.#after.lineAt(start).from;
    if (endsWithNewline) end = Math.min(this.#after.lineAt(end).to + 1, this.#after.length);
    return head === to ? EditorSelection.single(start, end) : EditorSelection.single(end, start);
  }

  /**
   * Returns the scroll position at which the cursor's line keeps its place on the screen. If the cursor is out of sight,
   * most of the visible lines keep theirs.
   * @param {Scroll} scroll
   * @param {number} oldCursor
   * @param {number} newCursor
   * @returns {Scroll}
   */
  scroll(scroll, oldCursor, newCursor) {
    const [oldLine, newLine] = [this.#before.lineAt(oldCursor).number, this.#after.lineAt(newCursor).number];
    const showsCursor = oldLine >= scroll.line && oldLine <= scroll.line + scroll.lineCount;

    // The start of the file stays in sight, unless that would hide the cursor.
    const isAtTop = scroll.line === 1 && scroll.offset === 0;
    if (isAtTop && (!showsCursor || newLine <= Math.max(oldLine, scroll.lineCount))) return scroll;

    const line = scroll.line + (showsCursor ? newLine - oldLine : this.#medianShift(scroll));
    return line < 1 ? { ...scroll, line: 1, offset: 0 } : { ...scroll, line: Math.min(line, this.#after.lines) };
  }

  /**
   * Returns how many lines down the typical visible line has moved.
   * @param {Scroll} scroll
   */
  #medianShift({ line, lineCount }) {
    const visible = this.#pairs.slice(line - 1, line + lineCount);
    const shifts = visible.map(({ before, after }) => after.start - before.start).sort((a, b) => a - b);
    return shifts[shifts.length >> 1] ?? 0;
  }

  /** @param {number} position */
  #cursor(position) {
    const line = this.#before.lineAt(position);
    if (line.from === this.#before.length) return this.#after.length;

    // If spaces appear at the cursor, it stays with the word that it touches.
    const column = position - line.from;
    const staysLeft = /[\p{L}\p{N}_]/u.test(line.text[column - 1] ?? "") || !/\S/.test(line.text[column] ?? "");
    return this.#position(position, staysLeft ? -1 : 1);
  }

  /**
   * @param {number} position
   * @param {-1 | 1} side Whether the position stays before or after text that is inserted at it.
   */
  #position(position, side) {
    const { before, after } = this.#pairs[this.#before.lineAt(position).number - 1];
    if (after.start === this.#after.lines) return this.#after.length;
    if (after.start === after.end) return this.#after.line(after.start + 1).from;

    const [[oldFrom, oldTo], [newFrom, newTo]] = [boundsOf(this.#before, before), boundsOf(this.#after, after)];
    if (position === oldTo && oldFrom < oldTo) return newTo;
    const changes = difference(this.#before.slice(oldFrom, oldTo), this.#after.slice(newFrom, newTo));
    return newFrom + changes.mapPos(position - oldFrom, side);
  }
}

/**
 * Returns the positions at which one or more lines start and end.
 * @param {Text} document
 * @param {Lines} lines
 */
const boundsOf = (document, { start, end }) => [document.line(start + 1).from, document.line(end).to];
