// A lesson is written in the page, by somebody who knows no JSON.

import { readFile } from "node:fs/promises";
import { expect, test } from "../../support/page.mjs";
import { addressWith, caption, changeThisRun, expectTrace, faults, gallery, inspector, linkTo, open, seek, stage, tab, timeOf, tool, traceAfter, traceOf, transport, unfoldWeights, weigh } from "../../support/steps.mjs";

const lesson = (page) => page.getByRole("region", { name: "Lesson", exact: true });
const steps = (page) => lesson(page).getByRole("region", { name: "Steps" }).getByRole("list").first().locator("> li");
const write = (page) => tool(page, "Write a lesson");
/** Adds a step. What is typed next goes into its text, which has the focus by then. */
const add = async (page, what) => {
  await lesson(page).getByRole("group", { name: /^Add at/ }).getByRole("button", { name: what }).click();
  await expect(lesson(page).locator(":is(textarea, input):focus")).toBeVisible();
};
const field = (page, name) => lesson(page).getByRole("textbox", { name, exact: true });
/** A run without a story: S4 comes to lead. */
const PLAIN = `./${linkTo({ version: 1, protocol: "raft", seed: 7, duration: 1500 })}`;

test("a changed copy does not bear its original's words until it is the original again", { tag: "@full" }, async ({ page }) => {
  const before = await open(page, "./#scenario=raft/leader-crash");
  const told = await caption(page).getByRole("paragraph").innerText();
  await weigh(page, "S5", 9);
  await traceAfter(page, before);
  await expect(page).toHaveTitle(/^Edited copy of “The leader crashes/);
  await expect(stage(page)).not.toContainText(told);
  await tab(page, "Checks").click();
  await expect(inspector(page).getByRole("region", { name: "Claims" })).toContainText("This scenario has no claims.");
  await page.keyboard.press("Control+z");
  await expectTrace(page, before);
  await expect(page).toHaveTitle(/^The leader crashes mid-replication ·/);
  await expect(inspector(page).getByRole("region", { name: "Claims" }).getByRole("listitem")).not.toHaveCount(0);
});

test("title, text and claims are written in the page, and a link carries them", { tag: "@full" }, async ({ page, visitor }) => {
  const trace = await open(page, "./#scenario=raft/leader-crash");
  await weigh(page, "S5", 9);
  const changed = await traceAfter(page, trace);
  await write(page);
  await lesson(page).getByRole("button", { name: "Start from scratch" }).click();
  await field(page, "Title").fill("Nine votes for S5");
  await lesson(page).getByText("Description").first().click();
  await field(page, "Description").fill("S5 decides alone.");
  await lesson(page).getByRole("heading", { name: "Claims" }).click();
  const claim = field(page, "Claim");
  const claims = lesson(page).locator(".claims").getByRole("listitem");
  for (const [typed, said] of [
    ["clean", "No property is ever violated.holds"],
    ['{"role": "leader", "at_most": 0}', /never.*fails: it happened/],
  ]) {
    await claim.fill(typed);
    await claim.press("Enter");
    await expect(claims.last()).toContainText(said);
  }
  await claim.fill('{"role": "queen"}');
  await claim.press("Enter");
  await expect(lesson(page).getByText("`claim.role` must be one of")).toBeVisible();
  await expect(claims).toHaveCount(2);
  await lesson(page).getByRole("button", { name: "Close" }).click();
  await expect(page).toHaveTitle(/^Nine votes for S5/);
  expect(await traceOf(page), "words change no run").toBe(changed);

  await addressWith(page, ({ title, claims }) => JSON.stringify(title ?? "").includes("Nine votes for S5") && claims?.length === 2);
  await tab(page, "Checks").click();
  await expect(inspector(page).getByRole("region", { name: "Claims" }).getByRole("listitem")).toHaveCount(2);
  await page.reload();
  await expect(page).toHaveTitle(/^Nine votes for S5/);
  const other = await visitor();
  expect(await open(other, page.url())).toBe(changed);
  await expect(other).toHaveTitle(/^Nine votes for S5/);
});

