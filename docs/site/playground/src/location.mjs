// Which files the page shows. Edited files are in the entry of the browser's history, so that they survive
// Reload and Back without being part of the address.

/** @import { File } from "./protocol.mjs" */
import { PREFIX, fromFragment, toFragment } from "./link.mjs";

const DEFAULT_EXAMPLE = "terraform";

/**
 * @typedef {object} Opened
 * @property {File[]} files
 * @property {string} [example] The name, if the files are an example.
 * @property {string} [error] Why they are not those that the address asks for.
 */

/** @returns {Promise<Opened>} */
export async function readLocation() {
  if (history.state?.files) return { files: history.state.files };
  try {
    if (location.hash.startsWith(PREFIX)) return { files: await fromFragment(location.hash) };
    return await readExample(new URLSearchParams(location.search).get("example") ?? DEFAULT_EXAMPLE);
  } catch (error) {
    const empty = { files: [{ name: "main.tf", text: "" }] };
    const fallback = await readExample(DEFAULT_EXAMPLE).catch(() => empty);
    return { ...fallback, error: /** @type {Error} */ (error).message };
  }
}

/**
 * @param {string} name
 * @returns {Promise<Opened>}
 */
async function readExample(name) {
  const response = await fetch(new URL("examples.json", import.meta.url)).catch(() => undefined);
  if (!response?.ok) throw new Error("The examples could not be downloaded.");
  /** @type {Record<string, File[]>} */
  const examples = await response.json();
  if (!Object.hasOwn(examples, name)) throw new Error("The example of this link does not exist.");
  return { files: examples[name], example: name };
}

/** Checks whether the browser has only moved to a heading of the page. */
export function isNewAnchor() {
  return !history.state && location.hash !== "" && !location.hash.startsWith(PREFIX);
}

/** @param {File[]} files */
export function remember(files) {
  history.replaceState({ files }, "", location.pathname);
}

/** @param {string} name */
export function goToExample(name) {
  history.pushState(null, "", `${location.pathname}?example=${name}`);
}

/**
 * Puts the files into the address, and returns it.
 * @param {File[]} files
 */
export async function share(files) {
  history.replaceState(null, "", location.pathname + (await toFragment(files)));
  return location.href;
}
