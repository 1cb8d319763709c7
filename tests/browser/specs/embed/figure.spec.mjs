// A figure inside a host page: its control, its sentence and its size.

import { readFileSync } from "node:fs";
import { frameOf, run, test } from "../../support/article.mjs";
import { expect } from "../../support/page.mjs";

const written = (name) => readFileSync(new URL(`../../../../docs/book/runs/quorums/${name}.json`, import.meta.url), "utf8");
/** Without the essay's words, a figure shows its default sentences. */
const scenario = (name) => JSON.stringify({ ...JSON.parse(written(name)), captions: undefined, story: undefined });
const figure = (name, attributes) => `<quorate-run ${attributes}><script type="application/json">${scenario(name)}</script></quorate-run>`;
const SITES = figure("two-sites", 'vary="weights[0]=0..3" label="Votes <b>"');
const head = `<meta name="viewport" content="width=device-width"><style>:root { color-scheme: light dark } body { max-width: 700px }</style>`;

const sentence = (page) => frameOf(page).locator(".figure-sentence");
const slider = (page) => frameOf(page).locator("input[type=range]");
const ready = (page) => expect(frameOf(page).locator("main.figure")).toHaveAttribute("aria-busy", "false");

async function middleOfRange(page, text) {
  const { x, y, width, height } = await frameOf(page).locator(".range", { hasText: text }).boundingBox();
  return [x + width / 2, y + height / 2];
}

for (const colorScheme of ["light", "dark"]) {
  test(`mouse and keyboard change a ${colorScheme} figure, and nothing moves`, async ({ page, article }) => {
    await page.emulateMedia({ colorScheme });
    await article(SITES, { head });
    await ready(page);
    await expect(slider(page)).toHaveAccessibleName("Votes <b>");
    await expect(sentence(page)).toContainText("Writes stop at every site");
    await expect(frameOf(page).locator("html")).toHaveCSS("color-scheme", colorScheme);
    for (const part of ["body", "main", ".pic-stage"]) await expect(frameOf(page).locator(part)).toHaveCSS("background-color", "rgba(0, 0, 0, 0)");
    const boxes = () => Promise.all([run(page), slider(page)].map((part) => part.boundingBox()));
    const before = await boxes();
    expect(before[0].height).toBeLessThanOrEqual(420);
    await page.mouse.click(...(await middleOfRange(page, "Paris")));
    await expect(sentence(page)).toContainText("Paris stays available");
    await page.keyboard.press("End");
    await expect(sentence(page)).toHaveText("Frankfurt stays available.");
    expect(await boxes()).toEqual(before);
    await run(page).evaluate((run) => run.restart());
    await expect(slider(page)).toHaveAttribute("aria-valuetext", "1");
  });
}

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test("a tap sets the value, and a swipe over the diagram scrolls the page", async ({ page, article }) => {
    await article(SITES + "<br>".repeat(100), { head });
    await ready(page);
    await page.touchscreen.tap(...(await middleOfRange(page, "Frankfurt")));
    await expect(sentence(page)).toHaveText("Frankfurt stays available.");
    const browser = await page.context().newCDPSession(page);
    for (const y of [280, 240, 180, 100]) {
      await browser.send("Input.dispatchTouchEvent", { type: y === 280 ? "touchStart" : "touchMove", touchPoints: [{ x: 200, y }] });
    }
    await browser.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(50);
  });
});

test("a figure without a control plays up to its moment", async ({ page, article }) => {
  await article(figure("late-copy", 'vary="none" at="2" controls="full"'), { head });
  await ready(page);
  await expect(slider(page)).toHaveCount(0);
  await frameOf(page).getByRole("button", { name: "Play" }).click();
  await expect(frameOf(page).getByRole("button", { name: "Pause" })).toBeVisible();
  await expect.poll(() => run(page).evaluate((run) => [run.paused, run.currentTime])).toEqual([true, 0.002]);
  await expect(sentence(page)).toHaveText("The acknowledged write “a” is lost, because S2 takes over without it.");
});

test("a long range starts at the scenario's own value", { tag: "@smoke" }, async ({ page, article }) => {
  await article(figure("timeout", 'vary="faults[0].from=0..300" open="split"'), { head });
  await ready(page);
  await expect(slider(page)).toHaveValue("115");
});

test("a field that does not exist is named in the figure", async ({ page, article }) => {
  await article(figure("two-sites", 'vary="weights[9]=0..3"'), { head });
  await expect(frameOf(page).getByRole("alert")).toContainText("but got `weights[9]`");
});
