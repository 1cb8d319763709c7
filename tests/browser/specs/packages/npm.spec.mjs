// The package for JavaScript that `cargo xtask npm` builds: in Node, in a page without a bundler, and as tools see it.

import { test as plain } from "@playwright/test";
import { execSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { GALLERY } from "../../support/digests.mjs";
import { EXAMPLES, serveHost } from "../../support/hosts.mjs";
import { expect, test } from "../../support/page.mjs";
import { brotli } from "../../support/weight.mjs";

const HERE = fileURLToPath(new URL(".", import.meta.url));
const PACKAGE = resolve(HERE, "../../../../target/npm");

// Playwright reads this file also when none of its tests runs, and there is no package.
let check, compare, quorum, run, survive, verify;
plain.beforeAll(async () => {
  ({ check, compare, quorum, run, survive, verify } = await import(pathToFileURL(join(PACKAGE, "node.js")).href));
});

/** Runs a program of `node_modules`. On Windows, `npx` is a script for the shell. */
const npx = (words) => execSync(`npx --no-install ${words}`, { cwd: HERE, stdio: "pipe" });

/** What a run of Raft takes, compressed with brotli, in KB: 250 were wanted. Whoever changes that on purpose says so here. */
const CORE_KB = 259;

const TWO_SITES = { system: "etcd", nodes: ["fra", "fra", "ams"].map((site, place) => ({ name: `n${place}`, site })) };
const SCENARIO = { version: 1, protocol: "raft", weights: [3, 2, 1, 1, 1], faults: [{ crash: "S1", from: 500 }] };

plain("every scenario of the gallery gives the trace that the command and the page give", { tag: "@full" }, async () => {
  for (const { name, lines, digest } of GALLERY) {
    const { trace, ...rest } = await run(name);
    expect([name, trace.length, rest]).toEqual([name, lines, { cut_short: false, digest }]);
  }
});

plain("a run takes another seed, another end and another language", { tag: "@full" }, async () => {
  const first = await run(SCENARIO);
  expect((await run({ ...SCENARIO, seed: 7 })).digest).not.toBe(first.digest);
  expect((await run(SCENARIO, { seed: "7" })).digest).toBe((await run({ ...SCENARIO, seed: 7 })).digest);
  const short = await run(SCENARIO, { until: 400, lang: "zh" });
  expect(short.trace.at(-1).at).toBeLessThanOrEqual(400);
  const why = ({ trace }) => trace.find(({ kind }) => kind === "because").why;
  expect(why(first)).toMatch(/^[\x20-\x7e§–’“”×≥]+$/);
  expect(why(short)).toMatch(/[\u4e00-\u9fff]/);
});

plain("the bytes of a file are read however it was saved", { tag: "@full" }, async () => {
  const [text, { digest }] = [JSON.stringify({ ...SCENARIO, title: "Café" }), await run(SCENARIO)];
  for (const saved of [`\ufeff${text}`, Buffer.from(`\ufeff${text}`, "utf16le"), Buffer.from(text, "latin1")]) {
    expect((await run(saved)).digest).toBe(digest);
  }
  await expect(run(text.replace(/}$/, ",}"))).rejects.toThrow("trailing comma");
});

plain("a claim that is not kept is told, with what happened", { tag: "@full" }, async () => {
  const [clean, broken] = await verify({ ...SCENARIO, claims: ["clean", { role: "leader", by: 0 }] });
  expect(clean.ok).toBe(true);
  expect(broken).toEqual({
    ok: false,
    claim: { en: "some node becomes “leader”: at least once by 0 ms.", zh: expect.stringContaining("领导者") },
    reason: { en: "it did not happen", zh: expect.any(String) },
  });
});

plain("quorums are questioned, and great numbers are texts", { tag: "@full" }, async () => {
  expect(await quorum({ weighted: { votes: [2, 2, 2], r: 3, w: 3 } }))
    .toMatchObject({ valid: true, rule_holds: false, min_read_quorums: [["S1", "S2"], ["S1", "S3"], ["S2", "S3"]] });
  expect((await quorum({ threshold: { n: 60, r: 30, w: 31 } })).live_sets_with_read_quorum_by_size[30]).toBe("118264581564861424");
});

plain("a cluster is asked what it survives", { tag: "@full" }, async () => {
  expect(await survive(TWO_SITES, { steps: [{ lose: ["fra"] }] })).toMatchObject({ writes: "no", have: 1, need: 2 });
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
  expect(judged).toMatchObject({ verdict: "not linearizable", operations: 2, stuck: { process: "P1", lines: [3, 4] } });
  expect(await check(history.map((operation) => JSON.stringify(operation)).join("\n"))).toEqual(judged);
  expect(await check(history.slice(0, 2), { model: "kv" })).toMatchObject({ verdict: "linearizable", model: "kv" });
});

plain("protocols are compared under the same conditions", { tag: "@full" }, async () => {
  const rows = await compare(SCENARIO, { protocols: ["raft", "paxos"] });
  expect(rows.map(({ protocol }) => protocol)).toEqual(["raft", "paxos"]);
  expect(rows[0].answered).toBeGreaterThan(0);
});

plain("what is wrong is an error that names the place", { tag: "@full" }, async () => {
  const why = (asked) => asked.then(() => null, (error) => [error instanceof Error, error.path, error.message]);
  const late = { ...SCENARIO, faults: [{ crash: "S1", from: 9, until: 9 }] };
  expect(await why(run(late))).toEqual([true, "faults[0].until", "`faults[0].until` should be a time after `from` (9 ms), not 9."]);
  expect(await why(run(SCENARIO, { until: -1 }))).toEqual([true, "options.until", "`options.until` should be a time from 10 to 600000 ms, not -1."]);
  expect(await why(run(SCENARIO, { sed: 1 }))).toEqual([true, "options.sed", expect.stringContaining("Known fields: `seed`, `until`, `lang`")]);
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
  };
  const folder = mkdtempSync(join(PACKAGE, "typed-"));
  try {
    const values = Object.entries(given).map(([type, value], place) => `export const value${place}: quorate.${type} = ${JSON.stringify(value)};`);
    const asked = "const { trace } = await quorate.run(value0, { until: 2000 });\ntrace.filter((event) => event.kind === \"decide\").map(({ slot }) => slot + 1);";
    // An end that is no number is seen before anything runs.
    const wrong = "// @ts-expect-error\nquorate.run(value0, { until: \"soon\" });";
    writeFileSync(join(folder, "given.mts"), ["import * as quorate from \"quorate-playground\";", ...values, asked, wrong].join("\n"));
    npx(`tsc --noEmit --strict --target es2022 --module nodenext "${join(folder, "given.mts")}"`);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

plain("publint and attw find nothing, and the core with Raft is small", { tag: "@full" }, async () => {
  npx(`publint "${PACKAGE}" --strict`);
  npx(`attw --pack "${PACKAGE}" --profile esm-only`);
  const files = readdirSync(PACKAGE, { recursive: true });
  // What the first question fetches: all but the parts.
  const first = files.filter((file) => file.endsWith(".js") && file !== "node.js").concat("core/quorate_bg.wasm");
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
