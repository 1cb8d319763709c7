// The sandbox, stories, goals and Present mode share one stage, and a story shows only what its step needs.

import { expect, test } from "../../support/page.mjs";
import { addressWith, button, changeThisRun, drag, expectTrace, gallery, middleOf, node, openToChange, playhead, settled, tool, traceAfter, traceOf, transport, votesOf } from "../../support/steps.mjs";

const LAPTOP = { viewport: { width: 1366, height: 660 }, reducedMotion: "reduce" };
const phone = (height) => ({ viewport: { width: 390, height }, hasTouch: true, isMobile: true, reducedMotion: "reduce" });
const SHARED = ["Scenarios", "Tools", "Details", "Share", "Scene", "Sequence", "Quorums", "Step", "Start again", "Undo", "Add a vote to S1", "Remove a vote from S5"];

const caption = (page) => page.locator(".say h2");
const faultBars = (page) => page.locator(".glance .pic-fault");
const hint = (page) => page.locator(".pic-how:not(.round) span:visible");

/** The position and size of each control that the views share, in whole pixels. */
async function places(page) {
  const controls = { ...Object.fromEntries(SHARED.map((name) => [name, button(page, name)])), play: page.locator("#live-toggle"), speed: transport(page).getByRole("combobox"), playhead: playhead(page) };
  // The main button's width depends on its label.
  const { x, y } = await page.locator("#go-on").boundingBox();
  const found = { main: [x, y].map(Math.round) };
  for (const [name, control] of Object.entries(controls)) {
    if (await control.isVisible()) found[name] = Object.values(await control.boundingBox()).map(Math.round);
  }
  return found;
}

test("no control moves between the sandbox, a story, a goal and Present mode", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor(LAPTOP);
  await page.goto("./#live=1&t=1000");
  await expect(button(page, "Crash S2")).toBeVisible();
  const first = await places(page);
  const expectSamePlaces = () => expect.poll(() => places(page)).toEqual(first);
  await gallery(page, "Why writes survive crashes");
  await expect(caption(page)).toContainText("Servers can crash");
  const story = await places(page);
  expect(first).toMatchObject(story);
  expect(Object.keys(first).filter((name) => !story[name])).toEqual(["Scene", "Sequence", "Quorums", ...SHARED.slice(-2)]);
  await changeThisRun(page);
  await expectSamePlaces();
  await button(page, "Add a vote to S1").click();
  await expect(page.locator(".changes-table")).toBeVisible();
  await expectSamePlaces();
  await page.goto("./#scenario=raft/in-both&goal=9");
  await expect(caption(page)).toContainText("Give S1 more votes");
  await expectSamePlaces();
  await tool(page, "Present");
  await expect(button(page, "End the presentation")).toBeAttached();
  await expectSamePlaces();
  await button(page, "End the presentation").click();
  await button(page, "Sandbox").click();
  await expect(page.locator(".live-figures")).toBeVisible();
  await expectSamePlaces();
});

test("the Details view adds its panels to the same stage", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor(LAPTOP);
  await page.goto("./#scenario=raft/in-both&t=520&open=workbench");
  await expect(caption(page)).toContainText("Three servers stored");
  const parts = [page.getByRole("region", { name: "Inspector" }), node(page, "S1"), votesOf(page, "S1")];
  const xs = await Promise.all(parts.map(async (part) => (await middleOf(part))[0]));
  expect(xs).toEqual(xs.toSorted((one, other) => one - other));
  expect((await transport(page).boundingBox()).x).toBeLessThan(30);
  for (const only of [playhead(page), transport(page), button(page, "Undo"), button(page, "Add a vote to S1"), page.locator(".time-parts")]) await expect(only).toHaveCount(1);
});

test("a story has no controls, future faults or hints until the reader asks", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor(LAPTOP);
  await page.goto("./#scenario=raft/in-both&t=300");
  await traceOf(page);
  await expect(faultBars(page)).toHaveCount(1);
  await expect(page.getByRole("img", { name: /^Cluster/ })).not.toHaveAccessibleName(/S3/);
  for (const hidden of [votesOf(page, "S1"), hint(page), button(page, "Try other values"), page.locator(".fault-whole")]) await expect(hidden).toHaveCount(0);
  await changeThisRun(page);
  await expect(page.locator(".fault-whole")).toHaveCount(2);
  await expect(hint(page)).toHaveCount(1);

  const [x, y] = await middleOf(page.locator(".fault-hold").last());
  const before = await traceOf(page);
  await drag(page, [x, y], [x + 60, y]);
  await traceAfter(page, before);
  await expect(page.locator(".changes-table")).toBeVisible();
  for (const [name, part] of [["Original run", ".outcomes .original"], ["Try other values", ".strip"]]) {
    await expect(page.locator(part)).toHaveCount(0);
    await button(page, name).click();
    await expect(page.locator(part)).toBeVisible();
  }
  await button(transport(page), "Undo").click();
  await expectTrace(page, before);
});

