import { expect, test } from "../../support/page.mjs";
import { linkTo, open, playhead, press, settled, timeOf, timelineTool, transport } from "../../support/steps.mjs";

const minute = linkTo({ version: 1, protocol: "raft", duration: 60_000 });
const shown = (page) => page.getByRole("slider", { name: "Visible time range" });
const from = async (page) => Number(await shown(page).getAttribute("aria-valuenow"));
const back = (page) => page.getByRole("button", { name: /^Back to the playhead/ });

/** A minute of which a second or so is shown, the playhead at 300 ms. */
async function zoomed(page) {
  await open(page, `./${minute}&t=300`);
  for (let presses = 0; presses < 6; presses += 1) await timelineTool(page, "Zoom in");
  await expect(shown(page)).toHaveAttribute("aria-valuemax", "59062.5");
}

test("keys move the part that is shown anywhere, and the playhead stays", { tag: "@full" }, async ({ page }) => {
  await zoomed(page);
  await expect(back(page)).toHaveCount(0);
  await shown(page).press("End");
  await expect(shown(page)).toHaveAttribute("aria-valuetext", /to 60.000\.0 ms$/);
  await settled(page);
  await settled(page);
  expect(await from(page), "it does not snap back").toBeGreaterThan(59_000);
  expect(await timeOf(page)).toBe(300);
  await shown(page).press("PageDown");
  await expect.poll(() => from(page)).toBeLessThan(58_200);
  await back(page).click();
  await expect(back(page)).toHaveCount(0);
  expect(await from(page)).toBeLessThan(300);
  expect(await timeOf(page)).toBe(300);
});

test("pointer and wheel move it, too", async ({ page }) => {
  await zoomed(page);
  const box = await shown(page).boundingBox();
  const y = box.y + box.height / 2;
  await page.mouse.move(box.x + box.width / 2, y);
  await page.mouse.down();
  await expect.poll(() => from(page)).toBeGreaterThan(25_000);
  await page.mouse.move(box.x + box.width * 0.75, y, { steps: 3 });
  await expect.poll(() => from(page)).toBeGreaterThan(40_000);
  await page.mouse.up();
  const before = await from(page);
  await page.mouse.move(box.x + box.width / 2, box.y - 60);
  await page.mouse.wheel(-200, 0);
  await expect.poll(() => from(page)).toBeLessThan(before);
  expect(await timeOf(page)).toBe(300);
});

test("a step leads back to the playhead, and playing stays with whoever looks elsewhere", { tag: "@full" }, async ({ page }) => {
  await zoomed(page);
  await shown(page).press("End");
  await expect(back(page)).toBeVisible();
  await press(page, "Step");
  await expect(back(page)).toHaveCount(0);
  await press(page, "Play");
  await shown(page).press("End");
  const time = await timeOf(page);
  await expect.poll(() => timeOf(page)).toBeGreaterThan(time);
  expect(await from(page)).toBeGreaterThan(59_000);
  await press(page, "Pause");
  await expect(back(page)).toBeVisible();
});

test("two fingers zoom and move, and leave the playhead where it was", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } });
  await open(page, `./${minute}&t=300`);
  await playhead(page).evaluate((head) => head.scrollIntoView({ block: "center" }));
  const head = await playhead(page).boundingBox();
  const y = Math.round(head.y + head.height * 0.6);
  const browser = await page.context().newCDPSession(page);
  const touch = (type, ...xs) => browser.send("Input.dispatchTouchEvent", {
    type, touchPoints: xs.map((x, id) => ({ x, y, id })),
  });
  await touch("touchStart", 200);
  await touch("touchStart", 200, 240);
  for (const [one, other] of [[180, 260], [120, 320], [80, 360]]) await touch("touchMove", one, other);
  await touch("touchEnd");
  await expect(shown(page)).toBeVisible();
  expect(await from(page)).toBeGreaterThan(10_000);
  await expect(playhead(page)).toHaveAttribute("aria-valuenow", "300");
  await expect(transport(page)).toBeVisible();
});
