// Lists the first story of every protocol.

import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const PROTOCOLS = fileURLToPath(new URL("../../src/protocols/", import.meta.url));

/** @returns {string[]} The first name in each protocol's list of scenarios. */
export function firstStories() {
  const sources = readdirSync(PROTOCOLS, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".rs"));
  const code = sources.map((name) => readFileSync(join(PROTOCOLS, name), "utf8")).join("");
  return [...code.matchAll(/scenarios!\[\s*"(.+?)" in ".+?":\s*"(.+?)"/g)].map(([, protocol, name]) => protocol + name);
}
