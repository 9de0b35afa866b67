// Searches and filters the list of lints. The query of the URL holds the state of the form.

/** @param {HTMLFormElement} form */
function startLintFilter(form) {
  const byId = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
  const normalize = (text = "") => text.toLowerCase().replaceAll("_", "-");
  const search = /** @type {HTMLInputElement} */ (byId("q"));
  const selects = [...form.querySelectorAll("select")];
  const fields = [search, ...selects];
  const items = [...byId("lint-list").querySelectorAll("li")];

  /** @param {DOMStringMap} lint */
  const matches = (lint) =>
    normalize(search.value).split(/\s+/).every((word) => normalize(lint.text).includes(word)) &&
    selects.every(({ name, value }) => !value || lint[name] === "all" || lint[name]?.split(",").includes(value));

  function update() {
    for (const item of items) item.hidden = !matches(item.dataset);
    const count = items.filter((item) => !item.hidden).length;
    byId("lint-count").textContent = `${count} of ${items.length} lints`;
    byId("no-lints").hidden = count > 0;

    const url = new URL(location.href);
    for (const { name, value } of fields) {
      if (value) url.searchParams.set(name, value);
      else url.searchParams.delete(name);
    }
    history.replaceState(null, "", url);
  }

  /** @param {string} query */
  function load(query) {
    for (const field of fields) field.value = new URLSearchParams(query).get(field.name) ?? "";
    // An unknown value selects no option at all.
    for (const select of selects) select.value ||= "";
    update();
  }

  form.addEventListener("input", update);
  form.addEventListener("reset", () => load(""));
  form.addEventListener("submit", (event) => event.preventDefault());
  // mdBook uses letters and arrows as shortcuts.
  form.addEventListener("keydown", (event) => event.stopPropagation());
  form.hidden = false;
  load(location.search);
}

const lintFilter = document.forms.namedItem("lint-filter");
if (lintFilter) startLintFilter(lintFilter);
