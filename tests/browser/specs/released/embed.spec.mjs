// Pages that follow the embedding reference keep working: attributes, methods, events and messages.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { serveHost } from "../../support/hosts.mjs";
import { test as base, expect } from "../../support/page.mjs";
import { playhead, stage, traceOf, transport } from "../../support/steps.mjs";

const RELEASES = new URL("../../../released/", import.meta.url);
const frozen = (name) => JSON.parse(readFileSync(new URL(name, RELEASES), "utf8"));
const MESSAGES = frozen("93f41aef/embeds/frame.json");
const LESSON = frozen("3aeb9aff/documents/own.lesson.json");
const CLICKER = frozen("93f41aef/embeds/clicker.json");
const LIVE = frozen("93f41aef/embeds/live.json");

const framed = ({ frame }) => `<!DOCTYPE html><title>A frame</title>
  <script>heard = []; addEventListener("message", ({ data }) => heard.push(data));</script>
  <iframe width="800" height="500" src="https://example.org/quorate/${frame}"></iframe>`;

const PAGES = {
  "/frame.html": framed(MESSAGES),
  "/clicker.html": framed(CLICKER),
  "/live.html": framed(LIVE),
  "/element.html": `<!DOCTYPE html><title>An element</title>
    <script src="https://example.org/quorate/embed.js"></script><quorate-run scenario="raft/two-leaders"></quorate-run>`,
};

const test = base.extend({
  /** The address of a site with the releases' files. */
  site: async ({ baseURL }, use) => {
    const host = await serveHost(fileURLToPath(RELEASES), baseURL, PAGES);
    await use(host.address);
    host.close();
  },
});

const typesOf = (message) => Object.fromEntries(Object.entries(message).map(([name, value]) => [name, typeof value]));

/** Waits for a message in the page's list `heard` that has these fields. */
async function heard(page, fields) {
  const find = (wanted) => globalThis.heard.find((message) => Object.entries(wanted).every(([name, value]) => message[name] === value));
  return (await page.waitForFunction(find, { quorate: 1, ...fields }, { polling: 50 })).jsonValue();
}

/** A function that sends a request to the page's frame, and waits for the answer. */
function asking(page) {
  let id = 0;
  return async (request) => {
    id += 1;
    await page.evaluate((message) => globalThis.frames[0].postMessage(message, "*"), { quorate: 1, id, ...request });
    const answer = await heard(page, { id });
    // Events are sent when the frame has drawn what it answered.
    await page.frames()[1].evaluate(() => new Promise((done) => globalThis.requestAnimationFrame(() => setTimeout(done))));
    return answer;
  };
}

test("attributes and code blocks choose the run and how it is shown", async ({ page, site }) => {
  await page.setViewportSize({ width: 1440, height: 2400 });
  await page.goto(`${site}93f41aef/embeds/article.html`);
  const [visible, file, named, block] = ["visible", "file", "named", "block"].map((id) => page.frameLocator(`#${id} iframe`));
  const get = (selector, name) => () => page.locator(selector).evaluate((run, name) => run[name], name);

  await expect.poll(get("#visible", "scenario")).toMatchObject({ protocol: "paxos", nodes: 3 });
  await expect(stage(visible)).toBeVisible();
  await expect(playhead(visible).or(transport(visible))).toHaveCount(0);
  await expect(visible.locator("html")).toHaveAttribute("data-theme", "light");

  // The site puts the tested page in the place of example.org.
  await expect.poll(get("#file", "scenario")).toMatchObject({ ...LESSON, next: expect.stringContaining(new URL(LESSON.next).hash) });
  await expect.poll(get("#file", "currentTime")).toBe(0.9);
  await expect(file.locator("html")).toHaveAttribute("data-theme", "dark");
  await expect(file.locator("html")).toHaveAttribute("lang", /^zh/);
  await expect(file.getByRole("region", { name: "设置", exact: true })).toBeVisible();

  await expect.poll(get("#block quorate-run", "duration")).toBe(0.6);
  await expect(playhead(block)).toBeVisible();
  await expect(stage(block).or(transport(block))).toHaveCount(0);

  await expect(page.locator("#named iframe")).toHaveCount(0);
  await page.getByText("A poster").click();
  await traceOf(named);
  for (const part of [stage, playhead, transport]) await expect(part(named)).toBeVisible();

  const refused = page.locator("#wrong").evaluate((run) => new Promise((done) => {
    run.addEventListener("error", ({ detail }) => done(detail.error));
    run.play().catch(() => {});
  }));
  expect(await refused).toContain("raft/nothing");
});

