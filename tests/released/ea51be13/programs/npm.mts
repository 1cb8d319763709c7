// A user of what is new in the npm package. `shaped` compares a value with its types at run time, and `tsc` with the
// declarations.

import { check, find, link, quorum, render, run, survive, sweep, verify } from "quorate-playground";
import type {
  AfterLosses, CheckOptions, Cluster, Counted, FindOptions, FindProgress, Found, JobOptions, LinkOptions, Losses, RenderOptions,
  Scenario, Searched, Source, Stake, StakeQuorums, StakeSystem, Survey, SurveyRow, Survival, SweepLine, SweepOptions,
  SweepOutcome, SweepProgress, SweepRow, Swept,
} from "quorate-playground";

function assert(holds: boolean, what: string): void {
  if (!holds) throw new Error(what);
}

function shaped(what: string, values: { numbers?: number[]; strings?: string[]; booleans?: boolean[] }): void {
  for (const [types, list] of Object.entries(values)) {
    list.forEach((value, place) => assert(`${typeof value}s` === types, `${what}: ${types}[${place}] is ${value}`));
  }
}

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
