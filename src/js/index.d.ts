/// <reference lib="es2020" />
import type { Claim, Scenario } from "./scenario.js";

export type * from "./scenario.js";

/** A document, the name of a scenario of the gallery (`raft/leader-crash`), or a link; or the bytes of a file with one. */
export type Source = Scenario | string | Uint8Array;

/** The language of sentences. */
export type Lang = "en" | "zh";

/** The error that every function throws for invalid input. `message` says what should be there instead. */
export interface Wrong extends Error {
  /** The place: `faults[0].until`; empty for the whole. */
  path: string;
}

/** Runs a scenario to its end. The same scenario gives the same trace as in the page and from the command. */
export function run(scenario: Source, options?: RunOptions): Promise<Run>;

export interface RunOptions {
  /** Another seed than the scenario's; above 2⁵³ as a text. */
  seed?: number | string;
  /** Another end than the scenario's, in ms. */
  until?: number;
  lang?: Lang;
}

export interface Run {
  /** A fingerprint of the trace. */
  digest: string;
  /** Whether it stopped before its end, because it grew too large. */
  cut_short: boolean;
  /** Present if an error stopped a script, so that the trace is not that of its protocol. */
  script_error?: string;
  trace: Event[];
}

/** Something that happened in a run. Times are in ms, nodes are `S1`, `S2`…, values `null` where there is none. */
export type Event = Happened & What;

interface Happened {
  at: number;
  /** Which event it belongs to, from 1: one event may have several things happen. */
  event: number;
  node: string;
  /** The same for people. */
  line: string;
}

type What =
  | ({ kind: "send"; /** How long it is on its way. */ takes: number; args: Facts } & OfMessage)
  | ({ kind: "arrive" } & OfMessage)
  | ({ kind: "vanish"; why: string } & OfMessage)
  | { kind: "timer"; timer: string }
  | { kind: "because"; rule: string; /** Where the paper has it. */ cite: string; why: string; args: Facts }
  | { kind: "role"; role: string; epoch: Fact; leads: boolean }
  | { kind: "decide"; slot: number; request: string; op: string }
  | { kind: "call"; request: string; op: string; try: number }
  | { kind: "return"; request: string; outcome: string }
  | { kind: "unheard"; request: string; op?: string; outcome?: string }
  | { kind: "hand"; timer: string; in_vain: boolean; put_off?: number }
  | { kind: "crash"; /** Whether the disk is lost too. */ amnesia: boolean }
  | { kind: "fault"; /** Its place in the scenario, from 1. */ fault: number; opens: boolean }
  | { kind: "level"; /** The number that a node has come to, in billionths, where nodes agree on one. */ level: number }
  | { kind: "change"; change: number }
  | { kind: "written" | "boot" | "pause" | "resume" };

interface OfMessage {
  peer: string;
  name: string;
  /** As a scenario names it. */
  message: { from: string; to: string; kind: string; nth: number; copy?: true };
}

export type Fact = number | boolean | string | null;
export type Facts = Record<string, Fact>;

/** The outcome of a check, as the CLI's exit codes 0, 1 and 2. Only an input that was checked completely passes. */
export type Judgement = "passed" | "failed" | "no-verdict";

/** Runs a scenario, and checks its claims, its story and the guarantees that no claim mentions. It passes, as in
 * `quorate verify`, if every entry is `ok`. */
export function verify(scenario: Source): Promise<Verified[]>;

export interface Verified {
  /** Whether `judgement` is `"passed"`. */
  ok: boolean;
  judgement: Judgement;
  /** Marks a reason for no verdict that concerns the whole scenario, such as a skipped check. Both texts contain it. */
  warning?: true;
  claim: Record<Lang, string>;
  /** What happened. */
  reason: Record<Lang, string>;
}

/** Says everything that is known of a read/write quorum system. */
export function quorum(system: QuorumSystem | Uint8Array | { spec: QuorumSystem; id?: string; nodes?: string[] }): Promise<Quorums>;
/** The same for stakes, of which some facts may be too costly to compute. */
export function quorum(system: StakeSystem | { spec: StakeSystem; id?: string; nodes?: string[] }): Promise<StakeQuorums>;

