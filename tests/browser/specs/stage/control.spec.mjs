// The picture is the control, and has two more views.

import { expect, test } from "../../support/page.mjs";
import { expectTrace, linkTo, middleOf, node, traceAfter, traceOf, votesOf } from "../../support/steps.mjs";

const FIVE = { version: 1, protocol: "raft", nodes: 5, duration: 1500 };
const wall = (page) => page.getByRole("button", { name: /^Heal the partition/ });
const button = (page, name) => page.getByRole("button", { name, exact: true });

async function show(page, mode, document = FIVE) {
  await page.goto(`./${linkTo(document)}&t=600&open=${mode}`);
  return traceOf(page);
}

test("a lecturer splits the network with one swipe, and heals it with a tap", async ({ page }) => {
  const before = await show(page, "present");
  const [[left, y], [, top], [right]] = [await middleOf(node(page, "S5")), await middleOf(node(page, "S1")), await middleOf(node(page, "S2"))];
  // Between S1 and S2, and between S3 and S4.
  const [[x, bottom], [other]] = [await middleOf(node(page, "S3")), await middleOf(node(page, "S4"))];
  await page.mouse.move((left + 3 * right) / 4, (top + y) / 2);
  await page.mouse.down();
  await page.mouse.move((x + other) / 2, bottom, { steps: 4 });
  await page.mouse.up();
  await traceAfter(page, before);
  await expect(page.locator(".glance").getByRole("img", { name: /^Partition.*S2 and S3/ })).toBeVisible();
  await expect(page.locator(".sc-side")).toHaveCount(2);
  await wall(page).click();
  await expect(page.locator(".sc-side")).toHaveCount(0);
  await page.keyboard.press("Control+z");
  await expect(page.locator(".sc-side")).toHaveCount(2);
  await page.keyboard.press("l");
  await expectTrace(page, before);
});

test("by keyboard, a node is isolated and a link is cut one way", { tag: "@full" }, async ({ page }) => {
  const before = await show(page, "watch");
  await node(page, "S2").press("Enter");
  await button(page, "Isolate").press("Enter");
  await traceAfter(page, before);
  await expect(node(page, "S2")).toBeFocused();
  await wall(page).press("Enter");
  await expectTrace(page, before);
  await expect(page.locator(".pic-nodes :focus")).toHaveCount(1);
  await node(page, "S2").press("Enter");
  await button(page, "Link to S4").press("Enter");
  await button(page, "Cut S4 → S2").press("Enter");
  await expect(page.locator(".link.cut")).toHaveCount(1);
});

test("a client writes, and a node gets a name that stays text", { tag: "@full" }, async ({ page }) => {
  const before = await show(page, "workbench");
  await page.locator(".sc-client").first().click();
  await page.getByRole("dialog").getByRole("button", { name: "Write" }).click();
  const written = await traceAfter(page, before);
  await node(page, "S1").click();
  await page.getByRole("dialog").getByText("More", { exact: true }).click();
  const field = page.getByRole("dialog").getByRole("textbox", { name: "Name" });
  await field.fill("<b>x</b>");
  await field.press("Enter");
  await expect(page.getByRole("alert")).toHaveText(/^Please choose a name made of letters/);
  await field.fill("fra-1");
  await field.press("Enter");
  await expect(node(page, "fra-1")).toBeVisible();
  await expect(votesOf(page, "fra-1")).toBeVisible();
  await expectTrace(page, written);
});

test("a request is answered at once, and Escape closes a menu that the mouse has opened", { tag: "@full" }, async ({ page }) => {
  await show(page, "watch");
  await page.locator(".sc-client").first().click();
  await expect(page.getByRole("dialog")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await page.locator(".sc-client").first().click();
  await page.getByRole("dialog").getByRole("button", { name: "Write" }).click();
  await expect(page.locator(".say h2")).toHaveText("The number of completed requests goes from 15 to 16.");
});

test("on a phone, a story that was changed still fits the screen", { tag: "@full" }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("./#scenario=raft/in-both&t=250&open=watch");
  const before = await traceOf(page);
  await node(page, "S2").click();
  await button(page, "Isolate").click();
  await traceAfter(page, before);
  await button(page, "Play this run").click();
  await expect(button(page, "Next")).toBeInViewport({ ratio: 1 });
  await expect(node(page, "S2")).toBeInViewport({ ratio: 1 });
});

test("a request is a pin on the timeline, which is dragged, moved by keys and removed", { tag: "@full" }, async ({ page }) => {
  for (const mode of ["watch", "workbench"]) {
    const before = await show(page, mode);
    await page.locator(".sc-client").first().click();
    await page.getByRole("dialog").getByRole("button", { name: "Write" }).click();
    const written = await traceAfter(page, before);
    const pin = page.getByRole("slider", { name: /receives the request/ });
    await expect(pin).toHaveAttribute("aria-valuenow", "600");
    const [x, y] = await middleOf(pin.locator("path"));
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x + 90, y, { steps: 3 });
    await page.mouse.up();
    await traceAfter(page, written);
    await page.keyboard.press("Control+z");
    await expectTrace(page, written);
    await pin.press("ArrowLeft");
    await expect(pin).toHaveAttribute("aria-valuenow", "590");
    await pin.press("Delete");
    await expectTrace(page, before);
    await expect(page.locator(".glance-scrub:focus")).toHaveCount(1);
  }
});

test("no panel but the trace calls a named node by its id", { tag: "@full" }, async ({ page }) => {
  const faults = [{ crash: "S2", from: 100, until: 400 }, { partition: [["S1", "S4"]], from: 0 }];
  await show(page, "workbench", { ...FIVE, names: ["fra", "ams", "lon", "par", "osl"], thresholds: { elect: 2, commit: 2 }, faults });
  await node(page, "fra").click();
  for (const tab of await page.getByRole("tab").filter({ hasNotText: "Trace" }).all()) {
    await tab.click();
    await expect(tab).toHaveAttribute("aria-selected", "true");
    const spoken = await page.locator("body").ariaSnapshot();
    expect.soft(spoken.match(/.*\bS[1-5]\b.*/g), await tab.innerText()).toBeNull();
  }
});

test("the quorums are tried by tapping, and the sequence diagram has clocks", { tag: "@full" }, async ({ page }) => {
  const before = await show(page, "watch");
  await button(page, "Quorums").click();
  for (const name of ["S1", "S2", "S3"]) await node(page, name).click();
  await expect(page.locator(".pic-nodes")).toContainText("no quorum to");
  await expectTrace(page, before);
  await button(page, "Sequence").click();
  await page.getByRole("combobox", { name: "Logical clocks" }).selectOption("Vector clocks");
  await expect(page.getByRole("group", { name: /^Sequence diagram/ })).toContainText(/\d+[ ,]+\d+[ ,]+\d+[ ,]+\d+[ ,]+\d+/);
});
