// Highlights HCL, which mdBook's copy of highlight.js does not include.

/** @type {{registerLanguage(name: string, grammar: () => object): void, highlightBlock(code: Element): void}} */
const highlighter = Reflect.get(window, "hljs");

highlighter.registerLanguage("hcl", () => ({
  keywords: { literal: "true false null" },
  contains: [
    { className: "comment", begin: /(#|\/\/).*/ },
    { className: "string", begin: /"(\\.|[^"\\\n])*"/ },
    { className: "number", begin: /\b\d+(\.\d+)?\b/ },
    { className: "keyword", begin: /^ *[\w-]+(?= ["{])/ },
  ],
}));
document.querySelectorAll("code.language-hcl").forEach((code) => highlighter.highlightBlock(code));
