// What the page says about a scenario that it has opened all the same.

import { expect, test } from "../../support/page.mjs";
import { alert, inspector, linkTo, open, tab, traceAfter, weigh } from "../../support/steps.mjs";

const run = (scenario) => `./${linkTo({ version: 1, protocol: "raft", ...scenario })}`;

test("a large run gets one notice, which does not come back with every change", { tag: "@full" }, async ({ page }) => {
  const before = await open(page, run({ duration: 15_000, clients: [{ every: 1 }] }));
  await expect(alert(page)).toContainText("This run has over 200,000 trace records");
  await expect(alert(page).locator(".toast")).toHaveCount(1);
  await tab(page, "Clients").click();
  await expect(inspector(page)).toContainText("Not available for large runs.");
  await alert(page).getByRole("button", { name: "Close" }).click();
  await weigh(page, "S1", 3);
  await traceAfter(page, before);
  await expect(alert(page)).toBeEmpty();
});

test("a lesson with a bad solution opens, with a notice that names the place", { tag: "@full" }, async ({ page }) => {
  const lesson = (solution) => run({ duration: 500, story: [{ say: "Look." }, { say: "Break it.", goal: [{ violated: "anything" }], solution }] });
  await open(page, lesson({ seed: "x" }));
  await expect(alert(page)).toContainText("This lesson contains an error: `story[1].solution.seed` must be");
  await open(page, lesson({ seed: 2 }));
  await expect(alert(page)).toContainText("`story[1].solution` does not reach the goal.");
});

test("an embed warns about unnamed nodes and a story that stops early", async ({ page }) => {
  const scenario = { version: 1, protocol: "raft", names: ["a"], duration: 50, story: [{ when: { at: 90 }, say: "Look." }] };
  await page.goto(`./?embed#json=${encodeURIComponent(JSON.stringify(scenario))}`);
  await expect(page.locator(".toast")).toContainText(["lists only 1 of its 5 nodes", "the run ends at 50 ms"]);
  await expect(page.getByRole("button", { name: /^Remove/ })).toHaveCount(0);
});

test("an ambiguous scenario offers its other reading in one press, which can be undone", async ({ page }) => {
  const typed = `// Three nodes?\n{"version": 1, "protocol": "raft", "names": ["a", "b", "c"], "duration": "500",}`;
  await open(page, `./#json=${encodeURIComponent(typed)}&open=workbench`);
  const nodes = page.locator(".pic-nodes .node");
  await expect(nodes).toHaveCount(5);
  await expect(alert(page)).toContainText("lists only 3 of its 5 nodes");
  await alert(page).getByRole("button", { name: "Remove S4 and S5" }).click();
  await expect(nodes).toHaveCount(3);
  await expect(page.locator(".toast")).toHaveCount(0);
  await page.keyboard.press("ControlOrMeta+z");
  await expect(nodes).toHaveCount(5);
});

test("ambiguities are asked one at a time, and stay through an edit", async ({ page }) => {
  const before = await open(page, `${run({ names: ["a", "b", "c"], title: "Amazon S3", duration: 500 })}&open=workbench`);
  const toast = page.locator(".toast");
  await expect(toast).toContainText(["lists only 3 of its 5 nodes"]);
  await expect(toast).toHaveCount(1);
  await toast.getByRole("button", { name: "Keep 5 nodes" }).click();
  await weigh(page, "a", 3);
  await traceAfter(page, before);
  await expect(toast).toContainText("“S3” in the text is read as the node “c”.");
  await toast.getByRole("button", { name: "Keep “S3”" }).click();
  await expect(toast).toHaveCount(0);
});

test("a lesson whose story does not come true opens, with a notice that names the step", async ({ page }) => {
  await open(page, run({ duration: 50, story: [{ say: "Look." }, { when: { rule: "BecomeLeader" }, say: "It leads." }] }));
  await expect(alert(page)).toContainText("This lesson contains an error: `story[1].when`");
});
