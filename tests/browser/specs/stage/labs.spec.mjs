import { check } from "../../support/axe.mjs";
import { expect, test } from "../../support/page.mjs";
import { kept, open, overflows, press, seek, setup, stage, timeOf, tool, traceOf } from "../../support/steps.mjs";

const beside = (page) => setup(page).getByRole("combobox", { name: /^(Side by side|并排)$/ });
const labs = (page) => stage(page).getByRole("region", { name: /^.+( diagram|的示意图)$/ });
const strips = (page) => page.getByRole("region", { name: /^(Requests over time|请求随时间的变化)$/ });
const dialog = (page) => page.getByRole("dialog");

test("a second protocol stands beside the first, by one clock, and goes again", async ({ page }) => {
  await open(page, "./#scenario=raft/partitioned-leader");
  await expect(labs(page)).toHaveCount(0);
  await beside(page).selectOption("Paxos");
  await expect(labs(page)).toHaveCount(2);
  await traceOf(page);
  await seek(page, 700);
  const strip = strips(page).getByRole("img", { name: /^Raft requests so far: \d+ answered, \d+ rejected/ });
  await expect(strip).toBeVisible();
  await expect(strips(page).getByRole("img", { name: /^Paxos requests so far:/ })).toBeVisible();
  await press(page, "Step");
  await expect.poll(() => timeOf(page)).toBeGreaterThanOrEqual(700);

  // The one that is looked at is the one of the panels.
  const paxos = labs(page).nth(1).getByRole("button", { name: "Paxos", exact: true });
  await paxos.click();
  await expect(paxos).toHaveAttribute("aria-pressed", "true");
  await expect(setup(page).getByRole("heading", { name: "Protocol: Paxos" })).toBeVisible();
  const before = await traceOf(page);

  // A reload and a link carry both.
  await expect.poll(async () => JSON.stringify((await kept(page))?.beside)).toContain("paxos");
  await open(page, "./");
  await expect(labs(page)).toHaveCount(2);
  await labs(page).nth(1).getByRole("button", { name: "Paxos", exact: true }).click();
  await expect(page.locator("[data-trace]")).toHaveAttribute("data-trace", before);
  await page.getByRole("button", { name: "Close the Paxos run" }).click();
  await expect(labs(page)).toHaveCount(0);
  await page.keyboard.press("Control+z");
  await expect(labs(page)).toHaveCount(2);
});

test("faults are those of both", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=raft/first-election&t=100");
  await beside(page).selectOption("Paxos");
  const nodes = (place) => labs(page).nth(place).getByRole("button", { name: /^S2,/ });
  await nodes(1).click();
  await dialog(page).getByRole("button", { name: "Crash" }).click();
  for (const place of [0, 1]) await expect(nodes(place)).toHaveAccessibleName(/^S2, down|crash/i);
});

test("protocols are compared, and one of them opens beside what is open", { tag: ["@full", "@heavy"] }, async ({ page }) => {
  await open(page, "./#scenario=raft/partitioned-leader");
  await tool(page, "Compare protocols");
  await dialog(page).getByRole("button", { name: "None" }).click();
  for (const name of ["Raft", "Paxos"]) await dialog(page).getByRole("switch", { name, exact: true }).check();
  await dialog(page).getByRole("button", { name: "Compare", exact: true }).click();
  await expect(dialog(page)).toContainText("2 protocols compared");
  const rows = dialog(page).getByRole("row");
  await expect(rows).toHaveCount(3);
  await expect(rows.nth(1)).toContainText("none");
  await expect(rows.nth(0)).toContainText("Outage time");
  await expect(rows.nth(1), "the range with other seeds").toContainText(/s \([\d.]+–[\d.]+ m?s\)/);
  await check(page, "the comparison", "dialog");
  await rows.nth(2).getByRole("button", { name: /^Show Paxos side by side/ }).click();
  await expect(dialog(page)).toHaveCount(0);
  await expect(labs(page)).toHaveCount(2);
});

for (const [colorScheme, locale, width, height] of [["light", "en-GB", 1024, 768], ["dark", "zh-CN", 390, 844]]) {
  test(`two labs fit ${width} × ${height}`, { tag: "@full" }, async ({ visitor }) => {
    const page = await visitor({ colorScheme, locale, viewport: { width, height } });
    await open(page, "./#scenario=raft/cap&t=1200");
    await expect(labs(page)).toHaveCount(2);
    await expect(strips(page).getByRole("img")).toHaveCount(2);
    expect(await overflows(page)).toEqual([]);
    await check(page, "two labs", ".page-stage");
  });
}