test("a saved lesson is opened, gets one more vote and is saved whole, with the step that no longer fits marked", { tag: "@full" }, async ({ page }) => {
  const mine = {
    version: 1, title: "My lesson", text: "Count the votes.", protocol: "raft", leader: "S1", duration: 900, network: { delay: 5 }, claims: ["clean"],
    story: [{ say: "Five equal nodes." }, { when: { role: "leader", node: "S1" }, say: "S1 has 3 of 5 votes.", show: ["S1"], heard: ["S2", "S3"] }],
  };
  const share = page.getByRole("dialog", { name: "Share" });
  const openShare = () => page.locator("header").getByRole("button", { name: "Share", exact: true }).click();
  const openFile = async (document) => {
    await openShare();
    await share.locator("input[type=file]").setInputFiles({ name: "lesson.json", mimeType: "application/json", buffer: Buffer.from(JSON.stringify(document)) });
  };
  const save = async () => {
    await openShare();
    await expect(share).toContainText("Step 2: This event never occurs");
    const download = page.waitForEvent("download");
    await share.getByRole("button", { name: "Save as a file" }).click();
    const text = await readFile(await (await download).path(), "utf8");
    await page.keyboard.press("Escape");
    return JSON.parse(text);
  };
  await page.goto("./#scenario=raft/leader-crash");
  await traceOf(page);
  await openFile(mine);
  await expect(page.getByRole("heading", { name: "Five equal nodes." })).toBeVisible();
  await changeThisRun(page);
  await page.getByRole("button", { name: "Add a vote to S5" }).click();
  await expect(page.getByRole("button", { name: "Back to the lesson" })).toBeVisible();
  await expect(page.getByText("Five equal nodes.")).toHaveCount(0);
  const saved = await save();
  expect(saved).toEqual({ ...mine, weights: [1, 1, 1, 1, 2], outdated: true });

  await addressWith(page, ({ story, weights }) => story?.length === 2 && weights?.[4] === 2);
  await page.reload();
  await expect(page.getByRole("button", { name: "Back to the lesson" })).toBeVisible();
  expect(await save()).toEqual(saved);

  await openFile(saved);
  const note = page.getByRole("heading", { name: "Before the run was changed: Five equal nodes." });
  await expect(note).toBeVisible();
  await write(page);
  await expect(steps(page).nth(1)).toContainText("This event never occurs");
  await lesson(page).getByRole("button", { name: "Mark as checked" }).click();
  await addressWith(page, ({ story, outdated }) => story?.length === 2 && !outdated);
});