export type QuorumSystem = { nodes?: string[] } & (
  | { threshold: { /** How many nodes. */ n: number; r: number; w: number } }
  | { weighted: { /** The votes of each node. */ votes: number[]; r: number; w: number } }
  /** Any rule: `reads=a*b+c*d writes=dual`. */
  | { expr: string }
  | { majority: { n: number } }
  | { grid: { rows: number; columns: number } }
  | { tree: { levels: number } }
  | { hierarchy: { branches: number[] } }
  | { wall: { rows: number[] } }
  | { wheel: { n: number } }
  | { plane: { order: number } }
  | { sites: { n: number } }
);

/** How many there are; above 2⁵³ as a text. */
export type Count = number | string;

/** A number of votes; above 2⁵³ as a string of digits, because JavaScript would round it. */
export type Stake = number | string;

/** Up to 1,000 nodes with up to 2⁶⁰ votes each. */
export interface StakeSystem {
  nodes?: string[];
  weighted: { votes: Stake[]; r: Stake; w: Stake };
}

/** The fields that may be too costly to compute exactly. */
type Costly =
  | "valid" | `every_${"read" | "write"}_meets_every_write` | "every_read_meets_every_read" | "availability" | "power"
  | `${"n_min" | "min"}_${"read" | "write"}_quorums` | `max_${"read" | "write"}_size`
  | `live_sets_with_${"read" | "write"}_quorum_by_size`;

/** The answer for more than 101 nodes or more than 255 votes for a node. What is absent is named in `left_out`. */
export interface StakeQuorums extends Omit<Quorums, Costly | "votes" | "total" | "r" | "w">, Partial<Pick<Quorums, Costly>> {
  votes: Record<string, Stake>;
  total: Stake;
  r: Stake;
  w: Stake;
}

interface Both<Of> { read: Of; write: Of }

/** Sizes are `null` where there is no quorum, lists where they would be too long. With more than 101 nodes or more than
 * 255 votes for a node, read the answer as `StakeQuorums`. */
export interface Quorums {
  id?: string;
  /** Passed if the system is `valid`, and no verdict if that is too costly to compute. */
  judgement: Judgement;
  /** By the name of a field: why it was not computed. Absent if the answer is complete. */
  left_out?: Record<string, string>;
  nodes: string[];
  /** The votes of each node; present if votes decide. */
  votes?: Record<string, number>;
  total?: number;
  r?: number;
  w?: number;
  /** Any other rule, as it was understood. */
  reads?: string;
  writes?: string;
  /** Reads meet writes, and there are quorums of both. */
  valid: boolean;
  every_read_meets_every_write: boolean;
  every_read_meets_every_read: boolean;
  every_write_meets_every_write: boolean;
  /** The rules of arithmetic: r + w, 2 r, 2 w are above the total. */
  rule_holds?: boolean;
  read_rule_holds?: boolean;
  write_rule_holds?: boolean;
  /** What quoracle says of a system whose quorums do not meet. */
  quoracle_error?: string;
  /** A read and a write quorum that do not meet. */
  witness?: [string[], string[]];
  disjoint_pairs?: Count | null;
  /** How many nodes may be down, whichever they are. */
  resilience: number | null;
  read_resilience: number | null;
  write_resilience: number | null;
  /** The nodes that may be down alone. */
  survives_single: string[];
  read_survives_single: string[];
  write_survives_single: string[];
  /** By how likely a node is down: how likely there is a quorum. */
  availability: Record<string, Both<number> & { both: number }>;
  /** By node: its share of the power (Banzhaf). */
  power: Both<Record<string, number>>;
  min_read_quorums: string[][] | null;
  min_write_quorums: string[][] | null;
  n_min_read_quorums: Count;
  n_min_write_quorums: Count;
  min_read_size: number | null;
  min_write_size: number | null;
  max_read_size: number | null;
  max_write_size: number | null;
  /** By how many nodes are up, from 0: in how many ways there is a quorum. */
  live_sets_with_read_quorum_by_size: Count[];
  live_sets_with_write_quorum_by_size: Count[];
}

