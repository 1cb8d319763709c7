import { expect, test } from "../../support/page.mjs";
import { button, expectTrace, leaders, node, open, setup, tab, traceAfter, transport, weigh } from "../../support/steps.mjs";

const phone = { hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 }, deviceScaleFactor: 2 };

test("a tap on a node offers what can be done to it, and a crash works", async ({ visitor }) => {
  const page = await visitor(phone);
  const before = await open(page, "./#scenario=raft/leader-crash&t=600");
  await expect(leaders(page)).toHaveAccessibleName(/^S1/);
  await node(page, "S1").tap();
  const list = page.getByRole("dialog", { name: "S1" });
  await expect(list).toBeVisible();
  const box = await list.boundingBox();
  expect(box.x).toBeGreaterThanOrEqual(0);
  expect(box.x + box.width).toBeLessThanOrEqual(390);
  await list.getByRole("button", { name: "Crash" }).tap();
  await traceAfter(page, before);
  await expect(node(page, "S1")).toHaveAccessibleName(/^S1, crashed, term 1, 3 votes/);
  await expect(list).toHaveCount(0);

  await node(page, "S1").tap();
  await expect(list.getByRole("button", { name: "Restart" })).toBeVisible();
  await list.getByRole("button", { name: "Close" }).tap();
  await expect(list).toHaveCount(0);
});

test("a phone scrolls to every panel of the Details view, and keeps Undo in reach", { tag: "@smoke" }, async ({ visitor }) => {
  const page = await visitor(phone);
  const before = await open(page);
  await weigh(page, "S5", 7);
  await traceAfter(page, before);
  await tab(page, "Faults").tap();
  await expect(page.getByRole("heading", { name: "Fault schedule" })).toBeInViewport();
  await setup(page).getByRole("combobox").first().scrollIntoViewIfNeeded();
  await expect(button(page, "Undo")).toBeInViewport();
  await button(page, "Undo").tap();
  await expectTrace(page, before);
});

test("a finger plays and pauses", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor(phone);
  await open(page);
  await button(transport(page), "Play").tap();
  const pause = transport(page).getByRole("button", { name: "Pause", exact: true });
  await pause.tap();
  await expect(pause).toHaveCount(0);
});
