import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  { files: ["**/*.{mjs,cjs}"], ignores: ["playground/src/*"], languageOptions: { globals: globals.node } },
  { files: ["playground/src/*.mjs", "playground/bench.mjs"], languageOptions: { globals: globals.browser } },
  { files: ["browser/*.js"], languageOptions: { sourceType: "script", globals: globals.browser } },
];
