import { expect, test } from "../../support/page.mjs";
import { addressWith, alert, expectTrace, gallery, open, playhead, seek, settled, switchLanguage, traceAfter, traceOf, votesOf, weigh } from "../../support/steps.mjs";

/**
 * Types a weight, and waits until the address holds it.
 * @param {import("@playwright/test").Page} page
 * @param {string} name
 * @param {number} weight
 */
async function weighAndKeep(page, name, weight) {
  await weigh(page, name, weight);
  await addressWith(page, ({ weights }) => weights?.[Number(name.slice(1)) - 1] === weight);
}

test("a reload keeps what is open, and where, and what it was made from", { tag: "@smoke" }, async ({ quorate: page }) => {
  const before = await traceOf(page);
  await weighAndKeep(page, "S5", 6);
  const trace = await traceAfter(page, before);
  await seek(page, 740);
  await expect(page).toHaveURL(/&t=740(&open=workbench)?$/);
  await page.reload();
  expect(await traceOf(page)).toBe(trace);
  await expect(playhead(page)).toHaveAttribute("aria-valuenow", "740");
  await expect(votesOf(page, "S5")).toHaveAttribute("aria-valuenow", "6");
  await expect(page).toHaveTitle(/^Edited copy of “The leader crashes/);
  await page.getByRole("banner").getByRole("button", { name: "edited" }).click();
  await expectTrace(page, before);
});

test("the address names what is open from the start, and a changed link does not come back", { tag: "@full" }, async ({ page }) => {
  await open(page);
  await expect(page).toHaveURL(/#scenario=raft\/leader-crash(&open=workbench)?$/);
  const before = await open(page, "./#scenario=raft/two-leaders");
  await weighAndKeep(page, "S5", 6);
  const trace = await traceAfter(page, before);
  await page.reload();
  expect(await traceOf(page)).toBe(trace);
});

test("Back goes to what was open before, as it was left, and many changes are one entry", { tag: "@full" }, async ({ page }) => {
  const first = await open(page, "./#scenario=raft/leader-crash");
  const entries = await page.evaluate(() => history.length);
  await weighAndKeep(page, "S5", 6);
  const changed = await traceAfter(page, first);
  await weighAndKeep(page, "S4", 6);
  const left = await traceAfter(page, changed);
  expect(await page.evaluate(() => history.length)).toBe(entries);
  await gallery(page, "Half is not a majority");
  const other = await traceAfter(page, left);
  await expect(page).toHaveURL(/#scenario=raft\/two-leaders&open=workbench$/);
  expect(await page.evaluate(() => history.length)).toBe(entries + 1);
  await page.goBack();
  await expectTrace(page, left);
  await expect(page).toHaveTitle(/^Edited copy of “The leader crashes/);
  await page.goForward();
  await expectTrace(page, other);
  await expect(page).toHaveTitle(/^Half is not a majority/);
});

test("a link that is refused is no step on the way back", { tag: "@full" }, async ({ page }) => {
  const first = await open(page, "./#scenario=raft/leader-crash");
  await page.evaluate(() => { location.hash = "#scenario=raft/two-leaders"; });
  const second = await traceAfter(page, first);
  await page.evaluate(() => { location.hash = "#scenario=raft/no-such-run"; });
  await expect(page.getByRole("alert")).toContainText("no-such-run");
  await expect(page).toHaveURL(/#scenario=raft\/two-leaders$/);
  expect(await traceOf(page)).toBe(second);
  await page.goBack();
  await expectTrace(page, first);
});

test("two tabs keep each their own", { tag: "@full" }, async ({ page, context }) => {
  const before = await open(page);
  await weighAndKeep(page, "S5", 6);
  const one = await traceAfter(page, before);
  const second = await context.newPage();
  const start = await open(second, "./#scenario=paxos/duel");
  await weighAndKeep(second, "S1", 3);
  const two = await traceAfter(second, start);
  await page.reload();
  expect(await traceOf(page)).toBe(one);
  await second.reload();
  expect(await traceOf(second)).toBe(two);
});

test("who comes back without an address finds what was changed last", { tag: "@full" }, async ({ page, context }) => {
  const before = await open(page);
  await weighAndKeep(page, "S5", 6);
  const trace = await traceAfter(page, before);
  await open(page, "./#scenario=paxos/duel");
  const later = await context.newPage();
  expect(await open(later, "./")).toBe(trace);
});

test("a change made just before the address changes is kept, and the new address stays", { tag: "@full" }, async ({ page, context }) => {
  await open(page, "./#scenario=raft/leader-crash");
  await weighAndKeep(page, "S5", 6);
  // The address was just written, so this change has to wait.
  await weigh(page, "S4", 7);
  await settled(page);
  await page.evaluate(() => { location.hash = "#scenario=raft/two-leaders"; });
  await expect(page).toHaveTitle(/^Half is not a majority/);
  await expect(page).toHaveURL(/#scenario=raft\/two-leaders$/);
  const later = await context.newPage();
  await open(later, "./");
  await expect(votesOf(later, "S4")).toHaveAttribute("aria-valuenow", "7");
});

test("a browser that keeps nothing is no obstacle", { tag: "@full" }, async ({ page }) => {
  await page.addInitScript(() => {
    const denied = () => { throw new DOMException("denied", "SecurityError"); };
    Object.defineProperty(window, "localStorage", { get: denied });
  });
  const before = await open(page);
  await weigh(page, "S5", 6);
  await traceAfter(page, before);
  await switchLanguage(page);
  await expect(page.locator("html")).toHaveAttribute("lang", "zh-Hans");
  await expect(alert(page)).toBeEmpty();
});

test("a link that is followed just after a change opens, although a busy page hears of it late", async ({ page }) => {
  await open(page);
  await votesOf(page, "S1").evaluate((part) => {
    part.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight", bubbles: true }));
    history.pushState(null, "", "#scenario=paxos/adopts");
  });
  // Long enough for the change to be written, if the address were still its own.
  await page.waitForTimeout(2_000);
  await page.evaluate(() => dispatchEvent(new HashChangeEvent("hashchange")));
  await expect(page.getByRole("banner").getByText("The second proposer adopts the value")).toBeVisible();
});
