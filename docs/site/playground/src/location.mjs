// Which files the page shows. Edited files are a draft in the storage of the browser's tab. The entry of
// the history names its draft, so that edits survive Reload and Back without being part of the address.

/** @import { File } from "./protocol.mjs" */
import { PREFIX, fromFragment, toFragment } from "./link.mjs";

const DEFAULT_EXAMPLE = "terraform";
const LAST_DRAFT = "rf-playground-last-draft";

/**
 * @typedef {object} Opened
 * @property {File[]} files
 * @property {string} [example] The name, if the files are an example.
 * @property {string} [error] Why they are not those that the address asks for.
 */

/** @returns {Promise<Opened>} */
export async function readLocation() {
  const isPlainAddress = !location.search && !location.hash.startsWith(PREFIX);
  const draft = isPlainAddress && readDraft();
  if (draft) return { files: draft };
  try {
    if (location.hash.startsWith(PREFIX)) return { files: await fromFragment(location.hash) };
    return await readExample(new URLSearchParams(location.search).get("example") ?? DEFAULT_EXAMPLE);
  } catch (error) {
    const empty = { files: [{ name: "main.tf", text: "" }] };
    const fallback = await readExample(DEFAULT_EXAMPLE).catch(() => empty);
    return { ...fallback, error: /** @type {Error} */ (error).message };
  }
}

/** @returns {File[] | null} */
function readDraft() {
  try {
    const key = history.state?.draft ?? sessionStorage.getItem(LAST_DRAFT);
    return JSON.parse(sessionStorage.getItem(key) ?? "null");
  } catch {
    // The user has turned off the storage.
    return null;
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

/**
 * Stores the files as the draft of the current entry of the history. Returns whether that was possible.
 * @param {File[]} files
 */
export function remember(files) {
  if (!history.state?.draft) history.replaceState({ draft: `rf-playground-${Date.now()}` }, "", location.pathname);
  try {
    sessionStorage.setItem(history.state.draft, JSON.stringify(files));
    sessionStorage.setItem(LAST_DRAFT, history.state.draft);
    return true;
  } catch {
    return false;
  }
}

/**
 * Changes the address to that of an example. Returns whether one step back leads to files of the user.
 * @param {string} name
 * @param {boolean} isExampleShown
 */
export function goToExample(name, isExampleShown) {
  const address = `${location.pathname}?example=${name}`;
  if (isExampleShown) history.replaceState(history.state, "", address);
  else history.pushState({ followsOwnFiles: true }, "", address);
  return Boolean(history.state?.followsOwnFiles);
}

/**
 * Puts the files into the address, and returns it.
 * @param {File[]} files
 */
export async function share(files) {
  history.replaceState(null, "", location.pathname + (await toFragment(files)));
  return location.href;
}
