// Other people's pages: a folder on an origin of its own, in which `https://example.org/quorate/` is the tested page.

import { readFileSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { TYPES, pathOf } from "./server.mjs";

export const EXAMPLES = fileURLToPath(new URL("../../../examples/", import.meta.url));
const TEXTS = [".html", ".js", ".json"];

/** Serves a folder, and pages that are not in one; `localhost` is another site than the tested page's 127.0.0.1. */
export async function serveHost(folder, quorate, pages = {}) {
  const home = new URL(quorate);
  const server = createServer((request, response) => {
    const path = pathOf(request);
    // Every browser asks for one.
    if (path === "/favicon.ico") return void response.writeHead(204).end();
    const name = path.endsWith("/") ? `${path}index.html` : path;
    const file = join(folder, name);
    const type = TYPES[extname(name)] ?? "application/octet-stream";
    const body = pages[name] ?? (statSync(file, { throwIfNoEntry: false })?.isFile() ? readFileSync(file) : null);
    if (body === null) {
      response.writeHead(404).end("There is nothing here.");
      return;
    }
    const text = () => String(body).replaceAll("https://example.org/quorate/", home.href).replaceAll("https://example.org", home.origin);
    response.writeHead(200, { "content-type": type }).end(TEXTS.includes(extname(name)) ? text() : body);
  });
  await new Promise((done) => server.listen(0, "localhost", done));
  return { address: `http://localhost:${server.address().port}/`, close: () => server.close() };
}
