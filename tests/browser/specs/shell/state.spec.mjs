// A teacher stages a question by setting the starting state.

import { frameOf, test } from "../../support/article.mjs";
import { expect } from "../../support/page.mjs";
import { addressWith, kept, linkTo, node, openToChange, timeOf, tool, votesOf } from "../../support/steps.mjs";

const button = (page, name) => page.getByRole("button", { name, exact: true });
const cell = (page, name) => page.getByLabel(name, { exact: true });
const answers = (page) => page.getByRole("region", { name: "Answers" });
const text = (page) => page.locator("#state-text");
const DECREASING = JSON.stringify({ version: 1, protocol: "raft", logs: { S1: [1, 1, 3, 2, 2] } });

async function stage(page, protocol, state) {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`./#scenario=${protocol}/sandbox&live=1`);
  await tool(page, "Set the state");
  await expect(text(page)).toBeFocused();
  await page.keyboard.type(`${state}\n`);
}

test("logs are typed, and then changed by keyboard and pointer", { tag: "@full" }, async ({ page }) => {
  await stage(page, "raft", "5 6 7 / 5 8 / 5 8");
  await expect(answers(page)).toContainText("Only S2 and S3 can win");
  await cell(page, "S1, index 2").click();
  await page.keyboard.type(" 9");
  await expect(answers(page)).toContainText("Every server can win");
  await button(page, "Remove").click();
  await expect(text(page)).toHaveValue("5 6 / 5 8 / 5 8");
  await button(page, "Increase").click();
  await expect(cell(page, "S1, index 3")).toHaveValue("6");
  await text(page).fill("5 / 5 x");
  await page.keyboard.press("Enter");
  await expect(page.getByText("Row 2: “x” is not a whole number")).toBeVisible();
  await expect(cell(page, "S3, index 2")).toHaveValue("8");
});

test("a leader of term 4 cannot have committed its old entry, and the run starts with that leader", { tag: "@full" }, async ({ page }) => {
  await stage(page, "raft", "1 2 / 1 2 / 1 2 / 1 / 1 3");
  await cell(page, "S1, term").fill("4");
  await cell(page, "S1, leader").click();
  await cell(page, "S1, commit").fill("2");
  await expect(answers(page)).toContainText("Leader Completeness");
  await cell(page, "S1, commit").fill("1");
  await expect(answers(page)).toContainText("is not safe: S5 can win and overwrite it");
  await button(page, "Run from this state").click();
  await expect(page.locator(".say")).toContainText("S1 leads");
});

