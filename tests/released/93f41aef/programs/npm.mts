// A user of the npm package. `shaped` compares a value with its types at run time, and `tsc` with the declarations.

import { check, compare, find, link, quorum, render, run, survive, sweep, verify } from "quorate-playground";
import type {
  AfterLosses, Assumption, Availability, CheckOptions, Checked, CheckedOperation, Claim, Cluster, CompareOptions, Conditions,
  Count, Counted, Event, Fact, Facts, Fault, Figures, FindOptions, FindProgress, Found, JobOptions, Lang, LinkOptions,
  Losses, Operation, Outage, QuorumSystem, Quorums, RenderOptions, Run, RunOptions, Scenario, Searched, Source, Stake,
  StakeQuorums, StakeSystem, Survey, SurveyRow, Survival, SweepLine, SweepOptions, SweepOutcome, SweepProgress, SweepRow,
  Swept, Unchecked, Verified, Wrong,
} from "quorate-playground";

function assert(holds: boolean, what: string): void {
  if (!holds) throw new Error(what);
}

function shaped(what: string, values: { numbers?: number[]; strings?: string[]; booleans?: boolean[] }): void {
  for (const [types, list] of Object.entries(values)) {
    list.forEach((value, place) => assert(`${typeof value}s` === types, `${what}: ${types}[${place}] is ${value}`));
  }
}

// Runs, claims, quorum systems, histories, comparisons and errors.
{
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
}

