// Looks for long tasks that no tour has thought of: the monkey presses everything, in one large scenario after the other.

import { LOOKS, act, dice } from "../../tests/browser/support/monkey.mjs";
import { say, saySpread } from "./report.mjs";
import * as runs from "./scenarios.mjs";
import { cause, named, tasks } from "./trace.mjs";
import { computed, traced, visit } from "./visit.mjs";

/** The number of things that are done in a scenario. */
const ACTIONS = 40;
/** The time that the page gets for each of them, in ms. */
const PAUSE = 250;
/** The time that it gets for computing a run before the first of them, in ms. */
const PATIENCE = 10_000;
const each = (kind) => Object.entries(runs[kind]).map(([protocol, address]) => [`${kind} ${protocol}`, address]);
const SCENARIOS = [...Object.entries(runs), ...["WIDE", "LATE", "FLOOD", "CROWD"].flatMap(each)].filter(([, address]) => String(address).startsWith(`${runs.HOME}#`));

/** The lengths of the page's tasks in a round, for its opening and for each action. Those over 50 ms are printed. */
async function round(seed) {
  const [[name, address], chance] = [SCENARIOS[seed % SCENARIOS.length], dice(seed)];
  const { page } = await visit();
  const done = [];
  const events = await traced(page, async () => {
    await page.goto(address);
    // The monkey does not wait for the longest runs.
    await Promise.race([computed(page).catch(() => {}), page.waitForTimeout(PATIENCE)]);
    for (let count = 0; count < ACTIONS; count += 1) {
      await page.evaluate(() => console.timeStamp("next"));
      done.push(await act(page, chance));
      await page.waitForTimeout(PAUSE);
    }
  });
  await page.close();
  const marks = (type) => named(events, (name) => name === "TimeStamp").filter((mark) => mark.type === type);
  const [looks, begins] = [marks(LOOKS), marks("next")];
  const own = tasks(events).filter((task) => !looks.some(({ start }) => task.start <= start && start <= task.end));
  const actionOf = (task) => begins.filter(({ start }) => start <= task.end).length;
  for (const task of own.filter(({ start, end }) => end - start > 50)) {
    const count = actionOf(task);
    const after = done.slice(Math.max(0, count - 2), count).join("; ") || "opens it";
    console.log(`${(task.end - task.start).toFixed(0).padStart(5)} ms  seed ${seed}, ${name}, action ${count}: ${after} (${cause(events, task)})`);
  }
  const lengths = Array.from({ length: ACTIONS + 1 }, () => []);
  for (const task of own) lengths[actionOf(task)].push(task.end - task.start);
  return lengths;
}

export async function hunt({ minutes, seed }) {
  let [rounds, lengths] = [0, []];
  for (const end = Date.now() + minutes * 60_000; rounds === 0 || Date.now() < end; rounds += 1) {
    lengths = lengths.concat(await round(seed + rounds));
  }
  say("hunt: things done", rounds * ACTIONS, "");
  for (const ms of [50, 100]) say(`hunt: tasks over ${ms} ms`, lengths.flat().filter((length) => length > ms).length, "", 0);
  saySpread("hunt: longest task of an action", lengths.map((some) => Math.max(0, ...some)));
}
