// Runs a test program that was compiled to wasm: node tests/determinism/wasm.mjs PROGRAM.wasm
// It has no way to print but console.error, and ends in an error where a test fails.

import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

const program = resolve(process.argv[2]);
const folder = join(`${program}.bound`, "script");
const order = ["--target=web", "--no-typescript", "--out-name=test", `--out-dir=${folder}`, program];
execFileSync("wasm-bindgen", order, { stdio: "inherit" });
writeFileSync(join(folder, "package.json"), `{"type": "module"}`);

const { default: start } = await import(pathToFileURL(join(folder, "test.js")));
await start({ module_or_path: readFileSync(join(folder, "test_bg.wasm")) });
