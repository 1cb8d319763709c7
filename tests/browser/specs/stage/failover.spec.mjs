import { check } from "../../support/axe.mjs";
import { expect, test } from "../../support/page.mjs";
import { linkTo, node, openToChange, traceAfter, traceOf } from "../../support/steps.mjs";

const settings = (page) => page.getByRole("region", { name: "Settings" });

test("the deciding settings stand where the votes do, and say whether a write can be lost", { tag: "@full" }, async ({ page }) => {
  const first = await openToChange(page, "./#scenario=postgresql-patroni/fence");
  await expect(settings(page).getByRole("status")).toHaveText("An acknowledged write can be lost: commits do not wait for a standby.");
  await expect(page.getByRole("slider", { name: /’s votes$/ })).toHaveCount(0);
  await settings(page).getByRole("combobox", { name: "synchronous_mode" }).selectOption({ label: "on" });
  await traceAfter(page, first);
  await expect(settings(page).getByRole("status")).toHaveText(/^Acknowledged writes survive any crash or partition, unless you promote a node manually/);
  await check(page, "the settings of a failover");
});

test("a node's menu promotes it, pauses its agent and cuts its power", { tag: "@full" }, async ({ page }) => {
  const document = { version: 1, protocol: "postgresql-patroni", nodes: 3, start: 500, settings: { ttl: 300, loop_wait: 100, retry_timeout: 100 } };
  await page.goto(`./${linkTo(document)}`);
  let trace = await traceOf(page);
  for (const [name, action, isRare] of [["S2", "Promote", false], ["S1", "Pause agent", true], ["S1", "Power failure", true]]) {
    await node(page, name).click();
    const menu = page.getByRole("dialog", { name });
    if (isRare) await menu.getByText("More", { exact: true }).click();
    await menu.getByRole("button", { name: action, exact: true }).click();
    trace = await traceAfter(page, trace);
  }
  for (const manner of ["power failure", "agent paused"]) {
    await expect(page.locator(`[role="slider"][aria-valuetext*="(${manner})"]`).first()).toBeAttached();
  }
});

test("a node's menu stalls its disk and repairs it", async ({ page }) => {
  await page.goto(`./${linkTo({ version: 1, protocol: "raft", nodes: 3, start: 500 })}`);
  const first = await traceOf(page);
  const menu = page.getByRole("dialog", { name: "S2" });
  const bar = page.locator('[role="slider"][aria-valuetext*="Disk stall on S2"]');
  await node(page, "S2").click();
  await menu.getByText("More", { exact: true }).click();
  await menu.getByRole("button", { name: "Stall disk" }).click();
  await traceAfter(page, first);
  await expect(bar.first()).toBeAttached();
  await node(page, "S2").click();
  await expect(menu).toContainText("disk stalled");
  await menu.getByRole("button", { name: "Repair disk" }).click();
  await expect(bar).toHaveCount(0);
});
