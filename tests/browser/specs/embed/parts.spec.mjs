// An embed fetches the player and its own protocol, and the rest of the page only if it needs that.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { frameOf, run, test } from "../../support/article.mjs";
import { installClock, runClockUntil } from "../../support/clock.mjs";
import { expect } from "../../support/page.mjs";
import { DIST, SUB_PATH } from "../../support/server.mjs";
import { linkTo, node, traceAfter, tourWithGoals, traceOf } from "../../support/steps.mjs";

/** Code that embeds share with these parts may be packed into their files. `watchCode` checks what the files contain. */
const SHARED_PARTS = ["player", "sandbox"];

/** Returns a function that lists the parts requested from now on, besides the shared ones. */
function watchParts(page) {
  const names = [];
  page.on("request", (request) => names.push(request.url().match(/split_(\w+)\.wasm$/)?.[1]));
  return () => names.filter((name) => name && !SHARED_PARTS.includes(name)).sort();
}

test("a story fetches only its protocol, also when it is edited or left alone", { tag: "@full" }, async ({ page, visitor }) => {
  const parts = watchParts(page);
  await page.clock.install();
  await page.goto("./?embed&controls=full#scenario=zab/primary-order&open=watch");
  const trace = await traceOf(page);
  await page.getByRole("slider", { name: "Crash of S3: end" }).press("ArrowRight");
  await traceAfter(page, trace);
  await expect(page.locator(".strip svg")).toBeVisible();
  await node(page, "S2").press("Enter");
  await expect(page.getByRole("button", { name: /^Crash/ }).first()).toBeVisible();
  await page.clock.fastForward(60_000);
  const whole = await visitor();
  await whole.goto("./#scenario=zab/primary-order");
  expect(await traceOf(whole)).toBe(trace);
  expect(parts()).toEqual(["Zab"]);
});

test("a figure fetches only its protocol", async ({ page }) => {
  const parts = watchParts(page);
  await page.goto(`./?embed&vary=weights[0]=1..3${linkTo({ version: 1, protocol: "abd" })}`);
  await page.locator("input[type=range]").press("ArrowRight");
  await expect(page.locator("main.figure:not([aria-busy=true])")).toBeVisible();
  expect(parts()).toEqual(["Abd"]);
});

/** Returns a function that tells whether any wasm fetched from now on contains a text. */
function watchCode(page) {
  const files = [];
  page.on("request", (request) => request.url().endsWith(".wasm") && files.push(new URL(request.url()).pathname.slice(SUB_PATH.length)));
  return (text) => files.some((file) => readFileSync(join(DIST, file)).includes(text));
}

test("an embed fetches Raft and the Sequence view only if it uses them", { tag: "@full" }, async ({ page }) => {
  const [raft, sequenceView] = ["raft/follower.rs", "sq-scroller"];
  const hasFetched = watchCode(page);
  await page.goto("./?embed&vary=weights[0]=1..3#scenario=zab/primary-order");
  await expect(page.locator("main.figure:not([aria-busy=true])")).toBeVisible();
  expect([raft, sequenceView].filter(hasFetched)).toEqual([]);
  await page.goto("./?embed&controls=full#scenario=zab/primary-order&open=watch");
  await traceOf(page);
  expect([raft, sequenceView].filter(hasFetched)).toEqual([]);
  // A step of this story shows the Sequence view.
  await page.goto("./?embed#scenario=abd/write-back&open=watch");
  await traceOf(page);
  expect([raft, sequenceView].filter(hasFetched)).toEqual([sequenceView]);
  await page.goto("./?embed&vary=weights[0]=1..3#scenario=raft/in-both");
  await expect(page.locator("main.figure:not([aria-busy=true])")).toBeVisible();
  expect(hasFetched(raft)).toBe(true);
});

