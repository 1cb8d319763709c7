// Run by `cargo xtask test js`. By hand: npx eslint

import js from "@eslint/js";
import globals from "globals";
import { EXEMPT } from "./xtask/exempt.mjs";

const BUILT = [".tools/", "dist/", "**/target/", "examples/*/out/", "tests/browser/{test-results,playwright-report}/"];
/** What users of a release wrote. */
const FROZEN = "tests/released/*/";

export default [
  { ignores: [...BUILT, FROZEN, ...EXEMPT] },
  js.configs.recommended,
  { files: ["**/*.js"], languageOptions: { globals: globals.browser } },
  { files: ["**/*.mjs"], languageOptions: { globals: globals.nodeBuiltin } },
  {
    // These run in Node, and pass functions to the page.
    files: ["tests/browser/**/*.mjs", "benches/page/**/*.mjs"],
    languageOptions: { globals: globals.browser },
    // Playwright reads the fixtures that a function needs from this pattern, even if there are none.
    rules: { "no-empty-pattern": ["error", { allowObjectPatternsAsParameters: true }] },
  },
];