test("a teacher writes a lesson beside the run, tries it and shares it", { tag: "@full" }, async ({ page, visitor }) => {
  const trace = await open(page, PLAIN);
  await write(page);
  await field(page, "Title").fill("Who leads?");

  // The timeline is in reach: a sentence is added where it stands.
  await add(page, "Caption");
  await expect(field(page, "Caption text")).toBeFocused();
  await page.keyboard.type("Five servers, and nobody leads.");
  await seek(page, 210);
  await add(page, "Caption");
  await expect(field(page, "Caption text")).toHaveValue(/^S4/);
  await page.keyboard.type("S4 has won.");
  await expect(steps(page).nth(1)).toContainText(/S4 has won\..*At \d+\.\d ms, when .*S4/);
  await expect(lesson(page).getByRole("status").filter({ hasText: "There is no new event at 210.0 ms, so this step is shown at" })).toBeVisible();

  await add(page, "Question");
  await page.keyboard.type("Can S1 lead, too?");
  await field(page, "Answer 1").fill("Yes");
  await field(page, "Answer 2").fill("Not in this term");
  await lesson(page).getByRole("radio", { name: "Answer 2 is correct" }).check();
  await field(page, "Explanation shown after answering").fill("One vote each, and S4 has most of them.");

  await add(page, "Goal");
  await page.keyboard.type("Let nobody lead.");
  const goal = steps(page).last();
  await goal.getByRole("combobox", { name: "Condition 1", exact: true }).selectOption({ label: "A node becomes “leader”: never." });
  await expect(goal.getByRole("combobox", { name: "Condition 1", exact: true })).toHaveValue("0");
  await expect(goal).toContainText("This goal has no working solution yet.");

  // The solution is what the teacher does to the cluster.
  await goal.getByRole("button", { name: "Record the solution" }).click();
  const recorder = page.getByRole("region", { name: "Recording a solution" });
  await expect(recorder.getByRole("button", { name: "Save as solution" })).toBeDisabled();
  await unfoldWeights(page);
  await page.getByRole("spinbutton", { name: "Weight of S1" }).fill("0");
  await page.keyboard.press("Enter");
  for (const name of ["S2", "S3"]) await weigh(page, name, 0);
  await expect(recorder).toContainText("Goal reached. Save this solution?");
  await recorder.getByRole("button", { name: "Save as solution" }).click();
  await expectTrace(page, trace);
  await expect(goal).not.toContainText("no working solution");
  await expect(goal.getByRole("checkbox", { name: "each node’s votes" })).toBeChecked();
  await expect(goal.getByRole("checkbox", { name: "each node’s votes" })).toBeDisabled();
  await goal.getByRole("checkbox", { name: "the faults" }).check();

  // All of it can be taken back, and made again.
  const undo = transport(page).getByRole("button", { name: "Undo" });
  await undo.click();
  await undo.click();
  await expect(goal).toContainText("no working solution");
  await tool(page, "Redo");
  await tool(page, "Redo");
  await expect(goal).not.toContainText("no working solution");

  await lesson(page).getByRole("combobox", { name: "Next lesson" }).selectOption({ label: "Raft: The leader crashes mid-replication" });
  await lesson(page).getByRole("button", { name: "Preview" }).click();
  await expect(page.getByRole("heading", { name: "Five servers, and nobody leads." })).toBeVisible();

  // Whoever gets the link is told the same, and asked.
  const pupil = await visitor();
  // The address follows a moment later.
  await expect(page).not.toHaveURL(/open=workbench/);
  await pupil.goto(page.url());
  await expect(pupil).toHaveTitle(/^Who leads\?/);
  await expect(pupil.getByRole("heading", { name: "Five servers, and nobody leads." })).toBeVisible();
  for (const said of ["S4 has won.", "Can S1 lead, too?"]) {
    await pupil.keyboard.press("PageDown");
    await expect(pupil.getByRole("heading", { name: said })).toBeVisible();
  }
  await pupil.getByRole("button", { name: "Not in this term" }).click();
  await expect(pupil.getByText("Correct.", { exact: true })).toBeVisible();
  await pupil.keyboard.press("PageDown");
  await expect(pupil.getByRole("heading", { name: "Let nobody lead." })).toBeVisible();
  for (const name of ["S1", "S2", "S3"]) await pupil.getByRole("button", { name: `Remove a vote from ${name}` }).click();
  await pupil.getByRole("button", { name: /^Next: The leader crashes/ }).click();
  await expect(pupil).toHaveTitle(/^The leader crashes/);
});

test("goals and claims offer each property by name", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=raft/hand-over");
  await write(page);
  await add(page, "Goal");
  await page.keyboard.type("Elect two leaders in one term.");
  const choose = (name, label) => lesson(page).getByRole("combobox", { name, exact: true }).selectOption({ label });
  await choose("Condition 1", "A property is violated: at least once.");
  await expect(lesson(page)).toContainText("This condition does not say which property must fail.");
  await choose("Condition 1", "“Election Safety” is violated: at least once.");
  await expect(lesson(page)).toContainText("“Election Safety” means that at most one leader is elected in a term.");
  await choose("Condition 2", "“Log Matching” is violated: never.");
  await addressWith(page, ({ story = [] }) => /"election-safety".*"log-matching"/.test(JSON.stringify(story)));
  await lesson(page).getByRole("heading", { name: "Claims" }).click();
  await choose("Choose a property", "“Validity” is violated: never.");
  await expect(field(page, "Claim")).toHaveValue(/"violated": ?"validity"/);
});

