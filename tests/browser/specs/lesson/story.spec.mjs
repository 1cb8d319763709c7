// What a story and its goals tell the reader is true, and comes at its time.

import { drop } from "../../support/code.mjs";
import { expect, test } from "../../support/page.mjs";
import { addressWith, alert, button, changeThisRun, drag, linkTo, middleOf, node, playhead, settled, tool, traceOf, votesOf } from "../../support/steps.mjs";

const caption = (page) => page.locator(".say h2");

test("a fault's start stops at its end, without a message", async ({ page }) => {
  await page.goto("./#scenario=raft/in-both");
  await changeThisRun(page);
  const [x, y] = await middleOf(page.locator(".pic-fault.crash .fault-edge").first());
  await drag(page, [x, y], [x + 400, y]);
  await addressWith(page, ({ faults }) => faults?.[1].from >= 699 && faults[1].until === 700);
  await expect(alert(page)).toBeEmpty();
});

test("a goal that is missed by its deadline names the deadline", async ({ page }) => {
  await page.goto("./#scenario=raft/in-both&goal=9");
  await button(page, "Add a vote to S1").click();
  await expect(page.locator(".tools-reply")).toContainText(/Still needed: .+ within the first \d+ ms\./);
});

test("after a reload, the reader's own answer stays theirs, and a shown solution stays an example", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=raft/in-both&goal=9");
  await expect(votesOf(page, "S1")).toBeVisible();
  await button(page, "Add a vote to S1").dblclick();
  for (const heading of ["Goal reached!", "Example solution"]) {
    await expect(caption(page)).toHaveText(heading);
    await addressWith(page, ({ weights }) => weights?.[0] === 3 && page.url().includes("&own=") === (heading === "Goal reached!"));
    await page.reload();
    await expect(caption(page)).toHaveText(heading);
    await button(page, "Start over").click();
    await page.getByText("Hint", { exact: true }).click();
    await button(page, "Show a solution").click();
  }
});

test("a first caption is not shown before its time", async ({ page }) => {
  await page.goto(`./${linkTo({ version: 1, protocol: "raft", title: "Late", story: [{ when: { at: 1458 }, say: "Now it begins." }] })}`);
  await expect(caption(page)).toHaveText("Late");
  await page.keyboard.press("ArrowRight");
  await expect(caption(page)).toHaveText("Now it begins.");
  await expect(playhead(page)).toHaveAttribute("aria-valuenow", "1458");
});

test("the tool that opens the lesson editor says so", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=raft/in-both");
  await tool(page, "Write a lesson");
  await expect(page.getByRole("region", { name: "Lesson", exact: true })).toBeVisible();
});

test("nothing before the election of lesson 3's second run tells what becomes of the entries", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=raft/votes-without-log&open=present");
  await traceOf(page);
  const said = async () => `${await page.locator(".say").textContent()} ${await page.locator(".glance").ariaSnapshot()}`;
  while (!(await caption(page).textContent()).includes("election for term 2")) {
    await page.keyboard.press("PageDown");
    await settled(page);
    expect(await said()).not.toMatch(/lost|violat|S5 leads/i);
  }
});

test("a clicker steps wherever the focus is, and Enter returns from a detour", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=raft/first-election&open=present");
  await traceOf(page);
  const expectStep = async (key) => {
    const before = await page.locator(".say").textContent();
    await page.keyboard.press(key);
    await expect(page.locator(".say")).not.toHaveText(before);
  };
  for (let step = 0; step < 11; step += 1) await expectStep("PageDown");
  const prepared = await caption(page).textContent();
  await node(page, "S4").press("Enter");
  await expect(button(page, "Crash")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(caption(page)).toHaveText("S4 crashes.");
  for (const key of ["ArrowRight", "PageDown", "PageUp", "Enter"]) await expectStep(key);
  await expect(caption(page)).toHaveText(prepared);
  await expectStep("PageUp");
  await changeThisRun(page);
  await votesOf(page, "S1").click();
  for (const key of ["ArrowRight", "PageUp", "PageDown", "ArrowLeft"]) await expectStep(key);
  await expect(votesOf(page, "S1")).toHaveAttribute("aria-valuenow", "1");
});

test("a truncated link in a class list gets a plain sentence", async ({ page }) => {
  await page.goto("./#scenario=raft/in-both");
  await traceOf(page);
  await drop(page, "form.csv", "Name,Link\nAnn,https://example.org/#s=1.XY1NC8IwDIb\nBob,https://example.org/#scenario=raft/in-both\n");
  const grades = page.getByRole("dialog", { name: "Grades" });
  await expect(grades).toContainText(/Ann: the link is cut off or damaged/i);
  await expect(grades).not.toContainText("`");
});