test("an impossible log survives a reload, and runs in Multi-Paxos", { tag: "@full" }, async ({ page }) => {
  await stage(page, "raft", "1 1 3 2 2");
  await expect(page).toHaveURL(/#s=/);
  await page.reload();
  await expect(cell(page, "S1, index 4")).toHaveAttribute("aria-invalid", "true");
  await expect(button(page, "Run from this state")).toBeDisabled();
  await page.getByLabel("Sandbox protocol").selectOption("Multi-Paxos");
  await expect(button(page, "Run from this state")).toBeEnabled();
  await expect(text(page)).toHaveValue(/^1 1 3 2 2/);
});

test("a server that is marked as down takes no part in the election", { tag: "@full" }, async ({ page }) => {
  await stage(page, "raft", "5 6 7 / 5 8 / 5 8 8");
  await expect(answers(page)).toContainText("Only S2 and S3 can win");
  await cell(page, "S3, down").check();
  await expect(answers(page)).toContainText("Only S2 can win");
  await addressWith(page, ({ faults }) => faults?.length === 1);
  await page.reload();
  await expect(cell(page, "S3, down")).toBeChecked();
});

test("a state that is too large to edit still opens with its answers", async ({ page }) => {
  const logs = Object.fromEntries(Array.from({ length: 7 }, (_, node) => [`S${node + 1}`, Array(200).fill(1)]));
  await page.goto(`./${linkTo({ version: 1, protocol: "raft", nodes: 7, logs })}&live=1`);
  await expect(answers(page)).toContainText("Every server can win");
  await expect(page.getByText("too large to edit cell by cell")).toBeVisible();
});

test("the last edit in any tab is stored, and playback in another tab leaves it alone", { tag: "@full" }, async ({ page, context }) => {
  const story = await context.newPage();
  await openToChange(story);
  await votesOf(story, "S2").press("ArrowRight");
  await expect.poll(async () => (await kept(story))?.weights?.[1]).toBe(2);
  await stage(page, "raft", "5 6 7 / 5 8 / 5 8");
  await expect.poll(async () => (await kept(page))?.logs?.S1).toEqual([5, 6, 7]);
  await story.getByRole("slider", { name: "Playhead" }).press("End");
  await expect(story).toHaveURL(new RegExp(`&t=${await timeOf(story)}`));
  expect((await kept(story)).logs.S1).toEqual([5, 6, 7]);
  await votesOf(story, "S2").press("ArrowRight");
  await expect.poll(async () => (await kept(story))?.weights?.[1]).toBe(3);
});

test("acceptors choose a value only in one ballot", { tag: "@full" }, async ({ page }) => {
  await stage(page, "paxos", "X@1 / Y@2 / X@3");
  await expect(answers(page)).toContainText("No value is chosen");
  await cell(page, "A1, in ballot").fill("3");
  await expect(answers(page)).toContainText("“X” is chosen");
});

test("a presentation hides the answers until the clicker reveals them", { tag: "@full" }, async ({ page }) => {
  await page.goto(`./#json=${encodeURIComponent(DECREASING)}&live=1&open=present`);
  await expect(answers(page)).toContainText("Does this state violate an invariant?");
  await expect(page.locator("[aria-invalid]")).toHaveCount(0);
  await page.keyboard.press("PageDown");
  await expect(answers(page)).toContainText("Terms never decrease");
  await cell(page, "S1, index 3").fill("2");
  await expect(answers(page)).toContainText("Does this state violate an invariant?");
  await page.keyboard.press("PageDown");
  await page.keyboard.press("PageDown");
  await expect(answers(page)).toHaveCount(0);
  await page.keyboard.press("PageUp");
  await expect(answers(page)).toContainText("Does this state violate an invariant?");
});

test("an embed shows a state that cannot be run", async ({ page, article }) => {
  await article(`<quorate-run load="now"><script type="application/json">${DECREASING}</script></quorate-run>`);
  await expect(answers(await frameOf(page))).toContainText("Terms never decrease");
});

test("the paste field grows without `field-sizing`", { tag: "@full" }, async ({ page }) => {
  await stage(page, "raft", "1");
  await page.addStyleTag({ content: "#state-text { field-sizing: fixed !important }" });
  const { height } = await text(page).boundingBox();
  await text(page).fill("S1: 1 1\nS2: 1\nS3: 1");
  await expect.poll(async () => (await text(page).boundingBox()).height).toBeGreaterThan(height + 20);
});

test("the answers follow a change of a weight or of the threshold", { tag: "@full" }, async ({ page }) => {
  await stage(page, "raft", "5 6 7 / 5 8 / 5 8");
  await cell(page, "S2, term").fill("8");
  await expect(answers(page)).toContainText("Only S2 and S3 can win");
  await button(page, "Add a vote to S1").dblclick();
  await expect(answers(page)).toContainText("Every server can win");
  for (let step = 0; step < 2; step += 1) await page.getByRole("slider", { name: "Quorum", exact: true }).press("ArrowRight");
  await expect(answers(page)).toContainText("Only S2 and S3 can win");
});

test("a leader that is marked as down is drawn as crashed", { tag: "@full" }, async ({ page }) => {
  await stage(page, "raft", "1 1 / 1 1 / 1");
  await cell(page, "S1, leader").click();
  await cell(page, "S1, down").check();
  await button(page, "Show the cluster").click();
  await expect(node(page, "S1")).toHaveAccessibleName(/crashed/);
  await expect(button(page, "Restart S1")).toBeVisible();
  await expect(button(page, "Crash S1")).toHaveCount(0);
});

test("a presentation continues in the editor, with the answers hidden", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=raft/in-both&open=present");
  await tool(page, "Set the state");
  await expect(answers(page)).toContainText("Does this state violate an invariant?");
  await expect(page.locator("html")).toHaveAttribute("data-open", "present");
});