test("what a goal asks for is its author's choice; until then it is kept, and viewers are not told of it", { tag: "@full" }, async ({ page, visitor }) => {
  await open(page, PLAIN);
  await write(page);
  await add(page, "Caption");
  await page.keyboard.type("Nobody leads yet.");
  await add(page, "Goal");
  await page.keyboard.type("Have S1 lead.");
  const goal = steps(page).last();
  const condition = goal.getByRole("combobox", { name: "Condition 1", exact: true });
  await expect(condition).toHaveText(/^Choose a condition/);
  await expect(goal.getByRole("button", { name: "Record the solution" })).toBeDisabled();

  // It is said before the lesson is tried or shared, and leads to the field.
  const said = /Step 2: This goal has no condition yet/;
  await lesson(page).getByRole("button", { name: "Preview" }).click();
  await expect(lesson(page).getByRole("status").filter({ hasText: said })).toBeVisible();
  await lesson(page).getByRole("button", { name: "Go to step" }).click();
  await expect(condition).toBeFocused();
  await lesson(page).getByRole("button", { name: "Share", exact: true }).click();
  const share = page.getByRole("dialog", { name: "Share" });
  await expect(share).toContainText(said);
  const link = await share.getByRole("textbox", { name: "Link" }).inputValue();
  await share.getByRole("button", { name: "Go to step" }).click();
  await expect(condition).toBeFocused();

  const pupil = await visitor();
  await pupil.goto(link);
  await expect(pupil.getByRole("heading", { name: "Nobody leads yet." })).toBeVisible();
  await expect(pupil.getByRole("img", { name: "Step 1 of 1" })).toBeVisible();
  await addressWith(page, ({ story = [] }) => JSON.stringify(story).includes("Have S1 lead."));
  await page.reload();
  await tool(page, "Write a lesson");
  await steps(page).last().getByRole("button", { name: /Have S1 lead/ }).click();
  await expect(condition).toHaveText(/^Choose a condition/);

  // Chosen as a whole sentence, then changed number by number.
  await condition.selectOption({ label: "S1 becomes “leader”: at least once." });
  const number = async (name, value) => {
    await goal.getByRole("spinbutton", { name: `Condition 1: ${name}` }).fill(String(value));
    await page.keyboard.press("Enter");
  };
  await number("at least", 2);
  await number("from", 100);
  await number("to", 900);
  await expect(condition).toContainText("S1 becomes “leader”: at least 2 times between 100 and 900 ms.");
  await number("at most", 1);
  await expect(condition).toContainText("S1 becomes “leader”: at most once between 100 and 900 ms.");
  await expect(goal).toContainText("This goal is already reached without any changes.");
  await goal.getByRole("combobox", { name: "Condition 1: where" }).selectOption("S4");
  await expect(condition).toContainText("S4 becomes");
  await goal.getByRole("button", { name: "Remove condition 1" }).click();
  await expect(condition).toHaveText(/^Choose a condition/);
});

test("a step points at nodes, and can be told at another moment", { tag: "@full" }, async ({ page }) => {
  await open(page, PLAIN);
  await write(page);
  await add(page, "Caption");
  await page.keyboard.type("Nobody leads yet.");
  await seek(page, 170);
  await add(page, "Caption");
  await page.keyboard.type("Look at these two.");
  const step = steps(page).last();
  await expect(step).toContainText(/At \d+\.\d ms, when S4 times out waiting for a leader/);
  const told = await step.locator("small").first().innerText();
  const pointed = step.getByRole("group", { name: "Highlight" });
  for (const name of ["S2", "S4"]) await pointed.getByRole("button", { name }).click();
  await page.keyboard.press("Escape");
  await seek(page, 450);
  await step.getByRole("button", { name: "Move to 450.0 ms" }).click();
  await expect(step).not.toContainText(told);
  await expect(step.getByRole("button", { name: /Look at these two/ })).toBeFocused();
  await lesson(page).getByRole("button", { name: "Preview" }).click();
  await page.keyboard.press("PageDown");
  await expect(page.getByRole("heading", { name: "Look at these two." })).toBeVisible();
  await expect(page.locator(".node.shown")).toHaveCount(2);
});

test("who opens another scenario while recording finds their attempt again", { tag: "@full" }, async ({ page }) => {
  await open(page, PLAIN);
  await write(page);
  await add(page, "Goal");
  const goal = steps(page).last();
  await goal.getByRole("combobox", { name: "Condition 1", exact: true }).selectOption({ label: "A node becomes “leader”: never." });
  await goal.getByRole("button", { name: "Record the solution" }).click();
  const recorder = page.getByRole("region", { name: "Recording a solution" });
  const before = await traceOf(page);
  await weigh(page, "S4", 0);
  const tried = await traceAfter(page, before);
  await gallery(page, "Why writes survive crashes");
  await expect(recorder).toHaveCount(0);
  await expect(page.getByText("The solution you were recording has been kept.")).toBeVisible();
  await transport(page).getByRole("button", { name: "Undo" }).click();
  await expectTrace(page, tried);
  await expect(recorder).toBeVisible();
  await recorder.getByRole("button", { name: "Cancel" }).click();
  await expectTrace(page, before);
  await expect(steps(page)).toHaveCount(1);
});

