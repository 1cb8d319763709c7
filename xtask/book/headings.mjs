// Lists the headings of a built book in its `headings.txt`, for the playground's search: see src/quorate/lookup/book.rs.
// Usage: node headings.mjs FOLDER

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** The most characters of a section's first paragraph that are searched. */
const OPENING_CHARS_MAX = 200;
/** The most sections that may share a title and still be listed. */
const REPEATS_MAX = 3;
/** A heading, the comment that may follow it, and its first paragraph. */
const SECTION = /<h([1-3]) id="([^"]*)">(.*?)<\/h\1>(?:\s*<!-- search: ([^]*?) -->)?(?:(?:(?!<h\d)[^])*?<p>([^]*?)<\/p>)?/g;
/** @type {Record<string, string>} */
const ENTITIES = { amp: "&", gt: ">", lt: "<", quot: '"' };

/** @param {string} html */
const textOf = (html) => html.replace(/<[^>]*>/g, "").replace(/&(\w+);/g, (whole, name) => ENTITIES[name] ?? whole).replace(/\s+/g, " ");

const folder = process.argv[2];
const pages = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".html")).sort();
/** This page repeats the title of every protocol's chapter. */
const searched = pages.filter((page) => page !== join("reference", "protocols.html"));
const sections = searched.flatMap((page) => {
  const headings = [...readFileSync(join(folder, page), "utf8").matchAll(SECTION)];
  return headings.map(([, level, id, title, topics = "", opening = ""]) => ({
    address: page.replaceAll("\\", "/") + (level === "1" ? "" : `#${id}`),
    title: textOf(title),
    chapter: level === "1" ? "" : textOf(headings[0][3]),
    opening: textOf(opening).slice(0, OPENING_CHARS_MAX),
    topics: textOf(topics),
  }));
});
// The names of fields and commands, such as `node`, and recurring titles, such as "Sources", would crowd out the topics.
const specific = sections.filter(({ title, chapter, topics }) => {
  const isGeneral = /^[a-z][\w.-]*$/.test(title) || sections.filter((other) => other.title === title).length > REPEATS_MAX;
  return !isGeneral || !chapter || topics;
});
const lines = specific.map(({ address, title, chapter, opening, topics }) => [address, title, chapter, opening, topics].join("\t"));
writeFileSync(join(folder, "headings.txt"), lines.join("\n"));
