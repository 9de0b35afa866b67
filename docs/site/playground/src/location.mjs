// Which files the page shows. A visitor's files are a draft in the storage of the browser's tab, and `?draft=` names
// it. The query is the only part of a history entry that both headings and mdBook's search preserve: the search
// overwrites the state and the fragment.

/** @import { File } from "./protocol.mjs" */
import { PREFIX, fromFragment, toFragment } from "./link.mjs";

const DEFAULT_EXAMPLE = "terraform";
/** The key of the draft that an address without any files opens. */
const LAST_DRAFT = "last-draft";

/**
 * @typedef {object} Content
 * @property {File[]} files
 * @property {string} [example] The name, if the files are an example.
 * @property {string} [draft] The key, if the files are the visitor's.
 */

/**
 * The key of the draft in the editor. An example has none until it's edited.
 * @type {string | undefined}
 */
let draft;
/** What the address referred to when it last agreed with the editor. */
let shown = { query: "", fragment: "" };

/** @param {string} name */
const parameter = (name) => new URLSearchParams(location.search).get(name);
const sharedFragment = () => (location.hash.startsWith(PREFIX) ? location.hash : "");
/** Keys are random because an address can be copied to a tab with other drafts. */
const newKey = () => Math.random().toString(36).slice(2, 10);

/** @param {string | null | undefined} key */
function load(key) {
  try {
    return key ? sessionStorage.getItem(`rf-playground-${key}`) : null;
  } catch {
    // The user has turned off the storage.
    return null;
  }
}

/** Returns what the address refers to, ignoring searches and headings. */
function target() {
  const key = parameter("draft");
  return { query: JSON.stringify([parameter("example"), key, load(key)]), fragment: sharedFragment() };
}

/** Checks whether the address refers to other files than those in the editor. */
export function isOutdated() {
  const { query, fragment } = target();
  return query !== shown.query || (fragment !== "" && fragment !== shown.fragment);
}

/**
 * Returns the files that the address refers to, or throws an error with a message for the visitor.
 * @returns {Promise<Content>}
 */
export async function readLocation() {
  const named = parameter("draft");
  if (sharedFragment()) {
    const files = await fromFragment(location.hash);
    // The draft may have been edited since, in another entry of the history.
    return { files, draft: named && load(named) === JSON.stringify(files) ? named : newKey() };
  }

  const example = parameter("example");
  const key = named ?? load(LAST_DRAFT);
  if (example !== null || key === null) return readExample(example ?? DEFAULT_EXAMPLE);

  const json = load(key);
  if (json === null) throw new Error("The files at this address aren't stored in this tab. Use “Copy link” to share files.");
  return { files: JSON.parse(json), draft: key };
}

/**
 * Returns what to show instead of files that can't be opened.
 * @returns {Promise<Content>}
 */
export function readFallback() {
  return readExample(DEFAULT_EXAMPLE).catch(() => ({ files: [{ name: "main.tf", text: "" }] }));
}

/**
 * @param {string} name
 * @returns {Promise<Content>}
 */
async function readExample(name) {
  const response = await fetch(new URL("examples.json", import.meta.url)).catch(() => undefined);
  if (!response?.ok) throw new Error("The examples could not be downloaded.");
  /** @type {Record<string, File[]>} */
  const examples = await response.json();
  if (!Object.hasOwn(examples, name)) throw new Error("The example of this link does not exist.");
  return { files: examples[name], example: name };
}

/**
 * Records that the editor now shows `content`.
 * @param {Content} content
 */
export function setShown(content) {
  draft = content.draft;
  if (draft) saveDraft(content.files, location.hash);
  else shown = target();
}

/**
 * Stores the files, and names their draft in the address. Returns whether they could be stored.
 * @param {File[]} files
 * @param {string} [fragment] The fragment to keep. After an edit, a shared link no longer matches the files.
 */
export function saveDraft(files, fragment = "") {
  draft ??= newKey();
  const address = new URL(location.href);
  address.searchParams.delete("example");
  address.searchParams.set("draft", draft);
  address.hash = fragment;
  // Browsers limit how often a page may do this, and typing would exceed that.
  if (address.href !== location.href) history.replaceState(null, "", address);

  try {
    sessionStorage.setItem(`rf-playground-${draft}`, JSON.stringify(files));
    sessionStorage.setItem(`rf-playground-${LAST_DRAFT}`, draft);
    return true;
  } catch {
    return false;
  } finally {
    shown = target();
  }
}

/**
 * Changes the address to that of an example. Returns whether one step back leads to the visitor's files.
 * @param {string} name
 */
export function goToExample(name) {
  const address = `${location.pathname}?example=${name}`;
  if (parameter("draft")) history.pushState({ followsDraft: load(draft) !== null }, "", address);
  else history.replaceState(history.state, "", address);
  return Boolean(history.state?.followsDraft);
}

/**
 * Puts the files into the address, and returns a link with nothing else in it.
 * @param {File[]} files
 */
export async function share(files) {
  const fragment = await toFragment(files);
  history.replaceState(history.state, "", fragment);
  shown = target();
  return location.origin + location.pathname + fragment;
}
