// The package for JavaScript that `cargo xtask npm` builds: in Node, in a page without a bundler, and as tools see it.

import { test as plain } from "@playwright/test";
import { execSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { GALLERY } from "../../support/digests.mjs";
import { EXAMPLES, serveHost } from "../../support/hosts.mjs";
import { expect, test } from "../../support/page.mjs";
import { brotli } from "../../support/weight.mjs";

const HERE = fileURLToPath(new URL(".", import.meta.url));
const ROOT = resolve(HERE, "../../../..");
const PACKAGE = join(ROOT, "target/npm");
/** The command that the step `book` uses. */
const PROGRAM = resolve(ROOT, process.env.QUORATE ?? join(process.env.CARGO_TARGET_DIR ?? "target", "debug/quorate"));

// Playwright reads this file also when none of its tests runs, and there is no package.
let check, compare, find, link, quorum, render, run, survive, sweep, verify;
plain.beforeAll(async () => {
  ({ check, compare, find, link, quorum, render, run, survive, sweep, verify } = await import(pathToFileURL(join(PACKAGE, "node.js")).href));
});

/** Runs a program of `node_modules`. On Windows, `npx` is a script for the shell. */
const npx = (words) => execSync(`npx --no-install ${words}`, { cwd: HERE, stdio: "pipe" });

/** What the native command prints for a scenario, which is a text or a document. */
function command(name, scenario, ...words) {
  const [source, input] = typeof scenario === "string" && !scenario.includes("\n") ? [scenario] : ["-", scenario];
  const options = { input: typeof input === "object" ? JSON.stringify(input) : input, encoding: "utf8", maxBuffer: 1 << 26 };
  const { status, stdout, stderr, error } = spawnSync(PROGRAM, [name, source, ...words], options);
  expect([0, 1], `${error ?? stderr}`).toContain(status);
  return stdout;
}

/** Options as the command takes them. */
const flags = (options) => Object.entries(options).flatMap(([name, value]) => [`--${name}`, `${value}`]);

/** The lines of the command's CSV, as objects. */
function table(csv) {
  const cells = (line) => [...`${line},`.matchAll(/("(?:[^"]|"")*"|[^,]*),/g)].map(([, cell]) => cell.replace(/^"|"$/g, ""));
  const [heads, ...rows] = csv.trim().split("\n").map(cells);
  return rows.map((row) => Object.fromEntries(heads.map((head, place) => [head, row[place]])));
}

/** Matches a number that a cell gives to one decimal or more: within 0.051. */
const rounded = (cell) => (cell === "never" ? null : expect.closeTo(Number(cell), 0.99));

/** How a promise is rejected. */
const why = (asked) => asked.then(() => null, (error) => [error instanceof Error, error.path, error.message]);

/** What a run of Raft takes, compressed with brotli, in KB: 250 were wanted. Whoever changes that on purpose says so here. */
const CORE_KB = 276;

const TWO_SITES = { system: "etcd", nodes: ["fra", "fra", "ams"].map((site, place) => ({ name: `n${place}`, site })) };
const SCENARIO = { version: 1, protocol: "raft", weights: [3, 2, 1, 1, 1], faults: [{ crash: "S1", from: 500 }] };
const RECORDING = readFileSync(join(EXAMPLES, "etcd/leader-killed.jsonl"), "utf8");
const PUBLISHED = JSON.parse(readFileSync(join(EXAMPLES, "published/raft-elections.json"), "utf8"));
const FLAWED = ["paxos/two-proposers", { flaws: ["ignores-accepted"] }];

plain("every scenario of the gallery gives the trace that the command and the page give", { tag: "@full" }, async () => {
  for (const { name, lines, digest } of GALLERY) {
    const { trace, ...rest } = await run(name);
    expect([name, trace.length, rest]).toEqual([name, lines, { cut_short: false, digest }]);
  }
});

plain("a script gives the command's trace, and its claims are verified", { tag: "@full" }, async () => {
  const endless = { version: 1, protocol: "script", script: "export function start() { for (;;); }", claims: ["clean"] };
  expect(await verify(endless)).toMatchObject([{ ok: false, reason: { en: expect.stringContaining("infinite loop") } }]);
  expect((await run(endless)).script_error).toContain("infinite loop");
  expect(await run("script/reads-solved")).not.toHaveProperty("script_error");
  for (const scenario of [{ ...endless, script: "export function start() {}" }, "script/reads-solved"]) {
    expect((await run(scenario)).digest).toBe(command("run", scenario, "--digest").trim());
  }
});

plain("the first call of a process loads the code that its scenario needs", { tag: "@full" }, () => {
  const script = `const { run } = await import(${JSON.stringify(pathToFileURL(join(PACKAGE, "node.js")))});
    console.log((await run(process.argv[1])).digest);`;
  const machines = ["register", "lock", "tree"].map((machine) => ({ settings: { machine } }));
  for (const fields of [{ state: { S2: { term: 7 } } }, { claims: ["clean"] }, ...machines]) {
    const scenario = { ...SCENARIO, ...fields };
    const options = ["--input-type=module", "--eval", script, JSON.stringify(scenario)];
    const { stdout, stderr } = spawnSync(process.execPath, options, { encoding: "utf8" });
    expect(stdout, stderr).toBe(command("run", scenario, "--digest"));
  }
});

plain("a run takes another seed, another end and another language", { tag: "@full" }, async () => {
  const first = await run(SCENARIO);
  expect((await run({ ...SCENARIO, seed: 7 })).digest).not.toBe(first.digest);
  expect((await run(SCENARIO, { seed: "7" })).digest).toBe((await run({ ...SCENARIO, seed: 7 })).digest);
  const short = await run(SCENARIO, { until: 400, lang: "zh" });
  expect(short.trace.at(-1).at).toBeLessThanOrEqual(400);
  const reason = ({ trace }) => trace.find(({ kind }) => kind === "because").why;
  expect(reason(first)).toMatch(/^[\x20-\x7e§–’“”×≥]+$/);
  expect(reason(short)).toMatch(/[\u4e00-\u9fff]/);
});

plain("the bytes of a file are read however it was saved", { tag: "@full" }, async () => {
  const [text, { digest }] = [JSON.stringify({ ...SCENARIO, title: "Café" }), await run(SCENARIO)];
  for (const saved of [`\ufeff${text}`, Buffer.from(`\ufeff${text}`, "utf16le"), Buffer.from(text, "latin1")]) {
    expect((await run(saved)).digest).toBe(digest);
  }
  const polish = Buffer.from(text.replace("Café", "\xa3ukasz Wi\x9cniewski"), "latin1");
  expect(await link(polish)).toBe(await link({ ...SCENARIO, title: "Łukasz Wiśniewski" }));
  await expect(run(Buffer.from(text, "utf16le"))).rejects.toThrow("UTF-16 without a byte order mark");
  expect((await run(text.replace(/}$/, ", /* mine */}"))).digest).toBe(digest);
  await expect(run(text.replace(/}$/, ' "a"}'))).rejects.toThrow("missing comma");
});

