// The results of an analysis belong to the scenario that produced them, and its form keeps its values.

import { expect, test } from "../../support/page.mjs";
import { button, open, tool } from "../../support/steps.mjs";

const dialog = (page) => page.getByRole("dialog");
const earlier = (page) => dialog(page).getByText(/^Earlier results, which are not about the open run/);

test("a counterexample is folded away once the quorums are made safe", { tag: "@heavy" }, async ({ page }) => {
  await open(page, "./#scenario=paxos/unsafe-thresholds");
  await tool(page, "Find a counterexample");
  await button(dialog(page), "Start").click();
  const found = dialog(page).getByText(/Found a counterexample/).last();
  await expect(found).toBeVisible();
  await expect(earlier(page)).toHaveCount(0);
  await page.keyboard.press("Escape");
  await button(page, "Unpin").click();
  await tool(page, "Find a counterexample");
  await expect(earlier(page)).toBeVisible();
  await expect(found).toBeHidden();
});

test("a comparison is folded away once another scenario is open", async ({ page }) => {
  await open(page, "./#scenario=raft/in-both");
  await tool(page, "Compare protocols");
  await button(dialog(page), "Compare").click();
  await expect(dialog(page).getByRole("table")).toBeVisible();
  await page.keyboard.press("Escape");
  await open(page, "./#scenario=paxos/duel");
  await tool(page, "Compare protocols");
  await expect(earlier(page)).toContainText("Why writes survive crashes");
  await expect(dialog(page).getByRole("table")).toHaveCount(0);
});

test("a sweep keeps its form, and counts the runs that needed no election apart", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=raft/leader-crash");
  await tool(page, "Parameter sweep");
  const [vary, and, measure] = ["Vary", "and", "Measure"].map((name) => dialog(page).getByRole("combobox", { name, exact: true }));
  await vary.selectOption("Election timeout");
  await and.selectOption("only the seed");
  await measure.selectOption("time until there is a new leader");
  await dialog(page).getByRole("spinbutton", { name: "Runs per value" }).fill("40");
  await page.keyboard.press("Tab");
  await button(dialog(page), "Start").click();
  await expect(dialog(page)).toContainText("Runs: 160");
  for (const tab of ["Check a history", "Parameter sweep"]) await button(dialog(page), tab).click();
  await expect(vary.locator("option:checked")).toHaveText("Election timeout");
  await expect(measure.locator("option:checked")).toHaveText("time until there is a new leader");
  await expect(dialog(page)).toContainText(/In \d+ of 160 runs, the leader kept working through the crash/);
  const medians = (await dialog(page).locator("tbody td:nth-last-child(2)").allTextContents()).map(parseFloat);
  expect(medians).toHaveLength(4);
  expect(medians.at(-1)).toBeGreaterThan(2 * medians[0]);
});
