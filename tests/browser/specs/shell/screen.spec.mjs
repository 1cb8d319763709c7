// One screen: the details open around the same picture, and few controls are in view.

import { expect, test } from "../../support/page.mjs";
import { linkTo, openToChange, tab, timeOf, traceAfter, traceOf } from "../../support/steps.mjs";

const details = (page) => page.getByRole("button", { name: "Details" });

/** The names of the controls in view. The picture, its tabs, the bar with its buttons, the timeline with its buttons, the strip, the time bar and the edits count as one each. */
function controls(page) {
  return page.evaluate(() => {
    const all = document.querySelectorAll("button, a[href], input, select, textarea, summary, [role=button], [role=slider]");
    const isInView = (control) => {
      const { left, top, width, height } = control.getBoundingClientRect();
      return control.checkVisibility() && control.contains(document.elementFromPoint(left + width / 2, top + height / 2));
    };
    const apart = [...all].filter((control) => !control.closest(".pic-field, .sq-view, .pic-views > * + *, .votes-bar, .votes-steps, .glance, .live-transport, .timeline-tools, .what-if, .strip, .edits > li + li, .time-parts"));
    const parts = [".page-stage", ".votes", ".page-time", ".what-if :is(button, .strip)"].filter((part) => document.querySelector(part)?.checkVisibility());
    return [...parts, ...apart.filter(isInView).map((control) => control.ariaLabel ?? control.textContent)];
  });
}

async function expectFewControls(page) {
  const told = await controls(page);
  expect(told.length, told.join(" | ")).toBeLessThanOrEqual(14);
  await details(page).click();
  await expect(tab(page, "Why")).toBeVisible();
  const open = await controls(page);
  expect(open.length, open.join(" | ")).toBeLessThanOrEqual(50);
}

for (const moment of ["raft/in-both", "raft/in-both&t=520", "raft/in-both&goal=9", "multi-paxos/new-leader&t=180", "tendermint/stakes&t=150", "average/five-numbers&t=100"]) {
  test(`at most 14 controls are in view, and 50 with the details: ${moment}`, async ({ page }) => {
    await page.goto(`./#scenario=${moment}`);
    await traceOf(page);
    await expectFewControls(page);
  });
}

test("the same limits hold after edits", { tag: "@full" }, async ({ page }) => {
  await openToChange(page);
  for (const name of ["S1", "S2"]) await page.getByRole("slider", { name: `${name}’s votes` }).press("ArrowRight");
  await expect(page.getByRole("button", { name: /^Revert: /, includeHidden: true })).toHaveCount(2);
  await expectFewControls(page);
});

test("the details keep the moment and the sentence, draw the logs once, and are in the link", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=raft/in-both&t=520");
  await traceOf(page);
  const sentence = await page.getByRole("heading", { level: 2 }).innerText();
  await details(page).click();
  await expect(page.locator(".say h2")).toHaveText(sentence);
  expect(await timeOf(page)).toBe(520);
  const [drawn, listed] = [page.locator(".sc-log"), page.getByRole("button", { name: /^S1, index 1/ })];
  await expect(drawn).toHaveCount(5);
  await expect(listed).toHaveCount(0);
  await tab(page, "Logs").click();
  await expect(listed).toHaveCount(1);
  await expect(drawn).toHaveCount(0);
  for (const link of [/&open=workbench$/, /in-both$/]) {
    await page.getByRole("button", { name: "Share" }).click();
    await expect(page.getByRole("textbox", { name: "Link" })).toHaveValue(link);
    await page.keyboard.press("Escape");
    await details(page).click();
  }
});

test("where weights do not decide, the setting that does stands with the votes", { tag: "@full" }, async ({ page }) => {
  const before = await openToChange(page, "./#scenario=primary-backup/split-brain");
  await page.getByRole("region", { name: "Settings" }).getByRole("switch", { name: "Wait for backups" }).check();
  const waiting = await traceAfter(page, before);
  await page.goto(`./${linkTo({ version: 1, protocol: "abd", nodes: 9, quorums: { grid: { rows: 3, columns: 3 } } })}&open=watch`);
  await traceAfter(page, waiting);
  await page.getByRole("region", { name: "Quorums" }).getByRole("combobox").selectOption({ index: 0 });
  await expect(page.getByRole("slider", { name: /’s votes$/ })).toHaveCount(9);
});

test("the first story moves, unless motion is reduced", { tag: "@full" }, async ({ visitor }) => {
  for (const [reducedMotion, moves] of [["no-preference", true], ["reduce", false]]) {
    const page = await visitor({ reducedMotion });
    await page.goto("./#scenario=raft/in-both");
    await expect(page.locator("[data-trace] .node-name")).toHaveCount(5);
    expect(await page.evaluate(() => document.getAnimations().length > 0)).toBe(moves);
  }
});

test("the right answer of a gallery's question may be shown first, and its key gives it", async ({ page }) => {
  await page.goto("./#scenario=multi-paxos/new-leader&t=180");
  await expect(page.locator("#picks button").first()).toHaveText("It gets an empty command");
  await page.keyboard.press("1");
  await expect(page.getByText(/Correct\./)).toBeVisible();
});
