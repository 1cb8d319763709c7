// The memory and the layout shift of an article with 13 embeds that is scrolled to its end.

import { setTimeout as sleep } from "node:timers/promises";
import { BLANK, weigh } from "./memory.mjs";
import { say } from "./report.mjs";

const EMBEDS = 13;
const SCENARIOS = ["raft/leader-crash", "paxos/two-proposers", "abd/write-back", "raft/first-election"];
const KINDS = { figures: 'vary="weights[0]=1..3"', stories: 'load="visible"' };
const PARAGRAPH = `<p>${"Any two majorities have a node in common. ".repeat(12)}</p>`;

/** Adds up all layout shifts of the page in `window.shift`. */
function watchShifts() {
  window.shift = 0;
  new PerformanceObserver((list) => list.getEntries().forEach(({ value }) => (window.shift += value))).observe({ type: "layout-shift" });
}

/** Scrolls from embed to embed, and waits for each. Returns the layout shift. */
async function read(page, attributes) {
  const embed = (_, index) => `<quorate-run ${attributes} scenario="${SCENARIOS[index % SCENARIOS.length]}"></quorate-run>${PARAGRAPH}`;
  const html = `<!DOCTYPE html><script>(${watchShifts})()</script><script src="embed.js"></script>
    <body style="width: 700px; margin: auto; font: 17px/1.5 sans-serif">${Array.from({ length: EMBEDS }, embed).join("")}`;
  const { frameTree } = await page.send("Page.getFrameTree");
  await page.send("Page.setDocumentContent", { frameId: frameTree.frame.id, html });
  for (let index = 0; index < EMBEDS; index += 1) {
    const run = `document.querySelectorAll("quorate-run")[${index}]`;
    await page.until(`${run}?.scrollIntoView({ block: "center" }), ${run}?.duration > 0`);
    await sleep(1_000);
  }
  return (await page.send("Runtime.evaluate", { expression: "window.shift" })).result.value;
}

export async function article() {
  const blank = await weigh(BLANK);
  for (const [kind, attributes] of Object.entries(KINDS)) {
    const name = `an article with ${EMBEDS} ${kind}, scrolled to its end`;
    const memory = await weigh(BLANK, async (page) => say(`${name}: layout shift`, await read(page, attributes), "CLS", 0.05));
    say(`${name}: memory over a blank page`, memory - blank, "MB", 120);
  }
}
