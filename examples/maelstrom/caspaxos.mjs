// Right: CASPaxos. Each request takes two rounds, and each round needs a majority.

import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { apply, node, reply, send, serve } from "./maelstrom.mjs";

/** @import { Body } from "./maelstrom.mjs" */

const FILE = `${process.env.QUORATE_DATA}/state.json`;
/** @type {{ term: number, keys: Record<number, { promised: number, accepted: number, value?: number }> }} */
const disk = existsSync(FILE) ? JSON.parse(readFileSync(FILE, "utf8")) : { term: 0, keys: {} };
/**
 * The rounds that wait for votes, by the type of the votes and their term.
 * @type {Map<string, (src: string, vote: Body) => void>}
 */
const rounds = new Map();

/** A crash must leave the old file or the new one. */
function save() {
  writeFileSync(`${FILE}.new`, JSON.stringify(disk));
  renameSync(`${FILE}.new`, FILE);
}

/** @type {(src: string, body: Body) => void} */
function vote(src, { type, key, term, value }) {
  const register = (disk.keys[key] ??= { promised: 0, accepted: 0 });
  const ok = term >= register.promised;
  if (ok) register.promised = term;
  if (ok && type === "accept") Object.assign(register, { accepted: term, value });
  save();
  send(src, { type: `${type}_vote`, term, ok, ...register });
}

/**
 * The votes of a majority, or null after a refusal.
 * @param {Body} body
 * @returns {Promise<Body[] | null>}
 */
function round(body) {
  const name = `${body.type}_vote ${body.term}`;
  const votes = new Map();
  for (const dest of node.nodes) send(dest, body);
  return new Promise((resolve) => {
    rounds.set(name, (src, vote) => {
      if (!vote.ok) resolve(null);
      else if (votes.set(src, vote).size > node.nodes.length / 2) resolve([...votes.values()]);
    });
  }).finally(() => rounds.delete(name));
}

/** @type {(request: Body) => Promise<Body>} */
async function propose(request) {
  // No term is used twice, by any node.
  do disk.term += 1;
  while (node.nodes[disk.term % node.nodes.length] !== node.me);
  save();
  const ballot = { key: request.key, term: disk.term };
  const promises = await round({ type: "prepare", ...ballot });
  if (!promises) return { type: "error", code: 11, text: "outbid; nothing has changed" };
  const latest = promises.reduce((one, other) => (other.accepted > one.accepted ? other : one));
  const [value, answer] = apply(latest.value, request);
  const accepted = await round({ type: "accept", ...ballot, value });
  return accepted ? answer : { type: "error", code: 13, text: "outbid; the change may still take effect" };
}

serve(async (src, body) => {
  disk.term = Math.max(disk.term, body.promised ?? body.term ?? 0);
  if (body.type === "prepare" || body.type === "accept") vote(src, body);
  else if (body.type.endsWith("_vote")) rounds.get(`${body.type} ${body.term}`)?.(src, body);
  else reply(src, body, await propose(body));
});