/** Says whether a history of clients is linearizable: the text of Jepsen's EDN or logs, of elle-cli's JSON or of JSON
 * lines, or a list of the latter's objects. */
export function check(history: string | Uint8Array | Operation[], options?: CheckOptions): Promise<Checked>;

/** A call, or what became of it. */
export interface Operation {
  process: number | string;
  type: "invoke" | "ok" | "differs" | "fail" | "info";
  f: string;
  value?: unknown;
  key?: number | string;
  /** When it happened. If the times contradict the order of the list, both orders must give the same verdict. */
  time?: number | string;
  /** Your own data, which is not checked. An unknown field is an error. */
  meta?: unknown;
}

export interface CheckOptions {
  /** The format; by default it is recognised from the beginning of the text. */
  format?: "etcd" | "knossos" | "jsonl" | "jepsen";
  /** The kind of object; by default it is recognised from the operations. */
  model?: "register" | "cas-register" | "kv" | "queue" | "stack" | "set" | "lock" | "mutex" | "once" | "counter";
  /** The value with which each register or counter starts; by default a register starts at `null`. */
  initial?: unknown;
  /** What a read that returns `null` means: that there was no value (the default), or any value, as in Knossos. */
  nil_reads?: "nil" | "any";
  lang?: Lang;
}

export interface Checked {
  /** Whether the history passed. It passes only if all of it was checked, and a reply tested something. */
  judgement: Judgement;
  /** A history that tests nothing is linearizable too, so use `judgement` in tests. */
  verdict: "linearizable" | "not linearizable" | "not decided";
  format: string;
  model: string;
  operations: number;
  never_returned: number;
  keys: number;
  /** How many states the search has looked at. */
  configurations: number;
  /** Why it is not linearizable, or why there is no verdict. */
  sentence?: string;
  /** The operation at which no order goes on. */
  stuck?: CheckedOperation;
  /** Those that cannot be ordered. */
  unordered?: CheckedOperation[];
  longest_prefix?: number;
  /** Each key that is not linearizable, the earliest first: its first wrong answer, and the last write of what it read. */
  failures?: { key: string | null; answer: CheckedOperation; writer: CheckedOperation | null }[];
  /** The initial value of each register or counter, as sentences show it. */
  initial?: string;
  /** What the verdict takes for granted, and whether another initial value would change it. */
  assumed?: string;
  /** The same as `sentence` if there is no verdict, unless the reason is that the search reached a limit. */
  warning?: string;
}

export interface CheckedOperation {
  process: string;
  key: string | null;
  what: string;
  /** Where its call stands, and its end. */
  lines: [number, number | null];
}

/** Runs a scenario's conditions under several protocols, each of which gives its figures. */
export function compare(scenario: Source, options?: CompareOptions): Promise<(Figures & Availability)[]>;

export interface CompareOptions {
  /** Their names; all without it. */
  protocols?: Scenario["protocol"][];
}

/** What came of a run. Times are in µs. */
export interface Figures extends Partial<Availability> {
  protocol: Scenario["protocol"];
  asked: number;
  answered: number;
  refused: number;
  open: number;
  stale: number;
  /** Writes that were acknowledged and are gone; `null` where the protocol does not show where it would keep them. */
  lost: number | null;
  messages: number;
  dropped: number;
  with_clients: number;
  bytes: number;
  /** Messages in a row from a write's arrival to its answer: two are a round trip. */
  in_a_row: number | null;
  /** A write that never got a reply counts with the time that its client waited. */
  median_us: number | null;
  p95_us: number | null;
  /** The shortest wait of a write that never got a reply. Percentiles from this value up are lower bounds. */
  unanswered_us: number | null;
  /** The sum of the outages. */
  unavailable_us: number;
  /** The properties that broke. */
  violations: string[];
  cut_short: boolean;
}

