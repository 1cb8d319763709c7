// The wall time until the strip is complete, for the first weight and the first fault of every first story.

import { say, saySpread, slowed } from "./report.mjs";
import { HOME } from "./scenarios.mjs";
import { firstStories } from "./stories.mjs";
import { open, visit } from "./visit.mjs";

/** Runs in the page: focuses a handle, and waits for its ranges. */
function waited(selector) {
  const handle = document.querySelector(selector);
  if (!handle) return undefined;
  const begin = performance.now();
  return new Promise((resolve) => {
    const earlier = document.querySelector(".strip svg");
    const look = () => ![null, earlier].includes(document.querySelector(".strip svg")) && resolve(performance.now() - begin);
    new MutationObserver(look).observe(document.body, { childList: true, subtree: true });
    handle.focus();
    handle.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight", bubbles: true }));
  });
}

export async function strips({ times }) {
  const waits = [];
  for (const story of firstStories()) {
    for (const [kind, handle] of Object.entries({ weight: ".votes [role=slider]", fault: ".fault-whole" })) {
      const { page } = await visit(times);
      await open(page, `${HOME}#scenario=${story}&open=workbench`);
      // The part with the strip is fetched meanwhile.
      await page.waitForTimeout(1_500);
      const ms = await page.evaluate(waited, handle);
      if (ms !== undefined) waits.push({ ms, name: `${story}, ${kind}` });
      await page.close();
    }
  }
  const figure = slowed(`the strip of a first story, complete (${waits.length} strips)`, times);
  saySpread(figure, waits.map(({ ms }) => ms));
  for (const { ms, name } of waits.sort((one, other) => other.ms - one.ms).slice(0, 5)) say(`  ${name}`, ms, "ms");
}
