// The Sequence view follows the playhead, scrolls back, and is a control.

import { check } from "../../support/axe.mjs";
import { installClock, runClockUntil } from "../../support/clock.mjs";
import { expect, test } from "../../support/page.mjs";
import { changeThisRun, linkTo, middleOf, press, settled, timeOf, traceAfter, traceOf, transport } from "../../support/steps.mjs";

const diagram = (page) => page.getByRole("group", { name: /^Sequence diagram/ });
const thing = (page, name) => diagram(page).getByRole("button", { name });
const rounds = (page) => page.getByRole("list", { name: "Rounds" }).getByRole("listitem");
const menu = (page) => page.locator(".pic-popover");
const scroller = (page) => page.locator(".sq-scroller");

/** A round's heading: its title and its tally. */
const HEADING = "g[class^=hue-][data-key]";
const BUSY = { version: 1, protocol: "raft", leader: "S1", duration: 10000, clients: [{ start: 40, think: 20 }] };

/** S2 asks the coordinator S1, which crashes before the vote of S3 arrives. */
const BLOCKED = {
  version: 1,
  protocol: "two-phase-commit",
  nodes: 3,
  duration: 150,
  network: { delay: 10 },
  clients: [{ start: 20, limit: 1, target: "S2", asks: "pair" }],
  faults: [{ crash: "S1", from: 45 }],
};

async function show(page, address) {
  await page.goto(`./${address}`);
  const trace = await traceOf(page);
  await page.getByRole("group", { name: "View" }).getByRole("button", { name: "Sequence" }).click();
  await expect(diagram(page)).toBeVisible();
  return trace;
}

test("a round fills the votes bar, an answer gives its rule, and a past message can be dropped", { tag: "@full" }, async ({ page }) => {
  const before = await show(page, "#scenario=raft/in-both&t=520");
  await expect(rounds(page).filter({ hasText: "Election, term 2" })).toContainText("Won with 3 of 5 votes (3 needed). Counted: S3, S4 and S5.");
  await expect(rounds(page).filter({ hasText: "Append no-op, term 2" })).toContainText("Still open");
  await check(page, "the Sequence view");

  await changeThisRun(page);
  await thing(page, /^Append c/).click();
  await expect(page.locator(".votes-bar .yes")).toHaveText(["S1", "S2", "S3"]);
  await thing(page, /^Election, term 2/).press("Enter");
  await expect(page.locator(".votes-bar .yes")).toHaveText(["S3", "S4", "S5"]);

  await thing(page, /^S4 says yes, and is counted/).last().click();
  await expect(menu(page)).toContainText("S4 votes for S3");
  await page.keyboard.press("Escape");
  await expect(menu(page)).toHaveCount(0);

  await page.mouse.click(...(await middleOf(thing(page, /^Message from S3 to S5: vote/).last())));
  await expect(menu(page)).toContainText("S3 sent it to S5");
  await expect(menu(page).getByRole("term")).toContainText(["term", "last_index", "last_term"]);
  await menu(page).getByRole("button", { name: "Drop" }).click();
  await traceAfter(page, before);
  await expect(diagram(page)).toBeVisible();
});

test("a crash moves past a message by keyboard and by mouse", { tag: "@full" }, async ({ page }) => {
  const before = await show(page, `${linkTo(BLOCKED)}&t=140&open=workbench`);
  const crash = diagram(page).getByRole("slider");
  await expect(rounds(page).first()).toContainText("Abandoned");
  await crash.press("ArrowRight");
  const later = await traceAfter(page, before);
  await expect(rounds(page).first()).toContainText("Won");
  await expect(crash).toBeFocused();

  const [x, y] = await middleOf(crash);
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move((await diagram(page).boundingBox()).x + 5, y, { steps: 4 });
  await expect(page.locator(".sq-aim-text")).toContainText("before");
  await page.mouse.up();
  await traceAfter(page, later);
  await expect(rounds(page).filter({ hasText: "Prepare" })).toHaveCount(0);
});

