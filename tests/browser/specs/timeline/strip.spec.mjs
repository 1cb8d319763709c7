// A fault is dragged wherever it is drawn, and the strip says what other values would do.

import { expect, test } from "../../support/page.mjs";
import { button, expectTrace, faults, middleOf, open, openAllChanges, openToChange, traceAfter } from "../../support/steps.mjs";

const strip = (page) => page.getByRole("slider", { name: "What if?" });
const expectRange = (page, text) => expect(strip(page)).toHaveAttribute("aria-valuetext", text);
const sentence = (page) => page.getByRole("heading", { level: 2 });
const start = (page) => page.getByRole("slider", { name: "Crash of S1: start" });

test("the crash of the first story is dragged to where a write arrives but times out", { tag: "@full" }, async ({ page }) => {
  const before = await openToChange(page);
  await button(page, "Try other values").click();
  const [x, y] = await middleOf(start(page).locator(".fault-edge"));
  await page.mouse.move(x, y);
  await page.mouse.down();
  await expectRange(page, /^Crash of S1 at 321–[\d.,]+ ms$/);
  await page.mouse.move(x - 12, y, { steps: 4 });
  await page.mouse.up();
  await expectRange(page, "Crash of S1 at 301–321 ms: a write arrives but times out");
  await expect(sentence(page)).toHaveText("Write “c” times out and needs a retry.");
  await openAllChanges(page);
  await page.getByRole("button", { name: /^Revert: Crash of S1/ }).click();
  await expectTrace(page, before);
});

test("keys move a fault's edge and choose a range; an edge stops before the other", async ({ page }) => {
  await openToChange(page);
  await button(page, "Try other values").click();
  await start(page).press("ArrowLeft");
  await expect(start(page)).toHaveAttribute("aria-valuenow", "320");
  await strip(page).press("ArrowLeft");
  await expectRange(page, /221–301 ms: a request times out$/);
  await expect(start(page)).toHaveAttribute("aria-valuenow", "261");
  const end = page.getByRole("slider", { name: "Crash of S1: end" });
  const [x, y] = await middleOf(end.locator(".fault-edge"));
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(0, y, { steps: 4 });
  await page.mouse.up();
  await expect(end).toHaveAttribute("aria-valuenow", /^26[12]$/);
});

test("a finger moves the crash on a phone", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } });
  const before = await openToChange(page);
  await button(page, "Try other values").click();
  await start(page).locator(".fault-edge").tap();
  await strip(page).scrollIntoViewIfNeeded();
  // The range is a few pixels wide, and the finger lands beside it.
  const [x, y] = await middleOf(strip(page).locator(".tone-warn rect").nth(-2));
  await page.touchscreen.tap(x + 8, y);
  await traceAfter(page, before);
  await expect(sentence(page)).toHaveText("Write “c” times out and needs a retry.");
});

test("in the workbench, a press on the strip moves a fault to where it does no harm", { tag: "@full" }, async ({ page }) => {
  const before = await open(page, "./#scenario=paxos/unsafe-thresholds");
  await faults(page).first().focus();
  await expectRange(page, /“Chosen value is stable” is violated$/);
  await strip(page).click({ position: { x: (await strip(page).boundingBox()).width - 40, y: 8 } });
  await traceAfter(page, before);
  await expect(page.getByRole("button", { name: /properties hold/ })).toBeVisible();
  await page.keyboard.press("Control+z");
  await expectTrace(page, before);
});

test("the other values of a threshold are foretold while its slider is in use", { tag: "@full" }, async ({ page }) => {
  const before = await open(page, "./#scenario=paxos/unsafe-thresholds");
  const prepare = page.getByRole("slider", { name: /prepare/i });
  await prepare.focus();
  await expectRange(page, /= 2–3: “Chosen value is stable” is violated$/);
  await prepare.press("ArrowRight");
  await traceAfter(page, before);
  await expect(page.getByRole("button", { name: /properties hold/ })).toBeVisible();
  await expectRange(page, /= 4: /);
});
