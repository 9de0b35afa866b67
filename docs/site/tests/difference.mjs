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

for (const [subject, count, oldLine, newLine] of [
  ["whitespace", 20_000, (name) => `${name}=1`, (name) => `  ${name} = 1`],
  ["a wrapper", 1000, (name) => `${name} = "\${var.a}"`, (name) => `${name} = var.a`],
]) {
  test(`a cursor stays in its word if ${count} lines change ${subject}`, () => {
    const names = Array.from({ length: count }, (_, index) => `name${index}`);
    const [before, after] = [oldLine, newLine].map((line) => documentOf(names.map(line).join("\n")));
    const cursorIn = (document) => document.toString().indexOf(names[count / 2]) + 2;
    assert.equal(difference(before, after).mapPos(cursorIn(before)), cursorIn(after));
  });
}
