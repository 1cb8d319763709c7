// How fast a scripted Raft of five nodes runs, and how soon an edit shows. Both are wall time, as a student waits for them.

import { say, saySpread, slowed } from "./report.mjs";
import { HOME } from "./scenarios.mjs";
import { quantile } from "./trace.mjs";
import { computed, open, visit } from "./visit.mjs";
import { saved } from "../../tests/browser/support/code.mjs";
import { linkTo } from "../../tests/browser/support/steps.mjs";

/** In the page: the ms from the next key until another run is complete and painted, and the events of that run. */
function nextRun() {
  const root = document.querySelector("[data-trace]");
  const before = root.dataset.trace;
  let typed;
  addEventListener("keydown", (event) => (typed = event.timeStamp), { capture: true, once: true });
  const shown = new Promise((done) => {
    new MutationObserver((_, observer) => {
      if ([undefined, before].includes(root.dataset.trace)) return;
      observer.disconnect();
      setTimeout(() => done({ ms: performance.now() - typed, events: Number(root.dataset.events) }));
    }).observe(root, { attributeFilter: ["data-trace"] });
  });
  return { shown };
}

/**
 * Opens a script in the middle of its run, and adds lines at its top. That changes the trace, which holds line numbers.
 * @param {import("@playwright/test").Page} page
 * @param {{script: string, duration: number, clients?: object[]}} fields
 * @param {number} count
 */
async function edits(page, fields, count) {
  const scenario = { version: 1, protocol: "script", nodes: 5, start: fields.duration / 2, clients: [{ every: 50 }], ...fields };
  await open(page, `${HOME}${linkTo(scenario)}&open=workbench`);
  await page.locator(".cm-content").press("ControlOrMeta+Home");
  const runs = [];
  while (runs.length < count) {
    const next = await page.evaluateHandle(nextRun);
    await page.keyboard.press("Enter");
    runs.push(await next.evaluate(({ shown }) => shown));
    await computed(page);
  }
  if (await page.locator(".code-defect p").count()) throw new Error("A node of the measured script was stopped.");
  return runs;
}

/** @param {{times: number}} options */
export async function scripts({ times }) {
  const { page } = await visit(times);
  const name = slowed("scripted Raft, 5 nodes", times);
  await open(page, `${HOME}#scenario=script/log-solved`);
  const script = await saved(page);
  const short = await edits(page, { script, duration: 3_000 }, 20);
  saySpread(`${name}: from a key to its 3-second run (${short[0].events} events)`, short.map(({ ms }) => ms));
  // A step takes longer the more a node has on its disk.
  for (const writes of [20, 200]) {
    const long = await edits(page, { script, duration: 20_000, clients: [{ every: 20_000 / writes }] }, 3);
    const rate = quantile(long.map(({ ms, events }) => (1000 * events) / ms), 0.5);
    say(`${name}: ${long[0].events} events with ${writes} writes, from the key on`, rate, "events/s");
  }
  await page.close();
}
