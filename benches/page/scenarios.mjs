// The addresses that are measured.

import { SUB_PATH } from "../../tests/browser/support/server.mjs";
import { linkTo } from "../../tests/browser/support/steps.mjs";

export const PORT = Number(process.env.QUORATE_PORT ?? 8078);
export const HOME = `http://127.0.0.1:${PORT}${SUB_PATH}`;

const link = (scenario) => HOME + linkTo({ version: 1, ...scenario });
const list = (length, item) => Array.from({ length }, (_, place) => item(place));

export const embedded = (address) => address.replace("#", "?embed#");

export const SEVEN = link({
  protocol: "raft", nodes: 7, duration: 20_000, clients: [{ every: 50 }],
  faults: [{ crash: "S1", from: 1_000, until: 1_800 }],
});
// 50 appends a ms that take 11 ms on average, and as many answers: 1,100 messages under way.
export const FIFTY_ONE = link({
  protocol: "raft", nodes: 51, duration: 1_500, start: 700, network: { fifo: true }, clients: [{ every: 1 }],
});
export const DRAGGED = link({
  protocol: "raft", nodes: 5, duration: 5_000, start: 2_500, clients: [{ every: 50 }],
  faults: [{ crash: "S1", from: 2_000, until: 2_800 }],
});
export const MINUTE = link({ protocol: "raft", nodes: 5, duration: 60_000, clients: [{ every: 20 }, { every: 20 }] });
// The clients of the second protocol repeat their requests until the run reaches its limit of events.
export const REPEATED = link({ protocol: "raft", beside: "two-phase-commit", duration: 60_000, clients: [{ every: 20 }, { every: 20 }] });
export const HOSTILE = link({
  protocol: "raft", nodes: 101, duration: 600_000,
  settings: { heartbeat: 1, election: [10, 10] },
  clients: list(32, () => ({ every: 0.1 })),
});
// It stops at the limit of 1,500,000 events.
const LONG = { protocol: "raft", nodes: 5, duration: 600_000, clients: [{ every: 4 }] };
export const LONGEST = link(LONG);
const WEIGHTS = list(101, (place) => 1 + (place % 100));
const names = (length, step = 1) => list(length, (place) => `S${1 + step * place}`);
export const WIDEST = link({
  protocol: "raft", weights: WEIGHTS, duration: 900, start: 800,
  clients: [{ every: 4, keys: 100 }], faults: [{ crash: "S1", from: 300, until: 500 }],
});
export const MOST_FAULTS = link({
  protocol: "raft", nodes: 25, duration: 4_200,
  faults: list(200, (place) => ({ crash: `S${1 + (place % 25)}`, from: 20 * place, until: 20 * place + 50 })),
});
export const ELECTIONS = link({ protocol: "raft", nodes: 3, duration: 200_000, settings: { heartbeat: 5, election: [10, 12] } });
export const REGISTERS = link({ protocol: "abd", nodes: 101, duration: 700, start: 700, clients: [{ every: 2, keys: 100 }] });
export const AVERAGE = link({ protocol: "average", nodes: 101, duration: 10_000 });
// Every other protocol on as many nodes as are allowed, at the end of a short and busy run.
const OTHERS = [
  "multi-paxos", "zab", "paxos", "caspaxos", "version-store", "vote", "primary-backup", "two-phase-commit",
  "three-phase-commit", "paxos-commit", "replicated-commit", "lock-service", "majority-lock",
];
const wide = (protocol) => link({ protocol, nodes: 101, duration: 800, start: 800, clients: list(4, () => ({ every: 20, keys: 100 })) });
export const WIDE = Object.fromEntries(OTHERS.map((protocol) => [protocol, wide(protocol)]));

