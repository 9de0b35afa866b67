// Which files the page shows. `?draft=` has the key of a visitor's stored files. The query is the only part of a history
// entry that both headings and mdBook's search preserve: the search overwrites the state and the fragment.

/** @import { File } from "./protocol.mjs" */
import { lastKey, load, newKey, remove, store } from "./drafts.mjs";
import { PREFIX, fromFragment, toFragment } from "./link.mjs";

const DEFAULT_EXAMPLE = "hcl";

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

export const shownKey = () => draft;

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
  const key = named ?? lastKey();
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
  return readExample(DEFAULT_EXAMPLE).catch(() => ({ files: [{ name: "app.hcl", text: "" }] }));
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
  if (draft) save(content.files, { isEdit: false });
  else shown = target();
}

/**
 * Stores the files, and puts their key in the address. Returns whether they could be stored.
 * @param {File[]} files
 * @param {{isEdit: boolean}} options
 */
export function save(files, { isEdit }) {
  draft ??= newKey();
  const address = new URL(location.href);
  address.searchParams.delete("example");
  address.searchParams.set("draft", draft);
  // After an edit, a shared link no longer matches the files.
  if (isEdit) address.hash = "";
  // Browsers limit how often a page may do this, and typing would exceed that.
  if (address.href !== location.href) history.replaceState(null, "", address);

  const isStored = store(draft, files, { isEdit });
  shown = target();
  return isStored;
}

/**
 * Changes the address to that of an example or a draft. The visitor's current files stay in the history.
 * @param {{example: string} | {draft: string}} query
 */
export function setLocation(query) {
  const address = `${location.pathname}?${new URLSearchParams(query)}`;
  if (parameter("draft")) history.pushState(null, "", address);
  else history.replaceState(null, "", address);
}

/** Deletes the draft in the editor, and changes the address to that of another draft or of the first example. */
export function removeDraft() {
  if (draft) remove(draft);
  history.replaceState(null, "", location.pathname);
}

/**
 * Puts the files into the address, and returns a link with nothing else in it.
 * @param {File[]} files
 */
export async function share(files) {
  const fragment = await toFragment(files);
  history.replaceState(null, "", fragment);
  shown = target();
  return location.origin + location.pathname + fragment;
}
