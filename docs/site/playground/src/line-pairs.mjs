// Finds where each line of a document is after Format or a fix. A diff can't tell: it sees a moved line as deleted, and
// confuses lines that look alike. But lines only move within their brackets, so they're paired one level at a time.

/** @import { Text } from "@codemirror/state" */

/**
 * A range of line indexes, which count from 0. The end is exclusive.
 * @typedef {{start: number, end: number}} Lines
 */

/** @typedef {{before: Lines, after: Lines}} Pair */

/**
 * @typedef {object} Line
 * @property {number} depth The number of brackets, heredocs, and comments that are open at its start.
 * @property {string} key What formatting preserves: the words, and the change in depth. It's empty for a blank line.
 * @property {string} name The name of the attribute that the line sets, if any.
 * @property {string} subject For a comment, the name or key of the next line of code.
 */

/** Deeper lines are treated as siblings, which limits the recursion. */
const MAX_DEPTH = 32;

/** Matches a newline, a bracket, or text whose brackets don't count: a string, a comment, or a heredoc. */
const TOKEN = /[\n()[\]{}]|"(?:\\.|[^"\\\n])*"|(?:#|\/\/).*|\/\*[^]*?(?:\*\/|$)|<<-?([\w-]+)\r?(?=\n)[^]*?(?:\n[ \t]*\1(?=\r?\n)|$)/g;

/**
 * The ways to recognize an item, from the most to the least reliable. An empty result never matches.
 * @type {((lines: Line[], item: Lines) => string)[]}
 */
const IDENTITIES = [
  (lines, { start }) => lines[start].key && `${lines[start].key}\n${lines[start].subject}`,
  (lines, { start, end }) => lines.slice(start, end).map(({ key }) => key).join(""),
  (lines, { start }) => lines[start].name,
];

/**
 * Returns, for each line of `before`, the smallest range around it that corresponds to a range of `after`. The latter is
 * empty if the lines were removed.
 * @param {Text} before
 * @param {Text} after
 */
export function pairLines(before, after) {
  const [oldLines, newLines] = [before, after].map((document) => describeLines(document.toString()));
  /** @type {Pair[]} */
  const pairs = Array(before.lines);
  const record = (/** @type {Pair} */ pair) => pairs.fill(pair, pair.before.start, pair.before.end);

  /** @param {Pair} pair */
  function pairItem(pair) {
    if (oldLines[pair.before.start].key !== newLines[pair.after.start].key) return void record(pair);
    record({ before: firstLine(pair.before), after: firstLine(pair.after) });
    pairBody({ before: otherLines(pair.before), after: otherLines(pair.after) });
  }

  /** @param {Pair} body */
  function pairBody(body) {
    if (body.before.start === body.before.end) return;
    const matches = matchItems(oldLines, newLines, body);
    const matchedStarts = new Set(matches.map((match) => match.after.start));

    // The unmatched lines below an item correspond to those below its counterpart.
    let [oldStart, newStart] = [body.before.start, body.after.start];
    const recordUnmatched = (/** @type {number} */ oldEnd) => {
      let newEnd = newStart;
      while (newEnd < body.after.end && !matchedStarts.has(newEnd)) newEnd += 1;
      record({ before: { start: oldStart, end: oldEnd }, after: { start: newStart, end: newEnd } });
    };
    for (const match of matches) {
      recordUnmatched(match.before.start);
      pairItem(match);
      [oldStart, newStart] = [match.before.end, match.after.end];
    }
    recordUnmatched(body.before.end);
  }

  pairBody({ before: { start: 0, end: before.lines }, after: { start: 0, end: after.lines } });
  return pairs;
}

const firstLine = (/** @type {Lines} */ { start }) => ({ start, end: start + 1 });
const otherLines = (/** @type {Lines} */ { start, end }) => ({ start: start + 1, end });

/**
 * Returns the items that both versions of a body have, in their old order. Items that look alike never overtake each
 * other, so they're paired in order unless their number has changed.
 * @param {Line[]} oldLines
 * @param {Line[]} newLines
 * @param {Pair} body
 */
function matchItems(oldLines, newLines, body) {
  const [oldItems, newItems] = [new Set(itemsIn(oldLines, body.before)), new Set(itemsIn(newLines, body.after))];
  /** @type {Pair[]} */
  const matches = [];

  for (const identify of IDENTITIES) {
    const newGroups = Map.groupBy(newItems, (item) => identify(newLines, item));
    for (const [identity, oldGroup] of Map.groupBy(oldItems, (item) => identify(oldLines, item))) {
      const newGroup = newGroups.get(identity);
      if (identity === "" || newGroup?.length !== oldGroup.length) continue;
      for (const [index, before] of oldGroup.entries()) {
        matches.push({ before, after: newGroup[index] });
        oldItems.delete(before);
        newItems.delete(newGroup[index]);
      }
    }
  }
  return matches.sort((a, b) => a.before.start - b.before.start);
}

/**
 * Yields the items of a body. An item is a line and the more deeply nested lines below it.
 * @param {Line[]} lines
 * @param {Lines} body
 */
function* itemsIn(lines, body) {
  for (let start = body.start, end; start < body.end; start = end) {
    end = start + 1;
    while (end < body.end && lines[end].depth > lines[start].depth) end += 1;
    yield { start, end };
  }
}

/** @param {string} text */
function describeLines(text) {
  const depths = depthsOfLines(text);
  const texts = text.split("\n");
  /** @type {Line[]} */
  const lines = Array(texts.length);

  let nextCode = "";
  for (let index = texts.length - 1; index >= 0; index -= 1) {
    const line = texts[index].trim();
    const words = line.match(/[\p{L}\p{N}_]+/gu) ?? [];
    const key = line && `${words.join(" ")} ${depths[index + 1] - depths[index]};`;
    const name = line.match(/^"?([^\s"=:]+)"?\s*[=:]/)?.[1] ?? "";
    const isComment = /^(#|\/[/*])/.test(line);
    if (line && !isComment) nextCode = name || key;
    lines[index] = { depth: Math.min(depths[index], MAX_DEPTH), key, name, subject: isComment ? nextCode : "" };
  }
  return lines;
}

/**
 * Returns the depth at the start of each line, and at the end of the text.
 * @param {string} text
 */
function depthsOfLines(text) {
  const depths = [0];
  let depth = 0;
  for (const [token] of text.matchAll(TOKEN)) {
    if (token === "\n") depths.push(depth);
    else if ("([{".includes(token)) depth += 1;
    else if (")]}".includes(token)) depth = Math.max(0, depth - 1);
    else for (const character of token) if (character === "\n") depths.push(depth + 1);
  }
  return [...depths, depth];
}
