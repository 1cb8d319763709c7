// A node is made to lie from its menu, its twin is a node like any other, and stakes decide whether it can fork.

import { check } from "../../support/axe.mjs";
import { expect, test } from "../../support/page.mjs";
import { addressWith, expectTrace, linkTo, middleOf, node, open, stage, traceAfter, unfoldWeights, verdict, votesOf } from "../../support/steps.mjs";

async function choose(page, name, choice) {
  await node(page, name).click();
  const menu = page.locator(".pic-popover");
  if (choice !== "Crash") await menu.getByText("More", { exact: true }).click();
  await menu.getByRole("button", { name: choice, exact: true }).click();
}

test("a node gets a twin, which crashes alone and is kept in the address", async ({ page }) => {
  const honest = await open(page, `./${linkTo({ version: 1, protocol: "raft", nodes: 3 })}`);
  await choose(page, "S2", "Make Byzantine (add a twin)");
  const lying = await traceAfter(page, honest);
  await expect(page.locator(".pic-field .node.lies")).toHaveCount(2);
  await choose(page, "S2′", "Crash");
  const crashed = await traceAfter(page, lying);
  await expect(page.locator(".pic-field .node.crashed")).toContainText("S2′");

  const address = await addressWith(page, ({ faults }) => faults?.length === 1);
  expect(await open(page, address.replace("#", "?again#"))).toBe(crashed);
  await choose(page, "S2′", "Remove all twins");
  expect(await traceAfter(page, crashed)).toBe(honest);
});

test("a stake is dragged until it can fork, and a search opens the fork with its evidence", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=tendermint/stakes&open=workbench");
  await unfoldWeights(page);
  const thirds = verdict(page).filter({ hasText: "fork the log" });
  await expect(thirds).toContainText("Mallory cannot fork the log");
  const [x, y] = await middleOf(votesOf(page, "Mallory"));
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 60, y, { steps: 5 });
  await expect(thirds).toContainText("Mallory can fork the log");
  await page.mouse.up();
  await thirds.getByRole("button", { name: "Show the fork" }).click();
  await expect(page.getByRole("alert")).toContainText("This is a counterexample");
  await expect(stage(page).locator("svg").getByText("Evidence: Mallory signed both")).toBeVisible();
  await check(page, "a fork with its evidence");
});

test("a liar's message is changed on the stage, and taken back on the timeline", { tag: "@full" }, async ({ page }) => {
  const scenario = { version: 1, protocol: "pbft", nodes: 4, liars: [{ twin: "S1" }], network: { delay: 10 }, clients: [{ target: "S1" }] };
  const before = await open(page, `./${linkTo(scenario)}&t=6&open=workbench`);
  await page.getByRole("button", { name: /^Message from S1 to S3/ }).first().click();
  await page.getByRole("dialog").getByRole("button", { name: "Forge the value" }).click();
  await traceAfter(page, before);
  await page.getByRole("img", { name: "S1 → S3 PrePrepare #1 is altered to carry the value “X”" }).first().press("Delete");
  await expectTrace(page, before);
});
