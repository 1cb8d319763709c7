// Draws the histories of docs/book/histories, and has the command confirm what the book says about them.

import { readFileSync } from "node:fs";
import { asked } from "./command.mjs";
import { dataAddress, escaped, say } from "./text.mjs";

const file = (name) => `histories/${name}.jsonl`;

/** The operations among some events, each with the numbers of its call and its answer. */
function operations(events) {
  return events.flatMap((call, from) => {
    if (call.type !== "invoke") return [];
    const to = events.findIndex(({ process }, place) => place > from && process === call.process);
    const { f, value } = events[to] ?? call;
    return [{ client: call.process, label: say(f === "read" ? "read → {value}" : "write {value}", { value }), from, to }];
  });
}

/** A history of a register: a lane for each client, a column for each event. */
export function history(name) {
  const events = readFileSync(file(name), "utf8").trim().split("\n").map((line) => JSON.parse(line)).filter(({ type }) => type);
  const clients = [...new Set(events.map(({ process }) => process))].sort();
  const [all, end] = [operations(events), events.length + 2];
  const bar = ({ client, label, from, to }) =>
    `<span${to < 0 ? ' class="open"' : ""} style="grid-area: ${clients.indexOf(client) + 1} / ${from + 2} / auto / ${to < 0 ? end : to + 3}">${escaped(label)}</span>`;
  const spoken = (one) => say(one.to < 0 ? "{client}: {label}, from time {from}, no reply." : "{client}: {label}, from time {from} to {to}.", one);
  const names = clients.map((client, row) => `<b style="grid-area: ${row + 1} / 1">${escaped(client)}</b>`);
  const axis = `<small style="grid-area: ${clients.length + 1} / 2 / auto / ${end}">${say("time")} →</small>`;
  return `<div class="history" role="img" aria-label="${escaped(all.map(spoken).join(" "))}">${[...names, ...all.map(bar), axis].join("")}</div>`;
}

/** The verdict that the text expects, with the file to download. Another verdict of the command is an error. */
export function verdict(name, ...words) {
  const [expected, found] = [words.join(" "), asked("check", file(name)).verdict];
  if (found !== expected) throw new Error(`${file(name)} is ${found}, but the text says: ${expected}.`);
  const link = `<a download="${name}.jsonl" href="${dataAddress("application/jsonl", readFileSync(file(name)))}">${name}.jsonl</a>`;
  return say("<b>{verdict}</b> ({link}).", { verdict: say(found[0].toUpperCase() + found.slice(1)), link });
}

/** Several histories side by side, labelled a, b, c… */
export function histories(...names) {
  return `<div class="pairs">${names.map((name, place) => `<div>${String.fromCharCode(97 + place)})${history(name)}</div>`).join("")}</div>`;
}
