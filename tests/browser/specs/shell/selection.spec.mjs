// A selection across the whole workbench would take the browser a long task for each move of the pointer.

import { expect, test } from "../../support/page.mjs";
import { open } from "../../support/steps.mjs";

/** The text that is selected by a drag from the beginning of one element to the middle of another. */
async function dragged(page, from, to) {
  await page.evaluate(() => getSelection().empty());
  const [start, end] = await Promise.all([from, to].map((selector) => page.locator(selector).first().boundingBox()));
  await page.mouse.move(start.x + 2, start.y + 8);
  await page.mouse.down();
  await page.mouse.move(end.x + end.width / 2, end.y + end.height / 2, { steps: 8 });
  await page.mouse.up();
  return page.evaluate(() => String(getSelection()));
}

test("sentences can be selected, and a selection stays on its side of the page", async ({ page }) => {
  await open(page, "./#scenario=raft/leader-crash&t=1200");
  expect(await dragged(page, ".verdict-heads li", ".verdict-notes")).toContain("quorums");
  expect(await dragged(page, ".verdict-heads li", ".why")).not.toContain("committed");
  expect(await dragged(page, ".why", ".log-keys > span")).toContain("not yet");
  expect(await dragged(page, ".why", ".verdict-heads li")).not.toContain("Smallest quorum");
  expect(await dragged(page, "[data-node=S1]", ".why")).toBe("");
});