test("the controls stay when an edit from a link is taken back by hand", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor(LAPTOP);
  const before = await openToChange(page);
  await button(page, "Add a vote to S1").click();
  await addressWith(page, (document) => document.weights?.[0] === 2);
  await page.reload();
  await button(page, "Remove a vote from S1").click();
  await expectTrace(page, before);
  await expect(button(page, "Remove a vote from S1")).toBeFocused();
});

test("a double click on Play does not skip the first caption", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor(LAPTOP);
  await page.goto("./#scenario=raft/in-both");
  await traceOf(page);
  await page.locator("#go-on").dblclick({ delay: 80 });
  await expect(page.locator("#go-on")).toHaveText("Next");
  await expect(page.getByRole("img", { name: /^Step 1 of/ })).toBeVisible();
});

test("the timeline does not give away the answer to a question", async ({ visitor }) => {
  const page = await visitor(LAPTOP);
  await page.goto("./#scenario=primary-backup/split-brain&open=present");
  await traceOf(page);
  for (let step = 1; step <= 6; step += 1) {
    await page.keyboard.press("PageDown");
    await expect(page.locator(".watch-steps .on")).toHaveCount(step + 1);
    await expect(page.getByRole("img", { name: /^Requests:/ })).not.toHaveAccessibleName(/lost/);
  }
  await expect(caption(page)).toContainText("What happens to that write?");
});

test("a presenter clicks a node, and crashes it with Enter", async ({ visitor }) => {
  const page = await visitor(LAPTOP);
  await page.goto("./#scenario=raft/in-both&t=250&open=present");
  await node(page, "S2").click();
  await expect(button(page, "Crash")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(node(page, "S2")).toHaveAccessibleName(/crashed/);
});

test("a finger taps and drags a slider", { tag: "@chromium" }, async ({ visitor }) => {
  const page = await visitor(phone(664));
  await page.goto("./#live=1&t=1000");
  const slider = page.getByRole("slider", { name: "Message loss" });
  await slider.evaluate((own) => own.scrollIntoView({ block: "center" }));
  const [[x, y], session] = [await middleOf(slider), await page.context().newCDPSession(page)];
  await page.touchscreen.tap(x, y);
  await expect(slider).not.toHaveAttribute("aria-valuetext", /^0/);
  for (let step = 0; step <= 10; step++) {
    await session.send("Input.dispatchTouchEvent", { type: step ? "touchMove" : "touchStart", touchPoints: [{ x: x - 15 * step, y }] });
  }
  await expect(slider).toHaveAttribute("aria-valuetext", /^0/);
});

test("a goal shows the controls that it asks for, and one hint", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor(LAPTOP);
  for (const [goal, votes, movable] of [[8, 0, 2], [9, 1, 0]]) {
    await page.goto(`./#scenario=raft/in-both&goal=${goal}`);
    await expect(page.getByRole("group", { name: `Your turn: ${goal - 7} of 3` })).toBeVisible();
    await expect(votesOf(page, "S1")).toHaveCount(votes);
    await expect(page.locator(".fault-whole")).toHaveCount(movable);
    await expect(hint(page)).toHaveCount(1);
    await expect(button(page, "Change this run")).toHaveCount(0);
  }
});

test("a hint is whole or absent", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor(LAPTOP);
  for (const link of ["live=1", "scenario=raft/in-both&goal=8"]) {
    await page.goto(`./#${link}`);
    await traceOf(page);
    for (const view of ["Sequence", "Quorums", "Scene"]) {
      await button(page, view).click();
      for (const width of [1280, 900, 390]) {
        await page.setViewportSize({ width, height: 660 });
        await settled(page);
        const cut = await hint(page).evaluateAll((hints) => hints.filter((own) => {
          const [text, room] = [own, own.parentElement].map((part) => part.getBoundingClientRect());
          return text.top < room.bottom - 1 && (text.right > room.right + 1 || own.scrollWidth > own.clientWidth + 1);
        }).length);
        expect(cut, `${link}, ${view}, ${width}`).toBe(0);
      }
    }
  }
});

test("a pinned threshold says so, and one press releases it", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor(LAPTOP);
  await page.goto("./#scenario=raft/in-both");
  await changeThisRun(page);
  const quorum = page.getByRole("slider", { name: "Quorum", exact: true });
  await expect(quorum).toHaveText("Quorum: 3 of 5");
  await quorum.press("ArrowRight");
  await button(page, "Add a vote to S1").click();
  await button(page, "Add a vote to S1").click();
  await button(page, "Add a vote to S1").click();
  await expect(quorum).toHaveText("Quorum: 4 of 8 (pinned)");
  await button(page, "Unpin").click();
  await expect(quorum).toHaveText("Quorum: 5 of 8");
  await page.goto("./#scenario=raft/in-both&goal=9");
  await expect(quorum).toHaveText("Quorum: 3 of 5 (pinned)");
});

