// Checks where the cursor, the selection, and the view go when a text changes. `|` marks the head, and `^` the anchor.

import { EditorSelection, Text } from "@codemirror/state";
import assert from "node:assert/strict";
import { test } from "node:test";
import { Movement } from "../playground/src/movement.mjs";

const documentOf = (text) => Text.of(text.replace(/[|^]/g, "").split("\n"));

function selectionOf(text) {
  const head = text.replace("^", "").indexOf("|");
  return EditorSelection.range(text.includes("^") ? text.replace("|", "").indexOf("^") : head, head);
}

for (const [subject, before, after] of [
  ["a moved line", 'b {\n}\na = "${var.x}" # why|\n', "a = var.x # why|\n\nb {\n}\n"],
  ["a word in a moved line", 'b {\n}\na = "${var.na|me}"\n', "a = var.na|me\n\nb {\n}\n"],
  ["a moved and folded line", 'b {\n}\na = true ? "x" : "y"|\nc = 1', 'a = "x"|\nc = 1\n\nb {\n}\n'],
  ["a moved and joined value", 'b {\n}\na = "${\n  var.na|me\n}"\n', "a = var.na|me\n\nb {\n}\n"],
  ["a line that overtakes its double", "b {\n  a = 1\n}\na = 1|\n", "a = 1|\n\nb {\n  a = 1\n}\n"],
  ["a line that its double overtakes", "b {\n  a = 1|\n}\na = 1\n", "a = 1\n\nb {\n  a = 1|\n}\n"],
  ["a brace that another overtakes", "b {\n}|\na = {\n}\n", "a = {\n}\n\nb {\n}|\n"],
  ["a comment that overtakes its double", "# x\nb {\n}\n# x|\na = 1\n", "# x|\na = 1\n\n# x\nb {\n}\n"],
  ["a line below brackets in text", 'b {\nc = "{" # [\nd = <<E\n(\nE\n}\na=1|\n', 'a = 1|\n\nb {\n  c = "{" # [\n  d = <<E\n(\nE\n}\n'],
  ["a line of a moved heredoc", "b {\n}\na = <<E\nx\nx|\nx\nE\n", "a = <<E\nx\nx|\nx\nE\n\nb {\n}\n"],
  ["the start of an indented line", "b {\n|a=1\n}", "b {\n  |a = 1\n}\n"],
  ["the word to its left", "a|=1", "a| = 1"],
  ["the word to its right", "a=|1", "a = |1"],
  ["a blank line", "a {\n}\n\n\n|\nb {\n}\n", "a {\n}\n|\nb {\n}\n"],
  ["the end of the file", "b {\n}\na = 1\n|", "a = 1\n\nb {\n}\n|"],
  ["a split line", "a = [\n1,\n2]|\nb = 1", "a = [\n  1,\n  2,\n]|\nb = 1"],
  ["a renamed attribute", "a = 1\nprot = 8|0\nb = 1", "a = 1\nport = 8|0\nb = 1"],
  ["a line in a renamed block", "prot {\n  a = 1|\n}\n", "port {\n  a = 1|\n}\n"],
  ["a block whose namesake is removed", "b {\n  a = 1\n}\nb {|\n  a = 2\n}\n", "b {|\n  a = 2\n}\n"],
  ["the line after a removed one", "a = 1\nb = |2\nc = 3\n", "a = 1\n|c = 3\n"],
  ["a selected word", 'b {\n}\na = "${^var.x|}"\n', "a = ^var.x|\n\nb {\n}\n"],
  ["a backward selection", "b {\n}\n|a^=1\n", "|a^ = 1\n\nb {\n}\n"],
  ["selected lines", "s {\nb {\n}\n^a=1\nc=2\n|}\n", "s {\n^  a = 1\n  c = 2\n|\n  b {\n  }\n}\n"],
  ["selected lines that trade places", "z = 1\n^b {\n}\na = 1|\n", "z = 1\n^a = 1\n\nb {\n}|\n"],
  ["a selection of everything", "^b {\n}\na = 1\n|", "^a = 1\n\nb {\n}\n|"],
]) {
  test(`the cursor follows ${subject}`, () => {
    const { anchor, head } = new Movement(documentOf(before), documentOf(after)).selection(selectionOf(before)).main;
    assert.deepEqual([anchor, head], [selectionOf(after).anchor, selectionOf(after).head]);
  });
}

const BLOCKS = 2000;
const untidy = documentOf("s {\nb {\na=1\n}\na=1\n}\n\n".repeat(BLOCKS));
const tidy = documentOf("s {\n  a = 1\n\n  b {\n    a = 1\n  }\n}\n\n".repeat(BLOCKS));

test(`the cursor follows each line of one of ${BLOCKS} identical blocks`, () => {
  const movement = new Movement(untidy, tidy);
  for (const [oldLine, newLine] of [[1, 1], [2, 4], [3, 5], [4, 6], [5, 2], [6, 7], [7, 8]]) {
    const cursor = EditorSelection.cursor(untidy.line(7000 + oldLine).to);
    assert.equal(movement.selection(cursor).main.head, tidy.line(8000 + newLine).to);
  }
});

test("the view follows a visible cursor, or else most lines, and stays at the top", () => {
  const movement = new Movement(untidy, tidy);
  const firstLine = (line, oldCursor, newCursor) => {
    const scroll = { line, lineCount: 20, offset: 0, left: 0 };
    return movement.scroll(scroll, untidy.line(oldCursor).to, tidy.line(newCursor).to).line;
  };
  assert.equal(firstLine(7001, 7005, 8002), 7998);
  assert.equal(firstLine(7005, 1, 1), 8008);
  assert.equal(firstLine(1, 2, 4), 1);
  assert.equal(firstLine(1, 18, 22), 5);
});

test("any selection stays within any new text", () => {
  const pieces = ["a", "b", "=", " ", "\n", "\n", "\r", "{", "}", '"', "#", "/*", "<<a\n", "🦀"];
  let seed = 1;
  const below = (limit) => (seed = (seed * 48271) % 2147483647) % limit;
  const randomDocument = () => documentOf(Array.from({ length: below(20) }, () => pieces[below(pieces.length)]).join(""));

  for (let round = 0; round < 5000; round += 1) {
    const [before, after] = [randomDocument(), randomDocument()];
    const range = EditorSelection.range(below(before.length + 1), below(before.length + 1));
    const { from, to } = new Movement(before, after).selection(range).main;
    assert.ok(from >= 0 && to <= after.length, JSON.stringify({ before, after, range }));
  }
});

test("deep nesting doesn't overflow the stack", () => {
  const document = documentOf("[\n".repeat(20_000));
  assert.equal(new Movement(document, document).selection(EditorSelection.cursor(30_001)).main.head, 30_001);
});
