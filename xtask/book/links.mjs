// Checks the built book: every chapter exists in each language, and every link and anchor within the site leads somewhere.
// Usage, in the root of the repository: node xtask/book/links.mjs SOURCES=BUILT…

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

const PLAYGROUND = resolve("dist/index.html");
const books = process.argv.slice(2).map((pair) => pair.split("="));
const chapters = new Set(books.flatMap(([sources]) => readdirSync(sources, { recursive: true })).filter((name) => /(?<!SUMMARY)\.md$/.test(name)));

/** The values of some attributes in a page. In text and code, mdBook escapes `<`. */
function values(page, names) {
  const tags = readFileSync(page, "utf8").matchAll(new RegExp(`<\\w[^<>]*? (?:${names})="([^"]*)"`, "g"));
  return [...tags].map(([, value]) => value);
}

function leadsSomewhere(page, target) {
  const address = new URL(target, pathToFileURL(page));
  if (address.protocol !== "file:") return true;
  const file = fileURLToPath(address) + (address.pathname.endsWith("/") ? "index.html" : "");
  if (!existsSync(file)) return false;
  // The fragment of a link to the playground is a run, which `quorate verify` checks.
  return !address.hash || file === PLAYGROUND || values(file, "id").includes(decodeURIComponent(address.hash.slice(1)));
}

function problems(source, page) {
  if (!existsSync(source)) return ["this chapter exists only in another language."];
  if (!existsSync(page)) return ["SUMMARY.md does not list this chapter."];
  const dead = [...new Set(values(page, "href|src"))].filter((target) => !leadsSomewhere(page, target));
  return dead.map((target) => `the link to ${target} is broken.`);
}

for (const [sources, built] of books) {
  for (const chapter of chapters) {
    for (const problem of problems(join(sources, chapter), join(built, chapter.replace(/md$/, "html")))) {
      console.error(`${join(sources, chapter)}: ${problem}`);
      process.exitCode = 1;
    }
  }
}
console.log(`Checked the links of ${chapters.size} chapters in ${books.length} languages.`);
