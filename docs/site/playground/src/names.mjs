// The names that files can have.

const MAX_NAME_LENGTH = 200;
const MAX_FILES = 50;

/**
 * Returns why a file cannot have this name, if there is a reason.
 * @param {string} name
 * @param {string[]} others The names of the other files.
 */
export function nameError(name, others) {
  const isPlainPart = (/** @type {string} */ part) => !/^\.{0,2}$|[\\\p{C}]/u.test(part);
  const overlaps = (/** @type {string} */ other) => other.startsWith(`${name}/`) || name.startsWith(`${other}/`);
  if (others.length >= MAX_FILES) return `There can be at most ${MAX_FILES} files.`;
  if (name.length > MAX_NAME_LENGTH) return `A name can have at most ${MAX_NAME_LENGTH} characters.`;
  if (!name.split("/").every(isPlainPart)) return "Expected a relative path, such as modules/network/main.tf.";
  if (others.includes(name)) return `Another file is named ${name}.`;
  if (others.some(overlaps)) return "A file and a directory cannot have the same name.";
  return undefined;
}
