// The npm package's types are generated from the scenario schema, so any change to the schema can break them.

import { expect, test } from "@playwright/test";
import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

const ROOT = new URL("../../../../", import.meta.url);
const TSC = fileURLToPath(new URL("node_modules/typescript/bin/tsc", ROOT));
const PROGRAM = `
import type { Beat, Claim, Found } from "./index.js";
export const duration = (found: Found): number | undefined => found.scenario.duration;
export const moments = (beat: Beat): (Claim | undefined)[] => [beat.when, beat.before];
`;

test("the generated types compile, and fields keep their released types", () => {
  const types = execFileSync(process.execPath, ["src/js/types.mjs", "www/scenario.schema.json"], { cwd: ROOT });
  writeFileSync(test.info().outputPath("scenario.d.ts"), types);
  writeFileSync(test.info().outputPath("program.ts"), PROGRAM);
  copyFileSync(new URL("src/js/index.d.ts", ROOT), test.info().outputPath("index.d.ts"));
  const args = [TSC, "--ignoreConfig", "--noEmit", "--strict", "--target", "es2022", "--module", "nodenext", "program.ts"];
  const { status, stdout } = spawnSync(process.execPath, args, { cwd: test.info().outputDir, encoding: "utf8" });
  expect(status, stdout).toBe(0);
});
