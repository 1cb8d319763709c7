// How <quorate-run> reserves room for a run, starts it on sight, and releases it far out of view.

import { frameOf, run, test } from "../../support/article.mjs";
import { expect } from "../../support/page.mjs";
import { traceOf } from "../../support/steps.mjs";

const SCENARIO = { version: 1, protocol: "raft", title: "Three nodes", nodes: 3 };
const SCRIPT = `<script type="application/json">${JSON.stringify(SCENARIO)}</script>`;
const figure = (poster = "") => `<quorate-run vary="nodes=1..7" label="Cluster size">${SCRIPT}${poster}</quorate-run>`;
const STORY = `<quorate-run load="visible" scenario="raft/leader-crash"></quorate-run>`;
const GAP = `${"<br>".repeat(250)}<button id="end">End</button>`;
const FULL = { tag: "@full" };

const snapshot = (page, place) => frameOf(page, place).locator(".snapshot");
const slider = (page) => frameOf(page).locator("#app input[type=range]");
const ready = (page, place) => expect.poll(() => run(page, place).evaluate((run) => run.duration > 0)).toBe(true);
const scrollTo = (element) => element.evaluate((element) => element.scrollIntoView());

test("a figure has its height and title before it starts, and starts on sight", async ({ page, article }) => {
  await article(GAP + figure());
  await expect(run(page).locator("p")).toHaveText("Three nodes");
  await expect(run(page).locator("iframe, button")).toHaveCount(0);
  await expect(run(page)).toHaveCSS("height", "400px");
  await scrollTo(run(page));
  await expect(run(page).locator("p")).toBeHidden();
  for (const [style, height] of [["", "400px"], ["width: 358px", "440px"], ["display: block; height: 300px", "300px"]]) {
    await run(page).evaluate((run, style) => (run.style.cssText = style), style);
    for (const box of [run(page), run(page).locator("iframe")]) await expect(box).toHaveCSS("height", height);
  }
});

test("a figure far out of view keeps its picture and its value, and wakes unnoticed", { tag: "@full" }, async ({ page, article }) => {
  await article(figure() + GAP);
  await ready(page);
  await slider(page).press("End");
  await expect(frameOf(page).locator(".node-name")).toHaveCount(7);
  const value = await slider(page).inputValue();
  const entries = await run(page).evaluate((run) => {
    window.heard = [];
    for (const name of ["start", "ready", "error"]) run.addEventListener(name, () => window.heard.push(name));
    return history.length;
  });
  await page.locator("#end").click();
  await expect(snapshot(page).locator(".node-name")).toHaveCount(7);
  await expect(slider(page)).toHaveCount(0);
  await page.evaluate(() => (document.body.style.background = "#111"));
  await expect(frameOf(page).locator("html")).toHaveAttribute("data-theme", "dark");
  await expect(run(page).locator("iframe")).toHaveCSS("color-scheme", "dark");
  await scrollTo(run(page));
  await expect(snapshot(page)).toHaveCount(0);
  await expect(slider(page)).toHaveValue(value);
  await expect(frameOf(page).locator("html")).toHaveAttribute("data-theme", "dark");
  expect(await page.evaluate(() => [window.heard, history.length])).toEqual([[], entries]);
});

test("a figure stays awake while it has the focus, and the focus wakes it", FULL, async ({ page, article }) => {
  await article(figure() + figure() + GAP);
  for (const place of [0, 1]) await ready(page, place);
  await slider(page).press("End");
  await scrollTo(page.locator("#end"));
  await expect(snapshot(page, 1)).toHaveCount(1);
  await expect(snapshot(page, 0)).toHaveCount(0);
  await page.locator("#end").click();
  await snapshot(page).locator("input[type=range]").focus();
  await expect(slider(page)).toBeFocused();
});

