// Finds the small changes that turn one document into another, so that the cursor and the view can follow their text.

/** @import { ChangeSpec, Text } from "@codemirror/state" */
import { diff } from "@codemirror/merge";
import { ChangeSet } from "@codemirror/state";

/** A diff is quadratic in the number of changed characters. Beyond this many, it settles for coarser changes. */
const CONFIG = { scanLimit: 10_000 };

/**
 * @param {Text} before
 * @param {Text} after
 */
export function difference(before, after) {
  const [oldText, newText] = [before.toString(), after.toString()];
  /** @type {ChangeSpec[]} */
  const changes = [];

  let [oldStart, newStart] = [0, 0];
  for (const [oldEnd, newEnd] of [...keptCharacters(oldText, newText), [oldText.length, newText.length]]) {
    const [oldGap, newGap] = [oldText.slice(oldStart, oldEnd), newText.slice(newStart, newEnd)];
    for (const { fromA, toA, fromB, toB } of diff(oldGap, newGap, CONFIG)) {
      changes.push({ from: oldStart + fromA, to: oldStart + toA, insert: after.slice(newStart + fromB, newStart + toB) });
    }
    [oldStart, newStart] = [oldEnd + 1, newEnd + 1];
  }
  return ChangeSet.of(changes, before.length);
}

/**
 * Yields the old and new offset of each character that stays, other than whitespace. Formatting can change the whitespace
 * in every line, and would exceed the limit in a long file.
 * @param {string} oldText
 * @param {string} newText
 */
function* keptCharacters(oldText, newText) {
  const [oldOffsets, newOffsets] = [oldText, newText].map((text) => Array.from(text.matchAll(/\S/g), ({ index }) => index));
  const changes = diff(oldText.replace(/\s/g, ""), newText.replace(/\s/g, ""), CONFIG);
  const end = { fromA: oldOffsets.length, toA: oldOffsets.length, toB: newOffsets.length };

  let [oldIndex, newIndex] = [0, 0];
  for (const { fromA, toA, toB } of [...changes, end]) {
    while (oldIndex < fromA) yield [oldOffsets[oldIndex++], newOffsets[newIndex++]];
    [oldIndex, newIndex] = [toA, toB];
  }
}