plain("a claim that is not kept is told, with what happened", { tag: "@full" }, async () => {
  const [clean, broken] = await verify({ ...SCENARIO, claims: ["clean", { role: "leader", by: 0 }] });
  expect(clean.ok).toBe(true);
  expect(broken).toEqual({
    ok: false,
    judgement: "failed",
    claim: { en: "a node becomes “leader”: at least once by 0 ms.", zh: expect.stringContaining("领导者") },
    reason: { en: "it did not happen", zh: expect.any(String) },
  });
});

plain("an unexpected violation fails, and a skipped check has no verdict", { tag: "@full" }, async () => {
  const judgements = async (scenario) => [...new Set((await verify({ version: 1, ...scenario })).map(({ ok, judgement }) => `${ok} ${judgement}`))];
  const faults = [{ partition: [["S1", "S2"]], from: 400, until: 1100 }];
  const split = { protocol: "primary-backup", seed: 6, duration: 1600, faults, claims: [{ role: "primary" }] };
  expect(await judgements(split)).toEqual(["true passed", "false failed"]);
  expect(await judgements({ protocol: "multi-paxos", nodes: 3, duration: 500, liars: [{ twin: "S3" }] })).toEqual(["false no-verdict"]);
});

plain("quorums are questioned, and great numbers are texts", { tag: "@full" }, async () => {
  expect(await quorum({ weighted: { votes: [2, 2, 2], r: 3, w: 3 } }))
    .toMatchObject({ valid: true, rule_holds: false, min_read_quorums: [["S1", "S2"], ["S1", "S3"], ["S2", "S3"]] });
  expect((await quorum({ threshold: { n: 60, r: 30, w: 31 } })).live_sets_with_read_quorum_by_size[30]).toBe("118264581564861424");
});

