import { installClock, runClockUntil } from "../../support/clock.mjs";
import { expect, test } from "../../support/page.mjs";
import { caption, inspector, leaders, linkTo, open, press } from "../../support/steps.mjs";

test("one press on Play, and a leader is elected and the page says why", async ({ page }) => {
  const text = "Five servers start as followers, with no leader.";
  await installClock(page);
  await open(page, `./${linkTo({ version: 1, protocol: "raft", seed: 7, duration: 1500, text })}`);
  await expect(leaders(page)).toHaveCount(0);
  const hint = caption(page);
  await expect(hint).toContainText("start as followers, with no leader");

  await press(page, "Play");
  await runClockUntil(page, async () => (await leaders(page).count()) > 0);
  await expect(leaders(page)).toHaveCount(1);
  await expect(hint).toContainText(/S\d/);
  const why = inspector(page).getByRole("region", { name: "Why this happened" });
  await expect(why).toContainText(/leader/);
  await expect(why).toContainText(/Raft §/);
});
