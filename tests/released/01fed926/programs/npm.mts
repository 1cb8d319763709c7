// A user of what is new in the npm package: names, warnings, outages, drawn stories, and clusters with assumptions.

import { compare, render, survive, sweep, verify } from "quorate-playground";
import type { Assumption, Availability, Cluster, Outage, Scenario } from "quorate-playground";

function assert(holds: boolean, what: string): void {
  if (!holds) throw new Error(what);
}

const named: Scenario = {
  version: 1, protocol: "raft", nodes: 3, names: ["east", "west"], duration: 1500,
  words: { leader: { en: "primary", zh: "主节点" }, follower: "secondary", manual_client: "Bob", keep: ["Amazon S3"] },
  clients: [{ name: "Alice", values: ["pizza", "sushi"], limit: 2 }],
  faults: [{ crash: "S1", from: 900 }, { crash: "S2", from: 900 }],
  claims: [{ answered: "Alice" }],
};
const verified = await verify(named);
assert(verified.every(({ ok }) => ok) && verified.some(({ warning }) => warning === true), "a warning is no failure");

const compared: Availability[] = await compare(named, { protocols: ["raft"] });
const swept: Availability[] = (await sweep(named, { lines: true })).lines;
for (const { outcome, outages, first_try, timed_out } of [compared[0], swept[0]]) {
  const { from, until, cause }: Outage = outages.at(-1)!;
  assert(typeof outcome === "string" && first_try + timed_out > 0, "the availability of a run");
  assert(from >= 900 && until === 1500 && cause === "no-quorum", "an outage that lasts");
}

for (const options of [{ story: true }, { panels: true }, { vary: "nodes=1..7" }]) {
  const scenario = options.vary ? { version: 1, protocol: "raft", duration: 500 } as Scenario : "raft/leader-crash";
  assert((await render(scenario, options)).includes("<svg"), JSON.stringify(options));
}

const patroni: Cluster = {
  title: "Orders database", system: "postgresql-patroni", options: { synchronous_mode: "on" },
  nodes: [
    { name: "a" }, { name: "b", sync: true }, { name: "c", nosync: true, lag: 100 },
    { name: "store", arbiter: true, host: "c" },
  ],
  assumptions: ["local-settings"],
};
const assumptions: Assumption[] = (await survive(patroni)).assumptions;
assert(assumptions.some(({ id, text }) => id === "local-settings" && text !== ""), "an assumption");

const kafka: Cluster = {
  system: "kafka", nodes: [{ name: "a" }, { name: "b" }, { name: "controller", arbiter: true }],
  partitions: [{ topic: "orders", partition: 0, replicas: ["a", "b"], leader: "a", lagging: ["b"], options: { "min.insync.replicas": 1 } }],
};
const lost = await survive(kafka, { steps: [{ lose: ["a"] }] });
const dependsOn: string[] = lost.depends_on;
assert(lost.writes === "no" && dependsOn.length === 0 && Array.isArray(lost.assumptions), "the last replica in the ISR");