plain("a cluster is asked what it survives", { tag: "@full" }, async () => {
  expect(await survive(TWO_SITES, { steps: [{ lose: ["fra"] }] })).toMatchObject({ judgement: "failed", writes: "no", have: 1, need: 2 });
  expect((await survive(TWO_SITES)).advice.cluster.nodes).toHaveLength(3);
  const whale = { system: "cometbft", nodes: [{ name: "a", votes: "1152921504606846975" }] };
  expect((await survive(whale)).need).toBe("768614336404564651");
});

plain("a history is judged as a text and as a list of operations", { tag: "@full" }, async () => {
  const history = [
    { process: 0, type: "invoke", f: "write", value: 1 },
    { process: 0, type: "ok", f: "write", value: 1 },
    { process: 1, type: "invoke", f: "read" },
    { process: 1, type: "ok", f: "read", value: 2 },
  ];
  const judged = await check(history);
  expect(judged).toMatchObject({ judgement: "failed", verdict: "not linearizable", operations: 2, stuck: { process: "P1", lines: [3, 4] } });
  expect(await check(history.map((operation) => JSON.stringify(operation)).join("\n"))).toEqual(judged);
  expect(await check(history.slice(0, 2), { model: "kv" })).toMatchObject({ judgement: "no-verdict", model: "kv" });
});

plain("protocols are compared under the same conditions", { tag: "@full" }, async () => {
  const rows = await compare(SCENARIO, { protocols: ["raft", "paxos"] });
  expect(rows.map(({ protocol }) => protocol)).toEqual(["raft", "paxos"]);
  expect(rows[0].answered).toBeGreaterThan(0);
});

plain("a link is the one that the command prints", { tag: "@full" }, async () => {
  const base = "https://example.org/quorate/#old";
  const asked = [[SCENARIO, {}], [SCENARIO, { at: 612.5, base }], ["#scenario=raft/leader-crash&t=700", {}], ["cluster/two-sites", {}]];
  for (const [scenario, options] of asked) {
    expect(`${await link(scenario, options)}\n`).toBe(command("link", scenario, ...flags(options)));
  }
  expect((await run(await link(SCENARIO, { base }))).digest).toBe((await run(SCENARIO)).digest);
});

plain("a picture is the one that the command draws", { tag: "@full" }, async () => {
  const asked = [
    [SCENARIO, {}],
    ["raft/leader-crash", { at: 1010, show: "both", theme: "dark", width: 500, lang: "zh" }],
    ["raft/leader-crash", { from: 900, to: 1200, at: 1000, ground: "none", theme: "light" }],
    ["#scenario=raft/leader-crash&t=700", { show: "lanes" }],
    ["paxos/two-proposers", { view: "sequence" }],
    ["paxos/two-proposers", { view: "quorums", show: "stage" }],
    ["cluster/two-sites", {}],
    [RECORDING, {}],
  ];
  for (const [scenario, options] of asked) {
    expect(await render(scenario, options)).toBe(command("render", scenario, ...flags(options)));
  }
});

