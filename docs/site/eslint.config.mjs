import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  { files: ["**/*.{mjs,cjs}"], languageOptions: { globals: globals.node } },
  { files: ["browser/*.js"], languageOptions: { sourceType: "script", globals: globals.browser } },
];
