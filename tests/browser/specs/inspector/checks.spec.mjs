import { expect, test } from "../../support/page.mjs";
import { inspector, linkTo, open, press, seek, switchLanguage, tab, timeOf, timelineTool } from "../../support/steps.mjs";

/** The card of a property. */
const property = (page, name) => inspector(page).getByRole("listitem").filter({ has: page.getByText(name, { exact: true }) });

/** A flag or sign above the timeline. */
const flag = (page, name) => page.getByRole("button", { name });

test("a broken property says when, why and whom it concerns, and can be gone to", { tag: "@smoke" }, async ({ page }) => {
  await open(page, "./#scenario=raft/two-leaders");
  await tab(page, "Checks").click();
  const safety = property(page, "Election Safety");
  await expect(safety).toContainText(/holds now; will be violated at [\d.\s]+ ms/);
  await safety.getByRole("button", { name: "Go to the violation" }).click();
  await expect(safety).toContainText(/violated since [\d.\s]+ ms/);
  await expect(safety).toContainText(/S[12] and S[12] were both elected in term 1/);
  await expect(safety).toContainText("Two quorums that do not overlap");
  await expect(safety).toHaveClass(/chosen/);
  await expect(page.locator(".node.accused")).toHaveCount(2);
  await expect(page.locator(".node.accused").first()).toHaveAttribute("data-node", "S1");
  const at = await timeOf(page);
  await seek(page, 100);
  await expect(safety).toContainText("holds now");
  await page.keyboard.press("Escape");
  await flag(page, /^Election Safety is violated here/).focus();
  await page.keyboard.press("Enter");
  await expect.poll(() => timeOf(page)).toBe(at);
});

test("what is stuck has a sign of its own, says what lacks, and is a stop of n and p", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=vote/blocked");
  await tab(page, "Checks").click();
  const doubt = property(page, "Voters learn the outcome");
  await expect(doubt).toContainText(/pending; gets stuck at [\d.\s]+ ms/);
  await expect(doubt).toContainText(/voted on motion 1\.S1 at \d+ ms and still does not know the outcome: S1 is down\./);
  await doubt.getByRole("button", { name: "Go to the missed deadline" }).click();
  await expect(doubt).toContainText(/stuck since [\d.\s]+ ms/);
  const at = await timeOf(page);
  await expect(page.locator(".node.shown")).not.toHaveCount(0);

  const sign = flag(page, /^Voters learn the outcome misses its deadline here/);
  await expect(sign).toHaveClass(/stuck/);
  await press(page, "Start again");
  const seen = [];
  for (let stops = 0; stops < 40 && !seen.includes(at); stops += 1) {
    await timelineTool(page, "Next notable event");
    seen.push(await timeOf(page));
  }
  expect(seen).toContain(at);
});

test("points that the run reaches are told of and gone to", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=raft/leader-crash");
  await tab(page, "Checks").click();
  const changed = property(page, "The leader changes");
  await expect(changed).toContainText(/will be reached at [\d.\s]+ ms/);
  await changed.getByRole("button", { name: /^The leader changes: go to/ }).click();
  await expect(changed).toContainText(/reached at [\d.\s]+ ms/);
  await expect(changed).not.toContainText("will be reached");
  await expect.poll(() => timeOf(page)).toBeGreaterThan(1010);
  const answers = property(page, "Timely replies");
  await expect(answers).not.toContainText("stuck");
});

test("the checks are told in Chinese too", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=vote/blocked");
  await switchLanguage(page);
  await page.getByRole("tab", { name: "检查", exact: true }).click();
  await expect(property(page, "投票者得知结果")).toContainText(/将于 [\d.\s]+ ms 判为停滞/);
});

test("a node that is cut off is behind, and all checks hold", async ({ page }) => {
  await open(page, `./${linkTo({ version: 1, protocol: "raft", duration: 6000, faults: [{ partition: [["S5"]], from: 1000 }] })}`);
  await page.getByRole("button", { name: /hold.*; 1 node lagging$/ }).click();
  await expect(inspector(page)).toContainText(/S5 lagging at [\d.\s]+ ms/);
});

test("a run that ends without a quorum is stuck in the badge and in the checks, though no deadline has passed", { tag: "@full" }, async ({ page }) => {
  const faults = ["S1", "S2"].map((crash) => ({ crash, from: 1000 }));
  await open(page, `./${linkTo({ version: 1, protocol: "raft", nodes: 3, duration: 1600, faults })}`);
  await page.getByRole("button", { name: "Cluster is stuck at the end" }).click();
  await expect.poll(() => timeOf(page)).toBe(1600);
  await expect(inspector(page)).toContainText("The cluster is stuck. Even if the run continued");
});
