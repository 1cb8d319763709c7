// What is seen answers: why it is so, one click away, and what a change has come to.

import { expect, test } from "../../support/page.mjs";
import { expectTrace, inspector, node, open, tab, traceAfter, traceOf } from "../../support/steps.mjs";

const asked = (page, name) => page.getByRole("dialog", { name, exact: true });

for (const [what, address, name, role, why] of [
  ["holds the lock", "majority-lock/two-clients&t=60", "Client A", "holder · lease 1", "L2, L3 and L5 voted yes (3 of 5 votes, 3 needed)."],
  ["knows what is chosen", "paxos/two-proposers&t=71", "S5", "has learned · ballot 2.S5", "S2, S3 and S5 voted yes (3 of 5 votes, 3 needed)."],
  ["has committed", "two-phase-commit/both-or-neither&t=55", "Coordinator", "committed · transaction 1.S2", "Coordinator commits transaction 1.S2 and announces the decision, because all participants have voted yes."],
  ["leads", "raft/leader-crash&t=190", "S1", "leader · term 1", "with 5 votes (5 needed). S1 (3) and S2 (2) voted yes."],
]) {
  test(`one click on a node says why it ${what}, and whose yes it took`, { tag: "@full" }, async ({ page }) => {
    await open(page, `./#scenario=${address}`);
    await node(page, name).click();
    await expect(asked(page, name)).toContainText(role);
    await expect(asked(page, name)).toContainText(why);
  });
}

test("a refusal says why, where it is seen", async ({ page }) => {
  await open(page, "./#scenario=raft/split-vote&t=214");
  await page.getByRole("button", { name: /^Message from S1 to S2: no/ }).click();
  await expect(asked(page, "VoteRefused")).toContainText(/S1 rejects S2's vote request because it has already voted for (S\d|itself) in term 1\./);
});

test("a committed entry says who made it so, by mouse and by keyboard", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=raft/leader-crash&t=900");
  await tab(page, "Logs").click();
  const why = inspector(page).getByRole("status").filter({ hasText: "voted yes" });
  await inspector(page).getByRole("button", { name: /^.*S1.* 3.*committed/ }).first().click();
  await expect(why).toContainText(/^At \d+ ms: S1 commits up to index \d+/);
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await expect(why).toContainText(/^At \d+ ms: S2 learns from S1 that entries up to index \d+ are committed\. At \d+ ms: S1 commits/);
});

test("votes are changed while a node's menu is open, and its answer is that of the new run", { tag: "@full" }, async ({ page }) => {
  const before = await open(page, "./#scenario=raft/leader-crash&t=190");
  await node(page, "S1").click();
  await node(page, "S1").press("+");
  await traceAfter(page, before);
  await expect(asked(page, "S1")).toContainText("S1 (4)");
  await node(page, "S1").press("-");
  await expectTrace(page, before);
});

test("a change is answered in the protocol's own words", { tag: "@full" }, async ({ page }) => {
  const before = await open(page, "./#scenario=two-phase-commit/both-or-neither&t=100");
  await node(page, "Coordinator").click();
  await asked(page, "Coordinator").getByRole("button", { name: "Crash", exact: true }).click();
  await traceAfter(page, before);
  await expect(page.locator(".say h2")).toHaveText("The outage lasts 600 ms instead of 375 ms.");
  const reply = inspector(page).getByRole("status").filter({ hasText: "You added “Crash of Coordinator”." });
  await expect(page.locator(".time-bar").getByRole("group", { name: "Yours" }).getByRole("img", { name: /no coordinator/ })).toBeVisible();
  await expect(reply).not.toContainText(/leader|led/);
});

test("on a first visit, the picture answers as soon as it can, within its box", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=raft/leader-crash&t=160");
  await traceOf(page);
  await node(page, "S1").click();
  await expect(asked(page, "S1")).toContainText("S1 times out waiting for a leader");
  const box = await asked(page, "S1").boundingBox();
  for (const button of await asked(page, "S1").getByRole("button").all()) {
    const { x, width } = await button.boundingBox();
    expect(x).toBeGreaterThanOrEqual(box.x);
    expect(x + width).toBeLessThanOrEqual(box.x + box.width);
  }
});

test.describe("in Chinese", () => {
  test.use({ locale: "zh-CN" });

  test("one click says why, and whose yes it took", { tag: "@full" }, async ({ page }) => {
    await open(page, "./#scenario=paxos/two-proposers&t=71");
    await node(page, "S5").click();
    await expect(asked(page, "S5")).toContainText("S2、S3 和 S5 赞成（计 3 票，总共 5 票，需要 3 票）。");
  });
});