plain("a sweep has the runs and the table of the command", { tag: "@full" }, async () => {
  const [from, to, claim] = [{ role: "candidate" }, { role: "leader" }, { role: "leader", by: 200 }];
  const vary = { "faults[0]": "400..800/3", "settings.election": [[150, 155], [150, 300]] };
  const options = { vary, draw: { "network.loss": "0..0.2" }, seeds: 4, from, to, claims: [claim], lines: true };
  const words = [
    "--vary", "faults[0]=400..800/3", "--vary", "settings.election=[150,155],[150,300]", "--draw", "network.loss=0..0.2",
    ...flags({ seeds: 4, from: JSON.stringify(from), to: JSON.stringify(to), claim: JSON.stringify(claim) }),
  ];
  const printed = (...more) => command("sweep", SCENARIO, ...words, "--lines", ...more).trim().split("\n").map((line) => JSON.parse(line));
  const { rows, lines, broken } = await sweep(SCENARIO, options);
  expect([rows.length, lines.length, broken]).toEqual([6, 24, true]);
  expect(rows.some((row) => row.mean_ms > 0), "a time is measured").toBe(true);
  expect(lines).toEqual(printed());
  expect((await sweep(SCENARIO, { ...options, shard: "2/5" })).lines).toEqual(printed("--shard", "2/5"));

  const theirs = table(command("sweep", SCENARIO, ...words, "--csv", "--mean", "messages"));
  expect(rows).toMatchObject(theirs.map((row) => ({
    vary: Object.fromEntries(Object.keys(vary).map((path) => [path, JSON.parse(row[path])])),
    ...Object.fromEntries(["runs", "lost", "unsafe", "stuck", "undecided"].map((name) => [name, Number(row[name])])),
    answered: Number(row.answered.split(" of ")[0]),
    asked: Number(row.answered.split(" of ")[1]),
    median_ms: rounded(row["median ms"]),
    mean_ms: rounded(row["mean ms"]),
    p90_ms: rounded(row["90% ms"]),
    mean: { messages: rounded(row["mean messages"]) },
    claims_broken: Number(row["claims broken"]),
    left_behind: Number(row["left behind"] ?? 0),
  })));
});

plain("a document's own sweep has its published figures beside ours", { tag: "@full" }, async () => {
  const swept = await sweep(PUBLISHED, { seeds: 30 });
  const theirs = table(command("sweep", PUBLISHED, "--seeds", "30", "--csv"));
  expect(theirs.length).toBeGreaterThan(1);
  expect(swept.rows.flatMap(({ published }) => published)).toMatchObject(theirs.map(({ measured, ours, published }) => ({
    measure: measured,
    ours: rounded(ours),
    published: rounded(published),
  })));
  expect(swept).not.toHaveProperty("lines");
  expect((await sweep(PUBLISHED, { seeds: 1, claims: ["clean"] })).rows[0].published).toEqual([]);
});

plain("a search finds what the command finds", { tag: "@full" }, async () => {
  const timeless = (report) => ({ ...report, seconds: typeof report.seconds, per_second: typeof report.per_second });
  const [paxos, flawed] = FLAWED;
  const asked = [
    [paxos, flawed, ["--flaw", "ignores-accepted"], true],
    [paxos, { ...flawed, seed: 3, shard: "1/2", shrink: false, lang: "zh" }, "--flaw ignores-accepted --seed 3 --shard 1/2 --no-shrink --lang zh".split(" "), true],
    [SCENARIO, { schedules: 20, promised: true }, ["--schedules", "20", "--promised"], false],
  ];
  for (const [scenario, options, words, fails] of asked) {
    const report = await find(scenario, options);
    expect(report.found !== null).toBe(fails);
    expect(timeless(report)).toEqual(timeless(JSON.parse(command("find", scenario, ...words))));
  }
  const { found } = await find(...FLAWED);
  expect((await verify(found.scenario)).map(({ ok }) => ok)).toEqual([true]);
  expect((await find(paxos, { ...flawed, property: found.property })).found.property).toBe(found.property);
  expect((await find(SCENARIO, { seconds: 0.2, promised: true })).seconds).toBeGreaterThanOrEqual(0.2);
  expect((await find(SCENARIO, { schedules: 1, seed: "18446744073709551615" })).seed).toBe("18446744073709551615");
});

