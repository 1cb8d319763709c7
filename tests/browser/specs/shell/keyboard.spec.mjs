import { expect, test } from "../../support/page.mjs";
import { caption, expectTrace, faults, inspector, node, open, playhead, settled, tab, timeOf, traceAfter, traceOf, transport } from "../../support/steps.mjs";

/** Presses Tab until an element has the focus. */
async function tabTo(page, element, key = "Tab") {
  const there = () => element.evaluate((element) => element === document.activeElement);
  for (let presses = 0; presses < 150; presses += 1) {
    if (await there()) return;
    await page.keyboard.press(key);
  }
  expect(await there(), "Tab leads there").toBe(true);
}

test("playing, stepping and jumping by keys", { tag: "@smoke" }, async ({ quorate: page }) => {
  await page.keyboard.press("Space");
  await expect(transport(page).getByRole("button", { name: "Pause", exact: true })).toBeVisible();
  await expect.poll(() => timeOf(page)).toBeGreaterThan(0);
  await page.keyboard.press("Space");
  await expect(transport(page).getByRole("button", { name: "Play", exact: true })).toBeVisible();

  await page.keyboard.press("Home");
  await expect(playhead(page)).toHaveAttribute("aria-valuenow", "0");
  await page.keyboard.press("n");
  await expect.poll(() => timeOf(page)).toBeGreaterThan(0);
  const notable = await caption(page).textContent();
  await page.keyboard.press("ArrowRight");
  await expect(caption(page)).not.toHaveText(notable);
  await page.keyboard.press("ArrowLeft");
  await expect(caption(page)).toHaveText(notable);
  await page.keyboard.press("End");
  await expect(playhead(page)).toHaveAttribute("aria-valuenow", "2400");
});

test("the first stop leads past the panels to the timeline", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=raft/leader-crash&open=workbench");
  await page.keyboard.press("Tab");
  await expect(page.getByRole("link", { name: "Skip to the timeline" })).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(transport(page).getByRole("button").first()).toBeFocused();
});

test("a node is crashed and brought back without a pointer", { tag: "@full" }, async ({ quorate: page }) => {
  const before = await traceOf(page);
  await tabTo(page, node(page, "S1"));
  await page.keyboard.press("ArrowRight");
  await expect(node(page, "S2")).toBeFocused();
  await page.keyboard.press("Enter");
  const list = page.getByRole("dialog", { name: "S2" });
  await expect(list.getByRole("button", { name: "Crash" })).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(list).toHaveCount(0);
  await expect(node(page, "S2")).toBeFocused();
  await expect(tab(page, "S2")).toHaveAttribute("aria-selected", "true");

  await page.keyboard.press("Enter");
  await page.keyboard.press("Enter");
  await traceAfter(page, before);
  await expect(node(page, "S2")).toHaveAccessibleName(/^S2, 2 votes, crashed/);
  await expect(node(page, "S2")).toBeFocused();
  await page.keyboard.press("Control+z");
  await expectTrace(page, before);
  await page.keyboard.press("c");
  await expect(node(page, "S2")).toHaveAccessibleName(/^S2, 2 votes, crashed/);
});

test("a fault is moved, resized, switched and removed by keys", { tag: "@full" }, async ({ quorate: page }) => {
  const before = await traceOf(page);
  const fault = faults(page);
  await tabTo(page, fault);
  // Both ends move by 20 ms, then the end moves back by 10. Only keys without a pause between them are undone as one,
  // so the page's clock stands still: a busy machine must not add a pause.
  await page.evaluate(() => {
    const now = performance.now();
    performance.now = () => now;
  });
  for (const key of ["ArrowLeft", "ArrowLeft", "Shift+ArrowRight"]) await page.keyboard.press(key);
  await page.evaluate(() => delete performance.now);
  await expect(fault).toHaveAttribute("aria-valuetext", "Crash of S1 from 990 to 1590 ms");
  await expect(fault).toBeFocused();
  const moved = await traceAfter(page, before);
  await page.keyboard.press("e");
  await expect(fault).toHaveAttribute("aria-valuetext", /disabled$/);
  const healthy = await traceAfter(page, moved);
  await page.keyboard.press("Delete");
  await expect(faults(page)).toHaveCount(0);
  await expectTrace(page, healthy);
  for (let changes = 3; changes > 0; changes -= 1) await page.keyboard.press("Control+z");
  await expectTrace(page, before);
});