test("a story sleeps only until it is used, and a method wakes it", FULL, async ({ page, article }) => {
  await article(STORY + STORY + GAP);
  for (const place of [0, 1]) await ready(page, place);
  await frameOf(page).getByRole("heading", { level: 2 }).click();
  await page.locator("#end").click();
  await expect(snapshot(page, 1)).toHaveCount(1);
  await expect(snapshot(page, 0)).toHaveCount(0);
  expect((await run(page, 1).evaluate((run) => run.until({ role: "leader" }))).at).toBeGreaterThan(0);
  await expect(snapshot(page, 1)).toHaveCount(0);
});

test("a story sleeps and wakes in a sandbox with a strict policy", FULL, async ({ page, article }) => {
  const policy = "default-src 'none'; script-src https://example.org; frame-src https://example.org; require-trusted-types-for 'script'";
  const html = `<meta http-equiv="Content-Security-Policy" content="${policy}"><script src="https://example.org/quorate/embed.js"></script>${STORY}${GAP}`;
  await article(`<iframe sandbox="allow-scripts" width="760" height="800" srcdoc="${html.replaceAll('"', "&quot;")}"></iframe>`);
  const inner = page.frameLocator("iframe");
  const trace = await traceOf(frameOf(inner));
  await inner.locator("#end").click();
  await expect(snapshot(inner).locator(".node-name")).toHaveCount(5);
  await scrollTo(run(inner));
  await expect(snapshot(inner)).toHaveCount(0);
  expect(await traceOf(frameOf(inner))).toBe(trace);
});

test("a figure is printed as its poster, or else as its picture", FULL, async ({ page, article }) => {
  await article(figure("<b>Poster</b>") + figure());
  for (const place of [0, 1]) await ready(page, place);
  await expect(page.getByText("Poster")).toBeHidden();
  await page.emulateMedia({ media: "print" });
  await expect(page.getByText("Poster")).toBeVisible();
  await expect(run(page, 0).locator("iframe")).toBeHidden();
  await expect(run(page, 1).locator("iframe")).toBeVisible();
});

test("a block passes its attributes on, and a file gives its title", FULL, async ({ page, article }) => {
  await page.route("**/three.json", (route) => route.fulfill({ json: SCENARIO }));
  await article(`<quorate-run src="three.json"></quorate-run>${GAP}
    <pre data-vary="weights[0]=1,2" label="A & B"><code class="language-quorate" data-lang="quorate">raft/in-both</code></pre>`);
  await expect(run(page).getByRole("button", { name: "Run it: Three nodes" })).toBeVisible();
  const attributes = await run(page, 1).evaluate((run) => Object.fromEntries([...run.attributes].map(({ name, value }) => [name, value])));
  expect(attributes).toEqual({ vary: "weights[0]=1,2", label: "A & B" });
});

test("`autoplay` reaches the frame from an element or a block", async ({ page, article }) => {
  await page.route(/\?embed/, () => {});
  await article("");
  const element = (attributes) => `<quorate-run load="now" ${attributes}>${SCRIPT}</quorate-run>`;
  for (const [html, expected] of [
    [element("vary=none autoplay"), "1"],
    [`<pre class="quorate" data-vary="none" data-autoplay>raft/in-both</pre>`, "1"],
    [element("vary=none autoplay=false"), "false"],
    [element("vary=none"), null],
  ]) {
    await page.evaluate((html) => (document.body.innerHTML = html), html);
    expect(new URL(await run(page).locator("iframe").getAttribute("src")).searchParams.get("autoplay"), html).toBe(expected);
  }
});

test("a figure with `autoplay` does not play again when it wakes", FULL, async ({ page, article }) => {
  await article(figure().replace("vary=", "autoplay vary=") + GAP);
  await expect(run(page)).toHaveJSProperty("paused", false);
  const { at } = await run(page).evaluate((run) => run.pause());
  await page.locator("#end").click();
  await expect(snapshot(page)).toHaveCount(1);
  await scrollTo(run(page));
  await expect(snapshot(page)).toHaveCount(0);
  await page.waitForTimeout(1_000);
  await expect(run(page)).toHaveJSProperty("paused", true);
  await expect(run(page)).toHaveJSProperty("currentTime", at / 1000);
});