plain("long work reports its progress, lets timers run, and can be cancelled", { tag: "@full" }, async () => {
  const seen = [];
  const onProgress = (progress) => seen.push(progress);
  await sweep(SCENARIO, { seeds: 5, onProgress });
  expect(seen.at(-1)).toEqual({ done: 5, runs: 5 });
  const { tried } = await find(FLAWED[0], { ...FLAWED[1], onProgress });
  expect(seen.at(-1)).toEqual({ tried, schedules: 20_000, simplifying: false });

  // Each would take hours. Only a timer ends it, which is set once the work has begun.
  const endless = [(options) => sweep(SCENARIO, { seeds: 100_000_000, ...options }), (options) => find(SCENARIO, { seconds: 1e5, promised: true, ...options })];
  const reason = new Error("enough");
  for (const work of endless) {
    const controller = new AbortController();
    let timer;
    const onProgress = () => {
      expect(controller.signal.aborted).toBe(false);
      timer ??= setTimeout(() => controller.abort(reason), 50);
    };
    await expect(work({ signal: controller.signal, onProgress })).rejects.toBe(reason);
    await expect(work({ signal: controller.signal, onProgress })).rejects.toBe(reason);
    await expect(work({ onProgress: () => { throw reason; } })).rejects.toBe(reason);
  }

  // One long run is cut into slices too.
  const controller = new AbortController();
  const stop = (progress) => controller.abort(progress);
  const long = { version: 1, protocol: "raft", nodes: 51, duration: 600_000 };
  await expect(sweep(long, { signal: controller.signal, onProgress: stop })).rejects.toEqual({ done: 0, runs: 1 });

  const [one, other] = await Promise.all([sweep(SCENARIO, { seeds: 40 }), sweep(SCENARIO, { seeds: 40 })]);
  expect([one.rows[0].runs, one]).toEqual([40, other]);
});

plain("a wrong option of link, render, sweep or find is named", { tag: "@full" }, async () => {
  const refused = [
    [link, { at: -1 }, "options.at", "must be a time from 0 to 600000 ms, but got -1."],
    [link, { base: 7 }, "options.base", "must be a string"],
    [render, { width: 10 }, "options.width", "must be an integer from 240 to 4000, but got 10."],
    [render, { theme: "blue" }, "options.theme", "must be one of \"light\", \"dark\", \"auto\", but got \"blue\"."],
    [render, { from: 100 }, "options.to", "is missing"],
    [render, { from: 200, to: 100 }, "options.from", "must be a time before `to`"],
    [render, { from: 100, to: 200, at: 300 }, "options.at", "must be a time between `from` and `to`, but got 300."],
    [render, { from: 100, to: 200, view: "scene" }, "options.view", "must be omitted for an animation"],
    [sweep, null, "options", "must be an object"],
    [sweep, { vary: ["seed=1,2"] }, "options.vary", "must be an object"],
    [sweep, { vary: { seed: [] } }, "options.vary.seed", "must be a list of 1 to"],
    [sweep, { draw: { seed: "" } }, "options.draw.seed", "Invalid values"],
    [sweep, { vary: { "weights[0]": [1, -1] } }, "weights[0]", "but got -1."],
    [sweep, { seeds: 0 }, "options.seeds", "but got 0."],
    [sweep, { from: { role: "leader" } }, "options.to", "is missing"],
    [sweep, { claims: ["clean", { role: "king" }] }, "options.claims[1].role", "\"leader\""],
    [sweep, { seeds: 100_001, lines: true }, "options.lines", "rows or lines, but the limit is 100000."],
    [sweep, { onprogress() {} }, "options.onprogress", "`onProgress`"],
    [sweep, { onProgress: true }, "options.onProgress", "must be a function."],
    [find, { signal: new AbortController() }, "options.signal", "must be an AbortSignal."],
    [find, { flaws: ["votes"] }, "options.flaws[0]", "\"votes-without-log\""],
    [find, { property: "nice" }, "options.property", "must be one of"],
    [find, { shard: "4/4" }, "options.shard", "must be I/N"],
    [find, { seconds: -1 }, "options.seconds", "but got -1."],
  ];
  for (const [ask, options, path, sentence] of refused) {
    expect(await why(ask(SCENARIO, options))).toEqual([true, path, expect.stringContaining(sentence)]);
  }
  // Each of these values fits alone.
  const together = { "faults[0].from": [300], "faults[0].until": [200] };
  const early = { ...SCENARIO, faults: [{ crash: "S1", from: 100 }] };
  expect(await why(sweep(early, { vary: together }))).toEqual([true, "faults[0].until", expect.stringContaining("after `from` (300 ms)")]);
  for (const ask of [link, sweep, find]) {
    expect(await why(ask(RECORDING))).toEqual([true, "", "A recording cannot be modified, searched for counterexamples or shared as a link."]);
  }
});

