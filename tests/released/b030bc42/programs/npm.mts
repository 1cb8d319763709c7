// A user of what is new in the npm package: the failover systems, lost writes, and checks that do not apply.

import { find, survive, sweep, verify } from "quorate-playground";
import type { Cluster, Scenario, Survey, SurveyRow, Survival, Unchecked } from "quorate-playground";

function assert(holds: boolean, what: string): void {
  if (!holds) throw new Error(what);
}

const areTexts = (...values: string[]): boolean => values.every((value) => typeof value === "string");

const failover: Scenario = {
  version: 1, protocol: "kafka", nodes: 4, duration: 1500, clients: [],
  settings: { acks: "all", "min.insync.replicas": 2 }, write_settings: { a: { acks: "1" } },
  faults: [{ crash: "S1", from: 900, power_cut: true }],
  by_hand: [{ propose: "S1", write: { value: "a" }, at: 300 }],
  claims: [{ rule: "AcknowledgeAlone", node: "S1" }],
};
const [acknowledged] = await verify(failover);
assert(acknowledged.ok, "a write has settings of its own");

const lying: Scenario = { version: 1, protocol: "abd", nodes: 3, duration: 600, liars: [{ twin: "S1" }] };
const swept = await sweep(lying, { lines: true });
const searched = await find(lying, { schedules: 1, promised: true, shrink: false });
const lists: Unchecked[][] = [swept.unchecked!, swept.lines[0].unchecked!, searched.unchecked];
for (const [{ property, why }] of lists) assert(property === "versions" && areTexts(why), "a check that does not apply");

const cluster: Cluster = {
  system: "redis-sentinel", options: { quorum: 2 },
  nodes: [
    { name: "a" }, { name: "b" }, { name: "c" },
    { name: "s1", arbiter: true }, { name: "s2", arbiter: true }, { name: "s3", arbiter: true },
  ],
};
const survey: Survey = await survive(cluster);
const advised: Cluster = survey.data_advice!.cluster;
assert(advised.system === "redis-sentinel" && areTexts(survey.data, survey.data_advice!.text), "advice that keeps writes");
const [row]: SurveyRow[] = survey.rows;
const isSplit: boolean = row.split_brain;
assert(typeof isSplit === "boolean" && "loses_writes" in row && areTexts(row.data, row.data_why), "a row");

const cutOff: Survival = await survive(cluster, { steps: [{ lose: ["a.."] }] });
const loses: "yes" | "no" | "depends" | null = cutOff.loses_writes;
assert(loses === "yes" && areTexts(cutOff.data, cutOff.data_why), "a primary that is cut off");