/** The outcome of a run, and how available its cluster was. */
export interface Availability {
  outcome: SweepOutcome;
  /** The 20 longest outages, in the order of time. */
  outages: Outage[];
  /** The requests that succeeded before any timeout. Following a redirect is not a retry. */
  first_try: number;
  /** The elections that a node won; `null` if the protocol has no stable leader. */
  elections: number | null;
  /** The elections that deposed a leader which was running and could reach a quorum. */
  needless_elections: number | null;
  /** The requests of which any attempt timed out. */
  timed_out: number;
}

/** An interval after start-up in which no node of a shard could acknowledge a write. Times are in ms. */
export interface Outage {
  from: number;
  /** The end of the run, if the outage lasts. */
  until: number;
  /** The cause that lasts longest. Later releases may add others. */
  cause: "no-server-running" | "no-quorum" | "no-leader" | "electing" | "competing-proposers" | "blocked-on-coordinator"
    | "waiting-for-replica" | "too-few-in-sync-replicas" | "controller-unreachable" | "clients-cut-off"
    | "shard-unreachable" | "slow-links" | "message-loss" | "disk-stalled" | "no-proposal" | "lock-held" | "recovering"
    | "other" | (string & {});
}

/** Gives the link that opens a scenario in the page. */
export function link(scenario: Source, options?: LinkOptions): Promise<string>;

export interface LinkOptions {
  /** The time at which the run opens, in ms; by default that of a given link. */
  at?: number;
  /** The address of the page; without it, the link begins at the `#`. */
  base?: string;
}

/** Draws a moment of a run, or an animation, as the text of an SVG file. It also takes a recording. */
export function render(scenario: Source, options?: RenderOptions): Promise<string>;

export interface RenderOptions {
  /** The time in ms; by default that of a given link, or else the telling moment of the run. Of an animation, the still
   * picture for readers who prefer reduced motion. */
  at?: number;
  /** The start of an animation, in ms. It needs `to`. */
  from?: number;
  /** The end of the animation, in ms. */
  to?: number;
  /** Draws the story with its sentences, as a looping animation. */
  story?: boolean;
  /** Draws the story as numbered still images with captions. */
  panels?: boolean;
  /** Draws the poster for a figure with this `vary` attribute, such as `nodes=1..7` or `none`. */
  vary?: string;
  /** The stage as in Watch (the default), the stage with all details, the timeline, or the last two together. */
  show?: "watch" | "stage" | "lanes" | "both";
  /** By default the scene, or the view that the story chooses. `time` draws the time bar. An animation takes none. */
  view?: "scene" | "sequence" | "quorums" | "time";
  /** The time at which a sequence diagram begins, in ms; by default it shows the exchange that leads to `at`. */
  since?: number;
  /** The kinds of message that a sequence diagram leaves out, separated by commas, such as `PreVote,Commit`. */
  hide?: string;
  /** By default `auto`: as the reader's system is set. */
  theme?: "light" | "dark" | "auto";
  /** With `none`, the page around the picture shows through. */
  ground?: "own" | "none";
  /** In pixels, from 240 to 4000; 800 by default. The height follows from it. */
  width?: number;
  lang?: Lang;
}

/** The options of long work, which is done in slices of about 10 ms. */
export interface JobOptions<Progress> {
  /** An `AbortSignal`. It ends the work before the next slice, and the promise is rejected with its reason. */
  signal?: { readonly aborted: boolean; throwIfAborted(): void };
  /** Called after each slice, also the last. If it throws, the work ends with that error. */
  onProgress?: (progress: Progress) => void;
  /** Does only part I of N, counted from 0, to spread the work over several workers or machines: `"0/4"`. */
  shard?: `${number}/${number}`;
}

/** Runs a scenario with many values of its fields, and also gives each run. */
export function sweep(scenario: Source, options: SweepOptions & { lines: true }): Promise<Required<Swept>>;
/** Runs a scenario with many values of its fields. Options replace those of the document's own `sweep`. */
export function sweep(scenario: Source, options?: SweepOptions): Promise<Swept>;

