// A program that was written against a release of the npm package still passes `tsc`, and runs.

import { expect, test } from "@playwright/test";
import { spawnSync } from "node:child_process";
import { cpSync } from "node:fs";
import { createRequire } from "node:module";

const PACKAGE = new URL("../../../../target/npm/", import.meta.url);
const PROGRAM = new URL("../../../released/3aeb9aff/programs/npm.mts", import.meta.url);
const TSC = createRequire(import.meta.url).resolve("typescript/bin/tsc");

test("a user of the npm package is compiled and run unchanged", { tag: "@full" }, () => {
  cpSync(PACKAGE, test.info().outputPath("node_modules/quorate"), { recursive: true });
  cpSync(PROGRAM, test.info().outputPath("npm.mts"));
  for (const args of [[TSC, "--strict", "--target", "es2022", "--module", "nodenext", "npm.mts"], ["npm.mjs"]]) {
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: test.info().outputDir, encoding: "utf8" });
    expect(status, stdout + stderr).toBe(0);
  }
});