test("the element has its methods, properties and events", async ({ page, site }) => {
  await page.goto(`${site}element.html`);
  const run = page.locator("quorate-run");
  const names = [...Object.keys(MESSAGES["events with the state"]), "edit", "goal"];
  await run.evaluate((run, names) => {
    globalThis.heard = [];
    for (const name of names) run.addEventListener(name, ({ detail }) => globalThis.heard.push(detail));
  }, names);
  const state = () => run.evaluate(({ paused, ended, currentTime, duration, verdicts, scenario }) =>
    ({ paused, ended, currentTime, duration, verdicts, scenario }));

  await run.evaluate((run) => run.until({ violated: "election-safety" }));
  expect((await state()).verdicts).toContainEqual(expect.objectContaining({ property: "election-safety", holds: false }));
  await heard(page, { event: "violation" });

  await run.evaluate((run, lesson) => (run.scenario = lesson), LESSON);
  await expect.poll(state).toMatchObject({ scenario: LESSON, duration: 2, currentTime: 0, paused: true, ended: false });
  await run.evaluate((run) => run.play());
  await heard(page, { event: "play" });
  await run.evaluate((run) => run.pause());
  await heard(page, { event: "pause" });
  await run.evaluate((run) => (run.currentTime = 2));
  await expect.poll(state).toMatchObject({ currentTime: 2, ended: true });
  await heard(page, { event: "timeupdate", at: 2000 });

  const goal = { ...LESSON, story: LESSON.story.filter(({ answers }) => !answers) };
  await run.evaluate((run, goal) => (run.scenario = goal), goal);
  await expect.poll(state).toMatchObject({ scenario: goal });
  await run.evaluate((run) => run.play());
  await page.frameLocator("iframe").getByRole("button", { name: "Add a vote to S1" }).click();
  const edit = await heard(page, { event: "edit" });
  expect(edit.scenario.weights).toEqual([2, 1, 1]);
  for (const message of [edit, await heard(page, { event: "goal" })]) expect(typesOf(message)).toMatchObject(MESSAGES.state);
  await run.evaluate((run) => run.restart());
  await expect.poll(state).toMatchObject({ scenario: goal });
});

test("a frame answers requests and reports events with all their fields", async ({ page, site }) => {
  await page.goto(`${site}frame.html`);
  expect(await heard(page, { event: "ready" })).toMatchObject({ at: 100, scenario: { id: "raft/leader-crash" } });
  const ask = asking(page);
  for (const [request, expected] of MESSAGES.requests) {
    const answer = await ask(request);
    expect(answer, request.do).toMatchObject(expected);
    expect(typesOf(answer), request.do).toMatchObject(MESSAGES.state);
    expect(answer.verdicts).toContainEqual(expect.objectContaining({ property: expect.any(String), holds: expect.any(Boolean) }));
  }
  await expect(page.frameLocator("iframe").locator("html")).toHaveAttribute("data-theme", "dark");
  for (const [event, types] of Object.entries(MESSAGES["events with the state"])) {
    expect(typesOf(await heard(page, { event })), event).toMatchObject({ ...MESSAGES.state, ...types });
  }
  for (const request of MESSAGES.refused) expect(typesOf(await ask(request)), request.do).toMatchObject({ error: "string" });
  for (const [event, types] of Object.entries(MESSAGES.events)) expect(typesOf(await heard(page, { event })), event).toMatchObject(types);
});

