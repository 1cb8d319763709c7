// Bundles what scripted nodes need, from www/script/ and npm: node bundle.mjs page|npm FOLDER
//
// The page gets script/ with the interpreter and the editor, and `importBundle(name)` to fetch them when they are
// wanted. The npm package gets the interpreter alone, and its generated bindings are minified.

import { buildSync, transformSync } from "esbuild";
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { addFuel } from "./fuel.mjs";

const ROOT = fileURLToPath(new URL("..", import.meta.url));

const quickjs = () => addFuel(readFileSync(join(ROOT, "node_modules/quickjs-wasi/quickjs.wasm")));

/** A module of www/script/ with all that it imports. @param {string} name @param {import("esbuild").BuildOptions} [options] */
function bundle(name, options) {
  const entryPoints = [join(ROOT, `www/script/${name}.js`)];
  return buildSync({ entryPoints, bundle: true, minify: true, format: "esm", target: "es2022", ...options, write: false }).outputFiles[0].text;
}

/** @param {string} folder */
function forPage(folder) {
  /** Writes a file under a name that comes from its content. @param {string} name @param {string | Uint8Array} content */
  function write(name, content) {
    const named = name.replace(".", `-${createHash("sha256").update(content).digest("hex").slice(0, 8)}.`);
    writeFileSync(join(folder, "script", named), content);
    return named;
  }

  mkdirSync(join(folder, "script"), { recursive: true });
  const interpreter = write("interpreter.js", bundle("interpreter").replace("quickjs.wasm", write("quickjs.wasm", quickjs())));
  const files = { interpreter, editor: write("editor.js", bundle("editor")) };
  const importer = bundle("importer", { format: "iife", define: { BUNDLES: JSON.stringify(files) } });
  for (const file of ["start.js", "worker.js"].map((name) => join(folder, name))) {
    writeFileSync(file, importer + readFileSync(file, "utf8"));
  }
}

/** @param {string} folder */
function forNpm(folder) {
  writeFileSync(join(folder, "quickjs.wasm"), quickjs());
  writeFileSync(join(folder, "interpreter.js"), bundle("interpreter"));
  // A page without a bundler downloads the bindings as they are.
  const bindings = join(folder, "quorate.js");
  writeFileSync(bindings, transformSync(readFileSync(bindings), { minify: true, format: "esm" }).code);
}

const [target, folder] = process.argv.slice(2);
(target === "npm" ? forNpm : forPage)(folder);
