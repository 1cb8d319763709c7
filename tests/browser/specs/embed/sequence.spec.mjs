// A figure in the Sequence view: its notes follow the control, and it plays.

import { frameOf, run, test } from "../../support/article.mjs";
import { installClock, runClockUntil } from "../../support/clock.mjs";
import { expect } from "../../support/page.mjs";

const COMMIT = {
  version: 1,
  protocol: "two-phase-commit",
  nodes: 3,
  duration: 100,
  network: { delay: 10 },
  clients: [{ start: 10, limit: 1, target: "S2", asks: "pair" }],
  faults: [{ crash: "S1", from: 35 }],
  story: [
    { when: { message: "Commit" }, say: "Decided." },
    { when: { message: "Prepare" }, say: "S3 is <asked>." },
  ],
};

test("notes follow the control without a warning, and appear as the figure plays", async ({ page, article }) => {
  await installClock(page);
  await article(`<quorate-run vary="faults[0].from=15..70" open="sequence"><script type="application/json">${JSON.stringify(COMMIT)}</script></quorate-run>`);
  const frame = frameOf(page);
  const notes = frame.locator(".sq-story");
  await expect(frame.locator("main.figure")).toHaveAttribute("aria-busy", "false");
  await expect(notes).toHaveText(["S3 is <asked>."]);
  await expect(frame.getByRole("listitem").filter({ hasText: "Note at" })).toHaveText(["Note at 21 ms: S3 is <asked>."]);
  expect(await frame.locator("main.figure").textContent()).not.toContain("story[");
  await frame.getByRole("slider").press("Home");
  await expect(notes).toHaveCount(0);
  await frame.getByRole("slider").press("End");
  await expect(notes).toHaveText(["S3 is <asked>.", "Decided."]);
  await frame.getByRole("button", { name: "Play" }).click();
  await expect(notes).not.toHaveCount(2);
  await runClockUntil(page, () => run(page).evaluate((run) => run.paused));
  await expect(notes).toHaveCount(2);
  await expect.poll(() => run(page).evaluate((run) => run.paused)).toBe(true);
  await expect(frame.locator(".pic-under")).toContainText("70 ms");
});
