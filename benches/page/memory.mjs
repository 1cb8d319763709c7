// The memory of a page, of embeds, and after a long time of play. It is read from /proc, so only on Linux.

import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { held, rememberMemories } from "../../tests/browser/support/held.mjs";
import { bare } from "./bare.mjs";
import { say } from "./report.mjs";
import { HOME, SEVEN } from "./scenarios.mjs";
import { browser, open, visit } from "./visit.mjs";

/** The process that shows a page: the one that is busy when the page is. Chromium has others for itself. */
async function processOf(devtools) {
  const root = await browser.newBrowserCDPSession();
  const renderers = async () => (await root.send("SystemInfo.getProcessInfo")).processInfo.filter(({ type }) => type === "renderer");
  const before = new Map((await renderers()).map(({ id, cpuTime }) => [id, cpuTime]));
  await devtools.send("Runtime.evaluate", { expression: "for (const end = Date.now() + 1_000; Date.now() < end; );" });
  const busy = ({ id, cpuTime }) => cpuTime - (before.get(id) ?? cpuTime);
  return (await renderers()).sort((one, other) => busy(other) - busy(one))[0].id;
}

/** The memory that the process that shows a page keeps, in MB: what is only garbage is collected first. */
async function resident(devtools) {
  for (let round = 0; round < 3; round += 1) {
    await devtools.send("HeapProfiler.collectGarbage");
    await sleep(1_000);
  }
  const text = readFileSync(`/proc/${await processOf(devtools)}/smaps_rollup`, "utf8");
  return [...text.matchAll(/^Private_\w+:\s+(\d+) kB/gm)].reduce((sum, [, kb]) => sum + Number(kb) / 1e3, 0);
}

/** The memory of a page at an address, a while after `prepare` is done with it. */
export async function weigh(address, prepare) {
  const page = await bare(address);
  await prepare?.(page);
  await sleep(3_000);
  return resident(page).finally(page.close);
}

export const BLANK = `${HOME}nothing`;

/** The memory of a page with a number of embeds, each as wide as the window. */
const embedded = (count) => weigh(BLANK, async (page) => {
  const runs = '<quorate-run load="now" scenario="raft/leader-crash"></quorate-run>'.repeat(count);
  const { frameTree } = await page.send("Page.getFrameTree");
  await page.send("Page.setDocumentContent", { frameId: frameTree.frame.id, html: `<!DOCTYPE html><script src="embed.js"></script>${runs}` });
  await page.until(`[...document.querySelectorAll("quorate-run")].filter((run) => run.duration).length === ${count}`);
});

export async function memory() {
  const whole = await weigh(SEVEN, (page) => page.until('!!document.querySelector("[data-trace]")'));
  say("memory of a page over that of a blank one", whole - (await weigh(BLANK)), "MB");
  const [one, five] = [await embedded(1), await embedded(5)];
  say("memory of each further embed in a page", (five - one) / 4, "MB");
}

/**
 * Replaces the page's frames, and defines `playFor(ms)`: the page is told that 100 ms have passed from frame to frame,
 * and gets the next frame as soon as its timers have run. A run that has ended is played again.
 */
function accelerate() {
  const [waiting, wall] = [new Map(), performance.now.bind(performance)];
  let [last, ahead] = [0, 0];
  performance.now = () => wall() + ahead;
  window.requestAnimationFrame = (callback) => waiting.set(++last, callback) && last;
  window.cancelAnimationFrame = (id) => waiting.delete(id);
  window.playFor = async (ms) => {
    for (let played = 0; played < ms; played += 100) {
      if (!waiting.size) document.body.dispatchEvent(new KeyboardEvent("keydown", { key: " ", bubbles: true }));
      await new Promise((done) => setTimeout(done));
      if (!waiting.size) throw new Error("The page does not play.");
      ahead += 100;
      for (const [id, callback] of [...waiting]) if (waiting.delete(id)) callback(performance.now());
    }
  };
}

/** Plays on an accelerated clock. In the first third the browser still optimises code and fills its caches. */
export async function hour({ minutes }) {
  const { page, devtools } = await visit();
  await page.addInitScript(rememberMemories);
  await open(page, SEVEN);
  await page.evaluate(accelerate);
  const sizes = [];
  for (const third of [1, 2, 3]) {
    await page.evaluate((ms) => window.playFor(ms), minutes * 20_000);
    const after = `after ${(minutes * third) / 3} accelerated minutes of play`;
    const { heap, nodes, wasm } = await held(page, devtools);
    sizes.push(await resident(devtools));
    say(`${after}: the process`, sizes.at(-1), "MB");
    say(`${after}: wasm`, wasm, "MB");
    say(`${after}: JavaScript objects`, heap, "MB");
    say(`${after}: DOM nodes`, nodes, "");
  }
  say("growth of the process after the first third", sizes[2] - sizes[0], "MB");
  await page.close();
}
