// The frozen program that uses the npm package.

import { readFileSync } from "node:fs";

const PROGRAM = new URL("../../released/93f41aef/programs/npm.mts", import.meta.url);
/** The one assertion that expects a wrong result, and its replacement: its scenario sets `nodes`, so it needs no warning. */
const CORRECTED = ["verified.every(({ ok }) => ok) && verified.some(({ warning }) => warning === true)", "verified.every(({ ok, warning }) => ok && !warning)"];

/** Returns the program's TypeScript source. */
export const frozenProgram = () => readFileSync(PROGRAM, "utf8").replace(CORRECTED[0], CORRECTED[1]);