export interface SweepOptions extends JobOptions<SweepProgress> {
  /** Fields by their paths, such as `faults[0].from`, each with a list of values or with evenly spaced numbers,
   * `"0..100/11"`. Every combination is run. A number for a fault or a client moves it to that time. */
  vary?: Record<string, readonly unknown[] | string>;
  /** Fields that are drawn anew for each run, from a list or from a range, `"1000..1075"`; in the order of their paths. */
  draw?: Record<string, readonly unknown[] | string>;
  /** The number of runs with different seeds for each combination; 1 by default. */
  seeds?: number;
  /** The event that starts the measured time; by default the start of the run. It needs `to`. */
  from?: Claim;
  /** The event that ends the measured time. */
  to?: Claim;
  /** What must be true in every run; by default the claims of a document that has a `sweep`. */
  claims?: readonly Claim[];
  /** Whether the result also lists each run. */
  lines?: boolean;
}

export interface SweepProgress {
  done: number;
  runs: number;
}

/** A result has at most 100,000 rows, and as many lines. */
export interface Swept {
  /** Whether a claim is false in some run. */
  broken: boolean;
  /** Of the claims, or `null` without any. There is no verdict if no claim is false, but a check is skipped or gives up. */
  judgement: Judgement | null;
  rows: SweepRow[];
  lines?: SweepLine[];
  /** The checks that were left out in some run. */
  unchecked?: Unchecked[];
}

/** A check that does not apply to a run, whose outcome is that of the others. */
export interface Unchecked {
  property: string;
  why: string;
}

/** The outcome of a run, the worst first: an acknowledged write is lost, a property is violated, the cluster does not
 * recover if the run continues, the run was cut short or a check gave up, or none of these. */
export type SweepOutcome = "lost" | "unsafe" | "stuck" | "undecided" | "fine";

/** The runs with one combination of values, and how many of them had each outcome. */
export interface SweepRow extends Record<SweepOutcome, number> {
  vary: Record<string, unknown>;
  runs: number;
  /** The requests in all these runs, and those that were answered. */
  asked: number;
  answered: number;
  /** The runs that are not timed, because the leader kept working through the crash. */
  no_election: number;
  /** Of the measured time; `null` if none is measured, or too many runs never reach `to`. */
  median_ms: number | null;
  mean_ms: number | null;
  p90_ms: number | null;
  /** Means per run; `null` if no run has the figure. `latency`, `unavailable` and `outage` (the longest) are in ms. */
  mean: Record<"answered" | "refused" | "stale" | "lost" | "latency" | "messages" | "bytes" | "unavailable" | "outage" | "elections" | "needless", number | null>;
  /** The runs in which a claim is false; `null` without claims. */
  claims_broken: number | null;
  /** The runs in which a node lags or is cut off. */
  left_behind: number;
  /** The document's published figures beside ours, unless an option changes what is run or measured. From 30 runs on,
   * ours has a 95 % confidence `interval`, with `null` for an end that the runs do not bound. */
  published: { measure: string; ours: number | null; published: number; interval: [number | null, number | null] | null }[];
}

/** A run of a sweep. */
export interface SweepLine extends Omit<Figures, "protocol" | keyof Availability>, Availability {
  /** Its number, from 0, and the number of runs in all shards. */
  point: number;
  of: number;
  /** A fingerprint that all shards of a sweep share. */
  sweep: string;
  /** Why the scenario may not run as it reads. It leaves the claims without a verdict. */
  warning?: string;
  vary: Record<string, unknown>;
  /** Above 2⁵³ as a text. */
  seed: number | string;
  /** Whether a claim is false; absent without claims. */
  broken?: boolean;
  /** The measured time, and the messages and writes to disk in it. */
  ms: number | null;
  sent: number | null;
  written: number | null;
  /** The median latency of reads. */
  read_us: number | null;
  /** The nodes that lag or are cut off. */
  behind: string[];
  unchecked?: Unchecked[];
}

/** Searches for other faults and timings under which a scenario violates a property, and simplifies what it finds. */
export function find(scenario: Source, options?: FindOptions): Promise<Searched>;

