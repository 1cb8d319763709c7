// The longest task of each thing that a person does.

import { say, saySpread, slowed } from "./report.mjs";
import { LARGE, ORDINARY, STUCK } from "./tours.mjs";
import { cause, tasks } from "./trace.mjs";
import { computed, traced, visit } from "./visit.mjs";

/** Takes the steps of some tours, each tour in a page of its own. Prints and returns the longest task of every step. */
async function longestTasks(tours, times, budget) {
  const longest = [];
  for (const [name, steps] of Object.entries(tours)) {
    const { page } = await visit(times);
    for (const [step, act] of Object.entries(steps)) {
      const events = await traced(page, async () => {
        await act(page);
        await computed(page);
      });
      const [task] = tasks(events).sort((a, b) => b.end - b.start - (a.end - a.start));
      longest.push(task.end - task.start);
      say(`  ${name}: ${step} (${cause(events, task)})`, longest.at(-1), "ms", budget);
    }
    await page.close();
  }
  return longest;
}

export async function actions({ times }) {
  saySpread(slowed("an action in an ordinary run: longest task", times), await longestTasks(ORDINARY, times), times > 1 ? undefined : 200);
}

/** @param {{times: number}} options */
export async function stuck({ times }) {
  const [, ...edits] = await longestTasks(STUCK, times);
  say(slowed("25 PBFT nodes without a quorum: longest task after an edit", times), Math.max(...edits), "ms");
}

export async function large({ times }) {
  saySpread(slowed("an action in a large run: longest task", times), await longestTasks(LARGE, times, times > 1 ? undefined : 1_000));
}
