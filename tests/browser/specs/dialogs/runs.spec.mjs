// Many runs of a scenario are measured, and every result opens its run.

import { expect, test } from "../../support/page.mjs";
import { open, tool, traceAfter } from "../../support/steps.mjs";

const dialog = (page) => page.getByRole("dialog");

async function manyRuns(page) {
  await tool(page, "Parameter sweep");
}

test("a field is varied, the time is measured, and a result opens its run", { tag: "@full" }, async ({ page }) => {
  const before = await open(page, "./#scenario=raft/leader-crash");
  await manyRuns(page);
  await dialog(page).getByRole("combobox", { name: "Vary" }).selectOption("Election timeout");
  await expect(dialog(page).getByRole("combobox", { name: "and", exact: true }).locator("option:checked")).toHaveText("Initial leader");
  await dialog(page).getByRole("combobox", { name: "Measure" }).selectOption("time until there is a new leader");
  await dialog(page).getByRole("spinbutton", { name: "Runs per value" }).fill("20");
  await page.keyboard.press("Tab");
  await dialog(page).getByRole("button", { name: "Start" }).click();
  await expect(dialog(page)).toContainText("Runs: 80");
  const rows = dialog(page).getByRole("table").getByRole("row");
  await expect(rows).toHaveCount(5);
  await rows.nth(1).getByRole("button", { name: /^Open a run: .* ms$/ }).first().click();
  await expect(dialog(page)).toHaveCount(0);
  await traceAfter(page, before);
});

test("election timeouts are swept without JSON, and the longest outage opens its run", async ({ page }) => {
  const before = await open(page, "./#scenario=raft/leader-crash");
  await manyRuns(page);
  await dialog(page).getByRole("combobox", { name: "Vary" }).selectOption("Election timeout");
  await dialog(page).getByRole("textbox", { name: "Field and values" }).first().fill("150-300, 200ms-0.4s");
  await dialog(page).getByRole("combobox", { name: "Measure" }).selectOption("Needless elections");
  await dialog(page).getByRole("spinbutton", { name: "Runs per value" }).fill("20");
  await page.keyboard.press("Tab");
  await dialog(page).getByRole("button", { name: "Start" }).click();
  await expect(dialog(page)).toContainText("Runs: 40");
  await expect(dialog(page).getByRole("rowheader")).toHaveText(["S1", "150–300", "S1", "200–400"]);
  const cells = dialog(page).getByRole("row").nth(1).getByRole("cell");
  await expect(cells).toHaveText(["20 fine", "0", "0", "0", "0"]);
  await dialog(page).getByRole("combobox", { name: "Measure" }).selectOption("Longest outage");
  await cells.last().getByRole("button", { name: /^Open a run: \d{3} ms$/ }).click();
  await traceAfter(page, before);
});

test("what cannot be varied is said before anything is run", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=raft/leader-crash");
  await manyRuns(page);
  await dialog(page).getByRole("textbox", { name: "Field and values" }).fill("faults[9]=1,2");
  await dialog(page).getByRole("button", { name: "Start" }).click();
  await expect(dialog(page).getByRole("alert")).toContainText("`faults[9]` is missing");
});

test("a published experiment is run again, with its figures beside ours", { tag: "@full" }, async ({ page }) => {
  await open(page);
  await manyRuns(page);
  await dialog(page).getByText("Published experiments").click();
  await dialog(page).getByRole("button", { name: "Two-phase commit", exact: true }).click();
  await dialog(page).getByRole("button", { name: "Start" }).click();
  await expect(dialog(page).getByRole("table")).toContainText("messages 5 (5)");
});

test("bars show outcomes or a mean, and each opens its run", { tag: "@full" }, async ({ page }) => {
  const before = await open(page, "./#scenario=primary-backup/split-brain");
  await manyRuns(page);
  await dialog(page).getByRole("textbox", { name: "Field and values" }).fill("faults[0]=0,90000");
  await dialog(page).getByRole("spinbutton", { name: "Runs per value" }).fill("1");
  await page.keyboard.press("Tab");
  await dialog(page).getByRole("button", { name: "Start" }).click();
  const bars = dialog(page).getByRole("list", { name: "Bar chart" });
  await expect(bars.getByRole("listitem")).toHaveText([/1 lost a write/, /1 fine/]);
  await dialog(page).getByRole("combobox", { name: "Bar chart" }).selectOption("Lost, mean per run");
  await bars.getByRole("button", { name: /^Open a run: [1-9]\d*$/ }).click();
  await traceAfter(page, before);
});