// Scripts, links, images, sweeps, searches, clusters and stakes.
{
  const scenario: Scenario = {
    version: 1, protocol: "raft", duration: 1500, names: ["a", "b", "c"], sites: { east: ["a", "b"], west: ["c"] },
    latencies: [{ between: ["east", "west"], delay: 7 }], leader: "a", priorities: { a: 2 },
    faults: [{ crash: "c", from: 500, clean: true }],
  };
  const { digest } = await run(scenario);
  const bytes: Source = Uint8Array.from(JSON.stringify(scenario), (letter) => letter.charCodeAt(0));
  assert((await run(bytes)).digest === digest, "the bytes of a file");

  const script = ["export function start(node) {", "  node.show({ role: 'leader', term: 1 });", "}"];
  const [leads] = await verify({ version: 1, protocol: "script", nodes: 1, script, clients: [], claims: [{ role: "leader" }] });
  assert(leads.ok, "a script runs");

  const where: LinkOptions = { at: 612.5, base: "https://example.org/quorate/" };
  const address: string = await link(scenario, where);
  assert(address.startsWith("https://example.org/quorate/#s=1.") && address.endsWith("&t=612.5"), address);
  assert((await run(address)).digest === digest, "a link opens its run");

  const pictures: RenderOptions[] = [
    {}, { at: 600, show: "both", theme: "dark", ground: "none", width: 500, lang: "zh" }, { show: "lanes", theme: "auto", ground: "own" },
    { from: 400, to: 420, at: 410, show: "watch", theme: "light" }, { view: "scene" }, { view: "sequence" }, { view: "quorums", show: "stage" },
  ];
  for (const options of pictures) assert((await render(scenario, options)).includes("<svg"), JSON.stringify(options));

  const steps: SweepProgress[] = [];
  const job: JobOptions<SweepProgress> = { signal: { aborted: false, throwIfAborted() {} }, onProgress: (step) => steps.push(step), shard: "0/1" };
  const varied: SweepOptions = {
    ...job, vary: { "faults[0]": "400..800/2", "settings.election": [[150, 300]] }, draw: { "network.loss": "0..0.01" }, seeds: 2,
    from: { role: "candidate" }, to: { role: "leader" }, claims: ["clean"],
  };
  const swept: Required<Swept> = await sweep(scenario, { ...varied, lines: true });
  assert(swept.rows.length === 2 && swept.lines.length === 4 && swept.broken === false, "a row for each value, a line for each run");
  assert(steps.at(-1)!.done === 4 && steps.at(-1)!.runs === 4, "the progress of a sweep");
  const [row]: SweepRow[] = swept.rows;
  const outcomes: SweepOutcome[] = ["lost", "unsafe", "stuck", "undecided", "fine"];
  const { answered, refused, stale, lost, latency, messages, unavailable } = row.mean;
  shaped("row", {
    numbers: [
      ...outcomes.map((outcome) => row[outcome]), row.runs, row.asked, row.answered, row.median_ms!, row.mean_ms!, row.p90_ms!,
      row.claims_broken!, row.left_behind, row.published.length, row.vary["faults[0]"] as number,
      answered!, refused!, stale!, lost!, latency!, messages!, row.mean.bytes!, unavailable!,
    ],
  });
  const [line]: SweepLine[] = swept.lines;
  assert(outcomes.includes(line.outcome) && "read_us" in line && "faults[0]" in line.vary, "a line");
  shaped("line", { numbers: [line.point, line.of, line.ms!, line.sent!, line.written!, line.asked, line.behind.length], booleans: [line.broken!] });

  const tries: FindProgress[] = [];
  const flawed: FindOptions = {
    flaws: ["ignores-accepted"], property: "agreement", seed: 0, shard: "0/1", shrink: false, lang: "zh", onProgress: (step) => tries.push(step),
  };
  const searched: Searched = await find("paxos/two-proposers", flawed);
  const found: Found = searched.found!;
  const { rules, fired, never } = searched.coverage;
  assert(found.property === "agreement" && "quorums" in found && (await verify(found.scenario)).every(({ ok }) => ok), "a failure");
  shaped("find", {
    numbers: [
      searched.tried, searched.undecided, searched.seconds, searched.per_second, rules, fired, never.length,
      found.schedule, found.at, found.interesting, tries.at(-1)!.tried, tries.at(-1)!.schedules!,
    ],
    strings: [searched.search, searched.shard, found.sentence, found.link, ...found.nodes],
    booleans: [tries.at(-1)!.simplifying],
  });
  assert((await find(scenario, { schedules: 2, seconds: 600, seed: "7", promised: true })).found === null, "no failure");

  const cluster: Cluster = {
    system: "etcd", sites: ["east", "west"], latencies: [{ between: ["east", "west"], delay: 7 }],
    nodes: [{ name: "a", site: "east" }, { name: "b", site: "east", started: true }, { name: "c", site: "west", learner: false }],
  };
  const survey: Survey = await survive(cluster, { lang: "zh" });
  const [first]: SurveyRow[] = survey.rows;
  const survival: Survival = first;
  const { site_down, available, unavailable: down, text } = survey.availability!;
  assert(survey.need === 2 && survey.survives_any === 1 && survey.advice!.cluster.nodes.length > 0 && "leader" in first, "a survey");
  shaped("survey", {
    numbers: [site_down, available, down, survey.notes.length, first.steps.length],
    strings: [
      survey.system, survey.rule, survey.weakness, survey.advice!.text, text, first.group, first.lost,
      survival.elects!, survival.reads, survival.writes, survival.verdict, survival.why,
    ],
  });
  const losses: Losses[] = [{ stop: ["c"] }, { lose: ["a"] }];
  const after: AfterLosses = await survive(JSON.stringify(cluster), { steps: losses });
  const counted: Counted = after.steps[0];
  assert(counted.writes === "yes" && after.writes === "no" && after.have === 1 && after.of === 3 && after.need === 2, "two losses of three");
  shaped("losses", { numbers: [after.notes.length], strings: [after.system, after.rule, counted.sites[0]] });

  const stake: Stake = "1152921504606846975";
  const stakes: StakeSystem = { weighted: { votes: [stake, 1, 1], r: stake, w: stake } };
  const staked: StakeQuorums = await quorum(stakes);
  assert(staked.total === "1152921504606846977" && staked.w === stake && Object.values(staked.votes).includes(stake), "exact stakes");

  const counter: CheckOptions = { format: "jepsen", model: "counter", initial: 5 };
  const checked = await check("0\t:invoke\t:add\t1\n0\t:ok\t:add\t1\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t5\n", counter);
  const [failure] = checked.failures!;
  assert(checked.verdict === "not linearizable" && failure.answer.lines[0] === 3 && "key" in failure && "writer" in failure, "a stale read");
  shaped("check", { strings: [checked.initial!] });
}

// Failover systems, lost writes, and checks that do not apply.
{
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
}

// Names, warnings, outages, drawn stories, and clusters with assumptions.
{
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
}

// Starting states, stalled disks, captions, excerpts, warnings and addresses.
{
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
}
