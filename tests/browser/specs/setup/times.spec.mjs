// Times in Details are typed, and a what-if in the sandbox looks ahead.

import { expect, test } from "../../support/page.mjs";
import { expectTrace, open, setup, traceAfter } from "../../support/steps.mjs";

const field = (page, name) => setup(page).getByRole("textbox", { name, exact: true });

async function enter(box, text) {
  await box.fill(text);
  await box.press("Enter");
}

test("a time is typed with units or stepped, and a refused one stays with its limits", async ({ page }) => {
  const original = await open(page);
  const heartbeat = field(page, "Heartbeat");
  await enter(heartbeat, "2min");
  await expect(setup(page).getByRole("alert")).toHaveText("Enter a time from 1 ms to 10 s.");
  await heartbeat.blur();
  await expect(heartbeat).toHaveValue("2min");
  await heartbeat.press("Escape");
  await expect(heartbeat).toHaveValue("50 ms");
  await expectTrace(page, original);

  await enter(heartbeat, "０．１２秒");
  await expect(heartbeat).toHaveValue("120 ms");
  await traceAfter(page, original);
  await expect(page.getByRole("group", { name: "What if?" })).toBeVisible();
  await heartbeat.press("ArrowUp");
  await expect(heartbeat).toHaveValue("150 ms");
  await setup(page).getByRole("button", { name: "Decrease Heartbeat" }).click();
  await expect(heartbeat).toHaveValue("100 ms");
});

test("both ends of a range are typed in one go, even if the first passes the second", { tag: "@full" }, async ({ page }) => {
  await open(page);
  const [shortest, longest] = [field(page, "Election timeout: minimum"), field(page, "Election timeout: maximum")];
  await shortest.click();
  await page.keyboard.type("1s");
  await page.keyboard.press("Tab");
  await expect(longest).toHaveValue("2 s");
  await expect.poll(() => longest.evaluate((input) => input.selectionEnd - input.selectionStart)).toBe(3);
  await page.keyboard.type("3 s\n");
  await expect(shortest).toHaveValue("1 s");
  await expect(longest).toHaveValue("3 s");
});

test("typing survives playback, and a slow heartbeat is judged by its future", { tag: "@full" }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.goto("./");
  await expect(page.locator(".say")).toContainText("S2 leads, and writes succeed");
  await page.keyboard.press("2");
  await field(page, "Heartbeat").click();
  await page.keyboard.type("1.65 s\n", { delay: 200 });
  await expect(field(page, "Heartbeat")).toHaveValue("1.65 s");
  const changes = page.locator(".changes-table");
  await expect(changes).toContainText("including 8.25 s not yet played");
  await expect(changes).not.toContainText("The outcome is the same");
});

test("a link between sites is entered and drawn as a round trip", { tag: "@full" }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./");
  await page.locator("select", { hasText: "Three regions" }).selectOption("Three regions");
  await page.getByRole("button", { name: "Link East ↔ West, RTT 64 ms" }).press("Enter");
  const roundTrip = page.getByRole("textbox", { name: "Round trip (ping) to West" });
  await expect(roundTrip).toHaveValue("64 ms");
  await enter(roundTrip, "25");
  await expect(page.getByRole("button", { name: "Link East ↔ West, RTT 25 ms" })).toBeAttached();
});
