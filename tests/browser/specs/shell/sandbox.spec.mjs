// The sandbox, as a new visitor uses it.

import { expect, test } from "../../support/page.mjs";
import { middleOf, node, playhead, press, transport } from "../../support/steps.mjs";

const SCREENS = {
  laptop: { viewport: { width: 1366, height: 660 } },
  phone: { viewport: { width: 390, height: 760 }, hasTouch: true, isMobile: true },
};

const status = (page) => page.locator(".say").getByRole("status");
const button = (page, name) => page.getByRole("button", { name, exact: true });
const now = async (page) => Number(await playhead(page).getAttribute("aria-valuenow"));
const hurry = (page) => transport(page).getByRole("combobox").selectOption("4×");

async function crashLeader(page) {
  await expect(status(page)).toContainText("S2 leads");
  await node(page, "S2").click();
  await button(page, "Crash").click();
}

/** The visible words and numbers. A list shows only its selected option. */
function words() {
  const [walker, all] = [document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), []];
  while (walker.nextNode()) {
    const parent = walker.currentNode.parentElement;
    const isShown = parent.selected ?? (parent.checkVisibility({ visibilityProperty: true }) && !parent.closest(".unseen, title"));
    if (isShown) all.push(...walker.currentNode.data.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)));
  }
  return all;
}

for (const [screen, options] of Object.entries(SCREENS)) {
  test(`the leader stays down until it is restarted, on a ${screen}`, { tag: screen === "laptop" ? "@smoke" : [] }, async ({ visitor }) => {
    const page = await visitor({ ...options, reducedMotion: "no-preference" });
    await page.goto("./");
    await crashLeader(page);
    await expect(status(page)).toContainText("there is no working leader");
    await hurry(page);
    await expect(status(page)).toContainText(/S[1345] leads, and writes succeed\.\s*S2 is down/);
    await button(page, "Restart S2").click();
    await button(page, "Split the network").click();
    await expect(status(page)).toContainText("still believes that it leads");
    await button(page, "Heal the network").click();
    await page.getByRole("button", { name: /^Give S\d more votes/ }).click();
    await expect(page.locator(".changes-table")).toBeVisible();
    await button(page, "Continue").click();
    await expect(page.locator(".changes-table")).toHaveCount(0);
  });

  test(`two nodes carry on against three, in Raft and Multi-Paxos, on a ${screen}`, { tag: "@full" }, async ({ visitor }) => {
    const page = await visitor({ ...options, reducedMotion: "no-preference" });
    await page.goto("./");
    await expect(status(page)).toContainText("S2 leads");
    if (options.isMobile) await button(page, "Votes").click();
    await button(page, "Add a vote to S1").click();
    await button(page, "Add a vote to S1").click();
    await expect(status(page)).toHaveAttribute("aria-busy", "false");
    const [s1, s2, s3, s5] = await Promise.all(["S1", "S2", "S3", "S5"].map((name) => middleOf(node(page, name).locator(".node-body"))));
    await page.mouse.move((s1[0] + s5[0]) / 2, (s1[1] + s5[1]) / 2);
    await page.mouse.down();
    await page.mouse.move((s2[0] + s3[0]) / 2, (s2[1] + s3[1]) / 2, { steps: 4 });
    await page.mouse.up();
    await expect(status(page)).toContainText("2 nodes (S1 and S2) carry on against the other 3");
    await page.getByRole("combobox", { name: "Sandbox protocol" }).selectOption("Multi-Paxos");
    await expect(page).toHaveTitle(/^Multi-Paxos sandbox/);
    await expect(status(page)).toContainText("2 nodes (S1 and S2) carry on against the other 3");
  });
}

test("with reduced motion the first screen waits, has at most 80 words, and leads to the tour and back", async ({ visitor }) => {
  const page = await visitor({ ...SCREENS.laptop, reducedMotion: "reduce" });
  await page.goto("./");
  await expect(status(page)).toContainText("no leader yet");
  const shown = await page.evaluate(words);
  expect(shown.length, shown.join(" ")).toBeLessThanOrEqual(80);
  expect(await now(page)).toBe(0);
  await press(page, "Step");
  await expect.poll(() => now(page)).toBeGreaterThan(0);
  expect(await page.evaluate(() => [location.hash, localStorage.getItem("quorate.session")])).toEqual(["", null]);
  await button(page, "Take the tour").click();
  await expect(page).toHaveURL(/#scenario=raft\/in-both/);
  await page.goBack();
  await expect(button(page, "Take the tour")).toBeVisible();
});

test("a shared link opens at the same moment and carries on, and so does the next visit", async ({ visitor }) => {
  const page = await visitor({ reducedMotion: "no-preference" });
  await page.goto("./#live=1&t=5000");
  await crashLeader(page);
  await button(page, "Share").click();
  const link = await page.getByRole("dialog").getByRole("textbox").inputValue();
  const at = Math.floor(new URLSearchParams(new URL(link).hash).get("t"));
  expect(at).toBeGreaterThanOrEqual(5_000);
  const friend = await visitor({ reducedMotion: "reduce" });
  await friend.goto(link);
  await expect.poll(() => now(friend)).toBe(at);
  await press(friend, "Play");
  await expect.poll(() => now(friend)).toBeGreaterThan(at + 50);
  await expect(status(friend)).toContainText("S2 is down");
  await page.goto("./");
  await expect(status(page)).toContainText("S2 is down");
});

test("the header and the gallery's search open the sandbox of the current protocol", async ({ page }) => {
  await page.goto("./#scenario=paxos/adopts&open=workbench");
  await button(page, "Sandbox").click();
  await expect(page).toHaveURL(/#scenario=paxos\/sandbox&live=1$/);
  await button(page, "Scenarios").click();
  for (const [query, card] of [["", "Paxos"], ["blank", "Paxos"], ["zab sandbox", "Zab"]]) {
    await page.getByRole("searchbox").fill(query);
    await expect(page.locator(".gallery-card").first()).toContainText(new RegExp(`${card}.* sandbox`));
  }
  await page.locator(".gallery-card").first().click();
  await expect(page).toHaveURL(/#scenario=zab\/sandbox&live=1$/);
});

test("the header chooses the number of nodes and the protocol", { tag: "@smoke" }, async ({ page }) => {
  await page.goto("./");
  await page.getByRole("combobox", { name: "Number of nodes" }).selectOption({ label: "3 nodes" });
  await expect(node(page, "S4")).toHaveCount(0);
  await expect(node(page, "S3")).toBeVisible();
  await page.getByRole("combobox", { name: "Sandbox protocol" }).selectOption({ label: "Zab" });
  await expect(page).toHaveTitle(/Zab/);
  await expect(node(page, "S3")).toBeVisible();
  await expect(node(page, "S4")).toHaveCount(0);
});
