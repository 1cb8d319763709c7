// The reference of commands and protocols, from `--help` and the catalogue.

import { asked, quorate } from "./command.mjs";
import { LANG, block, code, escaped, say, table } from "./text.mjs";
import { settingValues } from "./schema.mjs";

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
  settings: "Settings",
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
  const values = (id) => (key === "settings" ? settingValues(protocol.id, id) : "");
  const row = ({ id, name, about }) => [named(id), [escaped(name), escaped(about), values(id)].filter(Boolean).join("<br>")];
  return `<details><summary>${say(LISTS[key])} · ${items.length}</summary>\n\n${table(["name", "meaning"], items.map(row))}</details>\n\n`;
}

export function protocols() {
  const all = asked("protocols", "--json", "--lang", LANG);
  const section = (one) => `## ${one.name} {#${one.id}}\n\n${code(one.id)} · ${escaped(one.about)}\n\n${Object.keys(LISTS).map((key) => list(one, key)).join("")}`;
  return [all.map(({ id, name }) => `[${name}](#${id})`).join(" · "), ...all.map(section)].join("\n\n");
}
