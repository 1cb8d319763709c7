// The work for each frame while a run plays or a fault or weight is dragged. A frame lasts from one frame callback to the next.

import { say, saySpread, slowed } from "./report.mjs";
import { DRAGGED, FIFTEEN, SEVEN } from "./scenarios.mjs";
import { answers, covered, framesOf, scripts, tasks } from "./trace.mjs";
import { click, key, open, traced, visit } from "./visit.mjs";
import { linkTo } from "../../tests/browser/support/steps.mjs";

async function play(title, address, { times, seconds, view }, keys = ["-", " "]) {
  const { page } = await visit(times);
  await open(page, address);
  if (view) await click(page, view, ".pic-views button");
  // At a fixed speed: the narrator would hold the picture still for most of the time.
  for (const name of keys) await key(page, name);
  // What V8 has not optimized yet is not what a person sees most.
  await page.waitForTimeout(2_000);
  const events = await traced(page, () => page.waitForTimeout(seconds * 1e3));
  await page.close();
  const [name, frames] = [slowed(title, times), framesOf(events)];
  const per = (some) => frames.slice(1).map(({ start }, before) => covered(some, frames[before].start, start));
  const rate = Math.round((1e3 * (frames.length - 1)) / (frames.at(-1).at - frames[0].at));
  say(`${name}: frames a second`, rate, "", times > 1 ? undefined : 60, true);
  saySpread(`${name}: script a frame`, per(scripts(events)));
  saySpread(`${name}: all work a frame`, per(tasks(events)));
}

export async function playing(options) {
  await play("7 nodes", SEVEN, options);
  await play("15 nodes", FIFTEEN, options);
}

export async function sequence(options) {
  await play("15 nodes in the Sequence view", FIFTEEN, { ...options, view: "Sequence" });
}

/** A frame of the sandbox must cost as much near its size limit as at the start. */
export async function sandbox(options) {
  const cutOff = { version: 1, protocol: "raft", clients: [{ think: 100 }], faults: [{ partition: [["S1"]], from: 500 }] };
  for (const [name, fragment] of [["the sandbox", "#"], ["S1 cut off", `${linkTo(cutOff)}&`]]) {
    for (const seconds of [7, 199]) {
      await play(`${name} at ${seconds} s`, new URL(`${fragment}live=1&t=${seconds * 1e3}`, SEVEN).href, options, []);
    }
  }
}

/** Drags an element 40 times. `offset` gives its distance from the start, in px, after each move. */
async function drag(title, selector, offset, times) {
  const { page } = await visit(times);
  await open(page, DRAGGED);
  const box = await page.locator(selector).first().boundingBox();
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  const events = await traced(page, async () => {
    await page.mouse.move(x, y);
    await page.mouse.down();
    for (let move = 1; move <= 40; move++) {
      await page.mouse.move(x + offset(move), y);
      await page.waitForTimeout(120);
    }
    await page.mouse.up();
  });
  await page.close();
  saySpread(`${slowed(title, times)}: from move to painted`, answers(events, "pointermove"));
}

export async function dragging({ times }) {
  await drag("a dragged fault", ".fault-body", (move) => 3 * move, times);
  await drag("a dragged weight", ".votes-part", (move) => 40 * (1 + (move % 3)), times);
}
