// A figure or an embed in the Sequence view: its notes follow the control, it grows or scrolls, and it plays.

import { frameOf, run, test } from "../../support/article.mjs";
import { installClock, runClockUntil } from "../../support/clock.mjs";
import { expect } from "../../support/page.mjs";
import { settled, traceOf } from "../../support/steps.mjs";

const COMMIT = {
  version: 1,
  protocol: "two-phase-commit",
  nodes: 3,
  duration: 100,
  network: { delay: 10 },
  clients: [{ start: 10, limit: 1, target: "S2", asks: "pair" }],
  faults: [{ crash: "S1", from: 35 }],
  story: [
    { when: { message: "Commit" }, say: "Decided." },
    { when: { message: "Prepare" }, say: "S3 is <asked>." },
  ],
};

/** One transaction fits in a row, and three need more than the usual height. */
const transactions = (limit, start = 10) => ({
  version: 1,
  protocol: "two-phase-commit",
  nodes: 3,
  duration: 400,
  network: { delay: 10 },
  clients: [{ start, think: 10, limit, target: "S2", asks: "pair" }],
});
const POSTER = "<b>Poster</b>";
const SCROLL_HINT = "Scroll to see the whole diagram.";
/** Text in the diagram, except for headings, which are drawn only while they are in view. */
const LABEL = "text:not(g[class^=hue-][data-key] *)";
const head = "<style>body { width: 700px }</style>";

const sequence = (attributes, scenario, poster = "") =>
  `<quorate-run open="sequence" ${attributes}><script type="application/json">${JSON.stringify(scenario)}</script>${poster}</quorate-run>`;
const scroller = (page) => frameOf(page).locator(".sq-scroller");
const heightOf = async (element) => (await element.boundingBox()).height;
const drawnText = (page) => scroller(page).locator(LABEL).allTextContents();
const stateOf = (page) => run(page).evaluate(({ paused, ended, currentTime }) => ({ paused, ended, currentTime }));

/** Returns how many pixels of the diagram are out of sight on each side. */
const hiddenPixels = (page) =>
  scroller(page).evaluate((view) => ({
    above: view.scrollTop,
    below: Math.max(0, Math.floor(view.scrollHeight - view.clientHeight - view.scrollTop)),
    beside: view.scrollWidth - view.clientWidth,
  }));

async function expectWhole(page) {
  await expect.poll(() => hiddenPixels(page)).toEqual({ above: 0, below: 0, beside: 0 });
  await expect(frameOf(page).locator(".sq-view")).not.toContainText(SCROLL_HINT);
  await expect(frameOf(page).getByRole("button", { name: /^Scroll to/ })).toHaveCount(0);
}

/** Records the diagram's scroll position and its number of labels after each change. Returns a function that reads them. */
async function watchDiagram(page) {
  const seen = await scroller(page).evaluateHandle((view, label) => {
    const seen = [];
    const record = () => seen.push({ top: view.scrollTop, labels: view.querySelectorAll(label).length });
    new MutationObserver(record).observe(view, { childList: true, subtree: true });
    view.addEventListener("scroll", record);
    return seen;
  }, LABEL);
  return () => seen.jsonValue();
}

test("notes follow the control without a warning, and appear as the figure plays", { tag: "@full" }, async ({ page, article }) => {
  await installClock(page);
  await article(`<quorate-run vary="faults[0].from=15..70" open="sequence"><script type="application/json">${JSON.stringify(COMMIT)}</script></quorate-run>`);
  const frame = frameOf(page);
  const notes = frame.locator(".sq-story");
  await expect(frame.locator("main.figure")).toHaveAttribute("aria-busy", "false");
  await expect(notes).toHaveText(["S3 is <asked>."]);
  await expect(frame.getByRole("listitem").filter({ hasText: "Note at" })).toHaveText(["Note at 21 ms: S3 is <asked>."]);
  expect(await frame.locator("main.figure").textContent()).not.toContain("story[");
  await frame.getByRole("slider").press("Home");
  await expect(notes).toHaveCount(0);
  await frame.getByRole("slider").press("End");
  await expect(notes).toHaveText(["S3 is <asked>.", "Decided."]);
  await frame.getByRole("button", { name: "Play" }).click();
  await expect(notes).not.toHaveCount(2);
  await runClockUntil(page, () => run(page).evaluate((run) => run.paused));
  await expect(notes).toHaveCount(2);
  await expect.poll(() => run(page).evaluate((run) => run.paused)).toBe(true);
  await expect(frame.locator(".sq-scroller")).toContainText("70 ms");
});