for (const height of [664, 844]) {
  test(`a phone has the picture and the main action on its first screen: ${height}`, async ({ visitor }) => {
    const page = await visitor(phone(height));
    for (const link of ["live=1&t=1000", "scenario=raft/in-both", "scenario=raft/in-both&t=520", "scenario=raft/in-both&goal=9", "scenario=raft/in-both&open=present"]) {
      await page.goto(`./#${link}`);
      await settled(page);
      await expect(node(page, "S3")).toBeInViewport({ ratio: 1 });
      await expect(page.locator("#go-on")).toBeInViewport({ ratio: 1 });
      const main = await page.locator("#go-on").boundingBox();
      expect(main.y + main.height, link).toBeLessThanOrEqual((await transport(page).boundingBox()).y);
    }
  });
}

test("the sandbox has its logs and its main action on the first screen of any phone", async ({ visitor }) => {
  const page = await visitor(phone(664));
  await page.goto("./#live=1&t=1000");
  for (const [width, height] of [[320, 568], [360, 640], [375, 553], [390, 700], [412, 730], [390, 760], [390, 844]]) {
    await page.setViewportSize({ width, height });
    await settled(page);
    await expect(page.locator(".sc-log"), `${width} × ${height}`).toHaveCount(5);
    await expect.poll(() => page.locator("#go-on").evaluate((main) => {
      const { left, bottom } = main.getBoundingClientRect();
      return main.contains(document.elementFromPoint(left + 20, bottom - 3));
    }), `${width} × ${height}`).toBe(true);
  }
});

test("no scroll on a phone changes the cluster", { tag: "@chromium" }, async ({ visitor }) => {
  const page = await visitor(phone(664));
  const session = await page.context().newCDPSession(page);
  const starts = { "live=1&t=1000": [".sc-log", ".node", ".votes-part", ".votes-mark circle", ".live-network input"], "scenario=raft/in-both&goal=8": [".sc-log", ".fault-hold"] };
  for (const [link, parts] of Object.entries(starts)) {
    // Opening another scenario in the same page could be undone.
    await page.goto("about:blank");
    await page.goto(`./#${link}`);
    await expect(page.locator(parts.at(-1)).last()).toBeAttached();
    for (const part of parts) {
      const start = page.locator(part).last();
      await start.evaluate((own) => own.scrollIntoView({ block: "center" }));
      const [[x, y], top] = [await middleOf(start), await page.locator("main").evaluate((main) => main.scrollTop)];
      const direction = top > 100 ? 1 : -1;
      for (let step = 0; step <= 10; step++) {
        await session.send("Input.dispatchTouchEvent", { type: step ? "touchMove" : "touchStart", touchPoints: [{ x: x + 2 * step, y: y + direction * 12 * step }] });
      }
      await expect.poll(() => page.locator("main").evaluate((main) => main.scrollTop), part).not.toBe(top);
      await session.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
      await settled(page);
      await expect(button(page, "Undo"), part).toHaveAttribute("aria-disabled", "true");
    }
  }
});

test("on a phone, an answer with two bars has whole buttons", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor(phone(664));
  await page.goto("./#scenario=raft/leader-crash");
  await changeThisRun(page);
  await button(page, "Add a vote to S5").click();
  await expect(page.locator(".deciding, .time-pair").first()).toBeAttached();
  for (const name of ["Play this run", "Back to the lesson"]) {
    await button(page, name).scrollIntoViewIfNeeded();
    await expect(button(page, name)).toBeInViewport({ ratio: 1 });
    expect((await button(page, name).boundingBox()).height).toBeGreaterThan(32);
  }
});

test("a card says what its scenario teaches, under the name that the page then shows, and stories come first", { tag: "@full" }, async ({ page }) => {
  await page.goto("./");
  await button(page, "Scenarios").click();
  await page.getByRole("button", { name: /^Raft /, expanded: false }).first().click();
  const cards = page.locator(".gallery-protocol .gallery-card:has(small)");
  const marks = await cards.evaluateAll((all) => all.map((card) => card.querySelector(".story-mark") !== null));
  expect(marks).toEqual(marks.toSorted((one, other) => other - one));
  expect(new Set(marks).size).toBe(2);
  await page.getByRole("button", { name: /^Primary and backups /, expanded: false }).click();
  const card = page.getByRole("button", { name: /^Split brain and lost writes/ });
  await expect(card.locator(".gallery-text")).toContainText(/primar/i);
  await card.click();
  await expect(page.getByRole("banner")).toContainText("Split brain and lost writes");
});