export interface FindOptions extends JobOptions<FindProgress> {
  /** Stops searching after this time. Simplifying a failure can take a few seconds more. */
  seconds?: number;
  /** Stops after this many schedules; without `seconds`, 20,000 by default. */
  schedules?: number;
  /** The seed of all schedules, 0 by default; above 2⁵³ as a text. */
  seed?: number | string;
  /** The flaws of the protocol to enable. */
  flaws?: readonly string[];
  /** The property to search for; all others are ignored. */
  property?: string;
  /** Ignores violations of properties that the protocol does not promise, unless a flaw causes them. Not with `property`. */
  promised?: boolean;
  /** With `false`, the failure is not simplified. */
  shrink?: boolean;
  lang?: Lang;
}

export interface FindProgress {
  tried: number;
  /** The most that are tried; `null` if only `seconds` ends the search. */
  schedules: number | null;
  /** Whether a failure is found, and is being simplified. */
  simplifying: boolean;
}

export interface Searched {
  /** Failed if a counterexample is found. */
  judgement: Judgement;
  /** Why there is no verdict: no schedule was tried, a check was skipped or gave up, or there is a `warning`. */
  reason?: string;
  /** Why the scenario may not run as it reads. */
  warning?: string;
  /** The number of schedules, and of those in which a check gave up. */
  tried: number;
  undecided: number;
  /** The checks that were left out in some schedule. */
  unchecked: Unchecked[];
  seconds: number;
  per_second: number;
  /** A fingerprint that the shards of one search have in common. */
  search: string;
  seed: number | string;
  shard: string;
  /** How many rules the protocol has, how many of them fired, and those that never did. */
  coverage: { rules: number; fired: number; never: string[] };
  /** `null` if no schedule violates a property, which is no proof. */
  found: Found | null;
}

/** A run that violates a property. */
export interface Found {
  /** The number of its schedule. */
  schedule: number;
  property: string;
  /** The time of the violation, in ms. */
  at: number;
  sentence: string;
  /** The nodes involved, and two quorums if they show the violation. */
  nodes: string[];
  quorums: [string[], string[]] | null;
  /** The number of notable events up to the violation. */
  interesting: number;
  /** The link to the run, from the `#` on. */
  link: string;
  scenario: Scenario;
}

/** Says what holds after some losses, by the system's own quorum rule. */
export function survive(cluster: Cluster | string | Uint8Array, options: { lang?: Lang; steps: Losses[] }): Promise<AfterLosses>;
/** Says what a cluster survives. A text may also contain any configuration files or command output that `quorate survive` reads. */
export function survive(cluster: Cluster | string | Uint8Array, options?: { lang?: Lang }): Promise<Survey>;

/** A real cluster. */
export interface Cluster {
  /** `etcd`, `zookeeper`, `mongodb`, `galera`, `corosync`, `cassandra`, `cometbft`, `consul`, `kraft`, `scylladb`,
   * `redis-sentinel`, `mysql-semisync`, `postgresql-patroni` or `kafka`. */
  system: string;
  nodes: {
    name: string;
    site?: string;
    /** 1 by default; above 2⁵³ as a text. */
    votes?: number | string;
    arbiter?: boolean;
    learner?: boolean;
    started?: boolean;
    /** Whether the member has joined but is not running. It still counts towards the quorum size. */
    down?: boolean;
    priority?: number;
    group?: number;
    rack?: string;
    id?: number;
    /** The machine that the node shares with others: a name that they all use, or the name of one of them. */
    host?: string;
    /** Whether the replica is synchronous now, and whether it never is. */
    sync?: boolean;
    nosync?: boolean;
    /** The replication lag in bytes. */
    lag?: number;
  }[];
  /** The heading of the table. */
  title?: string;
  sites?: string[];
  /** In ms. */
  latencies?: { between: string[]; delay: number }[];
  /** The system's own settings, under their own names. */
  options?: Record<string, unknown>;
  /** The IDs of facts that are assumed rather than known. */
  assumptions?: string[];
  /** Kafka's partitions, which refer to brokers by name. By default, one partition has a replica on every broker. */
  partitions?: {
    topic: string;
    partition: number;
    replicas: string[];
    /** The first replica by default, or `null` if the partition is offline. */
    leader?: string | null;
    /** Running replicas that are outside the ISR. */
    lagging?: string[];
    /** The topic's settings, which override the cluster's. */
    options?: Record<string, unknown>;
  }[];
}