test("a figure with a poster takes the height that its diagram needs", async ({ page, article }) => {
  // The first diagram ends before its reply, so it has no time bar.
  await article(sequence('vary="none" at="45"', transactions(1), POSTER) + sequence('vary="none"', transactions(3), POSTER), { head });
  await expectWhole(page);
  await expect(frameOf(page).locator(".sq-view")).not.toContainClass("vertical");
  await expect(frameOf(page, 1).locator(".sq-view")).toContainClass("vertical");
  await expect.poll(() => heightOf(run(page))).toBeLessThan(400);
  await expect.poll(() => heightOf(run(page, 1))).toBeGreaterThan(600);
});

test("a figure of a single write closes with its time bar", async ({ page, article }) => {
  await article(sequence('vary="none"', transactions(1), POSTER), { head });
  await expect(frameOf(page).locator(".sq-key")).toContainText("Write “a” took");
  await expectWhole(page);
});

for (const width of [700, 360]) {
  test(`a figure with a poster keeps one height and orientation for all values at ${width} px`, async ({ page, article }) => {
    // The later the client starts, the fewer transactions there is time for. The figure opens with only one.
    await article(sequence(`vary="clients[0].start=10,300,350" style="width: ${width}px"`, transactions(3, 350), POSTER));
    const frame = frameOf(page);
    await expect.poll(() => heightOf(run(page))).toBeGreaterThan(600);
    await expectWhole(page);
    const height = await heightOf(run(page));
    for (const [key, count] of [["Home", 3], ["ArrowRight", 2], ["End", 1]]) {
      await frame.getByRole("slider").press(key);
      await expect(frame.getByRole("listitem").filter({ hasText: /^Prepare/ })).toHaveCount(count);
      await expectWhole(page);
      await expect(frame.locator(".sq-view")).toContainClass("vertical");
      await settled(page);
      expect(await heightOf(run(page)), `the height for ${count}`).toBe(height);
    }
  });
}

test("a figure that `since` makes a sequence diagram keeps its CSS height", async ({ page, article }) => {
  await article(sequence('vary="none" since="1" style="height: 350px"', transactions(3), POSTER).replace('open="sequence"', ""), { head });
  await expect(frameOf(page).locator(".sq-key")).toContainText(SCROLL_HINT);
  expect(await heightOf(run(page).locator("iframe"))).toBe(350);
});

test("a sequence embed that is scaled down fills its box", async ({ page, article }) => {
  await article(sequence('load="now" fit style="height: 400px; --quorate-scale: 0.5"', transactions(3), POSTER), { head });
  await expect(scroller(page)).toBeVisible();
  expect((await run(page).locator("iframe").boundingBox()).height).toBe(400);
});

for (const [name, attributes, poster, height] of [
  ["a figure without a poster", 'vary="none"', "", 400],
  ["a figure with a CSS height", 'vary="none" style="height: 350px"', POSTER, 350],
  ["an embed without a poster", 'load="visible"', "", 524],
  ["an embed with a CSS height", 'load="now" style="height: 450px"', POSTER, 450],
]) {
  test(`${name} keeps its height, scrolls and says so`, async ({ page, article }) => {
    await article(sequence(attributes, transactions(3), poster), { head });
    const frame = frameOf(page);
    await expect(frame.locator(".sq-key")).toContainText(SCROLL_HINT);
    await expect.poll(() => hiddenPixels(page)).toMatchObject({ above: 0, beside: 0 });

    await scroller(page).hover();
    await page.mouse.wheel(0, 5000);
    await expect.poll(() => hiddenPixels(page)).toMatchObject({ below: 0 });
    await frame.getByRole("button", { name: "Scroll to the start" }).press("Enter");
    await expect.poll(() => hiddenPixels(page)).toMatchObject({ above: 0 });
    await frame.getByRole("button", { name: "Scroll to the present" }).press("Enter");
    await expect.poll(() => hiddenPixels(page)).toMatchObject({ below: 0 });
    expect((await hiddenPixels(page)).above).toBeGreaterThan(100);
    for (const element of [run(page), run(page).locator("iframe")]) expect(await heightOf(element)).toBe(height);
  });
}

test("a figure that scrolls is a tab stop, and scrolls with the arrow keys", async ({ page, article }) => {
  await article(sequence('vary="none"', transactions(3)), { head });
  await frameOf(page).getByRole("button", { name: "Scroll to the start" }).press("Shift+Tab");
  await expect(frameOf(page).getByRole("region", { name: "Sequence", exact: true })).toBeFocused();
  await page.keyboard.press("ArrowDown");
  await expect.poll(async () => (await hiddenPixels(page)).above).toBeGreaterThan(0);
});

/** Expects that the diagram was uncovered from its top downwards, and that playback has stopped with all of it drawn. */
async function expectPlayedThrough(page, changes) {
  await expect.poll(() => hiddenPixels(page)).toMatchObject({ below: 0 });
  await expect(frameOf(page).getByRole("listitem").filter({ hasText: /^Prepare/ })).toHaveCount(3);
  const [seen, all, { above }] = [await changes(), (await drawnText(page)).length, await hiddenPixels(page)];
  expect(seen.filter(({ top, labels }) => top === 0 && labels < all / 2), "the start, partly drawn").not.toEqual([]);
  expect(seen.filter(({ top, labels }) => 0 < top && top < above && labels < all), "the middle, partly drawn").not.toEqual([]);
}

