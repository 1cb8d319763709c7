// Runs `tsc --checkJs` as tsconfig.json sets it up, without the exempt files. `tsc` itself would report the errors of
// an excluded file as soon as another one imports it.

import { join } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { EXEMPT } from "./exempt.mjs";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const exempt = new Set(EXEMPT.map((file) => join(ROOT, file)));

const { config, error } = ts.readConfigFile(join(ROOT, "tsconfig.json"), ts.sys.readFile);
const { fileNames, options, errors } = ts.parseJsonConfigFileContent(config, ts.sys, ROOT);
const checked = fileNames.filter((file) => /\.[cm]?js$/.test(file) && !exempt.has(join(file)));
const program = ts.createProgram(checked, options);
const diagnostics = ts.sortAndDeduplicateDiagnostics([
  ...(error ? [error] : errors),
  ...checked.flatMap((file) => ts.getPreEmitDiagnostics(program, program.getSourceFile(file))),
]);

const host = { getCanonicalFileName: String, getCurrentDirectory: () => ROOT, getNewLine: () => "\n" };
console.log(`${ts.formatDiagnostics(diagnostics, host)}Type errors in ${checked.length} files: ${diagnostics.length}.`);
if (diagnostics.length > 0) process.exitCode = 1;