test("a dialog holds the focus, Escape closes it, and the focus is back where it was", { tag: "@full" }, async ({ quorate: page }) => {
  const scenarios = page.getByRole("button", { name: "Scenarios" });
  await tabTo(page, scenarios);
  await page.keyboard.press("Enter");
  const dialog = page.getByRole("dialog", { name: "Scenarios" });
  await expect(dialog).toBeVisible();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Escape");
  await expect(dialog).toHaveCount(0);
  await expect(scenarios).toBeFocused();

  await page.keyboard.press("Enter");
  await expect(dialog).toBeVisible();
  for (let stops = 0; stops < 4; stops += 1) {
    await page.keyboard.press("Shift+Tab");
    const outside = await dialog.evaluate((box) => {
      const here = document.activeElement;
      return here !== document.body && !box.contains(here);
    });
    expect(outside, "the focus is behind the dialog").toBe(false);
  }
  await page.keyboard.press("Escape");
  await expect(dialog).toHaveCount(0);
  // Shift+Tab may have led to the browser's toolbar, where a test cannot follow. So ask only where the focus is within the page.
  await expect.poll(() => scenarios.evaluate((button) => button === document.activeElement)).toBe(true);

  await page.keyboard.press("?");
  await expect(page.getByRole("dialog", { name: "Keyboard shortcuts" })).toBeVisible();
});

test("the gallery opens in its search field, and logs nothing", async ({ quorate: page }) => {
  const logged = [];
  page.on("console", (message) => logged.push(message.text()));
  await page.getByRole("button", { name: "Scenarios" }).click();
  await expect(page.getByRole("dialog").getByRole("searchbox")).toBeFocused();
  await settled(page);
  expect(logged.filter((line) => !line.includes("blocked by Playwright"))).toEqual([]);
});

test("a dialog opens again before the browser has said that it is closed", async ({ quorate: page }) => {
  // On a busy machine, a key overtakes this event.
  await page.evaluate(() => addEventListener("close", (event) => event.stopPropagation(), true));
  const scenarios = page.getByRole("button", { name: "Scenarios" });
  await scenarios.focus();
  for (let round = 0; round < 2; round += 1) {
    await page.keyboard.press("Enter");
    await expect(page.getByRole("dialog", { name: "Scenarios" })).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(scenarios).toBeFocused();
  }
});

test("a scenario is opened from the gallery by keys", { tag: "@full" }, async ({ quorate: page }) => {
  const before = await traceOf(page);
  await tabTo(page, page.getByRole("button", { name: "Scenarios" }));
  await page.keyboard.press("Enter");
  await tabTo(page, page.getByRole("dialog").getByRole("button", { name: /^Break it/ }));
  await page.keyboard.press("Enter");
  await tabTo(page, page.getByRole("dialog").getByRole("button", { name: /^Half is not a majority/ }));
  await page.keyboard.press("Enter");
  await traceAfter(page, before);
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await expect(page).toHaveTitle(/^Half is not a majority/);
});

test("the gallery finds what is typed, and unfolds a protocol, by keys", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=raft/two-leaders");
  await page.getByRole("button", { name: "Scenarios" }).click();
  const dialog = page.getByRole("dialog");
  const search = dialog.getByRole("searchbox");
  await search.fill("election safety");
  await expect(dialog.getByRole("status")).toHaveText(/^\d+ found$/);
  await expect(dialog.getByRole("button", { name: /^Half is not a majority/ })).toHaveCount(1);
  await search.fill("");
  const zab = dialog.getByRole("button", { name: /^Zab .*scenarios$/ });
  await zab.focus();
  await page.keyboard.press("Enter");
  await expect(zab).toHaveAttribute("aria-expanded", "true");
  await page.keyboard.press("Tab");
  await expect(dialog.getByRole("button", { name: "Play Zab" })).toBeFocused();
  await page.keyboard.press("Tab");
  await expect(dialog.getByRole("button", { name: /^Zab sandbox/ })).toBeFocused();
  await page.keyboard.press("Tab");
  await expect(dialog.getByRole("button", { name: /^A leader crash with proposals/ }).last()).toBeFocused();
});

test("arrow keys go through the inspector's tabs", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=raft/leader-crash&t=1200");
  await tabTo(page, tab(page, "Why"));
  const names = ["Logs", "Node", "Messages", "Checks", "Clients", "Faults", "Trace", "Why"];
  for (const name of names) {
    await page.keyboard.press("ArrowRight");
    await expect(tab(page, name)).toBeFocused();
    await expect(inspector(page).getByRole("tabpanel", { name })).toBeVisible();
  }
});