/** Something that the results assume. `id` is its entry in the cluster's `assumptions`, if it has one. */
export interface Assumption {
  id: string | null;
  text: string;
}

/** Nodes, racks, sites or links (`east..west`; `db-1..` cuts a primary off) that crash at once, or that stop cleanly. */
export type Losses = { lose: string[] } | { stop: string[] };

/** What a cluster can still do. */
export interface Survival {
  /** `null` if the system has no election. */
  elects: "yes" | "no" | "depends" | null;
  reads: "yes" | "no" | "depends";
  writes: "yes" | "no" | "depends";
  /** The IDs of the assumptions on which the outcome depends. */
  depends_on: string[];
  /** The verdict if the assumptions hold. It ends with an asterisk if it depends on them. */
  likely: string;
  /** The outcome in a few words, and its reason. */
  verdict: string;
  why: string;
  /** Whether an acknowledged write can be lost: `depends` if a survivor is forced or fencing fails; `null` without data. */
  loses_writes: "yes" | "no" | "depends" | null;
  /** That answer in a few words, and how the write is lost; each may be empty. */
  data: string;
  data_why: string;
}

/** The outcome of some losses, with the votes or replicas that are left, that there are, and that are needed. */
export interface Counted extends Survival, Pick<Conditions, "unless"> {
  have: number | string;
  of: number | string;
  need: number | string;
  /** The sites whose clients are served. */
  sites: string[];
}

/** The conditions under which an answer holds. */
export interface Conditions {
  /** How many members are assumed to be running, and the command that checks it. */
  premise: string;
  /** Settings that weaken a guarantee. */
  warnings: string[];
  /** The assumptions on which the answer depends, and how to settle them. */
  unless: string | null;
}

export interface AfterLosses extends Counted, Conditions {
  /** `passed` if the cluster is certain to accept writes and to lose none, `failed` if it stops or can lose
   * acknowledged writes, and `no-verdict` if the input does not determine the result. */
  judgement: Judgement;
  /** The addresses of each node, if the input shows any. Steps accept them in place of names. */
  addresses?: Record<string, string[]>;
  system: string;
  rule: string;
  notes: string[];
  assumptions: Assumption[];
  steps: (Counted & Losses)[];
}

export interface Survey extends Conditions {
  /** The addresses of each node, if the input shows any. Steps accept them in place of names. */
  addresses?: Record<string, string[]>;
  system: string;
  rule: string;
  need: number | string;
  /** How many nodes may crash at once, whichever they are; `null` if there are no writes to begin with. */
  survives_any: number | null;
  rows: SurveyRow[];
  assumptions: Assumption[];
  notes: string[];
  /** If each site is down for the share `site_down` of the time; `null` without sites. */
  availability: { site_down: number; available: number; unavailable: number; text: string } | null;
  weakness: string;
  /** The single step that helps most, and the cluster after it. */
  advice: { text: string; cluster: Cluster } | null;
  /** Whether any row loses an acknowledged write, and the settings with which fewer are lost. */
  data: string;
  data_advice: { text: string; cluster: Cluster } | null;
}

/** Losses that have the same outcome. */
export interface SurveyRow extends Survival {
  group: "nodes" | "sites" | "links" | "pairs" | "order";
  lost: string;
  /** The case with the least to spare, and the node that leads before it, where that matters. */
  steps: Losses[];
  leader: string | null;
  /** Whether both sides of a split go on, in a system in which only one should. */
  split_brain: boolean;
  /** The number of losses of one or two things that the row stands for, and up to 25,000 of them. */
  count?: number;
  cases?: string[][];
}
