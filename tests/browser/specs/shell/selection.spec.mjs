// All text can be selected; only what is dragged cannot.

import { expect, test } from "../../support/page.mjs";
import { open, tab, unfoldWeights } from "../../support/steps.mjs";

/** The text that is selected by a drag from the beginning of one element to the middle of another. */
async function dragged(page, from, to) {
  await page.evaluate(() => getSelection().empty());
  const [start, end] = await Promise.all([from, to].map((selector) => page.locator(selector).first().boundingBox()));
  await page.mouse.move(start.x + 4, start.y + 8);
  await page.mouse.down();
  await page.mouse.move(end.x + Math.min(end.width / 2, 200), end.y + end.height / 2, { steps: 8 });
  await page.mouse.up();
  return page.evaluate(() => String(getSelection()));
}

test("sentences, the setup, logs and the trace can be selected, also across panels", async ({ page }) => {
  await open(page, "./#scenario=raft/leader-crash&t=1200");
  await unfoldWeights(page);
  expect(await dragged(page, ".verdict-heads li", ".verdict-notes")).toContain("quorums");
  expect(await dragged(page, ".verdict-heads li", ".why")).toContain("S4 appends S1's entries");
  expect(await dragged(page, ".votes-outlook p", ".verdict-heads li")).toContain("Voting power");
  expect(await dragged(page, "[data-node=S1]", ".why")).toBe("");
  await tab(page, "Logs").click();
  expect(await dragged(page, ".log tbody tr:nth-child(1) .cell:nth-child(8)", ".log tbody tr:nth-child(3) .cell:nth-child(8)")).toMatch(/S2.*\ba\b.*S3/s);
  await tab(page, "Trace").click();
  const line = page.locator(".trace-lines li:has(.now)");
  expect(await dragged(page, ".trace-lines li:has(.now)", ".trace-lines li:has(.now) + li + li")).toContain((await line.textContent()).slice(-12));
});