test("a finger drags a crash instead of scrolling", { tag: "@chromium" }, async ({ visitor }) => {
  const page = await visitor({ hasTouch: true, viewport: { width: 390, height: 844 } });
  const before = await show(page, "#scenario=two-phase-commit/blocked&t=120");
  const [x, y] = await middleOf(diagram(page).getByRole("slider"));
  const devtools = await page.context().newCDPSession(page);
  const touch = (type, ...ys) => devtools.send("Input.dispatchTouchEvent", { type, touchPoints: ys.map((y) => ({ x, y })) });
  await touch("touchStart", y);
  await expect(page.locator(".sq-aim-text")).toBeVisible();
  for (const by of [20, 40, 60]) await touch("touchMove", y + by);
  await expect(page.locator(".sq-aim-text")).toContainText("“vote yes” arrives");
  await touch("touchEnd");
  await traceAfter(page, before);
});

test("a long run scrolls back to its start, and returns to the playhead", { tag: "@full" }, async ({ page }) => {
  const long = { version: 1, protocol: "raft", duration: 20000, clients: [{ think: 20 }] };
  await show(page, `${linkTo(long)}&t=20000&open=workbench`);
  const first = rounds(page).filter({ hasText: "Election, term 1" });
  const [start, now] = ["start", "present"].map((end) => page.getByRole("button", { name: `Scroll to the ${end}` }));
  await expect(first).toHaveCount(0);
  await page.locator(".sq-scroller").hover();
  await page.mouse.wheel(0, -300);
  await expect(now).toBeEnabled();
  await start.click();
  await expect(thing(page, /^Election, term 1/).first()).toBeInViewport();
  await now.click();
  await expect(first).toHaveCount(0);
  await expect(thing(page, /^Append/).last()).toBeInViewport();
});

