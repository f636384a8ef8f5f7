// Rules for all JavaScript in the repository. `cargo xtask lint` runs ESLint in its root, so paths are relative to that.
import { readFileSync } from "node:fs";

import js from "@eslint/js";
import globals from "globals";

const exempt = readFileSync(new URL("lint-exempt.txt", import.meta.url), "utf8").split("\n").filter((line) => /^\w/.test(line));

export default [
  { ignores: ["**/target/", "dist/", ...exempt] },
  js.configs.recommended,
  { rules: { eqeqeq: "error", "max-lines-per-function": ["error", 70], "no-var": "error", "prefer-const": "error" } },
  // Tests have functions that run in the page.
  { files: ["web/**", "tests/**"], languageOptions: { globals: globals.browser } },
  { files: ["crates/**", "tests/**"], languageOptions: { globals: globals.nodeBuiltin } },
];
