// A fault is dragged wherever it is drawn, and the strip says what other values would do.

import { expect, test } from "../../support/page.mjs";
import { expectTrace, faults, middleOf, open, setup, traceAfter, traceOf } from "../../support/steps.mjs";

const strip = (page) => page.getByRole("group", { name: /^Consequences of/ });
const stretch = (page, name) => strip(page).getByRole("button", { name });
const sentence = (page) => page.getByRole("heading", { level: 2 });
const start = (page) => page.getByRole("slider", { name: "Crash of S1: start" });

test("the crash of the first story is dragged to where a write arrives but times out", async ({ page }) => {
  await page.goto("./");
  const before = await traceOf(page);
  const [x, y] = await middleOf(start(page).locator(".fault-edge"));
  await page.mouse.move(x, y);
  await page.mouse.down();
  await expect(stretch(page, "301–321 ms a write arrives but times out")).toBeVisible();
  await page.mouse.move(x - 12, y, { steps: 4 });
  await page.mouse.up();
  await expect(stretch(page, /^301–321 ms/)).toHaveAttribute("aria-pressed", "true");
  await expect(sentence(page)).toHaveText(/Now: “c” arrives but times out/);
  await page.getByRole("button", { name: "Undo" }).click();
  await expectTrace(page, before);
});

test("keys move a fault's edge and choose a stretch; an edge stops before the other", async ({ page }) => {
  await page.goto("./");
  await traceOf(page);
  await start(page).press("ArrowLeft");
  await expect(start(page)).toHaveAttribute("aria-valuenow", "320");
  await stretch(page, "221–301 ms a request times out").press("Enter");
  await expect(sentence(page)).toHaveText(/Now: no write times out after it arrives\.$/);
  const end = page.getByRole("slider", { name: "Crash of S1: end" });
  const [x, y] = await middleOf(end.locator(".fault-edge"));
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(0, y, { steps: 4 });
  await page.mouse.up();
  await expect(page.getByRole("alert")).toContainText("and end after it begins");
});

test("a finger moves the crash on a phone", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } });
  await page.goto("./");
  const before = await traceOf(page);
  await start(page).locator(".fault-edge").tap();
  await stretch(page, /^301–321 ms/).tap();
  await traceAfter(page, before);
  await expect(sentence(page)).toHaveText(/Now: “c” arrives but times out/);
});

test("in the workbench, a press on the strip moves a fault to where it does no harm", async ({ page }) => {
  const before = await open(page, "./#scenario=paxos/unsafe-thresholds");
  await faults(page).first().focus();
  await expect(strip(page).getByRole("button", { pressed: true })).toContainText("“Chosen is stable” is violated");
  await strip(page).getByRole("button").last().click();
  await traceAfter(page, before);
  await expect(page.getByRole("button", { name: /properties hold/ })).toBeVisible();
  await page.keyboard.press("Control+z");
  await expectTrace(page, before);
});

test("the other values of a threshold are foretold while its slider is in use", { tag: "@full" }, async ({ page }) => {
  const before = await open(page, "./#scenario=paxos/unsafe-thresholds");
  const prepare = setup(page).getByRole("slider", { name: /prepare/i });
  await prepare.focus();
  await expect(stretch(page, "2–3 “Chosen is stable” is violated")).toHaveAttribute("aria-pressed", "true");
  await prepare.press("ArrowRight");
  await traceAfter(page, before);
  await expect(page.getByRole("button", { name: /properties hold/ })).toBeVisible();
  await expect(stretch(page, /^4–5 /)).toHaveAttribute("aria-pressed", "true");
});