test("who opened a lesson can begin one of their own", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=two-phase-commit/both-or-neither");
  await write(page);
  await expect(steps(page)).not.toHaveCount(0);
  const before = await steps(page).count();
  expect(before).toBeGreaterThan(4);
  await lesson(page).getByRole("button", { name: "Start from scratch" }).click();
  await expect(steps(page)).toHaveCount(0);
  await expect(field(page, "Title")).toHaveValue("");
  await transport(page).getByRole("button", { name: "Undo" }).click();
  await expect(steps(page)).toHaveCount(before);
});

test("on a phone, too, whoever keeps a solution is back at its goal", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor({ viewport: { width: 390, height: 800 }, hasTouch: true });
  await open(page, PLAIN);
  await write(page);
  await add(page, "Goal");
  const goal = steps(page).last();
  await goal.getByRole("combobox", { name: "Condition 1", exact: true }).selectOption({ label: "A node becomes “leader”: never." });
  await goal.getByRole("button", { name: "Record the solution" }).click();
  for (const name of ["S1", "S2", "S3"]) await weigh(page, name, 0);
  await page.getByRole("button", { name: "Save as solution" }).click();
  await expect(goal.getByRole("button", { name: "Record another solution" })).toBeFocused();
  await expect(goal).not.toContainText("no working solution");
});

test("a lesson is written with the keyboard alone", { tag: "@full" }, async ({ page }) => {
  await open(page, PLAIN);
  await page.keyboard.press("l");
  await expect(lesson(page).getByRole("heading", { name: "Lesson", exact: true })).toBeFocused();
  const tabTo = async (element) => {
    for (let presses = 0; presses < 40; presses += 1) {
      if (await element.evaluate((element) => element === document.activeElement)) return;
      await page.keyboard.press("Tab");
    }
    await expect(element).toBeFocused();
  };
  const button = (name) => lesson(page).getByRole("group", { name: /^Add at/ }).getByRole("button", { name });
  for (const said of ["One.", "Two."]) {
    await page.keyboard.press("Escape");
    await tabTo(button("Caption"));
    await page.keyboard.press("Enter");
    await expect(field(page, "Caption text")).toBeFocused();
    await page.keyboard.type(said);
    await expect(steps(page).last()).toContainText(said);
  }
  await page.keyboard.press("Alt+ArrowUp");
  await expect(steps(page).first()).toContainText("Two.");
  await expect(steps(page).first().getByRole("button", { name: /Two\./ })).toBeFocused();
  await page.keyboard.press("Alt+ArrowDown");
  await expect(steps(page).first()).toContainText("One.");

  // A step that was emptied says what it said.
  await tabTo(field(page, "Caption text"));
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.press("Delete");
  await expect(lesson(page).getByText("This field is empty, so the previous text is kept.")).toBeVisible();
  await tabTo(lesson(page).getByRole("button", { name: "Remove this step" }));
  await expect(steps(page).last()).toContainText("Two.");
  await page.keyboard.press("Enter");
  await expect(steps(page)).toHaveCount(1);
  await page.keyboard.press("Control+z");
  await expect(steps(page)).toHaveCount(2);
  await page.keyboard.press("l");
  await expect(lesson(page)).toHaveCount(0);
  await expect(page.locator("header").getByRole("button", { name: "Tools" })).toBeFocused();
});

test("each step leads to its moment, and says what is wrong with it", async ({ page }) => {
  await open(page, "./#scenario=raft/leader-crash");
  await write(page);
  const crash = steps(page).filter({ hasText: "Question:" });
  await crash.getByRole("button").first().click();
  await expect(crash.getByRole("button").first()).toHaveAttribute("aria-current", "step");
  expect(await timeOf(page), "just before the crash").toBeGreaterThan(900);

  // Without its crash the run has no such moment. The lesson stays, and says so.
  await faults(page).first().press("Delete");
  await expect(crash).toContainText("This event never occurs after the previous step, so the lesson ends here.");
  await expect(steps(page).last()).toContainText("Not shown, because an earlier step is never reached");
  await page.keyboard.press("Control+z");
  await expect(crash).toContainText("before");
  await expect(lesson(page)).not.toContainText(/never (happens|occurs|reached)/);
});
