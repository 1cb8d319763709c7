// The screen shows only what is needed, and its controls stay where they are.

import { expect, test } from "../../support/page.mjs";
import { button, changeThisRun, linkTo, middleOf, node, traceOf, votesOf } from "../../support/steps.mjs";

const STORY = "./#scenario=raft/in-both";
const SCREENS = {
  laptop: { viewport: { width: 1366, height: 660 } },
  phone: { viewport: { width: 390, height: 760 }, hasTouch: true, isMobile: true },
};

const outcomeBar = (page) => page.getByRole("group", { name: "What if?" });
const requests = (page) => page.getByRole("img", { name: /^Requests:/ });
const boxes = (all) => all.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));

for (const [screen, options] of Object.entries(SCREENS)) {
  for (const [what, address] of [["story", STORY], ["sandbox", "./"]]) {
    test(`pressing the same spot keeps adding votes: ${what} on a ${screen}`, { tag: what === "story" ? "@full" : [] }, async ({ visitor }) => {
      const page = await visitor(options);
      await page.goto(address);
      await expect(requests(page)).toBeAttached();
      if (what === "story") await changeThisRun(page);
      const plus = page.getByRole("button", { name: "Add a vote to S1" });
      // On a phone, the buttons are below the first screen.
      if (options.isMobile) await plus.evaluate((button) => button.scrollIntoView({ block: "center" }));
      await expect(page.getByRole("button", { name: "Add a vote to S5" })).toBeInViewport();
      const [spot, before] = [await middleOf(plus), await boxes(page.locator(".votes-steps button"))];
      for (const votes of ["2", "3", "4"]) {
        await (options.isMobile ? page.touchscreen.tap(...spot) : page.mouse.click(...spot));
        await expect(votesOf(page, "S1")).toHaveAttribute("aria-valuenow", votes);
        // The answer and the outcome bar arrive while the user reads.
        await page.waitForTimeout(1_800);
        expect(await boxes(page.locator(".votes-steps button"))).toEqual(before);
      }
    });
  }
}

test("the outcome bar opens on request, and keeps votes apart from times", { tag: "@full" }, async ({ page }) => {
  await page.goto(STORY);
  await changeThisRun(page);
  await expect(requests(page)).toBeVisible();
  await expect(outcomeBar(page)).toHaveCount(0);
  await expect(page.getByRole("img", { name: /^Cluster:/ })).toHaveAccessibleName("Cluster: 44–330 ms, S1 leads");
  await page.getByRole("button", { name: "Add a vote to S1" }).click();
  await expect(outcomeBar(page)).toHaveCount(0);
  await button(page, "Try other values").click();
  const [heading, labels] = [outcomeBar(page).getByText(/^S1’s votes = /), outcomeBar(page).locator(".range text")];
  await expect(heading).toBeVisible();
  expect((await middleOf(heading))[1]).toBeLessThan((await middleOf(labels.first()))[1]);
  for (const label of await labels.allTextContents()) expect(label).toMatch(/[a-z]{2}/i);
});

test("an embed with all controls shows the outcome bar at once", async ({ page }) => {
  await page.goto("./?embed&controls=full#scenario=raft/in-both&open=watch");
  await expect(outcomeBar(page)).toBeVisible();
});

test("there are no vote controls where weights make no difference", async ({ page }) => {
  await page.goto("./#scenario=two-phase-commit/both-or-neither");
  await changeThisRun(page);
  await node(page, "Coordinator").click();
  await expect(page.getByRole("button", { name: "Crash", exact: true })).toBeVisible();
  await expect(page.getByRole("button", { name: /^Add a vote/ })).toHaveCount(0);
  await expect(page.getByRole("slider", { name: /’s votes$/ })).toHaveCount(0);
});

test("the labels of requests stay apart", async ({ page }) => {
  const faults = [{ crash: "S1", from: 900, until: 1300 }];
  await page.goto(`./${linkTo({ version: 1, protocol: "raft", clients: [{ every: 250 }, { every: 270 }, { every: 290 }], faults })}&open=watch&t=2000`);
  await expect(requests(page)).toBeVisible();
  const labels = (await boxes(requests(page).locator("text:not(:empty)"))).sort((one, other) => one.left - other.left);
  expect(labels.length).toBeGreaterThan(5);
  labels.slice(1).forEach((label, index) => expect(label.left - labels[index].right).toBeGreaterThan(2));
});

for (const moment of ["raft/leader-crash&t=400", "paxos/two-proposers&t=71"]) {
  test(`a node's accessible name begins with its visible text: ${moment}`, async ({ page }) => {
    await page.goto(`./#scenario=${moment}`);
    await traceOf(page);
    await expect(node(page, "S2")).toBeVisible();
    const nodes = await page.locator(".node[role=button]").evaluateAll((all) => {
      return all.map((node) => [node.ariaLabel, node.textContent].map((text) => text.replace(/[\s,]/g, "")));
    });
    for (const [name, visible] of nodes) expect(name.slice(0, visible.length)).toBe(visible);
  });
}
