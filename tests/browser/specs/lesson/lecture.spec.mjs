// The lecture on Raft elections, given with a clicker in Present mode.

import { expect, test } from "../../support/page.mjs";
import { changeThisRun, node, traceOf, votesOf } from "../../support/steps.mjs";

const TITLES = [/^The first election/, /^A split vote/, /^Half is not a majority/, /^A leader in the minority/, /^Figure 8/];

for (const [width, height, least] of [[1366, 660, 16], [1024, 768, 16], [1920, 1080, 22]]) {
  test(`a clicker leads through the lecture, with legible terms, at ${width}x${height}`, { tag: "@full" }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto("./#scenario=raft/first-election&open=present");
    for (const title of TITLES) {
      await expect(page).toHaveTitle(title);
      await traceOf(page);
      const steps = await page.locator(".watch-steps i").count();
      for (let step = 1; step <= steps; step += 1) {
        await expect(page.locator(".watch-steps .on")).toHaveCount(step);
        const size = () => page.locator(".node-epoch").first().evaluate((text) => text.getAttribute("font-size") * text.getScreenCTM().a);
        await expect.poll(size).toBeGreaterThanOrEqual(least);
        expect(await page.locator(".say").evaluate((say) => say.scrollHeight - say.clientHeight)).toBeLessThan(2);
        await page.keyboard.press("PageDown");
      }
    }
  });
}

test("a clicker returns to the last step of the previous story", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=raft/first-election&open=present");
  await traceOf(page);
  const steps = await page.locator(".watch-steps i").count();
  for (let step = 1; step <= steps; step += 1) {
    await expect(page.locator(".watch-steps .on")).toHaveCount(step);
    await page.keyboard.press("PageDown");
  }
  await expect(page).toHaveTitle(TITLES[1]);
  for (const step of [steps, steps - 1]) {
    await page.keyboard.press("PageUp");
    await expect(page).toHaveTitle(TITLES[0]);
    await expect(page.locator(".watch-steps .on")).toHaveCount(step);
  }
});

test("Present mode shows terms and votes in a run without a story", async ({ page }) => {
  await page.goto("./#scenario=raft/hand-over&t=0&open=present");
  await expect(node(page, "S2")).toHaveAccessibleName(/no vote$/);
  await expect(node(page, "S2")).toContainText("term 0");
  await page.keyboard.press("End");
  await expect(node(page, "S2")).toHaveAccessibleName(/vote: S\d$/);
});

test("a live question keeps the layout, goes vote by vote, and returns to the lesson", { tag: "@full" }, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 660 });
  await page.goto("./#scenario=raft/first-election&open=present");
  await traceOf(page);
  const [caption, diagram] = [page.locator(".say h2"), page.locator(".pic-field")];
  for (let step = 0; step < 12; step += 1) await page.keyboard.press("PageDown");
  await expect(caption).toHaveText(/^Each heartbeat/);
  const box = await diagram.boundingBox();
  await node(page, "S4").click();
  await expect(page.getByRole("row", { name: "matchIndex 2 2 2 2" })).toBeVisible();
  await page.getByRole("button", { name: "Crash", exact: true }).click();
  await expect(caption).toHaveText("S4 crashes.");
  const captions = [await caption.textContent()];
  while (!captions.at(-1).includes("becomes the leader")) {
    await expect(page.locator(".node.up.leads, .changes-table, .follower-progress")).toHaveCount(0);
    await page.keyboard.press("PageDown");
    await expect(caption).not.toHaveText(captions.at(-1));
    captions.push(await caption.textContent());
    expect(await diagram.boundingBox()).toEqual(box);
  }
  expect(captions.filter((text) => /votes for S\d/.test(text))).toHaveLength(3);
  await expect(page.getByRole("row", { name: "matchIndex 0 0 0 0" })).toBeInViewport();
  await node(page, "S2").click();
  await page.getByText("Why?", { exact: true }).click();
  await page.keyboard.press("PageUp");
  await expect(caption).toHaveText(captions.at(-2));
  await expect(page.locator(".pic-popover")).toHaveCount(0);
  await expect(page.getByRole("button", { name: "Back to the lesson" })).toBeInViewport();
  await page.keyboard.press("l");
  await expect(caption).toHaveText(/^Each heartbeat/);
  await expect(node(page, "S4")).toHaveAccessibleName(/leader/);
});

for (const [story, steps] of [["first-election", 12], ["in-both", 3]]) {
  test(`a weight starts a detour whose captions are as large as the prepared ones: ${story}`, async ({ page }) => {
    await page.setViewportSize({ width: 1024, height: 768 });
    await page.goto(`./#scenario=raft/${story}&open=present`);
    await traceOf(page);
    const caption = page.locator(".say h2");
    for (let step = 0; step < steps; step += 1) await page.keyboard.press("PageDown");
    await expect(page.locator(".watch-steps .on")).toHaveCount(steps + 1);
    await changeThisRun(page);
    const [prepared, size] = await caption.evaluate((caption) => [caption.textContent, getComputedStyle(caption).fontSize]);
    await page.getByRole("button", { name: "Add a vote to S1" }).click();
    const back = page.getByRole("button", { name: "Back to the lesson" });
    await expect(back).toBeInViewport({ ratio: 1 });
    await expect(votesOf(page, "S1")).toHaveAttribute("aria-valuenow", "2");
    await expect(caption).toHaveText(/weights/);
    await expect(caption).toHaveCSS("font-size", size);
    await expect(page.locator(".changes-table")).toHaveCount(0);
    await back.click();
    await expect(caption).toHaveText(prepared);
    await expect(votesOf(page, "S1")).toHaveAttribute("aria-valuenow", "1");
  });
}
