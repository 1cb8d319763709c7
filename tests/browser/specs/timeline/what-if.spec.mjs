// What a change would do is foretold, and one click makes it so.

import { expect, test } from "../../support/page.mjs";
import { expectTrace, faults, inspector, open, setup, traceAfter, traceOf } from "../../support/steps.mjs";

const strip = (page) => page.locator(".outcomes.known");
const bars = (page, kind) => strip(page).locator(`path.${kind}`);

test("a fault that does no harm now is moved to where it would", async ({ page }) => {
  const before = await open(page, "./#scenario=paxos/unsafe-thresholds");
  const fault = faults(page).first();
  const card = inspector(page);
  await fault.focus();
  await expect(card).toContainText(/At \d+ of 200 moments it would break a safety property/);
  await expect(bars(page, "unsafe")).not.toHaveAttribute("d", "");

  // Later, everything is decided already.
  await card.getByRole("spinbutton", { name: "from", exact: true }).fill("200");
  await page.keyboard.press("Enter");
  const calm = await traceAfter(page, before);
  await expect(page.getByRole("button", { name: /properties hold/ })).toBeVisible();
  await card.getByRole("button", { name: "Move it there" }).click();
  await traceAfter(page, calm);
  await expect(page.getByRole("button", { name: /^Agreement: breaks/ })).toBeVisible();
  await page.keyboard.press("Control+z");
  await expectTrace(page, calm);
});

test("a press on the strip moves the fault there", { tag: "@full" }, async ({ page }) => {
  const before = await open(page, "./#scenario=raft/leader-crash");
  await faults(page).first().focus();
  // The last moments are tried too.
  await expect(bars(page, "fine")).toHaveAttribute("d", /M/);
  const { x, y, width, height } = await strip(page).boundingBox();
  await page.mouse.click(x + width / 2, y + height / 2);
  await traceAfter(page, before);
  const from = Number(await faults(page).first().getAttribute("aria-valuenow"));
  expect(Math.abs(from - 1_200)).toBeLessThan(100);
});

test("the other values of a threshold are foretold while its slider is in use", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=paxos/unsafe-thresholds");
  const prepare = setup(page).getByRole("slider", { name: /prepare/i });
  await prepare.focus();
  await expect(setup(page)).toContainText(/In this run: 1 \w+, 2–3 unsafe, 4–5 \w+\./);
  const before = await traceOf(page);
  await prepare.press("ArrowRight");
  await traceAfter(page, before);
  await expect(page.getByRole("button", { name: /properties hold/ })).toBeVisible();
  await faults(page).first().focus();
  await expect(setup(page)).not.toContainText("In this run:");
});
