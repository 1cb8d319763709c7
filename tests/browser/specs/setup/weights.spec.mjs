import { expect, test } from "../../support/page.mjs";
import { expectTrace, leaders, open, seek, traceAfter, unfoldWeights, verdict, weigh } from "../../support/steps.mjs";

test("a threshold flips the verdict and the run, and back", { tag: "@smoke" }, async ({ page }) => {
  const unsafe = await open(page, "./#scenario=raft/two-leaders");
  await unfoldWeights(page);
  const checks = page.getByRole("banner").getByRole("button", { name: /hold|violated/ });
  await expect(verdict(page)).toContainText(/\{S1, S3\} and \{S2, S4, S5\} are both “elect.*” quorums, but they do not overlap/);
  await expect(checks).toHaveAccessibleName(/^Election Safety: violated at /);
  await seek(page, 600);
  await expect(leaders(page)).toHaveCount(2);

  const slider = page.getByRole("slider", { name: "Quorum", exact: true });
  await slider.press("ArrowRight");
  await expect(verdict(page)).toContainText(/Any two “elect.*” quorums overlap/);
  await expect(verdict(page)).not.toContainText("not overlap");
  await traceAfter(page, unsafe);
  await expect(checks).toHaveAccessibleName("7 properties hold");
  await expect(leaders(page)).toHaveCount(0);

  await slider.press("ArrowLeft");
  await expectTrace(page, unsafe);
  await expect(verdict(page)).toContainText("not overlap");
});

test("under a pinned threshold a weight flips the verdict, which names two quorums apart, and the run", async ({ quorate: page }) => {
  const usual = await page.locator("[data-trace]").getAttribute("data-trace");
  await unfoldWeights(page);
  await page.getByRole("slider", { name: "Quorum: Elect" }).press("ArrowRight");
  const before = await traceAfter(page, usual);
  await expect(verdict(page)).not.toContainText("not overlap");
  await weigh(page, "S5", 9);
  await expect(verdict(page)).toContainText(/\{S1, S2\}.*\{S5\}|\{S5\}.*\{S1, S2\}/);
  await expect(verdict(page)).toContainText("not overlap");
  await traceAfter(page, before);
  await weigh(page, "S5", 1);
  await expectTrace(page, before);
});

test("where groups decide for themselves, a threshold says how much each needs", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=replicated-commit/coordinator-crash");
  await expect(page.locator(".votes-mark").first()).toContainText("2 of 3");
});
