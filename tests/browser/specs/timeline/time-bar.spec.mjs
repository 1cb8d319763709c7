// The time bar: what it shows, and how it is used by mouse, touch and keyboard.

import { check } from "../../support/axe.mjs";
import { installClock, runClockUntil } from "../../support/clock.mjs";
import { expect, test } from "../../support/page.mjs";
import { linkTo, playhead, traceOf, transport } from "../../support/steps.mjs";

/** A story in which the first leader has crashed and been replaced. */
const FAILOVER = "./#scenario=raft/leader-crash&t=1500";
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

const bar = (page) => page.getByRole("group", { name: "Where the time went" });
const parts = (page) => bar(page).locator(".time-parts").getByRole("button");
const targets = (page) => page.getByRole("listbox", { name: "Writes and outages" });
const button = (page, name) => page.getByRole("button", { name, exact: true });
const now = async (page) => Number(await playhead(page).getAttribute("aria-valuenow"));

/** Crashes the sandbox's leader, and pauses once the next write has been acknowledged. */
async function failOver(page) {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await installClock(page);
  await page.goto("./#live=1&t=1000");
  await expect(bar(page)).toContainText(/^Write “\w” took \d+ ms\./);
  await button(page, "Crash S2").click();
  await button(page, "Play").click();
  await expect(bar(page)).toContainText("The outage has not ended");
  await runClockUntil(page, async () => (await bar(page).textContent()).includes("The next write was acknowledged"));
  await button(page, "Pause").click();
  await expect(button(page, "Play")).toBeVisible();
}

test("an outage is drawn to scale, has the same length on the timeline, and is compared with other runs", { tag: "@full" }, async ({ page }) => {
  await page.goto(FAILOVER);
  await expect(bar(page)).toContainText(/^The outage lasted 240 ms\. The next write was acknowledged 162 ms later\. In 30 other runs: \d+ ms to \d+ ms\./);
  await expect(page.getByRole("img", { name: /^Cluster:/ })).toHaveAccessibleName(/outage: .* · 240 ms/);
  const timeout = bar(page).getByRole("button", { name: /^S3’s election timeout.* 2\d\d ms$/ });
  await expect(timeout).toBeVisible();
  const drawn = await parts(page).evaluateAll((all) => all.map((part) => [parseFloat(part.querySelector("b").textContent), part.offsetWidth]));
  const scale = (await timeout.boundingBox()).width / Math.max(...drawn.map(([ms]) => ms));
  for (const [ms, width] of drawn) expect(Math.abs(width - Math.max(5, ms * scale))).toBeLessThan(scale + 1);
  await check(page, "the time bar");
});

test("the bar shows nothing after the playhead", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=raft/leader-crash&t=1100");
  await expect(bar(page)).toContainText(/^The outage has not ended after \d+ ms\./);
  await expect(parts(page)).toHaveCount(1);
});

test("the outage stays until the next action, and nothing moves", { tag: "@full" }, async ({ page }) => {
  await failOver(page);
  const boxes = () => Promise.all([bar(page), page.locator(".pic-field"), button(page, "Replay")].map((one) => one.boundingBox()));
  const before = await boxes();
  await expect(bar(page)).toContainText("In 30 other runs");
  await button(page, "Restart S2").click();
  await expect(bar(page)).toContainText(/^Write “\w” took/);
  expect(await boxes()).toEqual(before);
});

test("a part goes to its moment, and Replay shows the quorum and returns", { tag: "@full" }, async ({ page }) => {
  await failOver(page);
  await expect(bar(page)).toContainText("In 30 other runs");
  const [text, present] = [await bar(page).textContent(), await now(page)];
  await parts(page).first().press("Enter");
  await expect(parts(page).first()).toHaveAttribute("aria-current", "true");
  expect(await now(page)).toBeLessThan(present);
  await expect(bar(page)).toHaveText(text);
  await button(page, "Replay").click();
  await runClockUntil(page, () => page.locator(".pic-field:not(.moving)").isVisible());
  await expect(page.locator(".pic-round")).toContainText("This vote completes the quorum.");
  await runClockUntil(page, () => transport(page).getByRole("button", { name: "Play" }).isVisible());
  expect(await now(page)).toBe(present);
  await expect(button(page, "Restart S2")).toBeVisible();
  await expect(bar(page)).toHaveText(text);
});

test("writes and outages are selected on the timeline, without moving the playhead", { tag: "@full" }, async ({ page }) => {
  await page.goto(FAILOVER);
  await targets(page).getByRole("option").first().click();
  await expect(bar(page)).toContainText(/^Write “a” took/);
  await targets(page).press("ArrowRight");
  await expect(bar(page)).toContainText(/^Write “[^a]” took/);
  await expect(targets(page).getByRole("option", { selected: true })).toHaveCount(1);
  await page.keyboard.press("Escape");
  await expect(bar(page)).toContainText("The outage lasted");
  expect(await now(page)).toBe(1500);
});

test("a phone lists the parts as text, and selects by touch", async ({ visitor }) => {
  const page = await visitor(PHONE);
  await page.goto(FAILOVER);
  await targets(page).getByRole("option").nth(1).tap();
  const sum = bar(page).getByText(/^request .* \+ reply [\d.]+ ms$/);
  await sum.scrollIntoViewIfNeeded();
  await expect(sum).toBeInViewport({ ratio: 1 });
  await parts(page).nth(1).tap();
  await expect(parts(page).nth(1)).toHaveAttribute("aria-current", "true");
});

test("embeds and runs without writes keep no room for a bar", { tag: "@full" }, async ({ page }) => {
  for (const address of ["./?embed#scenario=raft/leader-crash&open=watch", `./${linkTo({ version: 1, protocol: "average", clients: [] })}&open=watch`]) {
    await page.goto(address);
    await traceOf(page);
    await expect(page.locator(".watch-main")).toBeVisible();
    await expect(page.locator(".time-bar, .time-targets")).toHaveCount(0);
  }
});

test("the bar gives no hint while a question is open", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=multi-paxos/new-leader&t=180");
  await expect(page.locator(".time-parts button").first()).toBeAttached();
  await expect(bar(page)).toBeHidden();
  await expect(targets(page)).toHaveCount(0);
  await page.locator("#picks button").last().click();
  await expect(parts(page).first()).toBeVisible();
});
