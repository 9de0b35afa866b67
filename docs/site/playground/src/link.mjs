// Files in the fragment of a link, which browsers do not send to the server. The fragment is `#files=` and
// the list of files as JSON, compressed with raw Deflate, in Base64 for URLs. Old links have to keep opening.

/** @import { File } from "./protocol.mjs" */
import { nameError } from "./names.mjs";

export const PREFIX = "#files=";
const MAX_BYTES = 1_000_000;
const TOO_LARGE = "A link can contain at most 1 MB of files.";
const BROKEN = "This link is broken. A part of it may have been lost when it was copied.";

/**
 * @param {File[]} files
 * @returns {Promise<string>}
 */
export async function toFragment(files) {
  const json = new Blob([JSON.stringify(files)]);
  if (json.size > MAX_BYTES) throw new Error(TOO_LARGE);
  const compressed = await new Response(json.stream().pipeThrough(new CompressionStream("deflate-raw"))).arrayBuffer();
  const base64 = btoa(Array.from(new Uint8Array(compressed), (byte) => String.fromCharCode(byte)).join(""));
  return PREFIX + base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/**
 * @param {string} fragment
 * @returns {Promise<File[]>}
 */
export async function fromFragment(fragment) {
  let content;
  try {
    const base64 = fragment.slice(PREFIX.length).replaceAll("-", "+").replaceAll("_", "/");
    content = JSON.parse(await decompress(Uint8Array.from(atob(base64), (character) => character.charCodeAt(0))));
  } catch (error) {
    throw new Error(error instanceof RangeError ? TOO_LARGE : BROKEN, { cause: error });
  }
  if (!Array.isArray(content) || content.length === 0) throw new Error(BROKEN);

  /** @type {File[]} */
  const files = [];
  for (const file of content) {
    if (typeof file?.name !== "string" || typeof file.text !== "string") throw new Error(BROKEN);
    const error = nameError(file.name, files.map(({ name }) => name));
    if (error) throw new Error(`This link cannot be opened. ${error}`);
    files.push({ name: file.name, text: file.text });
  }
  return files;
}

/**
 * Throws a `RangeError` as soon as the text is too large, since a short link can expand a thousand times.
 * @param {Uint8Array<ArrayBuffer>} bytes
 */
async function decompress(bytes) {
  // A decompressor expands all of a chunk at once.
  const chunkLength = 1024;
  const input = new ReadableStream({
    start(controller) {
      for (let at = 0; at < bytes.length; at += chunkLength) controller.enqueue(bytes.subarray(at, at + chunkLength));
      controller.close();
    },
  });
  const reader = input.pipeThrough(new DecompressionStream("deflate-raw")).getReader();
  const chunks = [];
  let size = 0;
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    size += next.value.length;
    if (size > MAX_BYTES) throw new RangeError(TOO_LARGE);
    chunks.push(next.value);
  }
  return new Blob(chunks).text();
}