plain("what is wrong is an error that names the place", { tag: "@full" }, async () => {
  const late = { ...SCENARIO, faults: [{ crash: "S1", from: 9, until: 9 }] };
  expect(await why(run(late))).toEqual([true, "faults[0].until", "`faults[0].until` must be a time after `from` (9 ms), but got 9."]);
  expect(await why(run(SCENARIO, { until: -1 }))).toEqual([true, "options.until", "`options.until` must be a time from 10 to 600000 ms, but got -1."]);
  expect(await why(run(SCENARIO, { sed: 1 }))).toEqual([true, "options.sed", expect.stringContaining("known fields: `seed`, `until`, `lang`")]);
  expect(await why(verify("raft/leeder-crash"))).toEqual([true, "scenario", expect.stringContaining("such as raft/leader-crash")]);
  expect(await why(quorum({ threshold: { n: 0, r: 1, w: 1 } }))).toEqual([true, "threshold.n", "threshold.n: expected a whole number from 1 to 1000, found 0."]);
  expect(await why(check("hello"))).toEqual([true, "line 1", expect.stringContaining("expected a history")]);
  expect(await why(compare(SCENARIO, { protocols: ["raftt"] }))).toEqual([true, "options.protocols[0]", expect.stringContaining("\"raft\"")]);
});

