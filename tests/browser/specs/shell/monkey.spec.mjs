// The page holds, whatever the monkey presses.
//
// Every choice follows from the seed, but what is there to press also depends on how far the run has played. A minute or
// so runs with the full tests; an hour by hand: MONKEY_ROUNDS=60 MONKEY_SEED=7 npx playwright test monkey

import { held, rememberMemories, wasmInUse } from "../../support/held.mjs";
import { KEYS, act, closeDialogs, dice, press } from "../../support/monkey.mjs";
import { expect, test } from "../../support/page.mjs";
import { expectTrace, linkTo, open, overflows, settled, traceOf } from "../../support/steps.mjs";

const ROUNDS = Number(process.env.MONKEY_ROUNDS ?? 2);
const SEED = Number(process.env.MONKEY_SEED ?? 1);
/** Only what hangs takes longer. */
const LIMIT = (5 + 5 * ROUNDS) * 60_000;
/** Fewer than can be taken back. */
const ACTIONS = 120;

/** Controls that a screen reader has no name for. */
function nameless(page) {
  return page.evaluate(() => [...document.querySelectorAll("button, input:not([type=file]), select, textarea, [role=slider]")]
    .filter((control) => control.checkVisibility())
    .filter((control) => {
      const by = control.getAttribute("aria-labelledby")?.split(" ").some((id) => document.getElementById(id)?.textContent.trim());
      return !(control.ariaLabel?.trim() || control.textContent.trim() || control.title || control.labels?.[0]?.textContent.trim() || by);
    })
    .map((control) => control.outerHTML.slice(0, 200)));
}

/** Closes what is open, stops what runs, and takes every change back. */
async function tidy(page) {
  await page.setViewportSize({ width: 1440, height: 900 });
  await closeDialogs(page);
  // A search may end at any moment, and its buttons go with it.
  const pressIfThere = async (buttons) => {
    // On a busy machine, what the press before has changed is rendered in a later task.
    await settled(page);
    await buttons.evaluateAll((buttons) => buttons[0]?.click());
  };
  await pressIfThere(page.locator(".search-chip"));
  const cancel = (place) => pressIfThere(place.getByRole("button", { name: /^(Cancel|取消)$/ }));
  await cancel(page.getByRole("dialog"));
  await closeDialogs(page);
  // Only with the details open does Undo stay when nothing is left to take back.
  await press(page, /^(End the presentation|结束演示)$/);
  await pressIfThere(page.locator("header").getByRole("button", { name: /^(Details|详情)$/, expanded: false }));
  const undo = page.getByRole("button", { name: /^(Undo|撤销)$/ });
  // What was the last step is known a frame later: by then there may be none left to click.
  const otherSide = page.locator(".labs:has(.fork-name) .lab-name[aria-pressed=false]");
  do {
    while (await undo.isEnabled()) await undo.evaluate((button) => button.click());
    // Each side of a fork takes back its own changes.
    await pressIfThere(otherSide);
    // So does the recording of a solution.
    await cancel(page.locator(".recorder"));
    await settled(page);
  } while (await undo.isEnabled());
}

test("whatever is pressed, the page holds, and everything can be taken back", { tag: ["@full", "@heavy", "@chromium"] }, async ({ page }) => {
  test.setTimeout(LIMIT);
  await page.addInitScript(rememberMemories);
  const devtools = await page.context().newCDPSession(page);
  const done = [];
  const why = () => `seed ${SEED}: ${done.slice(-12).join("; ")}`;
  /** What was wrong, once each, and what had been done before it was. */
  const wrong = new Map();
  const note = (list) => list.filter((what) => !wrong.has(what.replace(/\d+/g, "…"))).forEach((what) => wrong.set(what.replace(/\d+/g, "…"), `${what}, after ${why()}`));
  let before;
  for (let round = 0; round < ROUNDS; round += 1) {
    const trace = await open(page, `./${linkTo({ version: 1, protocol: "raft", duration: 1_500, clients: [{}] })}`);
    const chance = dice(SEED * 1_000 + round);
    for (let count = 0; count < ACTIONS; count += 1) {
      done.push(await act(page, chance));
      await expect(page.locator(".stopped"), why()).toHaveCount(0);
      note(await overflows(page));
      note(await nameless(page));
    }
    await tidy(page);
    await expectTrace(page, trace);
    const now = { ...(await held(page, devtools)), wasm: await wasmInUse(page) };
    before ??= now;
    // What a first round fetches and keeps is there once; a second one adds nothing to speak of.
    expect(now.heap, `${why()}: MB of objects`).toBeLessThan(before.heap * 1.5 + 10);
    expect(now.nodes, `${why()}: nodes`).toBeLessThan(before.nodes * 1.5 + 2_000);
    expect(now.wasm, "MB of wasm that are seen").toBeGreaterThan(0);
    expect(now.wasm, `${why()}: MB of wasm in use`).toBeLessThan(before.wasm * 1.5 + 30);
  }
  expect([...wrong.values()]).toEqual([]);
});

test("several views in somebody's page hold too, and leave that page alone", { tag: ["@full", "@heavy"] }, async ({ page, baseURL }) => {
  test.setTimeout(LIMIT);
  const views = ["raft/leader-crash", "paxos/two-proposers", "vote/weights-decide"];
  const frames = views.map((id) => `<iframe title="${id}" width="460" height="420" src="./?embed&controls=full#scenario=${id}"></iframe>`);
  const html = `<!DOCTYPE html><html lang="en"><title>An article</title><body>${frames.join("\n")}</body></html>`;
  // *Open in Quorate* opens a page of its own, which may keep what it likes.
  let opened = false;
  page.on("popup", () => { opened = true; });
  const kept = () => page.evaluate(() => Object.keys(localStorage));
  await page.route("**/article", (route) => route.fulfill({ contentType: "text/html", body: html }));
  await page.goto(`${baseURL}article`);
  for (const id of views) await traceOf(page.frameLocator(`[title="${id}"]`));
  const chance = dice(SEED);
  const somewhere = () => [chance() * 1_400, chance() * 420];
  for (let count = 0; count < ACTIONS * ROUNDS; count += 1) {
    const what = chance();
    await page.mouse.move(...somewhere());
    if (what < 0.5) {
      await page.mouse.down();
      if (what < 0.2) await page.mouse.move(...somewhere(), { steps: 3 });
      await page.mouse.up();
    } else if (what < 0.6) {
      await page.mouse.wheel(0, Math.round((chance() - 0.5) * 600));
    } else {
      await page.keyboard.press(KEYS[Math.floor(chance() * KEYS.length)]);
    }
    await expect(page).toHaveURL(`${baseURL}article`);
    const names = await kept();
    if (!opened) expect(names).toEqual([]);
  }
  for (const id of views) await traceOf(page.frameLocator(`[title="${id}"]`));
  await expect(page).toHaveTitle("An article");
});
