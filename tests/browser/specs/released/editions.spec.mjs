// The earlier editions of lessons grow with every release. Only those who grade a class download them.

import { expect, test } from "@playwright/test";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { DIST } from "../../support/server.mjs";

const PACKAGE = fileURLToPath(new URL("../../../../target/npm/", import.meta.url));
const EDITIONS = readFileSync(new URL("../../../../src/quorate/class/editions.jsonl", import.meta.url), "utf8");

/**
 * @param {string} folder
 * @returns {string[]} The wasm files below it that have the beginning of the editions, as paths from there.
 */
function carriers(folder) {
  const files = readdirSync(folder, { recursive: true }).filter((file) => file.endsWith(".wasm"));
  expect(files.length).toBeGreaterThan(0);
  return files.filter((file) => readFileSync(join(folder, file)).includes(EDITIONS.slice(0, 200)));
}

test("the editions are in a late part of the page, and not in the npm package's core", { tag: "@full" }, () => {
  const inPage = carriers(DIST);
  expect(inPage.length).toBeGreaterThan(0);
  // The late parts are the wasm files below `snippets`.
  expect(inPage.filter((file) => !file.includes("snippets"))).toEqual([]);
  expect(carriers(join(PACKAGE, "core"))).toEqual([]);
});
