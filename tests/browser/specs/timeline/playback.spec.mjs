import { expect, test } from "../../support/page.mjs";
import { caption, open, playhead, press, seek, stage, timeOf, timelineTool, transport } from "../../support/steps.mjs";

const button = (page, name) => transport(page).getByRole("button", { name, exact: true });

test("pause stops time, and play goes on from there", { tag: "@smoke" }, async ({ quorate: page }) => {
  await press(page, "Play");
  await expect.poll(() => timeOf(page)).toBeGreaterThan(0);
  await press(page, "Pause");
  await expect(button(page, "Play")).toBeVisible();
  const paused = await timeOf(page);
  await page.waitForTimeout(400);
  expect(await timeOf(page)).toBe(paused);
  await press(page, "Play");
  await expect.poll(() => timeOf(page)).toBeGreaterThan(paused);
});

test("steps forward and back say the same of the same moment", { tag: "@smoke" }, async ({ page }) => {
  await open(page, "./#scenario=raft/leader-crash&t=200");
  const seen = [];
  const now = async () => `${await caption(page).innerText()} @ ${await playhead(page).getAttribute("aria-valuetext")}`;
  for (let steps = 0; steps < 8; steps += 1) {
    const told = await now();
    await press(page, "Step");
    await expect.poll(now).not.toBe(told);
    seen.push(await now());
  }
  for (const told of seen.reverse().slice(1)) {
    await timelineTool(page, "Step back");
    await expect.poll(now).toBe(told);
  }
});

test("a jump leads from one notable thing to the next, and back to the start", { tag: "@smoke" }, async ({ page }) => {
  await open(page, "./#scenario=raft/leader-crash");
  const times = [];
  for (let jumps = 0; jumps < 3; jumps += 1) {
    const before = await timeOf(page);
    await timelineTool(page, "Next notable event");
    await expect.poll(() => timeOf(page)).toBeGreaterThan(before);
    times.push(await timeOf(page));
  }
  await timelineTool(page, "Previous notable event");
  await expect(playhead(page)).toHaveAttribute("aria-valuenow", String(times[1]));
  await press(page, "Start again");
  await expect(playhead(page)).toHaveAttribute("aria-valuenow", "0");
});

test("a run ends paused, and Play starts it again", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=vote/counts-heads");
  await page.keyboard.press("End");
  await expect.poll(() => timeOf(page)).toBeGreaterThan(0);
  const end = await timeOf(page);
  await page.keyboard.press("ArrowLeft");
  await transport(page).getByRole("combobox", { name: "Speed" }).selectOption("10:1");
  await press(page, "Play");
  await expect(playhead(page)).toHaveAttribute("aria-valuenow", String(end));
  await expect(button(page, "Play")).toBeVisible();
  await transport(page).getByRole("combobox", { name: "Speed" }).selectOption("1:1000");
  await press(page, "Play");
  await expect(playhead(page)).toHaveAttribute("aria-valuenow", "0");
  await expect(button(page, "Pause")).toBeVisible();
});

test("the speed is the speed that is set", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=raft/leader-crash");
  const speed = transport(page).getByRole("combobox", { name: "Speed" });
  await speed.selectOption("1:1000");
  await seek(page, 300);
  // A thousand times slower than life, however long the machine takes to say so.
  const now = () => page.evaluate(() => performance.now());
  const start = await now();
  await stage(page).press("Space");
  await page.waitForTimeout(500);
  const shown = await timeOf(page);
  expect(shown).toBeLessThanOrEqual(301 + ((await now()) - start) / 1_000);
  await speed.selectOption("10:1");
  await expect.poll(() => timeOf(page)).toBeGreaterThan(2_000);
});