test("play() uncovers a figure, scrolls it and stops at its end", { tag: "@full" }, async ({ page, article }) => {
  await installClock(page);
  await article(sequence('vary="none"', transactions(3)), { head });
  await expect(frameOf(page).locator(".sq-key")).toContainText(SCROLL_HINT);
  await expect(run(page)).not.toHaveJSProperty("currentTime", 0);
  const [whole, before, changes] = [await drawnText(page), await stateOf(page), await watchDiagram(page)];
  await run(page).evaluate((run) => run.play());
  await runClockUntil(page, () => run(page).evaluate((run) => run.paused));
  await expectPlayedThrough(page, changes);
  await expect.poll(() => drawnText(page)).toEqual(whole);
  // The run itself goes on after the diagram's end.
  expect(await stateOf(page)).toEqual({ ...before, ended: false });
});

test("`autoplay` uncovers a figure, scrolls it and stops at its end", { tag: "@full" }, async ({ page, article }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await installClock(page);
  // The figure waits until its lower end is in view.
  await article(sequence('vary="none" autoplay style="margin-top: calc(100vh - 200px)"', transactions(3)), { head });
  await expect(frameOf(page).locator(".sq-key")).toContainText(SCROLL_HINT);
  const changes = await watchDiagram(page);
  await run(page).evaluate((run) => {
    run.scrollIntoView();
    return new Promise((done) => run.addEventListener("play", () => done()));
  });
  await runClockUntil(page, () => run(page).evaluate((run) => run.paused));
  await expectPlayedThrough(page, changes);
  expect(await stateOf(page)).toMatchObject({ paused: true, ended: false });
});

for (const [name, attributes] of [["a figure that ends with its run", 'vary="none" at="100"'], ["an embed", 'load="now"']]) {
  test(`${name} reports \`ended\` at the end of the run`, async ({ page, article }) => {
    await installClock(page);
    await article(sequence(attributes, { ...transactions(1), duration: 100 }), { head });
    await expect(scroller(page)).toContainText("Prepare");
    await run(page).evaluate((run) => (run.currentTime = 0.03));
    await expect.poll(() => stateOf(page)).toEqual({ paused: true, ended: false, currentTime: 0.03 });
    await run(page).evaluate((run) => run.play());
    await runClockUntil(page, () => run(page).evaluate((run) => run.ended));
    await expect.poll(() => stateOf(page)).toEqual({ paused: true, ended: true, currentTime: 0.1 });
  });
}

test("an embed with `since` opens with what follows, and first plays from the beginning", { tag: "@full" }, async ({ page, article }) => {
  await installClock(page);
  await article(sequence('load="now" since="60"', transactions(3), POSTER), { head });
  const frame = frameOf(page);
  await expect(frame.getByRole("listitem").filter({ hasText: /^Prepare/ })).toHaveCount(2);
  await expectWhole(page);
  await expect(frame.getByRole("listitem").first()).toContainText("Prepare T2");
  await expect(scroller(page).getByText("ok", { exact: true })).toHaveCount(2);
  await expect(frame.locator(".pic-caption")).toHaveText("Transactions commit.");
  await expect(run(page)).toHaveJSProperty("currentTime", 0.156);

  const times = await run(page).evaluateHandle((run) => {
    const times = [];
    run.addEventListener("timeupdate", ({ detail }) => times.push(detail.at));
    return times;
  });
  const [all, changes] = [(await drawnText(page)).length, await watchDiagram(page)];
  await frame.getByRole("button", { name: "Play", exact: true }).click();
  await runClockUntil(page, async () => (await changes()).some(({ labels }) => labels < all / 2));
  await runClockUntil(page, () => times.evaluate((times) => times.some((at) => at < 156)));
  expect(Math.min(...(await times.jsonValue()))).toBeGreaterThanOrEqual(60);
});

test('an embed has a clocks menu and a speed menu only with controls="full"', async ({ page, article }) => {
  await article(sequence('load="now"', COMMIT) + sequence('load="now" controls="full"', COMMIT), { head });
  for (const [place, count] of [[0, 0], [1, 1]]) {
    const frame = frameOf(page, place);
    await traceOf(frame);
    await expect(frame.locator(".sq-view")).toBeVisible();
    await expect(frame.getByRole("button", { name: "Play", exact: true })).toBeVisible();
    await expect(frame.getByRole("combobox", { name: "Logical clocks" })).toHaveCount(count);
    await expect(frame.getByRole("combobox", { name: "Speed" })).toHaveCount(count);
  }
});
