// The sandbox's picture holds still, and the first screen leads to the rest.

import { check } from "../../support/axe.mjs";
import { expect, test } from "../../support/page.mjs";
import { middleOf, node, press, settled, tool, votesOf } from "../../support/steps.mjs";
import { laterParts } from "../../support/weight.mjs";

/** The sandbox when it has a leader and some writes. */
const RUNNING = "./#live=1&t=1000";

const button = (page, name) => page.getByRole("button", { name, exact: true });
const round = (page) => page.locator(".pic-round");
const boxes = (all) => all.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));

// With reduced motion, the sandbox opens paused.
test.use({ viewport: { width: 1366, height: 660 }, reducedMotion: "reduce" });

/** Steps until something is shown. Unlike playing and pausing, this stops at the same event every time. */
async function stepUntil(page, thing) {
  const step = () => press(page, "Step").then(() => settled(page)).then(() => thing.count());
  await expect.poll(step, { intervals: [0] }).toBeGreaterThan(0);
}

async function addVote(page) {
  await page.goto(RUNNING);
  await button(page, "Add a vote to S1").click();
  await expect(votesOf(page, "S1")).toHaveAttribute("aria-valuenow", "2");
  await stepUntil(page, node(page, "S1").and(page.getByLabel("2 votes")));
}

test("the sandbox tells its round with a caption and halos, and has no bands", { tag: "@full" }, async ({ page }) => {
  const expectRound = async (caption, halos) => {
    await expect(round(page)).toContainText(caption);
    await expect(page.locator(".sc-counted rect")).toHaveCount(halos);
    await expect(page.locator(".sc-quorum, .sc-both")).toHaveCount(0);
    await expect(page.locator(".pic-field")).not.toContainText(/in both|earlier/);
  };
  await page.goto(RUNNING);
  await expectRound("“e” was committed: a quorum stored it (3 of 5 nodes).", 3);
  await node(page, "S2").click();
  await button(page, "Crash").click();
  await expectRound("No leader", 0);
  await stepUntil(page, round(page).getByText("has 2 of"));
  await expectRound("Election, term 2: S4 has 2 of the 3 votes that it needs.", 2);
});

test("nothing in the picture moves when the caption arrives", { tag: "@full" }, async ({ page }) => {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(laterParts(), (route) => released.then(() => route.continue()));
  await page.goto("./");
  await expect(page.locator("[data-trace] .node-name")).toHaveCount(5);
  await expect(round(page)).toBeEmpty();
  const parts = page.locator(".pic-bar, .pic-field, .node-body, .pic-round");
  const before = await boxes(parts);
  release();
  await expect(round(page)).not.toBeEmpty();
  expect(await boxes(parts)).toEqual(before);
});

for (const [width, height] of [[390, 844], [320, 568]]) {
  test(`unequal weights keep the logs at ${width} × ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await addVote(page);
    await expect(page.locator(".sc-log")).toHaveCount(5);
  });
}

test("the tour of another protocol than Raft ends in the sandbox, on a phone too", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 760 });
  await page.goto("./#scenario=paxos/sandbox&live=1");
  await button(page, "Tour").click();
  await expect(page).toHaveURL(/#scenario=paxos\/adopts/);
  const sentence = page.locator(".say h2");
  while (!(await page.getByText(/^Your turn: (\d) of \1$/).isVisible())) {
    const before = await sentence.innerText();
    await page.keyboard.press("PageDown");
    await expect(sentence).not.toHaveText(before, { useInnerText: true });
    await settled(page);
  }
  await page.getByText("Hint", { exact: true }).click();
  await button(page, "Show a solution").click();
  await button(page, "Try it in the sandbox").click();
  await expect(page).toHaveTitle(/^Paxos sandbox/);
  await expect(button(page, "Tour")).toBeVisible();
});

for (const [where, address, protocol] of [["a playing sandbox", "./", "Raft"], ["a story", "./#scenario=paxos/adopts", "Paxos"], ["Zab", "./#scenario=zab/sandbox&live=1", "Raft"]]) {
  test(`the state can be set from ${where}`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await page.goto(address);
    await tool(page, "Set the state");
    await expect(page.locator("#state-text")).toBeFocused();
    await expect(page).toHaveTitle(new RegExp(`^${protocol} `));
  });
}

test("the menu lists every protocol in a group", { tag: "@full" }, async ({ page }) => {
  await page.goto(RUNNING);
  const menu = page.getByRole("combobox", { name: "Sandbox protocol" });
  await expect(menu.locator("optgroup > option")).toHaveCount(23);
  await expect(menu.locator(":scope > option")).toHaveCount(0);
  await expect(menu.locator("optgroup", { hasText: "Zab" })).toHaveAttribute("label", "Replicated logs");
});

test("a node's menu starts with its actions, and covers no node", { tag: "@full" }, async ({ page }) => {
  await page.goto(RUNNING);
  await expect(round(page)).not.toBeEmpty();
  for (const name of ["S1", "S2", "S3", "S4", "S5"]) {
    await node(page, name).click();
    const menu = page.getByRole("dialog", { name });
    await expect(menu.locator("small + * > :first-child").first()).toHaveText("Crash");
    const [own] = await boxes(menu);
    const isCovered = (box) => box.left < own.right && own.left < box.right && box.top < own.bottom && own.top < box.bottom;
    expect((await boxes(page.locator(".node-body"))).filter(isCovered), name).toEqual([]);
    await page.keyboard.press("Escape");
    await expect(menu).toHaveCount(0);
  }
});

test("a travelling message opens its menu while playback is paused", { tag: "@full" }, async ({ page }) => {
  await page.goto(RUNNING);
  await expect(round(page)).not.toBeEmpty();
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await button(page, "Write").click();
  const message = page.getByRole("button", { name: /^Message from S2 to S\d/ }).first();
  await stepUntil(page, message);
  await page.mouse.click(...(await middleOf(message)));
  await expect(page.getByRole("dialog").getByRole("button", { name: "Drop" })).toBeVisible();
});

test("the version store's quorum is counted among a key's copies", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=version-store/sandbox&live=1");
  await expect(page.getByRole("region", { name: "Votes" })).toContainText("2 of a key’s 3");
});

test("the names of clients and weighted nodes contain their visible text", { tag: "@full" }, async ({ page }) => {
  const expectNames = async (view) => {
    await expect(node(page, "S1")).toHaveAccessibleName(/[23] votes/);
    await expect(page.locator(".pic-field").getByRole("button", { name: /^client/ }).first()).toBeVisible();
    await check(page, view, ".pic-field", ["label-content-name-mismatch"]);
  };
  await addVote(page);
  await expectNames("the sandbox");
  await page.goto("./?lang=en#scenario=raft/leader-crash&t=400");
  await expectNames("a story");
});
