// The timeline shows how requests end, and a table compares an edited run with its original.

import { check } from "../../support/axe.mjs";
import { expect, test } from "../../support/page.mjs";
import { addressWith, button, changeThisRun, kept, linkTo, middleOf, openAllChanges, openToChange, timeOf, traceOf, votesOf } from "../../support/steps.mjs";

const headline = (page) => page.getByRole("heading", { level: 2 });
const answer = (page) => page.locator(".changes-table");
const table = (page) => page.getByRole("table", { name: "What changed" });
const strip = (page) => page.getByRole("slider", { name: "What if?" });
const row = (page, name) => page.getByRole("img", { name: new RegExp(`^${name}: `) });
const phone = (height) => ({ hasTouch: true, isMobile: true, viewport: { width: 390, height } });

test("a setting is answered with its gain and its cost, and a link opens on all of that", { tag: "@full" }, async ({ page, visitor }) => {
  await openToChange(page, "./#scenario=kafka/last-replica");
  await expect(row(page, "Requests"), "a question is still ahead").not.toHaveAccessibleName(/lost/);
  await page.getByRole("button", { name: "Increase min.insync.replicas" }).click();
  await expect(page.getByText("The cost: every write is rejected.")).toBeVisible();
  await expect(table(page)).toBeHidden();
  await openAllChanges(page);
  await expect(table(page)).toBeVisible();
  await button(page, "Try other values").click();
  await check(page, "what changed");
  await page.getByRole("button", { name: "Share" }).click();
  const other = await visitor();
  await other.goto(await page.getByRole("textbox", { name: "Link" }).inputValue());
  await page.keyboard.press("Escape");
  await openAllChanges(other);
  for (const reader of [page, other]) {
    await button(reader, "Original run").click();
    await expect(headline(reader)).toHaveText("No write is lost in this run.");
    await expect(table(reader).getByRole("row", { name: /^Acknowledged/ }).getByRole("cell")).toHaveText(["1", "0", "better"]);
    await expect(row(reader, "Requests")).toHaveAccessibleName(/2 rejected/);
    await expect(row(reader, "Requests in the original run")).toHaveAccessibleName(/“a” at 650 ms: acknowledged, then lost/);
    await expect(row(reader, "Cluster")).toHaveAccessibleName(/S1 leads.*too few/);
    await expect(strip(reader)).toHaveAttribute("aria-valuetext", "min.insync.replicas = 3: a request is rejected");
    await expect(reader).toHaveTitle(/^Edited copy of “Losing the last in-sync replica”/);
    expect(await timeOf(reader)).toBe(651);
  }
  await other.getByRole("button", { name: "Revert: min.insync.replicas = 3" }).click();
  await expect(table(other)).toHaveCount(0);
});

test("the deciding round is shown for both runs, and opens in the Sequence view", { tag: "@full" }, async ({ page }) => {
  await openToChange(page);
  for (let votes = 1; votes < 4; votes += 1) await votesOf(page, "S1").press("ArrowRight");
  const round = page.getByRole("button", { name: /^Election, term 2/, disabled: false });
  await expect(round).toContainText(/Original.*3 of 5 ✓.*Yours.*4 of 8 ✗/);
  await openAllChanges(page);
  await expect(page.getByText("Unchanged: no write is lost")).toBeVisible();
  await round.press("Enter");
  await expect(page.locator(".sq-view").getByText("Election, term 2").first()).toBeInViewport();
});

test("an edit of timing is named, and answered by two time bars on one scale", { tag: "@full" }, async ({ page }) => {
  const edited = { version: 1, protocol: "raft", weights: [3, 2, 1, 1, 1], thresholds: { commit: 4 }, seed: 269, duration: 2400, clients: [{ think: 80 }] };
  await page.goto(`./${linkTo({ ...edited, faults: [{ crash: "S1", from: 1010, until: 1600 }], settings: { election: [500, 600] } })}&original=raft/leader-crash&open=watch`);
  await expect(page.getByRole("status").filter({ hasText: "You changed the setting “Election timeout”." })).toBeVisible();
  const bars = page.getByRole("group", { name: "Where the time went" });
  const timeout = (run) => bars.getByRole("group", { name: run }).getByRole("img", { name: /election timeout/ }).first();
  const [original, yours] = [await timeout("Original").boundingBox(), await timeout("Yours").boundingBox()];
  const box = await bars.boundingBox();
  expect(yours.width).toBeGreaterThan(2 * original.width);
  expect(yours.x + yours.width).toBeLessThanOrEqual(box.x + box.width);
});

test("the outcome bar tells participants in doubt from a mere outage", { tag: "@full" }, async ({ page }) => {
  await openToChange(page, "./#scenario=two-phase-commit/both-or-neither");
  await button(page, "Try other values").click();
  await page.getByRole("slider", { name: "Crash of Coordinator: start" }).press("ArrowLeft");
  await expect(strip(page)).toHaveAttribute("aria-valuetext", /participants are blocked in doubt/);
});

