// A user of the npm package. `shaped` compares a value with its types at run time, and `tsc` with the declarations.

import { check, compare, quorum, run, verify } from "quorate";
import type {
  CheckOptions, Checked, CheckedOperation, Claim, CompareOptions, Count, Event, Fact, Facts, Fault, Figures, Lang,
  Operation, QuorumSystem, Quorums, Run, RunOptions, Scenario, Source, Verified, Wrong,
} from "quorate";

function assert(holds: boolean, what: string): void {
  if (!holds) throw new Error(what);
}

function shaped(what: string, values: { numbers?: number[]; strings?: string[]; booleans?: boolean[] }): void {
  for (const [types, list] of Object.entries(values)) {
    list.forEach((value, place) => assert(`${typeof value}s` === types, `${what}: ${types}[${place}] is ${value}`));
  }
}

const faults: Fault[] = [{ crash: "S1", from: 500, until: 900, amnesia: false }, { partition: [["S2"], ["S3"]], from: 1000, until: 1100 }];
const claims: Claim[] = ["clean", { role: "leader", by: 0 }];
const scenario: Scenario = {
  version: 1, title: { en: "A crash", zh: "崩溃" }, protocol: "raft", weights: [3, 2, 1, 1, 1], thresholds: { commit: 4 },
  network: { delay: { uniform: [5, 10] }, loss: 0.01 }, clients: [{ think: [10, 20], reads: 50 }], faults, claims,
};

const lang: Lang = "zh";
const options: RunOptions = { seed: "7", until: 1500, lang };
const ran: Run = await run(scenario, options);
shaped("run", { strings: [ran.digest], booleans: [ran.cut_short] });
assert(ran.digest === (await run({ ...scenario, seed: 7, duration: 1500 })).digest, "options replace fields");
const trace: Event[] = ran.trace;
for (const event of trace) {
  shaped(event.kind, { numbers: [event.at, event.event], strings: [event.node, event.line] });
  if (event.kind === "send") {
    const facts: Facts = event.args;
    const { from, to, kind, nth } = event.message;
    shaped("send", { numbers: [event.takes, nth, Object.keys(facts).length], strings: [event.peer, event.name, from, to, kind] });
  }
  if (event.kind === "vanish") shaped("vanish", { strings: [event.why, event.peer] });
  if (event.kind === "timer") shaped("timer", { strings: [event.timer] });
  if (event.kind === "because") shaped("because", { strings: [event.rule, event.cite, event.why] });
  if (event.kind === "role") {
    const epoch: Fact = event.epoch;
    shaped("role", { strings: [event.role], booleans: [event.leads] });
    assert(epoch !== undefined, "a role has an epoch");
  }
  if (event.kind === "decide") shaped("decide", { numbers: [event.slot], strings: [event.request, event.op] });
  if (event.kind === "call") shaped("call", { numbers: [event.try], strings: [event.request, event.op] });
  if (event.kind === "return") shaped("return", { strings: [event.request, event.outcome] });
  if (event.kind === "crash") shaped("crash", { booleans: [event.amnesia] });
  if (event.kind === "fault") shaped("fault", { numbers: [event.fault], booleans: [event.opens] });
}
for (const kind of ["send", "arrive", "vanish", "timer", "because", "role", "decide", "call", "return", "crash", "fault", "boot"]) {
  assert(trace.some((event) => event.kind === kind), `the trace has a ${kind}`);
}

const sources: Source[] = ["paxos/two-proposers", "#scenario=paxos/two-proposers"];
assert((await run(sources[0])).digest === (await run(sources[1])).digest, "a name and its link");

const [clean, early]: Verified[] = await verify(scenario);
assert(clean.ok === true && early.ok === false, "claims are judged");
shaped("verify", { strings: [early.claim.en, early.claim.zh, early.reason.en, early.reason.zh] });

const systems: QuorumSystem[] = [
  { threshold: { n: 3, r: 2, w: 2 } }, { weighted: { votes: [2, 1, 1], r: 2, w: 3 } }, { expr: "reads=a*b+c*d writes=dual" },
  { majority: { n: 5 } }, { grid: { rows: 2, columns: 2 } }, { tree: { levels: 2 } }, { hierarchy: { branches: [3] } },
  { wall: { rows: [1, 2] } }, { wheel: { n: 4 } }, { plane: { order: 2 } }, { sites: { n: 1 } },
];
for (const spec of systems) {
  const answer: Quorums = await quorum({ spec, id: "mine" });
  const count: Count = answer.n_min_read_quorums;
  assert(answer.valid && answer.every_read_meets_every_write && answer.id === "mine" && Number(count) > 0, JSON.stringify(spec));
  const { read, write, both } = Object.values(answer.availability)[0];
  shaped("quorum", { numbers: [answer.resilience!, answer.min_read_size!, read, write, both], strings: [...answer.nodes, ...answer.min_write_quorums![0]] });
}
assert((await quorum({ threshold: { n: 4, r: 2, w: 2 } })).witness?.length === 2, "quorums that do not meet");

const history: Operation[] = [
  { process: 0, type: "invoke", f: "write", value: 1, key: "x" }, { process: 0, type: "ok", f: "write", value: 1, key: "x" },
  { process: "b", type: "invoke", f: "read", key: "x" }, { process: "b", type: "ok", f: "read", value: 2, key: "x" },
];
const asked: CheckOptions = { format: "jsonl", model: "kv", lang };
const checked: Checked = await check(history, asked);
const stuck: CheckedOperation = checked.stuck!;
assert(checked.verdict === "not linearizable" && stuck.lines[0] === 3, "a stale read");
shaped("check", {
  numbers: [checked.operations, checked.never_returned, checked.keys, checked.configurations],
  strings: [checked.format, checked.model, checked.sentence!, stuck.process, stuck.what],
});
assert((await check(history.slice(0, 2).map((line) => JSON.stringify(line)).join("\n"))).verdict === "linearizable", "a text");

const protocols: CompareOptions = { protocols: ["raft", "zab"] };
const rows: Figures[] = await compare(scenario, protocols);
assert(rows.map((row) => row.protocol).join() === "raft,zab", "a row for each protocol");
const [row] = rows;
shaped("compare", {
  numbers: [
    row.asked, row.answered, row.refused, row.open, row.stale, row.lost!, row.messages, row.dropped, row.with_clients, row.bytes,
    row.in_a_row!, row.median_us!, row.p95_us!, row.unavailable_us, row.violations.length,
  ],
  booleans: [row.cut_short],
});

const wrong = await run({ ...scenario, faults: [{ crash: "S1", from: 9, until: 9 }] }).then(() => undefined, (error: Wrong) => error);
assert(wrong instanceof Error && wrong.path === "faults[0].until", "an error names the place");
