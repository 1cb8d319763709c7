// A stranger's script in the page: it is stopped at its limits, and runs as in the command, in every form of the page.

import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { button, editor, panel } from "../../support/code.mjs";
import { EXAMPLES, serveHost } from "../../support/hosts.mjs";
import { expect, test } from "../../support/page.mjs";
import { DIST } from "../../support/server.mjs";
import { expectTrace, linkTo, open, traceOf } from "../../support/steps.mjs";
import { gzip } from "../../support/weight.mjs";

const ROOT = fileURLToPath(new URL("../../../../", import.meta.url));
const PROGRAM = resolve(ROOT, process.env.QUORATE ?? join(process.env.CARGO_TARGET_DIR ?? "target", "debug/quorate"));
const STOPPED = JSON.parse(readFileSync(join(ROOT, "tests/script/stopped.json"), "utf8"));
const SOLVED = "#scenario=script/register-solved";

const linkOf = (nodes, ...script) => linkTo({ version: 1, protocol: "script", nodes, script });
/** S1 runs the code, in line 3. */
const linkWith = (code) => linkOf(2, "export function start(node) {", " if (node.me !== 'S1') return node.say('alive');", ` ${code}`, "}");
const digestOf = (link) => spawnSync(PROGRAM, ["run", link, "--digest"], { encoding: "utf8" }).stdout.trim();

async function expectStop(page, code, cause) {
  await page.goto(`./${linkWith(code)}`);
  await expect(editor(page)).toContainText(code);
  await expect(panel(page), code).toContainText(new RegExp(`S1 stopped at line 3: .*${cause}`));
}

async function passTest(page) {
  await button(page, "Test").click();
  await expect(panel(page)).toContainText("All checks passed in");
}

test("a limit or an error stops the node in its line, and the page goes on", { tag: "@heavy" }, async ({ page }) => {
  const trace = await open(page, `./${SOLVED}`);
  for (const [cause, codes] of Object.entries(STOPPED)) {
    for (const code of codes) await expectStop(page, code, cause);
  }
  // A single step, which only the fuel ends.
  await expectStop(page, "[Array(4e9)].flat();", "took too long");
  await page.goto(`./${SOLVED}`);
  await expectTrace(page, trace);
});

test("the page and the command give the same trace", { tag: "@full" }, async ({ page }) => {
  const moreNodesThanInstances = linkOf(
    40,
    "const heard = [];",
    "export const start = (node) => node.broadcast({ type: 'hello', text: '你好' });",
    "export const message = (node, from, { text }) => node.say(text, heard.push(from.repeat(9000)), Math.pow(1.1, heard.length));",
  );
  const stopped = Object.values(STOPPED).map(([code]) => linkWith(code));
  for (const link of ["#scenario=script/reads-solved", moreNodesThanInstances, ...stopped]) {
    await page.goto(`./${link}`);
    await expectTrace(page, digestOf(link));
  }
});

test("the one file runs and tests a script from a disk", { tag: ["@full", "@heavy"] }, async ({ page }) => {
  const trace = await open(page, `./${SOLVED}`);
  expect(await open(page, pathToFileURL(join(DIST, "quorate.html")).href + SOLVED)).toBe(trace);
  await passTest(page);
});

test("a script runs under a strict policy, and in a sandboxed frame", { tag: "@full" }, async ({ page, baseURL }) => {
  const headers = { "content-security-policy": "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'" };
  await page.route(baseURL, (route) => route.fulfill({ path: join(DIST, "index.html"), headers }), { times: 1 });
  const trace = await open(page, `./${SOLVED}`);
  await passTest(page);
  const frame = `<!DOCTYPE html><iframe sandbox="allow-scripts" width="1000" height="700" src="${baseURL}?embed${SOLVED}"></iframe>`;
  const host = await serveHost(EXAMPLES, baseURL, { "/frame.html": frame });
  try {
    await page.goto(`${host.address}frame.html`);
    expect(await traceOf(page.frameLocator("iframe"))).toBe(trace);
  } finally {
    await host.close();
  }
});

test("interpreter and editor are small, and kept for use offline once they were wanted", { tag: "@full" }, async ({ visitor, baseURL }) => {
  const files = readdirSync(join(DIST, "script")).map((name) => `script/${name}`);
  expect(files.reduce((sum, file) => sum + gzip(readFileSync(join(DIST, file))).length, 0)).toBeLessThan(600_000);
  const page = await visitor({ serviceWorkers: "allow" });
  const kept = () => page.evaluate(async (files) => (await Promise.all(files.map((file) => caches.match(file)))).filter(Boolean).length, files);
  await open(page, `${baseURL}#scenario=raft/in-both`);
  await page.evaluate(() => navigator.serviceWorker.ready);
  expect(await kept()).toBe(0);
  await page.goto(baseURL + SOLVED);
  await expect.poll(kept).toBe(files.length);
  await page.context().setOffline(true);
  await page.reload();
  await passTest(page);
});