test("a run fits its box, steps, hands keys over, and opens other views and clusters", async ({ page, site }) => {
  await page.setViewportSize({ width: 1440, height: 3200 });
  await page.goto(`${site}93f41aef/embeds/talk.html`);
  const frames = ["fit", "keys", "sequence", "quorums", "cluster"].map((id) => page.frameLocator(`#${id} iframe`));
  for (const frame of frames) await traceOf(frame);
  const [fit, keys, sequence, quorums] = frames;

  await expect.poll(() => page.locator("#fit iframe").boundingBox()).toMatchObject({ width: 450, height: 300 });
  await expect.poll(() => fit.locator("html").evaluate(() => innerWidth)).toBeGreaterThan(890);
  expect(await page.locator("#fit").evaluate((run) => run.step(1))).toMatchObject({ moved: true });
  await page.locator("#keys").evaluate((run) => {
    globalThis.heard = [];
    run.addEventListener("key", ({ detail }) => globalThis.heard.push(detail));
  });
  await keys.getByRole("heading", { level: 2 }).click();
  await page.keyboard.press(CLICKER.key.key);
  await heard(page, { event: "key", ...CLICKER.key });

  const [one, other] = [sequence, quorums].map((frame) => frame.locator(".pic-nodes").first());
  await expect.poll(async () => (await one.innerHTML()) === (await other.innerHTML()), "two views of one run").toBe(false);
  await expect.poll(() => page.locator("#cluster").evaluate((run) => run.scenario)).toMatchObject({ cluster: { system: "etcd" } });
});

test("a frame steps through its story, takes an accent, and hands keys over", async ({ page, site }) => {
  await page.goto(`${site}clicker.html`);
  await heard(page, { event: "ready" });
  const ask = asking(page);
  for (const [request, expected] of CLICKER.requests) expect(await ask(request), JSON.stringify(request)).toMatchObject(expected);
  for (const request of CLICKER.refused) expect(typesOf(await ask(request)), request.do).toMatchObject({ error: "string" });
  await page.frameLocator("iframe").getByRole("heading", { level: 2 }).click();
  await page.keyboard.press(CLICKER.key.key);
  await heard(page, { event: "key", ...CLICKER.key });
});

test("a figure takes its control from attributes, from a code block or from its frame's address", async ({ page, site }) => {
  await page.setViewportSize({ width: 1440, height: 2400 });
  await page.goto(`${site}93f41aef/embeds/figures.html`);
  for (const [frame, name, value] of [["#nodes iframe", "Servers", /^3\b/], ["#block iframe", "Votes", /^2\b/], ["#frame", "Crash", /^120\b/]]) {
    await expect(page.frameLocator(frame).getByRole("slider", { name })).toHaveAttribute("aria-valuetext", value);
  }
  await page.frameLocator("#nodes iframe").getByRole("slider", { name: "Servers" }).press("End");
  await expect.poll(() => page.locator("#nodes").evaluate((run) => run.scenario)).toMatchObject({ nodes: 7 });

  await expect.poll(() => page.locator("#none").evaluate((run) => run.currentTime)).toBe(0.6);
  await expect(page.frameLocator("#none iframe").getByRole("slider")).toHaveCount(0);
});

test("runs take captions, quorum groups, an excerpt, `live` and the script's defaults", async ({ page, site }) => {
  await page.setViewportSize({ width: 1440, height: 4000 });
  await page.goto(`${site}93f41aef/embeds/essay.html`);
  const [captions, groups, excerpt] = ["captions", "groups", "excerpt"].map((id) => page.frameLocator(`#${id} iframe`));
  await expect(captions.locator("body")).toContainText("West holds only one of the three votes.");
  await expect(groups.getByRole("checkbox", { name: "group B: S3" })).toBeAttached();
  await expect(excerpt.locator(".sq-key")).toContainText("AppendEntries");
  await expect(page.locator("#excerpt iframe")).toHaveAttribute("src", /[?&]since=100[&#]/);

  await expect.poll(() => page.locator("#live").evaluate((run) => run.currentTime)).toBeGreaterThanOrEqual(2);
  await expect.poll(() => page.locator("#sandbox").evaluate((run) => run.scenario)).toMatchObject({ protocol: "raft" });
  for (const [name, value] of Object.entries({ edits: "none", open: "split", live: "1" })) {
    await expect(page.locator("#block quorate-run")).toHaveAttribute(name, value);
  }
});

test("a figure with `autoplay` plays without being asked", async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.goto(`${site}93f41aef/embeds/essay.html`);
  await expect(page.locator("#autoplay")).toHaveJSProperty("paused", false);
});

test("a live frame seeks beyond its scenario's duration, however slow the machine is", async ({ page, site }) => {
  // Every reading of this clock uses up the time that an action may spend on simulating.
  await page.addInitScript(() => {
    let now = 0;
    performance.now = () => (now += 30);
  });
  await page.goto(`${site}live.html`);
  await heard(page, { event: "ready" });
  const ask = asking(page);
  for (const [request, expected] of LIVE.requests) expect(await ask(request), request.do).toMatchObject(expected);
});
