// The wall time until the strip is complete, for the first weight and the first fault of some first stories.

import { saySpread, slowed } from "./report.mjs";
import { HOME } from "./scenarios.mjs";
import { find, open, visit } from "./visit.mjs";

const STORIES = [
  "raft/in-both", "two-phase-commit/both-or-neither", "tendermint/stakes", "majority-lock/two-clients", "multi-paxos/new-leader",
  "abd/write-back", "dynamic-voting/in-turn", "pbft/lying-primary", "replicated-commit/coordinator-crash", "lock-service/fencing",
];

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
  for (const story of STORIES) {
    for (const handle of [".votes [role=slider]", ".fault-whole"]) {
      const { page } = await visit(times);
      await open(page, `${HOME}#scenario=${story}`);
      await find(page, ".votes");
      // The part with the strip is fetched meanwhile.
      await page.waitForTimeout(1_500);
      waits.push(await page.evaluate(waited, handle));
      await page.close();
    }
  }
  saySpread(slowed("the strip of a first story, complete", times), waits.filter(Boolean), times > 1 ? undefined : 500);
}
