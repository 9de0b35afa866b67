// Keeps each flag in inline code on one line. Browsers break after any hyphen, and CSS can't turn off only that.

for (const code of document.querySelectorAll("main :not(pre) > code")) {
  const parts = code.textContent.split(/(?<![\w-])(--?[a-z][\w-]*)/i);
  if (parts.length === 1) continue;
  code.replaceChildren(...parts.map((part, index) => {
    return index % 2 === 0 ? part : Object.assign(document.createElement("span"), { className: "flag", textContent: part });
  }));
}
