// What has to come before the page's first picture: `node weight.mjs` lists it, as `cargo xtask build` does.

import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { fileURLToPath } from "node:url";
import { brotliCompressSync, constants, gzipSync } from "node:zlib";
import { DIST } from "./server.mjs";

/** The limit of what the first picture takes, in KB of gzip. It is never raised: what does not fit goes into a later part. */
export const FIRST_LOAD_KB_MAX = 620;

/** What goes over the wire from GitHub Pages. */
export const gzip = (bytes) => gzipSync(bytes, { level: 6 });

/** The size of a file in brotli, in bytes. */
export function brotli(file, bytes) {
  const text = file.endsWith(".wasm") ? constants.BROTLI_MODE_GENERIC : constants.BROTLI_MODE_TEXT;
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: 11,
    [constants.BROTLI_PARAM_LGWIN]: 24,
    [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length,
    [constants.BROTLI_PARAM_MODE]: text,
  };
  return brotliCompressSync(bytes, { params }).length;
}

/** What the first picture needs, as it goes over the wire: from a path to bytes. */
export function packed() {
  const files = [...first().keys()].map((file) => join(DIST, file));
  return new Map(files.map((file) => [file, gzip(readFileSync(file))]));
}

/** Each file that `index.html` names, and that those scripts import, with its weight in KB. */
export function first() {
  const files = new Map();
  const take = (file) => {
    if (files.has(file)) return;
    const bytes = readFileSync(join(DIST, file));
    files.set(file, gzip(bytes).length / 1e3);
    const names = file.endsWith(".html") ? /"\.\/([^"]+)"/g : file.endsWith(".js") ? /\bfrom ?"(\.[^"]*)"/g : null;
    // A style sheet that is disabled comes later, as do the manifest, the licences and the worker.
    const text = bytes.toString().replace(/<link[^>]*( disabled|"manifest"|"license")[^>]*>| data-worker="[^"]*"/g, "");
    if (names) for (const [, name] of text.matchAll(names)) take(posix.join(posix.dirname(file), name));
  };
  take("index.html");
  return files;
}

/** Returns a function that matches the address of every wasm part that `index.html` does not preload. */
export function laterParts() {
  const preloaded = [...first().keys()];
  return ({ pathname }) => /snippets\/.*\.wasm$/.test(pathname) && !preloaded.some((file) => pathname.endsWith(file));
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const files = [...first()].sort((one, other) => other[1] - one[1]);
  const row = (name, weight) => console.log(`${weight.toFixed(1).padStart(7)} KB  ${name}`);
  row("before the first picture, in gzip:", files.reduce((sum, [, weight]) => sum + weight, 0));
  for (const [name, weight] of files) row(name, weight);
}
