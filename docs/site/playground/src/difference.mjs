// Finds the small changes that turn one document into another, for the undo history and for a cursor in changed lines.
// Lines are matched first: a diff of all characters is too slow for a long file, and can pair a wrapper's `}` with a block's.

/** @import { ChangeSpec, Text } from "@codemirror/state" */
import { diff } from "@codemirror/merge";
import { ChangeSet } from "@codemirror/state";

/** A diff is quadratic in the number of differences. Beyond this many, it settles for coarser changes. */
const CONFIG = { scanLimit: 10_000 };

/** Line codes end where the surrogates start, because a diff joins those into pairs. */
const LINE_CODES = 0xd800;

/**
 * @param {Text} before
 * @param {Text} after
 */
export function difference(before, after) {
  const [oldLines, newLines] = [before, after].map((document) => document.toString().split(/(?<=\n)/));
  /** @type {ChangeSpec[]} */
  const changes = [];

  let [oldStart, newStart] = [0, 0];
  for (const [oldPart, newPart] of correspondingParts(oldLines, newLines)) {
    for (const { fromA, toA, fromB, toB } of diff(oldPart, newPart, CONFIG)) {
      changes.push({ from: oldStart + fromA, to: oldStart + toA, insert: after.slice(newStart + fromB, newStart + toB) });
    }
    oldStart += oldPart.length;
    newStart += newPart.length;
  }
  return ChangeSet.of(changes, before.length);
}

/**
 * Yields both texts in pairs of parts: single lines, or runs of lines whose number has changed.
 * @param {string[]} oldLines
 * @param {string[]} newLines
 */
function* correspondingParts(oldLines, newLines) {
  const hunks = diffLines(oldLines, newLines).filter(({ fromA, toA, fromB, toB }) => toA - fromA !== toB - fromB);

  let [oldIndex, newIndex] = [0, 0];
  for (const { fromA, toA, fromB, toB } of hunks) {
    while (oldIndex < fromA) yield [oldLines[oldIndex++], newLines[newIndex++]];
    yield [oldLines.slice(fromA, toA).join(""), newLines.slice(fromB, toB).join("")];
    [oldIndex, newIndex] = [toA, toB];
  }
  while (oldIndex < oldLines.length) yield [oldLines[oldIndex++], newLines[newIndex++]];
}

/**
 * Returns the ranges of lines that differ in more than whitespace. `diff` takes strings, so each line becomes a character.
 * Two lines that share one are merely paired less well.
 * @param {string[]} oldLines
 * @param {string[]} newLines
 */
function diffLines(oldLines, newLines) {
  /** @type {Map<string, number>} */
  const codes = new Map();
  const encode = (/** @type {string} */ line) => {
    const key = line.replace(/\s/g, "");
    const code = codes.get(key) ?? codes.size % LINE_CODES;
    codes.set(key, code);
    return String.fromCharCode(code);
  };
  return diff(oldLines.map(encode).join(""), newLines.map(encode).join(""), CONFIG);
}
