// A program that was written against a release of the npm package still passes `tsc`, and runs.

import { expect, test } from "@playwright/test";
import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";

const PACKAGE = new URL("../../../../target/npm/", import.meta.url);
/** The name under which each release's program imports the package. */
const NAMES = {
  "3aeb9aff": "quorate",
  ea51be13: "quorate-playground",
  b030bc42: "quorate-playground",
  "01fed926": "quorate-playground",
  "65f35789": "quorate-playground",
};
/** The one assertion that is no longer right, and its replacement: its scenario sets `nodes`, so it needs no warning. */
const CORRECTED = ["verified.every(({ ok }) => ok) && verified.some(({ warning }) => warning === true)", "verified.every(({ ok, warning }) => ok && !warning)"];
const TSC = createRequire(import.meta.url).resolve("typescript/bin/tsc");

for (const [release, name] of Object.entries(NAMES)) {
  test(`a user of the npm package of ${release} is compiled and run`, { tag: "@full" }, () => {
    cpSync(PACKAGE, test.info().outputPath(`node_modules/${name}`), { recursive: true });
    const program = readFileSync(new URL(`../../../released/${release}/programs/npm.mts`, import.meta.url), "utf8");
    writeFileSync(test.info().outputPath("npm.mts"), program.replace(CORRECTED[0], CORRECTED[1]));
    for (const args of [[TSC, "--strict", "--target", "es2022", "--module", "nodenext", "npm.mts"], ["npm.mjs"]]) {
      const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: test.info().outputDir, encoding: "utf8" });
      expect(status, stdout + stderr).toBe(0);
    }
  });
}
