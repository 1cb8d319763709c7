// The attribute `live`: an embedded cluster that keeps running.

import { frameOf, run, test } from "../../support/article.mjs";
import { expect } from "../../support/page.mjs";
import { dialogOf, votesOf } from "../../support/steps.mjs";

/** @typedef {import("@playwright/test").Page} Page */

const SCENARIO = JSON.stringify({ version: 1, protocol: "raft", nodes: 3, duration: 400 });

/** @param {string} attributes */
const live = (attributes) => `<quorate-run live ${attributes}><script type="application/json">${SCENARIO}</script></quorate-run>`;
/** @param {Page} page */
const timeMs = (page) => run(page).evaluate((run) => run.currentTime * 1000);
/** @type {(page: Page, ms: number) => Promise<void>} */
const passes = (page, ms) => expect.poll(() => timeMs(page)).toBeGreaterThan(ms);
/** @type {(page: Page, selector: string) => Promise<void>} */
const scrollTo = (page, selector) => page.locator(selector).evaluate((element) => element.scrollIntoView());

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.addInitScript(() => {
    window.heard = { ready: [], edit: [] };
    for (const [name, times] of Object.entries(window.heard)) addEventListener(name, ({ detail }) => times.push(detail?.at), true);
  });
});

for (const open of ["watch", "workbench", "present", "stage", "lanes", "split", "sequence", "quorums"]) {
  test(`a live run continues past its time and its duration, without an edit: ${open}`, async ({ page, article }) => {
    await article(live(`load="now" at="390" open="${open}"`));
    await passes(page, 410);
    const { at, duration, ended } = await run(page).evaluate((run) => run.pause());
    expect(ended).toBe(false);
    expect(duration).toBeGreaterThanOrEqual(at);
    await run(page).evaluate((run) => run.play());
    await passes(page, at);
    const { ready, edit } = await page.evaluate(() => window.heard);
    expect(ready[0]).toBeGreaterThanOrEqual(390);
    expect(edit).toEqual([]);
  });
}

test("a live block opens after its duration, and waits if motion is reduced", async ({ page, article }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await article(`<pre class="quorate" data-live data-load="now" data-at="2000">${SCENARIO}</pre>`);
  await expect(run(page)).toHaveJSProperty("currentTime", 2);
  await expect(run(page)).toHaveJSProperty("paused", true);
});

test("an element without a scenario opens the sandbox, and stays live with another scenario", async ({ page, article }) => {
  await article(`<quorate-run live load="now"></quorate-run>`);
  await passes(page, 0);
  await run(page).evaluate((run) => (run.scenario = { version: 1, protocol: "raft", duration: 10 }));
  await expect.poll(() => page.evaluate(() => window.heard.ready.length)).toBe(2);
  await passes(page, 10);
});

test("a live run pauses out of view, and resumes unless the page has paused it", async ({ page, article }) => {
  await article(`${live('load="visible"')}${"<br>".repeat(250)}<p id="end">End</p>`);
  await passes(page, 0);
  await scrollTo(page, "#end");
  await expect(run(page)).toHaveJSProperty("paused", true);
  const left = await timeMs(page);
  await scrollTo(page, "quorate-run");
  await expect(run(page)).toHaveJSProperty("paused", false);
  await passes(page, left);

  await scrollTo(page, "#end");
  await expect(run(page)).toHaveJSProperty("paused", true);
  await run(page).evaluate((run) => run.pause());
  const body = frameOf(page).locator("body");
  await body.evaluate((body) => addEventListener("resume", () => (body.dataset.resumed = "yes")));
  await scrollTo(page, "quorate-run");
  await expect(body).toHaveAttribute("data-resumed", "yes");
  await run(page).evaluate((run) => (run.currentTime = 0));
  await expect(run(page)).toHaveJSProperty("currentTime", 0);
  await expect(run(page)).toHaveJSProperty("paused", true);
});

test("a live run that opens or restarts out of view waits for the reader", async ({ page, article }) => {
  await article("<br>".repeat(250) + live('load="now"'));
  await expect.poll(() => page.evaluate(() => window.heard.ready.length)).toBe(1);
  await expect(run(page)).toHaveJSProperty("paused", true);
  await run(page).evaluate((run) => run.restart());
  await expect(run(page)).toHaveJSProperty("paused", true);
  await scrollTo(page, "quorate-run");
  await expect(run(page)).toHaveJSProperty("paused", false);
});

test("a live run that allows only weights changes them from the playhead on", { tag: "@full" }, async ({ page, article }) => {
  await article(live('load="now" at="1000" open="watch" controls="full" edits="weights"'));
  const frame = frameOf(page);
  await passes(page, 1_000);
  await frame.getByRole("button", { name: "Add a vote to S1" }).click();
  await expect(votesOf(frame, "S1")).toHaveAttribute("aria-valuenow", "2");
  await expect(frame.getByText("The change is committed in the log.")).toBeVisible();
  await passes(page, await timeMs(page));
  await expect(run(page)).toHaveJSProperty("paused", false);
  await expect.poll(() => page.evaluate(() => window.heard.edit.length)).toBe(1);
  await expect(frame.getByRole("alert")).toBeEmpty();
  await expect(frame.getByRole("slider", { name: /^(Extra delay|Message loss)$/ })).toHaveCount(0);
  await expect(frame.getByRole("button", { name: /^(Crash S\d|Split the network|Write)$/ })).toHaveCount(0);
});

test("the dialog embeds a live player at the current time, but no live figure", { tag: "@full" }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#scenario=raft/sandbox&t=1200&live=1");
  await dialogOf(page, "Embed");
  const dialog = page.getByRole("dialog", { name: "Embed" });
  const [code, preview] = [dialog.getByRole("textbox", { name: "Embed code" }), dialog.getByTitle("Preview")];
  await expect(code).toHaveValue(/<quorate-run [^>]*at="1200" live>[^]*<img /);
  await expect(dialog.getByRole("textbox").last()).toHaveValue(/^<iframe .*&amp;t=1200&amp;live=1&/);
  await expect(preview).toHaveAttribute("src", /&t=1200&live=1&/);
  await dialog.getByRole("button", { name: "Markdown", exact: true }).click();
  await expect(code).toHaveValue(/^```quorate .* at="1200" live\n/);
  await dialog.getByRole("button", { name: "Figure", exact: true }).click();
  await expect(code).toHaveValue(/^```quorate vary="[^"]*"\n/);
  await expect(preview).not.toHaveAttribute("src", /&(live|t)=/);
});
