// Runs `tsc`, and omits the errors of the exempt files. Excluding them in tsconfig.json would not help, because `tsc`
// reports the errors of an excluded file as soon as another one imports it.

import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { EXEMPT } from "./exempt.mjs";

const ROOT = join(import.meta.dirname, "..");
const TSC = join(ROOT, "node_modules/typescript/bin/tsc");

const { status, stdout } = spawnSync(process.execPath, [TSC, "--pretty", "false"], {
  cwd: ROOT,
  encoding: "utf8",
  stdio: ["ignore", "pipe", "inherit"],
  maxBuffer: Infinity,
});
if (status !== 0 && !stdout) throw new Error("tsc stopped without a result.");

// An error starts with `file(line,column)`, and its other lines are indented.
const errors = stdout.split(/^(?=\S)/m).filter((error) => error && !EXEMPT.some((file) => error.startsWith(`${file}(`)));
console.log(`${errors.join("")}Type errors: ${errors.length}.`);
if (errors.length > 0) process.exitCode = 1;
