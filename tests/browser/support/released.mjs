// The frozen program that uses the npm package.

import { readFileSync } from "node:fs";

const PROGRAM = new URL("../../released/93f41aef/programs/npm.mts", import.meta.url);
/** The assertions that expect a wrong result, and their replacements. */
const CORRECTED = [
  // The scenario sets `nodes`, so it needs no warning.
  ["verified.every(({ ok }) => ok) && verified.some(({ warning }) => warning === true)", "verified.every(({ ok, warning }) => ok && !warning)"],
  // The claims of a caption cannot be checked without its page, so they get no verdict.
  [
    "for (const scenario of [stalled, ...states])",
    `assert((await verify(stalled)).filter(({ ok }) => !ok).map(({ judgement }) => judgement).join() === "no-verdict", "captions");
    for (const scenario of [{ ...stalled, captions: [] }, ...states])`,
  ],
];

/** Returns the program's TypeScript source. */
export const frozenProgram = () => CORRECTED.reduce((source, [wrong, right]) => source.replace(wrong, right), readFileSync(PROGRAM, "utf8"));
