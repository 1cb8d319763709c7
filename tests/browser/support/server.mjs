// Serves dist/ below a sub-path, as a project page or a documentation site would.
// Usage: node server.mjs PORT; or import `serve`.

import { createReadStream, statSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join, posix } from "node:path";
import { fileURLToPath } from "node:url";

export const SUB_PATH = "/sub/path/";

/** Where the built page is; the benchmark may measure another. */
export const DIST = process.env.QUORATE_DIST ?? fileURLToPath(new URL("../../../dist/", import.meta.url));
export const TYPES = {
  ".css": "text/css",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".json": "application/json",
  ".mjs": "text/javascript",
  ".svg": "image/svg+xml",
  ".txt": "text/plain",
  ".wasm": "application/wasm",
};

/** The path of a request, with slashes on every system, and without a way up. */
export const pathOf = ({ url }) => posix.normalize(decodeURIComponent(new URL(url, "http://localhost").pathname).replaceAll("\\", "/"));

/** A server of a built page on 127.0.0.1; nothing exists outside the sub-path. `packed`: files in gzip. */
export function serve(port, packed = new Map(), dist = DIST) {
  const server = createServer((request, response) => {
    const path = pathOf(request);
    const inside = path.startsWith(SUB_PATH) ? "/" + path.slice(SUB_PATH.length) : null;
    const file = inside && join(dist, inside.endsWith("/") ? inside + "index.html" : inside);
    if (!file || !statSync(file, { throwIfNoEntry: false })?.isFile()) {
      response.writeHead(404, { "content-type": TYPES[".html"] }).end("There is nothing here.");
      return;
    }
    response.writeHead(200, {
      "content-type": TYPES[extname(file)] ?? "application/octet-stream",
      "cache-control": "no-store",
      // As GitHub Pages has it: a page in a sandbox has no origin that could be named.
      "access-control-allow-origin": "*",
      ...(packed.has(file) ? { "content-encoding": "gzip" } : {}),
    });
    if (packed.has(file)) response.end(packed.get(file));
    else createReadStream(file).pipe(response);
  });
  return server.listen(port, "127.0.0.1");
}

if (process.argv[1] === fileURLToPath(import.meta.url)) serve(Number(process.argv[2]));
