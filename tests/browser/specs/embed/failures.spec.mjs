// A failed download leaves the poster or the snapshot in place, with a retry, and logs its cause.

import { frameOf, run } from "../../support/article.mjs";
import { expect } from "../../support/page.mjs";
import { test } from "../../support/site.mjs";

const SCRIPT = `<script type="application/json">{"version": 1, "protocol": "raft", "nodes": 3}</script>`;
const FIGURE = `<quorate-run vary="nodes=1..7">${SCRIPT}<b>Poster</b></quorate-run>`;
const GAP = `${"<br>".repeat(250)}<button id="end">End</button>`;
const FULL = { tag: "@full" };

const slider = (page) => frameOf(page).locator("#app input[type=range]");
const snapshot = (page) => frameOf(page).locator(".snapshot");
const retry = (place) => place.getByRole("button", { name: "Retry" });
const pause = (page) => run(page).evaluate((run) => run.pause().then(() => "paused", ({ message }) => message));
const scrollBack = (page) => run(page).evaluate((run) => run.scrollIntoView());
/** Makes an article use a site that the test can update. */
const from = (site) => ({ head: `<script src="${site.address}embed.js"></script>` });

test.afterEach(({ complaints }) => {
  expect(complaints.splice(0).filter((complaint) => complaint.startsWith("thrown"))).toEqual([]);
});

async function expectPoster(page, complaints, cause) {
  await expect(retry(run(page))).toBeVisible();
  await expect(page.getByText("Poster")).toBeVisible();
  await expect(run(page).locator("iframe, [role=alert]")).toHaveCount(0);
  await expect(run(page)).toHaveCSS("height", "400px");
  expect(complaints.join("\n")).toMatch(cause);
}

async function expectRecovery(page) {
  await retry(run(page)).press("Enter");
  await expect(page.getByText("Poster")).toBeHidden();
  await expect(slider(page)).toBeVisible();
  await expect(run(page)).toHaveJSProperty("paused", true);
}

/** Sets the figure to seven nodes, collects its errors in `window.errors`, and scrolls away until it sleeps. */
async function putToSleep(page) {
  expect(await pause(page)).toBe("paused");
  await slider(page).press("End");
  await expect(frameOf(page).locator(".node-name")).toHaveCount(7);
  await run(page).evaluate((run) => {
    window.errors = [];
    run.addEventListener("error", ({ detail }) => window.errors.push(detail.error));
  });
  await page.locator("#end").click();
  await expect(snapshot(page).locator(".node-name")).toHaveCount(7);
  await expect(frameOf(page).locator("link[rel=preload]")).toHaveCount(0);
}

async function expectAwake(page) {
  await expect(slider(page)).toHaveAttribute("aria-valuetext", /^7/);
  await expect(snapshot(page).or(retry(frameOf(page)))).toHaveCount(0);
  expect(await pause(page)).toBe("paused");
}

for (const [file, tags] of [["*_bg.wasm", {}], ["split_player.wasm", FULL], ["split_Raft.wasm", FULL], ["figure-*.css", FULL], ["start-*.js", FULL]]) {
  test(`a poster stays without ${file}`, tags, async ({ page, article, complaints }) => {
    await page.route(`**/${file}`, (route) => route.fulfill({ status: 404 }));
    await article(FIGURE);
    await expectPoster(page, complaints, /console error: Quorate: /);
    await page.unrouteAll();
    await expectRecovery(page);
  });
}

test("a poster stays under a strict policy of the host page", FULL, async ({ page, article, complaints }) => {
  await article(FIGURE, { head: `<meta http-equiv="Content-Security-Policy" content="frame-src 'none'; style-src 'none'">` });
  await expectPoster(page, complaints, /Quorate: .*policy \(frame-src/);
  expect(await pause(page)).toContain("policy");
});

for (const [policy, cause] of [["default-src 'self'", /Quorate: .*script-src/], ["connect-src 'none'", /Quorate: .*connect-src/], ["script-src 'none'", /script-src 'none'/]]) {
  test(`a poster stays if Quorate is served with ${policy}`, FULL, async ({ page, article, complaints }) => {
    const headers = { "content-type": "text/html", "content-security-policy": policy };
    await page.route(/\?embed/, async (route) => route.fulfill({ response: await route.fetch(), headers }));
    await article(FIGURE);
    await expectPoster(page, complaints, cause);
  });
}

test("a retry bypasses a cached page whose files are gone", FULL, async ({ page, article, site, complaints }) => {
  await article(FIGURE, from(site));
  await expect(slider(page)).toBeVisible();
  site.update();
  await run(page).evaluate((run, html) => (run.outerHTML = html), FIGURE);
  await expectPoster(page, complaints, /Quorate: .*quorate-page-/);
  await expectRecovery(page);
});

test("a writer's mistake is shown in place of the poster", FULL, async ({ page, article }) => {
  await article(FIGURE.replace('"nodes": 3', '"weights": "many"'));
  await expect(frameOf(page).getByRole("alert")).toContainText("`weights` must be");
  await expect(page.getByText("Poster")).toBeHidden();
});

test("a sleeping figure wakes unnoticed after a redeploy", { tag: "@full" }, async ({ page, article, site }) => {
  await article(FIGURE + GAP, from(site));
  await putToSleep(page);
  site.update();
  await scrollBack(page);
  await expectAwake(page);
  await expect(frameOf(page).locator("html")).toHaveAttribute("data-version", "next");
  expect(await page.evaluate(() => window.errors)).toEqual([]);
});

test("a sleeping figure keeps its picture offline, and wakes when the network returns", { tag: "@full" }, async ({ page, article, context }) => {
  await article(FIGURE + GAP);
  await putToSleep(page);
  await context.setOffline(true);
  await scrollBack(page);
  await retry(frameOf(page)).click();
  expect(await pause(page)).toMatch(/fetch/i);
  await expect(snapshot(page).locator(".node-name")).toHaveCount(7);
  await expect(snapshot(page).locator("input[type=range]")).toBeDisabled();
  const [picture, line] = await Promise.all([snapshot(page), retry(frameOf(page))].map((part) => part.boundingBox()));
  expect(picture.y + picture.height, "the line covers nothing").toBeLessThan(line.y + 1);
  expect(await page.evaluate(() => window.errors)).toHaveLength(1);
  await context.setOffline(false);
  await expectAwake(page);
});

for (const [name, files] of [["a part", /split_Raft/], ["every file but the page", /\.(js|css|wasm)$/]]) {
  test(`a sleeping figure keeps its picture while ${name} is missing`, FULL, async ({ page, article }) => {
    await article(FIGURE + GAP);
    await putToSleep(page);
    await page.route(files, (route) => route.fulfill({ status: 404 }));
    await scrollBack(page);
    await expect(retry(frameOf(page))).toBeVisible();
    await expect(snapshot(page).locator(".node-name")).toHaveCount(7);
    await page.unrouteAll();
    await retry(frameOf(page)).click();
    await expectAwake(page);
  });
}
