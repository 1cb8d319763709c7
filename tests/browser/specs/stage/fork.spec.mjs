// What is open is put beside itself, changed there, and compared.

import { expect, test } from "../../support/page.mjs";
import { addressWith, faults, open, setup, stage, timeOf, traceOf } from "../../support/steps.mjs";

test("a fork is changed alone, says when it parts, goes into the link, and is thrown away", { tag: "@full" }, async ({ page, visitor }) => {
  await open(page, "./#scenario=raft/leader-crash&t=900");
  await setup(page).getByRole("combobox", { name: "Side by side" }).selectOption("a fork of this run");
  await expect(stage(page)).toContainText("The two runs are identical.");
  const crash = faults(page).first();
  for (let step = 0; step < 12; step += 1) await crash.press("ArrowRight");
  const parting = stage(page).getByRole("button", { name: /010\.0 ms/ });
  await expect(parting).toBeVisible();
  await expect(stage(page)).toContainText("Raft: 2 writes reach a node but time out. Fork: “a” reaches a node but times out.");
  await parting.click();
  await expect.poll(() => timeOf(page)).toBe(1_010);
  await stage(page).getByRole("textbox", { name: "Fork name" }).fill("later");
  await page.keyboard.press("Tab");
  await expect(stage(page).getByRole("region", { name: "later diagram" })).toBeVisible();

  // The first run still crashes when it did.
  await stage(page).getByRole("button", { name: "Raft", exact: true }).click();
  await expect(crash).toHaveAttribute("aria-valuenow", "1010");
  const trace = await traceOf(page);
  const address = await addressWith(page, (document) => JSON.stringify(document).includes('"later"'));
  const other = await visitor();
  await other.goto(address);
  await expect(other.getByRole("region", { name: "later diagram" })).toBeVisible();
  expect(await traceOf(other)).toBe(trace);

  await stage(page).getByRole("button", { name: "Close the later run" }).click();
  await expect(stage(page).getByRole("textbox")).toHaveCount(0);
});

test("a name that is being typed survives playback", async ({ page }) => {
  await open(page, "./#scenario=raft/leader-crash&t=900");
  await setup(page).getByRole("combobox", { name: "Side by side" }).selectOption("a fork of this run");
  const name = stage(page).getByRole("textbox", { name: "Fork name" });
  await name.fill("later");
  // A real click would take the focus, and so submit the name.
  await page.getByRole("button", { name: /^Play/ }).first().dispatchEvent("click");
  await expect.poll(() => timeOf(page)).toBeGreaterThan(920);
  await expect(name).toHaveValue("later");
});

test("a node's menu never shows the explanation of the other run", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=raft/leader-crash&t=900");
  await setup(page).getByRole("combobox", { name: "Side by side" }).selectOption("a fork of this run");
  await stage(page).getByRole("region", { name: "Fork diagram" }).getByRole("button", { name: /^S1,/ }).click();
  const menu = page.getByRole("dialog", { name: "S1", exact: true });
  await expect(menu).toContainText("voted yes");
  const first = stage(page).getByRole("button", { name: "Raft", exact: true });
  await first.press("Enter");
  await expect(first).toHaveAttribute("aria-pressed", "true");
  await expect(menu).toContainText("leader");
  await expect(menu).not.toContainText("voted yes");
});
