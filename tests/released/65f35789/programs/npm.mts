// A user of what is new in the npm package: starting states, stalled disks, captions, excerpts, warnings and addresses.

import { check, compare, render, survive, verify } from "quorate-playground";
import type { Cluster, Conditions, Outage, Scenario } from "quorate-playground";

function assert(holds: boolean, what: string): void {
  if (!holds) throw new Error(what);
}

const stalled: Scenario = {
  version: 1, protocol: "raft", nodes: 3, leader: "S1", duration: 1500, network: { delay: 10 }, consecutive_values: true,
  faults: [{ disk_stall: "S2", from: 300, until: 1200 }, { disk_stall: "S3", from: 300, until: 1200 }],
  claims: [{ fault: "disk_stall" }],
  captions: [{ values: 3, name: "three", label: "outage", say: { en: "Writes wait.", zh: "写入在等待。" }, claims: ["clean"] }],
};
const states: Scenario[] = [
  { version: 1, protocol: "raft", nodes: 3, duration: 500, logs: { S1: [1], S2: [1] }, claims: ["clean"],
    state: { S1: { term: 2, leader: true, commit: 1 }, S2: { term: 2, voted_for: "S1" } } },
  { version: 1, protocol: "paxos", nodes: 3, duration: 500, claims: [{ violated: "agreement", at_most: 0 }],
    state: { S1: { promised: 2, accepted: { ballot: 1, value: "x" } } } },
  { version: 1, protocol: "multi-paxos", nodes: 3, duration: 800, logs: { S1: [2, null, 1], S2: [1, 1] }, claims: ["clean"] },
];
for (const scenario of [stalled, ...states]) assert((await verify(scenario)).every(({ ok }) => ok), JSON.stringify(scenario));

const abd: Scenario = { version: 1, protocol: "abd", nodes: 3, duration: 5000 };
const outages: [Outage["cause"], Scenario][] = [
  ["disk-stalled", stalled],
  ["slow-links", { ...abd, faults: [{ slow: { by: 700 }, from: 500, until: 3000 }] }],
  ["message-loss", { ...abd, faults: [{ loss: 0.95, from: 500, until: 3000 }] }],
];
for (const [expected, scenario] of outages) {
  const [run] = await compare(scenario, { protocols: [scenario.protocol] });
  assert(run.outages.some(({ cause }) => cause === expected), expected);
}

assert((await render(stalled, { view: "sequence", since: 100, at: 400, hide: "AppendEntries" })).includes("<svg"), "an excerpt");

const failed = ["invoke", "fail"].map((type) => JSON.stringify({ process: 0, type, f: "write", value: 1 })).join("\n");
const warning: string | undefined = (await check(failed)).warning;
assert(typeof warning === "string", "a history without a success");

const degraded: Cluster = { system: "etcd", nodes: [{ name: "a" }, { name: "b" }, { name: "c", down: true }] };
const lost = await survive(degraded, { steps: [{ lose: ["a"] }] });
const likely: string = lost.likely;
assert(lost.writes === "no" && likely !== "", "a member that is down");

const ensemble = [1, 2, 3].map((id) => `server.${id}=192.0.2.${id}:2888:3888`).join("\n");
for (const answer of [await survive(ensemble), await survive(ensemble, { steps: [{ lose: ["192.0.2.1"] }] })]) {
  const { premise, warnings, unless }: Conditions = answer;
  const addresses: Record<string, string[]> | undefined = answer.addresses;
  assert(premise !== "" && Array.isArray(warnings) && unless !== undefined, "the conditions of an answer");
  assert(addresses?.["server.1"][0].startsWith("192.0.2.1") === true, "the address of a node");
}
