// The votes beside a story: what they show, and what a change of them is answered with.

import { expect, test } from "../../support/page.mjs";
import { addressWith, expectTrace, middleOf, openToChange, traceOf } from "../../support/steps.mjs";

const votes = (page) => page.getByRole("region", { name: "Votes" });
const outlook = (page) => votes(page).getByRole("status");
const mark = (page) => votes(page).getByRole("slider", { name: "Quorum", exact: true });
const part = (page, name) => votes(page).getByRole("slider", { name: `${name}’s votes` });
const sentence = (page) => page.getByRole("heading", { level: 2 });

test("a majority follows the weights, and a lowered mark leads to a run that breaks", { tag: "@smoke" }, async ({ page }) => {
  await openToChange(page);
  await expect(outlook(page)).toHaveText("Any two quorums overlap. Quorum survives any 2 crashes.");
  for (const quorum of ["4 of 6", "4 of 7"]) {
    await part(page, "S1").press("ArrowRight");
    await expect(mark(page)).toHaveAttribute("aria-valuetext", quorum);
  }
  await expect(outlook(page)).toHaveText("Any two quorums overlap. Quorum survives any one crash.");

  await mark(page).press("ArrowLeft");
  await expect(outlook(page)).toHaveText("Some quorums do not overlap.");
  await expect(sentence(page)).toHaveText(/^Quorums no longer overlap/);
  await page.getByRole("button", { name: "Find a counterexample" }).click();
  await expect(page.getByRole("banner")).toContainText(/Found by search: “.+” is violated/);
});

test("a moved mark stays pinned over a reload, until it is unpinned", { tag: "@full" }, async ({ page }) => {
  await openToChange(page);
  await mark(page).press("ArrowRight");
  await addressWith(page, ({ thresholds }) => thresholds?.elect === 4);
  await page.reload();
  await traceOf(page);
  for (const total of [6, 7, 8]) {
    await page.getByRole("button", { name: "Add a vote to S2" }).click();
    await expect(mark(page)).toHaveAttribute("aria-valuetext", `4 of ${total} (pinned)`);
  }
  await page.getByRole("button", { name: "Unpin" }).click();
  await expect(mark(page)).toHaveAttribute("aria-valuetext", "5 of 8");
  await expect(mark(page)).toBeFocused();
});

test("a part is dragged, and the drag is undone as one", { tag: "@full" }, async ({ page }) => {
  const before = await openToChange(page);
  const [x, y] = await middleOf(part(page, "S2"));
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 72, y, { steps: 6 });
  await page.mouse.up();
  await expect(part(page, "S2")).toHaveAttribute("aria-valuenow", "3");
  await page.keyboard.press("Control+z");
  await expectTrace(page, before);
  await expect(part(page, "S2")).toHaveAttribute("aria-valuenow", "1");
});

test("a cluster without votes is told so, and gets them back", { tag: "@full" }, async ({ page }) => {
  await openToChange(page);
  for (const name of ["S1", "S2", "S3", "S4", "S5"]) await part(page, name).press("ArrowLeft");
  await expect(outlook(page)).toHaveText("No node has a vote, so there is no quorum.");
  await part(page, "S3").press("ArrowRight");
  await expect(outlook(page)).toHaveText(/Quorum is lost if S3 crashes/);
});

test("quorums of one phase that need not meet are not said to", { tag: "@full" }, async ({ page }) => {
  await openToChange(page);
  await votes(page).getByRole("slider", { name: "Quorum", exact: true }).focus();
  await page.getByRole("button", { name: "Set thresholds per phase" }).click();
  await votes(page).getByRole("slider", { name: /^Quorum: elect/i }).press("ArrowRight");
  await votes(page).getByRole("slider", { name: /^Quorum: commit/i }).press("ArrowLeft");
  await expect(outlook(page)).toHaveText(/^Quorums overlap where required\./);
});

test("a finger drags the mark", async ({ visitor }) => {
  const page = await visitor({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } });
  await openToChange(page);
  const knob = mark(page).locator("circle");
  await expect(knob).toBeInViewport();
  const [x, y] = await middleOf(knob);
  const browser = await page.context().newCDPSession(page);
  const touch = (type, ...xs) => browser.send("Input.dispatchTouchEvent", { type, touchPoints: xs.map((x) => ({ x, y })) });
  await touch("touchStart", x);
  for (const way of [25, 50, 75]) await touch("touchMove", x - way);
  await touch("touchEnd");
  await expect(mark(page)).toHaveAttribute("aria-valuetext", "2 of 5 (pinned)");
  await expect(sentence(page)).toContainText("3 acknowledged writes are lost");
});
