// The longest task of each thing that a person does.

import { say, saySpread, slowed } from "./report.mjs";
import { TOURS } from "./tours.mjs";
import { cause, tasks } from "./trace.mjs";
import { computed, traced, visit } from "./visit.mjs";

/** Prints the longest task with its cause, and returns its length. */
export function sayLongest(name, events, times) {
  const [task] = tasks(events).sort((a, b) => b.end - b.start - (a.end - a.start));
  say(`longest task: ${slowed(name, times)}`, task.end - task.start, "ms", times > 1 ? undefined : 50);
  console.log(`  (${cause(events, task)})`);
  return task.end - task.start;
}

/** Takes the steps of a tour one after the other, in the same page. */
export async function tour(name, { times }) {
  const { page } = await visit(times);
  const longest = [];
  for (const [step, act] of Object.entries(TOURS[name])) {
    const events = await traced(page, async () => {
      await act(page);
      await computed(page);
    });
    longest.push(sayLongest(`${name}: ${step}`, events, times));
  }
  await page.close();
  saySpread(`${slowed(name, times)}: longest task of a step`, longest);
}
