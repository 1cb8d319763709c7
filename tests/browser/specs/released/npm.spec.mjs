// A program that follows the documentation of the npm package passes `tsc`, and runs.

import { expect, test } from "@playwright/test";
import { spawnSync } from "node:child_process";
import { cpSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { frozenProgram } from "../../support/released.mjs";

const PACKAGE = new URL("../../../../target/npm/", import.meta.url);
const TSC = fileURLToPath(new URL("../../../../node_modules/typescript/bin/tsc", import.meta.url));

test("the frozen user of the npm package is compiled and run", { tag: "@full" }, () => {
  cpSync(PACKAGE, test.info().outputPath("node_modules/quorate-playground"), { recursive: true });
  writeFileSync(test.info().outputPath("npm.mts"), frozenProgram());
  for (const args of [[TSC, "--ignoreConfig", "--strict", "--target", "es2022", "--module", "nodenext", "npm.mts"], ["npm.mjs"]]) {
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: test.info().outputDir, encoding: "utf8" });
    expect(status, stdout + stderr).toBe(0);
  }
});
