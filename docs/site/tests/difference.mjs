// Checks the changes through which the playground maps the cursor.

import { Text } from "@codemirror/state";
import assert from "node:assert/strict";
import { test } from "node:test";
import { difference } from "../playground/src/difference.mjs";

const documentOf = (text) => Text.of(text.split("\n"));

test("the changes give the new text", () => {
  const pieces = ["a", "b", "=", " ", "  ", "\n", "\r", "é", "🦀", "🦁"];
  let seed = 1;
  const below = (limit) => (seed = (seed * 48271) % 2147483647) % limit;
  const randomDocument = () => documentOf(Array.from({ length: below(20) }, () => pieces[below(pieces.length)]).join(""));

  for (let round = 0; round < 5000; round += 1) {
    const [before, after] = [randomDocument(), randomDocument()];
    assert.deepEqual(difference(before, after).apply(before).toJSON(), after.toJSON());
  }
});

test("a cursor after a wrapper stays in its line", () => {
  const [before, after] = ['"${var.name}"', "var.name"].map((value) => documentOf(`locals {\n  a = ${value}\n}\n`));
  assert.equal(difference(before, after).mapPos(before.line(2).to), after.line(2).to);
});

for (const [subject, count, oldItem, newItem] of [
  ["whitespace changes", 20_000, (name) => `${name}=1`, (name) => `  ${name} = 1`],
  ["a wrapper is removed", 20_000, (name) => `${name} = "\${var.a}"`, (name) => `${name} = var.a`],
  [
    "lines are removed",
    600,
    (name) => `variable "unused" {\n  type = string\n}\n\nlocals {\n${name}=1\n  a="\${\n var.a\n}"\n}\n`,
    (name) => `locals {\n  ${name} = 1\n  a = var.a\n}\n`,
  ],
]) {
  test(`a cursor stays in its word if ${subject} in each of ${count} items`, () => {
    const names = Array.from({ length: count }, (_, index) => `name${index}`);
    const [before, after] = [oldItem, newItem].map((item) => documentOf(names.map(item).join("\n")));
    const cursorIn = (document) => document.toString().indexOf(names[count / 2]) + 2;
    assert.equal(difference(before, after).mapPos(cursorIn(before)), cursorIn(after));
  });
}
