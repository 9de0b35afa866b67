// Creates and finds elements. Strings always become text, never markup.

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 * @param {(Node | string)[]} children
 */
export function element(tag, properties, ...children) {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

/**
 * Returns the part of `page.html` with this name.
 * @template {HTMLElement} Type
 * @param {string} name
 * @param {new () => Type} type
 */
export function part(name, type) {
  const found = document.getElementById(`playground-${name}`);
  if (!(found instanceof type)) throw new Error(`the page has no ${type.name} for "${name}"`);
  return found;
}

/**
 * Returns a message with the parts in backticks as code.
 * @param {string} message
 */
export function withCode(message) {
  return message.split(/`([^`]*)`/).map((text, index) => (index % 2 === 1 ? element("code", {}, text) : text));
}
