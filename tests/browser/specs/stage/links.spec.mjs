// A node's links are shown, slowed down and cut in the sandbox.

import { expect, test } from "../../support/page.mjs";
import { middleOf, node } from "../../support/steps.mjs";

const status = (page) => page.locator(".say").getByRole("status");
const button = (page, name) => page.getByRole("dialog").getByRole("button", { name, exact: true });
const shownLinks = (page) => page.locator(".pic-links").evaluate((path) => path.getAttribute("d").split("M").length - 1);

async function visit(visitor, options) {
  const page = await visitor({ ...options, reducedMotion: "no-preference" });
  await page.goto("./#live=1&t=1000");
  await expect(status(page)).toContainText("S2 leads");
  return page;
}

test("a follower is slowed down and loses messages, and its menu ends each fault", async ({ visitor }) => {
  const page = await visit(visitor, { viewport: { width: 1366, height: 660 } });
  await node(page, "S4").hover();
  await expect.poll(() => shownLinks(page)).toBe(4);
  for (const [start, end, kind, sentence] of [
    ["Slow down", "Restore speed", "slow", "Links from S4 are slow."],
    ["Lose messages", "Stop losing messages", "lossy", "Links from S4 drop 50% of packets."],
  ]) {
    await node(page, "S4").click();
    await button(page, start).click();
    await expect(status(page)).toContainText(sentence);
    await expect(page.locator(`.link.${kind}`)).toHaveCount(4);
    await expect(page.locator("#live-toggle")).toHaveText("Pause");
    await node(page, "S4").click();
    await button(page, end).click();
    await expect(page.locator(".link")).toHaveCount(0);
  }
});

test("a finger cuts one of the selected node's links, and restores it", { tag: "@full" }, async ({ visitor }) => {
  const page = await visit(visitor, { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  await node(page, "S5").tap();
  await expect.poll(() => shownLinks(page)).toBe(4);
  // No messages travel between two followers, so the tap cannot hit one.
  const [[x, y], [otherX, otherY]] = [await middleOf(node(page, "S5")), await middleOf(node(page, "S1"))];
  const tapLink = () => page.touchscreen.tap((x + otherX) / 2, (y + otherY) / 2);
  await tapLink();
  await button(page, "Cut S5 → S1").tap();
  await expect(status(page)).toContainText("S5 cannot reach S1.");
  await expect(page.locator(".link-head.cut")).toHaveCount(1);
  await tapLink();
  await button(page, "Restore").tap();
  await expect(page.locator(".link")).toHaveCount(0);
});
