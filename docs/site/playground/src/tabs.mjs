// The tabs of the files, and the buttons that add, rename and delete a file.

/** @import { Editor } from "./editor.mjs" */
/** @import { Problem } from "./protocol.mjs" */
import { element, part } from "./dom.mjs";
import { nameError } from "./names.mjs";

export class Tabs {
  #list = part("tabs", HTMLElement);
  #deleteButton = part("delete", HTMLButtonElement);
  #editor;
  #onShow;
  #selectedName = "";

  /**
   * @param {Editor} editor
   * @param {(name: string) => void} onShow
   */
  constructor(editor, onShow) {
    this.#editor = editor;
    this.#onShow = onShow;
    this.#list.onkeydown = (event) => this.#move(event);
    part("add", HTMLButtonElement).onclick = () => askForName("", editor.names, (name) => editor.add(name));
    part("rename", HTMLButtonElement).onclick = () => {
      const others = editor.names.filter((name) => name !== editor.shownName);
      askForName(editor.shownName, others, (name) => editor.renameShown(name));
    };
    this.#deleteButton.onclick = () => {
      if (confirm(`Delete ${editor.shownName}?`)) editor.deleteShown();
    };
  }

  /** @param {Problem[]} problems */
  render(problems) {
    const hadFocus = this.#list.contains(document.activeElement);
    const { names, shownName } = this.#editor;
    const tabs = names.map((name) => {
      const isShown = name === shownName;
      const count = problems.filter(({ file }) => file === name).length;
      const badge = count > 0 ? [" ", element("span", { className: "count" }, String(count))] : [];
      const state = { role: "tab", ariaSelected: String(isShown), tabIndex: isShown ? 0 : -1 };
      return element("button", { ...state, onclick: (click) => this.#select(name, click) }, name, ...badge);
    });
    // The visitor may have scrolled away from the selected tab to look at the others.
    const followsSelection = shownName !== this.#selectedName || this.#distanceToSelected() === 0;
    const { scrollTop } = this.#list;
    this.#list.replaceChildren(...tabs);
    this.#list.scrollTop = scrollTop;
    if (followsSelection) this.#list.scrollTop += this.#distanceToSelected();
    this.#selectedName = shownName;

    if (hadFocus) tabs[names.indexOf(shownName)].focus();
    this.#deleteButton.disabled = names.length === 1;
  }

  /**
   * @param {string} name
   * @param {PointerEvent} click
   */
  #select(name, click) {
    this.#editor.focusAfter(click);
    // This comes last, since CodeMirror returns to its previous scroll position when it gets the focus.
    this.#onShow(name);
  }

  /** Returns how far the list has to scroll to show the selected tab. `scrollIntoView` would also move the page. */
  #distanceToSelected() {
    const list = this.#list.getBoundingClientRect();
    const tab = this.#list.querySelector("[aria-selected=true]")?.getBoundingClientRect() ?? list;
    return Math.trunc(Math.min(0, tab.top - list.top) + Math.max(0, tab.bottom - list.bottom));
  }

  /** @param {KeyboardEvent} event */
  #move(event) {
    const { names, shownName } = this.#editor;
    const shown = names.indexOf(shownName);
    const target = { ArrowLeft: shown - 1, ArrowRight: shown + 1, Home: 0, End: -1 }[event.key];
    if (target === undefined || event.altKey) return;
    event.preventDefault();
    this.#onShow(names[(target + names.length) % names.length]);
  }
}

/**
 * @param {string} initial
 * @param {string[]} others The names of the other files.
 * @param {(name: string) => void} onName
 */
function askForName(initial, others, onName) {
  const dialog = part("name-dialog", HTMLDialogElement);
  const input = part("name", HTMLInputElement);
  const validate = () => input.setCustomValidity(nameError(input.value.trim(), others) ?? "");
  input.value = initial;
  input.oninput = validate;
  validate();
  dialog.onsubmit = (event) => {
    event.preventDefault();
    dialog.close();
    onName(input.value.trim());
  };
  part("cancel", HTMLButtonElement).onclick = () => dialog.close();
  dialog.showModal();
  input.select();
}