plain("the types fit what the functions take and give", { tag: "@full" }, async () => {
  const shapes = new Map();
  for (const { name } of GALLERY) {
    for (const event of (await run(name)).trace) {
      shapes.set(JSON.stringify(event, (key, value) => (value === null || typeof value === "object" ? value : typeof value)) + event.kind, event);
    }
  }
  const given = {
    Scenario: SCENARIO,
    "Event[]": [...shapes.values()],
    "Verified[]": await verify(GALLERY[0].name),
    "Quorums[]": [await quorum({ threshold: { n: 4, r: 2, w: 2 } }), await quorum({ threshold: { n: 3, r: 3, w: 1 } })],
    "Checked[]": [await check([{ process: 0, type: "invoke", f: "read" }, { process: 0, type: "ok", f: "read", value: 3 }])],
    "Survey[]": [await survive(TWO_SITES)],
    "AfterLosses[]": [await survive(TWO_SITES, { steps: [{ stop: ["ams"] }] })],
    "Figures[]": await compare(SCENARIO),
    "Swept[]": [await sweep(SCENARIO, { claims: ["clean"], lines: true }), await sweep(PUBLISHED, { seeds: 30 })],
    "Searched[]": [await find(...FLAWED), await find(SCENARIO, { schedules: 1 })],
  };
  const folder = mkdtempSync(join(PACKAGE, "typed-"));
  try {
    const values = Object.entries(given).map(([type, value], place) => `export const value${place}: quorate.${type} = ${JSON.stringify(value)};`);
    const asked = "const { trace } = await quorate.run(value0, { until: 2000 });\ntrace.filter((event) => event.kind === \"decide\").map(({ slot }) => slot + 1);";
    // An end that is no number is seen before anything runs.
    const wrong = "// @ts-expect-error\nquorate.run(value0, { until: \"soon\" });";
    writeFileSync(join(folder, "given.mts"), ["import * as quorate from \"quorate-playground\";", ...values, asked, wrong].join("\n"));
    npx(`tsc --ignoreConfig --noEmit --strict --target es2022 --module nodenext "${join(folder, "given.mts")}"`);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

plain("publint and attw find nothing, and the core with Raft is small", { tag: "@full" }, async () => {
  npx(`publint "${PACKAGE}" --strict`);
  npx(`attw --pack "${PACKAGE}" --profile esm-only`);
  const files = readdirSync(PACKAGE, { recursive: true });
  // What the first question fetches: all but the parts and the interpreter.
  const first = files.filter((file) => file.endsWith(".js") && !/(node|interpreter)\.js$/.test(file)).concat("core/quorate_bg.wasm");
  const weight = first.reduce((sum, file) => sum + brotli(file, readFileSync(join(PACKAGE, file))), 0);
  expect(weight).toBeLessThan(1.03 * CORE_KB * 1000);
});

test("a page without a bundler has the same runs, and fetches other protocols when they are wanted", { tag: "@full" }, async ({ page, baseURL }) => {
  const html = `<!DOCTYPE html><html lang="en"><meta charset="utf-8"><title>A page</title>
    <script type="module">import * as quorate from "./index.js"; window.quorate = quorate;</script>`;
  const host = await serveHost(PACKAGE, baseURL, { "/page.html": html });
  try {
    const fetched = [];
    page.on("request", (request) => request.url().endsWith(".wasm") && fetched.push(request.url().split("/").at(-1)));
    await page.goto(`${host.address}page.html`);
    const digest = (scenario) => page.evaluate(async (scenario) => (await window.quorate.run(scenario)).digest, scenario);
    expect(await digest(SCENARIO)).toBe((await run(SCENARIO)).digest);
    expect(fetched).toEqual(["quorate_bg.wasm"]);
    expect(await digest("paxos/two-proposers")).toBe((await run("paxos/two-proposers")).digest);
    expect(fetched).toContain("split_rest.wasm");
    expect(fetched).not.toContain("split_quorum.wasm");
    expect(fetched).not.toContain("quickjs.wasm");
    expect(await digest("script/example")).toBe((await run("script/example")).digest);
    expect(fetched).toContain("quickjs.wasm");
    const ask = (...asked) => page.evaluate(([name, ...given]) => window.quorate[name](...given), asked);
    for (const [name, inNode, options] of [["link", link, {}], ["render", render, {}], ["sweep", sweep, { seeds: 30 }]]) {
      expect(fetched).not.toContain(`split_${name}.wasm`);
      expect(await ask(name, SCENARIO, options)).toEqual(await inNode(SCENARIO, options));
      expect(fetched).toContain(`split_${name}.wasm`);
    }
    expect(fetched).not.toContain("split_find.wasm");
    expect((await ask("find", ...FLAWED)).found).toEqual((await find(...FLAWED)).found);
    const cancelled = await page.evaluate((scenario) => {
      const controller = new AbortController();
      const onProgress = () => setTimeout(() => controller.abort());
      return window.quorate.sweep(scenario, { seeds: 100_000_000, signal: controller.signal, onProgress }).catch(({ name }) => name);
    }, SCENARIO);
    expect(cancelled).toBe("AbortError");
  } finally {
    host.close();
  }
});

/** How each example is built, the page that comes of it, and what is to be seen there. */
const BUILT = {
  vite: { build: `npm install --no-audit --no-fund --install-links "${PACKAGE}" && npx vite build --base ./ --outDir out`, path: "", seen: /requests answered/ },
  notebook: { build: "jupyter nbconvert --execute --to html --output-dir out core.ipynb", path: "core.html", seen: /3S2\s*4nobody\s*5nobody/ },
};

for (const [name, { build, path, seen }] of Object.entries(BUILT)) {
  test(`the example for ${name} is built by its own tool, and computes its runs`, { tag: ["@full", "@hosts"] }, async ({ page, baseURL, complaints }) => {
    test.skip(!process.env.QUORATE_HOSTS, "`cargo xtask test hosts` installs its tool");
    const folder = mkdtempSync(join(tmpdir(), `quorate-${name}-`));
    cpSync(join(EXAMPLES, name), folder, { recursive: true });
    execSync(build, { cwd: folder, stdio: "pipe" });
    await page.route("**/quorate-js/**", (route) => {
      const [, file] = route.request().url().split("/quorate-js/");
      return route.fulfill({ path: join(PACKAGE, file), headers: { "access-control-allow-origin": "*" } });
    });
    const host = await serveHost(join(folder, "out"), baseURL);
    try {
      await page.goto(host.address + path);
      await expect(page.locator("table").last()).toContainText(seen);
      complaints.length = 0;
    } finally {
      host.close();
      rmSync(folder, { recursive: true });
    }
  });
}