test("a story fetches the Sequence view when it is chosen, and again after a failure", { tag: "@full" }, async ({ page, complaints }) => {
  await page.route("**/split_sequence.wasm", (route) => route.abort());
  await installClock(page);
  await page.goto("./?embed&controls=full#scenario=zab/primary-order&open=watch&t=50");
  await traceOf(page);
  const choose = (name) => page.locator(".pic-views").getByRole("button", { name }).click();
  await choose("Sequence");
  // The page retries for several seconds before it reports the failure.
  await runClockUntil(page, () => page.getByRole("alert").filter({ hasText: "could not be fetched" }).isVisible());
  await expect(page.getByRole("alert")).toContainText("could not be fetched");
  await choose("Scene");
  await expect(node(page, "S2")).toBeVisible();
  await page.unroute("**/split_sequence.wasm");
  await choose("Sequence");
  await expect(page.locator(".sq-lane").first()).toBeAttached();
  // The browser itself notes what was not fetched.
  complaints.length = 0;
});

test("a figure fetches the sequence diagram only if it shows it", { tag: "@full" }, async ({ page }) => {
  const files = new Set();
  page.on("request", (request) => request.url().endsWith(".wasm") && files.add(request.url()));
  const countAfter = async (view) => {
    await page.goto(`./?embed&vary=weights[0]=1..3&view=${view}#scenario=abd/write-back`);
    await expect(page.locator("main.figure:not([aria-busy=true])")).toBeVisible();
    return files.size;
  };
  expect(await countAfter("stage")).toBe(await countAfter("lanes"));
  await expect(page.locator(".outcomes .request").first()).toBeAttached();
  expect(files.size).toBeLessThan(await countAfter("sequence"));
});

test("a figure shows the view that is chosen while it loads", async ({ page }) => {
  await page.route("**/split_Abd.wasm", async (route) => {
    await page.evaluate(() => (location.hash = "scenario=abd/write-back&open=lanes"));
    await route.continue();
  });
  await page.goto("./?embed&vary=weights[0]=1..3#scenario=abd/write-back&open=stage");
  await expect(page.locator("main.figure:not([aria-busy=true]) .glance")).toBeVisible();
});

test("further protocols are fetched when they are opened, and all of them to suggest a name", async ({ page, article }) => {
  const parts = watchParts(page);
  await article(`<quorate-run load="now" scenario="zab/primary-order"></quorate-run>`);
  const trace = await traceOf(frameOf(page));
  const open = (scenario) => run(page).locator("iframe").evaluate((frame, scenario) => {
    frame.contentWindow.postMessage({ quorate: 1, do: "open", scenario }, "*");
  }, scenario);
  await open({ version: 1, protocol: "abd", beside: { protocol: "pbft" } });
  await traceAfter(frameOf(page), trace);
  expect(parts()).toEqual(["Abd", "Pbft", "Zab"]);
  await open("kafak/last-replica");
  await expect(frameOf(page).getByRole("alert")).toContainText("kafka/last-replica");
  expect(parts()).toContain("rest");
});

test("a lesson leads on to one of another protocol", async ({ page }) => {
  const parts = watchParts(page);
  await page.goto(`./?embed#json=${encodeURIComponent(tourWithGoals())}&open=present&goal=10`);
  await traceOf(page);
  const title = await page.title();
  await expect(async () => {
    await page.keyboard.press("PageDown");
    expect(await page.title()).not.toBe(title);
  }).toPass();
  expect(parts()).toContain("PrimaryBackup");
  expect(parts()).not.toContain("rest");
});

test("a story without goals leads on to one of another protocol", async ({ page }) => {
  const parts = watchParts(page);
  await page.goto("./?embed#scenario=multi-paxos/hdfs&open=watch&t=450");
  await expect(page.getByRole("button", { name: /^Next:/ })).toBeVisible();
  expect(parts()).toContain("VersionStore");
  expect(parts()).not.toContain("rest");
});

test("the Sequence view is fetched with the next lesson if that shows it", async ({ page }) => {
  const parts = watchParts(page);
  // A step of the next story shows the Sequence view.
  const lesson = { version: 1, protocol: "zab", duration: 100, start: 100, next: "caspaxos/without-a-log" };
  await page.goto(`./?embed${linkTo(lesson)}&open=watch`);
  await expect.poll(parts).toEqual(expect.arrayContaining(["CasPaxos", "sequence"]));
});

test("a run of another protocol that leads to the sandbox can open at its end", async ({ page }) => {
  await page.goto(`./?embed${linkTo({ version: 1, protocol: "abd", duration: 100, start: 100, next: "#live=1" })}&open=watch`);
  await traceOf(page);
  await expect(page.getByRole("button", { name: /^Next:/ })).toBeVisible();
});