// Documents in which one list or rule is as large as is allowed.
export const HANDS = link({ ...LONG, by_hand: list(500, (place) => ({ duplicate: place + 1, by: 1 })) });
export const CLAIMS = link({ ...LONG, claims: list(64, (from) => ({ decided: "everywhere", from })) });
export const STORY = `${link({ ...LONG, story: list(32, () => ({ when: { answered: "anyone" }, say: "An answer." })) })}&open=workbench`;
const goal = (seed, goal = [{ violated: "anything" }]) => ({ say: "Break it.", goal, solution: { seed } });
export const GOALS = `${link({ protocol: "raft", duration: 60_000, clients: [{ every: 20 }], story: list(6, (place) => goal(place + 2)) })}&open=workbench`;
export const LONG_GOAL = `${link({ ...LONG, story: [goal(2)] })}&goal=0&open=watch`;
export const WIDE_GOAL = `${link({ protocol: "raft", nodes: 101, story: [goal(2, list(64, (from) => ({ role: "leader", from })))] })}&open=workbench`;
export const CHANGES = link({
  protocol: "raft", weights: WEIGHTS, duration: 1_000, settings: { change: "single" },
  changes: list(8, (place) => ({ at: 100 * (place + 1), weights: WEIGHTS.with(place, 50) })),
});
export const CLIENTS = link({ protocol: "raft", nodes: 101, duration: 500, clients: list(32, () => ({})) });
export const KEYS = link({ protocol: "raft", nodes: 3, duration: 36_000, clients: list(8, () => ({ every: 20, reads: 50, keys: 100 })) });
export const VERSIONS = link({ protocol: "version-store", nodes: 3, duration: 200_000, start: 200_000, clients: [{ every: 50, reads: 0, keys: 1 }] });
export const GROUPS = link({ protocol: "raft", nodes: 101, duration: 500, faults: [{ partition: names(101).map((name) => [name]), from: 100 }] });
export const CUTS = link({
  protocol: "raft", nodes: 101, duration: 500,
  faults: list(40, (place) => ({ cut: { from: names(51, 2) }, from: 10 * place, until: 10 * place + 50 })),
});
export const OWN_RULE = link({
  protocol: "raft", nodes: 20,
  quorums: { commit: "dual", elect: [names(10).join("*"), ...list(10, (place) => `S${place + 1}*S${place + 11}`)].join("+") },
});
const delays = (faults) => list(faults, (from) => {
  return { slow: { by: { empirical: list(1_000, (place) => 1 + Number(Math.sin(place * place + from) > 0)) } }, from, until: from + 1 };
});
export const DELAYS = link({ protocol: "raft", faults: delays(115) });
const goals = list(6, (place) => ({ ...goal(), solution: { seed: place + 2, weights: null } }));
export const LARGE_GOALS = `${link({ protocol: "raft", faults: delays(115), story: goals })}&open=workbench`;
// The largest scenario whose solutions are all checked after each edit.
export const CHECKED_GOALS = `${link({ protocol: "raft", faults: delays(5), story: goals.map((beat) => ({ ...beat, solution: { faults: delays(4) } })) })}&open=workbench`;
export const RULE_CHANGES = link({
  protocol: "raft", nodes: 101, duration: 2_000, settings: { change: "single" }, quorums: { elect: `majority(${names(101)})` },
  changes: list(8, (change) => ({ at: 400 + 150 * change, weights: list(101, (place) => 1 + ((place + change) % 100)) })),
});
export const NEXT = link({ protocol: "raft", next: "宽".repeat(85_000) });
export const VARIED = link({
  protocol: "raft", nodes: 101, duration: 20,
  sweep: { vary: Object.fromEntries([...list(101, (place) => [`weights[${place}]`, [2]]), ["text", list(36, (place) => `${place}`.padEnd(500, "宽"))]]) },
});
export const FIGURES = link({
  protocol: "raft", duration: 500,
  sweep: { vary: { seed: "1..42/42" }, to: { role: "leader" }, published: list(42, () => Object.fromEntries(list(32, (place) => [`by${place + 1}`, 1]))) },
});

// Runs in which a single event, frame or picture could grow with the length of the run.
const flood = { every: 0.1, start: 1_000, retry: 600_000 };
export const WINDOW = link({
  protocol: "multi-paxos", duration: 3_000, start: 2_500, settings: { window: 1_024 }, network: { delay: { uniform: [40, 60] } }, clients: [flood, flood],
});
const restart = (protocol, every, from) => link({ protocol, nodes: 3, duration: from + 2_000, clients: [{ every }], faults: [{ crash: "S2", from, until: from + 100 }] });
export const RAFT_RESTART = restart("raft", 2, 300_000);
export const PAXOS_RESTART = restart("multi-paxos", 2, 200_000);
export const ZAB_RESTART = restart("zab", 4, 200_000);
export const QUIET = link({ protocol: "raft", duration: 150_000, start: 5_000, settings: { heartbeat: 1 }, clients: [] });
export const STOPS = `${link({
  protocol: "raft", nodes: 3, duration: 200_000, network: { delay: 1 }, settings: { heartbeat: 50, election: [10, 30] }, clients: [], story: [goal(2)],
})}&goal=0&open=watch`;
const late = (protocol) => link({
  protocol, duration: 200_000, clients: [{ every: 4, keys: 100 }, { every: 8, target: "S5" }],
  faults: [{ partition: [["S5"]], from: 1_000, until: 40_000 }, { crash: "S2", from: 50_000, until: 50_100 }],
});
/** Every other protocol in a long run, in which a node with a client is cut off for a long time. */
export const LATE = Object.fromEntries([...OTHERS, "abd"].map((protocol) => [protocol, late(protocol)]));
export const LEVELS = link({ protocol: "average", nodes: 101, duration: 600_000 });

const forEach = (scenario) => Object.fromEntries(["raft", "abd", ...OTHERS].map((protocol) => [protocol, link({ protocol, ...scenario })]));
/** Every protocol with thousands of requests under way. */
export const FLOOD = forEach({ duration: 3_000, start: 1_500, network: { delay: { uniform: [40, 60] } }, clients: [flood, { ...flood, reads: 50 }] });
/** Every protocol with as many clients and keys as are allowed, and with faults. */
export const CROWD = forEach({
  nodes: 9, duration: 4_000, start: 3_000, clients: list(32, () => ({ every: 20, reads: 0, keys: 100 })),
  faults: [{ partition: [["S1", "S2"]], from: 500, until: 2_000 }, { crash: "S3", from: 1_000, until: 2_500 }],
});
