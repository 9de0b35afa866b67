// Makes a double click on a button act like a single one. By the second click, something else may be under the pointer,
// like the next problem's button or a dialog's backdrop, and it would be pressed or take the focus.

/** @param {HTMLElement} root The element that contains the buttons. */
export function ignoreRepeatedClicks(root) {
  let startedOnButton = false;

  /** @param {MouseEvent} event */
  function filter(event) {
    const { detail: clicks, target } = event;
    if (clicks === 1 && event.type === "mousedown") {
      startedOnButton = target instanceof Element && root.contains(target.closest("button"));
    } else if (clicks > 1 && startedOnButton) {
      event.preventDefault();
      event.stopPropagation();
    }
  }

  addEventListener("mousedown", filter, { capture: true });
  addEventListener("click", filter, { capture: true });
}
