// The reference of commands and protocols, from `--help` and the catalogue.

import { asked, quorate } from "./command.mjs";
import { LANG, block, code, escaped, say, table } from "./text.mjs";

export function commands() {
  const help = quorate(["--help"]);
  const names = help.match(/^Usage:([^]*?)^Options:/m)[1].match(/(?<=^ {2})[a-z-]+/gm).filter((name) => name !== "help");
  const section = (name) => `## ${name}\n\n${block("text", quorate([name, "--help"]))}`;
  return [names.map((name) => `[${name}](#${name})`).join(" · "), block("text", help), ...names.map(section)].join("\n\n");
}

/** The lists of a protocol, with their headings. */
const LISTS = {
  scenarios: "Scenarios",
  phases: "Phases",
  flaws: "Flaws",
  roles: "Roles",
  messages: "Messages",
  timers: "Timers",
  violated: "Safety properties (violated)",
  stuck: "Liveness properties (stuck)",
  reached: "Milestones (reached)",
  rules: "Rules",
};

function list(protocol, key) {
  const items = protocol[key];
  if (!items.length) return "";
  const named = (id) => (key === "scenarios" ? `[${code(id)}](/#scenario=${id})` : code(id));
  const row = ({ id, name, about }) => [named(id), [escaped(name), escaped(about)].filter(Boolean).join("<br>")];
  return `<details><summary>${say(LISTS[key])} · ${items.length}</summary>\n\n${table(["name", "meaning"], items.map(row))}</details>\n\n`;
}

/** @type {Record<string, string>} */
const TYPES = {
  time: "time, {min}…{max} ms",
  range: "time or pair of times, {min}…{max} ms",
  integer: "integer, {min}…{max}",
  boolean: "`true` or `false`",
  choice: "one of {choices}",
  links: "list of pairs of nodes",
};

/** @param {unknown} value */
const literal = (value) => code(JSON.stringify(value));

/** @param {{id: string, name: string, about: string, values: {type: string, default: unknown, choices?: string[]}}} setting */
function settingRow({ id, name, about, values }) {
  const allowed = say(TYPES[values.type], { ...values, choices: values.choices?.map(literal).join(", ") });
  return [`${code(id)} · ${escaped(name)}<br>${escaped(about)}`, allowed, literal(values.default)];
}

/**
 * The names and settings that most scenarios need, which are never folded.
 * @param {{phases: {id: string}[], messages: {id: string}[], settings: Parameters<typeof settingRow>[0][]}} protocol
 */
function essentials({ phases, messages, settings }) {
  const lines = Object.entries({ "Phases, for `thresholds`: {names}": phases, "Message types, for `story` and `by_hand`: {names}": messages })
    .filter(([, items]) => items.length)
    .map(([text, items]) => `${say(text, { names: [...new Set(items.map(({ id }) => code(id)))].join(", ") })}\n\n`);
  return lines.join("") + table(["setting", "type and range", "default"], settings.map(settingRow));
}

export function protocols() {
  const all = asked("protocols", "--json", "--lang", LANG);
  const section = (one) => `## ${one.name} {#${one.id}}\n\n${code(one.id)} · ${escaped(one.about)}\n\n${essentials(one)}${Object.keys(LISTS).map((key) => list(one, key)).join("")}`;
  return [all.map(({ id, name }) => `[${name}](#${id})`).join(" · "), ...all.map(section)].join("\n\n");
}