// A run of `shortRun` ms is longer than the view, but not so long that playback moves the start of the layout.
for (const [direction, viewport, shortRun] of [
  ["to the right", { width: 1440, height: 900 }, 185],
  ["downwards", { width: 390, height: 844 }, 110],
]) {
  test.describe(`when time runs ${direction}`, () => {
    test.use({ viewport });
    const isVertical = direction === "downwards";
    const side = isVertical ? "top" : "left";

    /** Returns the number of headings in the view, and the text of those that an edge or the lane names cut. */
    const headings = (page) =>
      scroller(page).evaluate((view, [selector, isVertical]) => {
        const [from, to] = isVertical ? ["top", "bottom"] : ["left", "right"];
        const [start, end] = [document.querySelector(".sq-names"), view].map((part) => part.getBoundingClientRect()[to]);
        const all = [...view.querySelectorAll(selector)].map((heading) => ({ text: heading.textContent, box: heading.getBoundingClientRect() }));
        const seen = all.filter(({ box }) => start < box[to] && box[from] < end);
        // A heading's box has a few pixels of padding.
        const cut = seen.filter(({ box }) => box[from] < start - 4 || end + 4 < box[to]);
        return { hasAny: seen.length > 0, cut: cut.map(({ text }) => text) };
      }, [HEADING, isVertical]);

    const distanceToEnd = (page) =>
      scroller(page).evaluate((view) => Math.max(view.scrollWidth - view.clientWidth - view.scrollLeft, view.scrollHeight - view.clientHeight - view.scrollTop));
    const scrollBy = (page, distance) => scroller(page).evaluate((view, by) => view.scrollBy(by), { [side]: distance });
    const latestRound = (page) => rounds(page).last().textContent().then((text) => text.split(",")[0]);

    test("no heading is cut at the edge of the view", { tag: "@full" }, async ({ page }) => {
      await show(page, `${linkTo(BUSY)}&t=1000&open=workbench`);
      await expect(diagram(page).locator(HEADING).first()).toBeAttached();
      for (let step = 0; step < 12; step++) {
        await expect.poll(() => headings(page)).toEqual({ hasAny: true, cut: [] });
        await scrollBy(page, -17);
        await settled(page);
      }
      expect(await distanceToEnd(page)).toBeGreaterThan(200);
    });

    test("playback stays scrolled to the present, but not after the reader has scrolled back", { tag: "@full" }, async ({ page }) => {
      await show(page, `${linkTo(BUSY)}&t=1000&open=workbench`);
      // The automatic speed would reach the end of this uneventful run within seconds.
      await transport(page).getByRole("combobox").selectOption("1:10");
      await expect(page.locator(".sq-view.vertical")).toHaveCount(Number(isVertical));
      await press(page, "Play");
      for (let step = 0; step < 2; step++) {
        const before = await latestRound(page);
        await expect.poll(() => latestRound(page)).not.toBe(before);
        await expect.poll(() => distanceToEnd(page)).toBeLessThan(2);
      }

      const now = page.getByRole("button", { name: "Scroll to the present" });
      await expect(now).toBeDisabled();
      await scrollBy(page, -150);
      await expect(now).toBeEnabled();
      await settled(page);
      const title = diagram(page).locator(`${HEADING} > text`).first();
      const place = async () => [await title.textContent(), await title.boundingBox()];
      const [before, time] = [await place(), await timeOf(page)];
      await expect.poll(() => timeOf(page)).toBeGreaterThan(time + 100);
      expect(await place()).toEqual(before);
      expect(await distanceToEnd(page)).toBeGreaterThan(200);
      await now.click();
      await expect.poll(() => distanceToEnd(page)).toBeLessThan(2);
    });

    test("playback keeps the elements of a finished round", { tag: "@full" }, async ({ page }) => {
      await installClock(page);
      await show(page, `${linkTo({ ...BUSY, duration: shortRun })}&t=${shortRun - 20}&open=workbench`);
      await expect(rounds(page).filter({ hasText: "Won" }).last()).toBeAttached();
      const finished = await scroller(page).evaluateHandle((view, isVertical) => {
        const middle = (shape, { x, y, width, height } = shape.getBBox()) => (isVertical ? y + height / 2 : x + width / 2);
        const box = [...view.querySelectorAll(".sq-round")].at(-2);
        const { x, y, width, height } = box.getBBox();
        const [start, end] = isVertical ? [y, y + height] : [x, x + width];
        const arrows = [...view.querySelectorAll(".sq-arrow")].filter((arrow) => start < middle(arrow) && middle(arrow) < end);
        return [box, ...arrows].map((element) => ({ element, html: element.outerHTML }));
      }, isVertical);
      expect(await finished.evaluate((all) => all.length)).toBeGreaterThan(4);
      const position = () => scroller(page).evaluate((view) => view.scrollLeft + view.scrollTop);
      const before = await position();
      await press(page, "Play");
      await runClockUntil(page, async () => (await timeOf(page)) === shortRun);
      await expect.poll(position).toBeGreaterThan(before);
      await settled(page);
      const changed = await finished.evaluate((all) => all.filter(({ element, html }) => !element.isConnected || element.outerHTML !== html).map(({ html }) => html));
      expect(changed).toEqual([]);
    });
  });
}

test("an embed shows the exchange from `since` on, without the messages in `hide`", { tag: "@smoke" }, async ({ page }) => {
  const embed = (query) => page.goto(`./?embed&${query}#scenario=raft/in-both&t=560&open=sequence`);
  await embed("since=450&hide=AppendEntries");
  await expect(rounds(page)).toHaveText([/^Election, term 2/]);
  await expect(page.locator(".sq-key")).toContainText("Hidden: AppendEntries.");
  await embed("hide=Append");
  await expect(page.getByRole("alert")).toContainText("Cannot hide Append");
  await embed("since=soon");
  await expect(page.getByRole("alert")).toContainText("`since` must be a time in ms");
});

test("a tap on a vote pauses a live run and opens its card", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=raft/sandbox&live=1&t=1000");
  await page.getByRole("group", { name: "View" }).getByRole("button", { name: "Sequence" }).click();
  const votes = thing(page, /says yes, and is counted/);
  await expect(votes.last()).toBeAttached();
  // The vote moves while the run plays, so the pointer could miss it.
  await votes.last().dispatchEvent("click");
  await expect(menu(page)).toBeVisible();
});