test("somebody else's edits do not replace stored ones", { tag: "@full" }, async ({ page }) => {
  await openToChange(page);
  await votesOf(page, "S2").press("ArrowRight");
  await addressWith(page, ({ weights }) => weights?.[1] === 2);
  await page.goto(`./${linkTo({ version: 1, protocol: "raft", seed: 5 })}&original=raft/in-both&open=watch`);
  await openAllChanges(page);
  await expect(page.getByRole("button", { name: /^Revert: Removed/ }).first()).toBeAttached();
  await page.getByRole("slider", { name: "Playhead" }).press("End");
  await expect(page).toHaveURL(/&t=3000/);
  expect((await kept(page)).weights).toEqual([1, 2, 1, 1, 1]);
});

test("a weight stops at one where zero would recast the node", { tag: "@full" }, async ({ page }) => {
  await openToChange(page, "./#scenario=majority-lock/two-clients");
  await page.getByRole("button", { name: "Remove a vote from L2" }).click();
  await expect(page.getByRole("alert")).toContainText("L2 must keep at least one vote");
  await expect(votesOf(page, "L2")).toHaveAttribute("aria-valuenow", "1");
});

for (const height of [760, 844]) {
  test(`a phone shows the headline and the control with the picture, and with the bars: 390 × ${height}`, async ({ visitor }) => {
    const page = await visitor(phone(height));
    await openToChange(page);
    for (let votes = 1; votes < 4; votes += 1) await page.getByRole("button", { name: "Add a vote to S1" }).tap();
    await expect(headline(page)).toHaveText(/^The outage lasts 556\sms instead of 188\sms\.$/);
    for (const part of [page.locator(".pic-field"), headline(page), votesOf(page, "S1"), button(page, "Add a vote to S1")]) {
      await expect(part).toBeInViewport({ ratio: 0.99 });
    }
    await answer(page).evaluate((bars) => bars.scrollIntoView({ block: "end" }));
    for (const part of [headline(page), votesOf(page, "S1"), answer(page)]) await expect(part).toBeInViewport({ ratio: 0.99 });
  });
}

test("Present answers a weight with a detour, and has no controls that change the past", { tag: "@full" }, async ({ page }) => {
  await openToChange(page, "./#scenario=raft/in-both&t=520&open=present");
  await votesOf(page, "S1").press("ArrowUp");
  await expect(votesOf(page, "S1")).toHaveAttribute("aria-valuenow", "2");
  for (const part of [votesOf(page, "S1"), page.getByRole("button", { name: "Back to the lesson" })]) await expect(part).toBeInViewport();
  for (const part of [answer(page), strip(page), page.getByRole("slider", { name: "Crash of S1: start" })]) await expect(part).toHaveCount(0);
});

test("thousands of requests are a few elements", { tag: "@full" }, async ({ page }) => {
  const clients = Array(4).fill({ every: 1 });
  await page.goto(`./${linkTo({ version: 1, protocol: "raft", nodes: 3, network: { delay: 1 }, clients, faults: [{ crash: "S1", from: 900, until: 1300 }] })}&open=watch`);
  await changeThisRun(page);
  await expect(row(page, "Requests")).toHaveAccessibleName(/\d{4} succeeded/);
  expect(await row(page, "Requests").locator("*").count()).toBeLessThan(200);
});

test("a vertical swipe over an embedded story scrolls the page around it", { tag: "@full" }, async ({ visitor, baseURL }) => {
  const page = await visitor(phone(844));
  const body = `<!DOCTYPE html><meta name="viewport" content="width=device-width"><body style="margin: 0; height: 4000px">
    <iframe width="380" height="800" src="./?embed#scenario=raft/in-both&open=watch"></iframe>`;
  await page.route("**/article", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto(`${baseURL}article`);
  const [frame, browser] = [page.frameLocator("iframe"), await page.context().newCDPSession(page)];
  const trace = await traceOf(frame);
  await changeThisRun(frame);
  for (const part of [".pic-field", ".glance", ".crash .fault-hold"]) {
    await frame.locator(part).scrollIntoViewIfNeeded();
    await page.evaluate(() => scrollTo(0, 0));
    const [x, y] = await middleOf(frame.locator(part));
    for (let step = 0; step <= 10; step++) {
      await browser.send("Input.dispatchTouchEvent", { type: step ? "touchMove" : "touchStart", touchPoints: [{ x, y: y - 12 * step }] });
    }
    // A finger that is lifted in motion would fling the page.
    await browser.send("Input.dispatchTouchEvent", { type: "touchCancel", touchPoints: [] });
    await expect.poll(() => page.evaluate(() => scrollY), part).toBeGreaterThan(50);
  }
  expect(await traceOf(frame)).toBe(trace);
});

test("the page names a preview picture that it has", async ({ page, request }) => {
  await page.goto("./");
  await expect(page.locator('meta[property="og:title"]')).toHaveAttribute("content", /^Quorate/);
  const picture = await request.get(await page.locator('meta[property="og:image"]').getAttribute("content"));
  expect((await picture.body()).subarray(1, 4).toString()).toBe("PNG");
});
