// The visitor's files in the storage of the browser's tab. Each set of files has a key, and becomes a draft when it's
// first edited. What earlier versions of the page have stored has to keep opening.

/** @import { File } from "./protocol.mjs" */

/** The entry with the key that an address without any files opens. */
const LAST_DRAFT = "last-draft";
/** The entry with the keys of all drafts, oldest first. */
const ALL_DRAFTS = "all-drafts";

/** Keys are random because an address can be copied to a tab with other drafts. */
export const newKey = () => Math.random().toString(36).slice(2, 10);

/** @param {string | null} key */
export function load(key) {
  try {
    return key ? sessionStorage.getItem(`rf-playground-${key}`) : null;
  } catch {
    // The user has turned off the storage.
    return null;
  }
}

export const lastKey = () => load(LAST_DRAFT);

/** @returns {string[]} */
export function draftKeys() {
  const [json, last] = [load(ALL_DRAFTS), lastKey()];
  if (json) return JSON.parse(json);
  // Earlier versions kept no list.
  return last ? [last] : [];
}

/**
 * Stores the files, and returns whether that was possible.
 * @param {string} key
 * @param {File[]} files
 * @param {{isEdit: boolean}} options
 */
export function store(key, files, { isEdit }) {
  const keys = draftKeys();
  if (isEdit && !keys.includes(key)) keys.push(key);

  try {
    sessionStorage.setItem(`rf-playground-${key}`, JSON.stringify(files));
    sessionStorage.setItem(`rf-playground-${ALL_DRAFTS}`, JSON.stringify(keys));
    // Merely opening a link must not displace a draft.
    if (keys.length === 0 || keys.includes(key)) sessionStorage.setItem(`rf-playground-${LAST_DRAFT}`, key);
    return true;
  } catch {
    return false;
  }
}

/**
 * Deletes a draft.
 * @param {string} key
 */
export function remove(key) {
  const keys = draftKeys().filter((other) => other !== key);
  for (const entry of [key, shownFileEntry(key), LAST_DRAFT]) sessionStorage.removeItem(`rf-playground-${entry}`);

  sessionStorage.setItem(`rf-playground-${ALL_DRAFTS}`, JSON.stringify(keys));
  const last = keys.at(-1);
  if (last) sessionStorage.setItem(`rf-playground-${LAST_DRAFT}`, last);
}

/** @param {string} key That of a draft, or the name of an example. */
const shownFileEntry = (key) => `shown-in-${key}`;

/** @param {string} key */
export const loadShownFile = (key) => load(shownFileEntry(key));

/**
 * @param {string} key
 * @param {string} name
 */
export function storeShownFile(key, name) {
  try {
    sessionStorage.setItem(`rf-playground-${shownFileEntry(key)}`, name);
  } catch {
    // A reload then shows the first file. `store` reports the failure that matters.
  }
}
