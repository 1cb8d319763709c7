import { readFile } from "node:fs/promises";
import { expect, test } from "../../support/page.mjs";
import { alert, expectTrace, faults, inspector, leaders, node, open, press, setup, stage, tab, timelineTool, tool, traceAfter, traceOf, weigh } from "../../support/steps.mjs";

const etcd = await readFile(new URL("../../../../examples/etcd/leader-killed.jsonl", import.meta.url), "utf8");

async function choose(page, text) {
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await page.getByLabel("Open a file…").setInputFiles({ name: "etcd.jsonl", mimeType: "text/plain", buffer: Buffer.from(text) });
}

test("a dropped recording of etcd plays, cannot be changed, and keeps the work before", async ({ page }) => {
  const first = await open(page, "./#scenario=raft/first-election");
  await weigh(page, "S5", 4);
  const work = await traceAfter(page, first);
  const dataTransfer = await page.evaluateHandle((text) => {
    const data = new DataTransfer();
    data.items.add(new File([text], "etcd.jsonl"));
    return data;
  }, etcd);
  await stage(page).dispatchEvent("drop", { dataTransfer });
  const recorded = await traceAfter(page, work);
  await expect(page).toHaveTitle("The leader is killed · Quorate");
  await expect(leaders(page)).toHaveAccessibleName(/^S1, leader, term 2/);

  await timelineTool(page, "Next notable event");
  await expect(node(page, "S1")).toHaveAccessibleName(/crashed/);
  await timelineTool(page, "Next notable event");
  await expect(stage(page)).toContainText("S3 is now candidate (term 3).");
  await press(page, "Step");
  await tab(page, "Messages").click();
  await expect(inspector(page).getByRole("button", { name: /^MsgVote.*S3.*S2/ })).toBeVisible();
  await tab(page, "Clients").click();
  await expect(inspector(page)).toContainText("Linearizable: holds");

  await expect(setup(page).getByRole("spinbutton")).toHaveCount(0);
  await page.getByRole("button", { name: "Tools" }).click();
  await expect(page.getByRole("button", { name: /^(Analyse runs|Lesson)/ })).toHaveText(["Analyse runs"]);
  await page.getByRole("button", { name: "Analyse runs" }).click();
  await expect(page.getByRole("dialog", { name: "Check a history" })).toBeVisible();
  await page.keyboard.press("Escape");
  await faults(page).press("Delete");
  await expect(alert(page)).toContainText("A recording cannot be changed.");
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await expect(page.getByRole("dialog")).toContainText("Recordings cannot be shared as links.");
  await page.keyboard.press("Escape");

  await page.getByRole("button", { name: "Close the recording" }).click();
  await expectTrace(page, work);
  await tool(page, "Redo");
  await expectTrace(page, recorded);
  await page.reload();
  await expectTrace(page, work);
});

test("a chosen recording is refused at its broken line, and a stale read in one is flagged", { tag: "@full" }, async ({ quorate: page }) => {
  const before = await traceOf(page);
  await choose(page, etcd.replace('"to":"S3"', '"to":"S4"'));
  await expect(alert(page)).toContainText("Failed to open. Line 5: `to` must be one of the `nodes` declared on the first line");
  expect(await traceOf(page)).toBe(before);

  // With the spaces, the file is larger than any scenario and is read in several pieces.
  const stale = etcd.replace('"f":"read","key":"x","value":"a"', '"f":"read","key":"x","value":null').replaceAll('"value":"b"', '"value":"a"');
  await choose(page, stale.replaceAll("\n", `${" ".repeat(1000)}\n`));
  await traceAfter(page, before);
  await tab(page, "Clients").click();
  await expect(inspector(page)).toContainText(/Client 2 read x and found no value \([^)]*\)\. No order of the operations explains/);
  await expect(inspector(page)).toContainText("Reads and writes of the value a are excluded");
});
