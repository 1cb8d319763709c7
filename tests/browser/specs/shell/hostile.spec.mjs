import { constants, deflateRawSync } from "node:zlib";
import { expect, test } from "../../support/page.mjs";
import { alert, gallery, linkTo, open, press, switchLanguage, tool, traceOf, unfoldWeights } from "../../support/steps.mjs";

const NODES = 101;
const long = (letters) => ({ en: "W".repeat(letters), zh: "宽".repeat(letters) });
const monster = {
  version: 1,
  protocol: "raft",
  title: long(120),
  text: long(4_000),
  weights: Array(NODES).fill(100),
  duration: 600_000,
  settings: { heartbeat: 0.01 },
  network: { delay: { uniform: [0, 60_000] }, duplicates: 1 },
  clients: Array(32).fill({ window: 300, think: 0, retry: 1 }),
  faults: Array.from({ length: 200 }, (_, at) => ({ crash: `S${1 + (at % NODES)}`, from: at, until: 600_000 })),
};
/** The same as far as it is let in. */
const worst = { ...monster, settings: { heartbeat: 1 } };
/** What keeps a computer busiest: as many heartbeats under way as a run may have, for as long as it may. */
const busiest = {
  version: 1,
  protocol: "raft",
  nodes: NODES,
  duration: 60_000,
  network: { delay: 240 },
  settings: { election: [20_000, 60_000], heartbeat: 1 },
  clients: [],
  by_hand: [{ timeout: "S1", timer: "Election", at: 0 }],
};
/** What fills a memory fastest: more on its way than a run may have. */
const fullest = [
  { ...busiest, network: { delay: 1_850 } },
  { ...busiest, network: { delay: { uniform: [0, 60_000] }, duplicates: 1 }, settings: { election: 10 }, by_hand: [] },
];

/** Everything that can be clicked is answered; how soon is for the benchmark to say. */
async function expectAnswers(page) {
  const dialog = page.getByRole("dialog", { name: "Keyboard shortcuts" });
  await tool(page, "Keyboard shortcuts");
  await expect(dialog).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(dialog).toHaveCount(0);
  const chinese = page.locator("html[lang=zh-Hans]");
  await switchLanguage(page);
  await expect(chinese).toBeVisible();
  await switchLanguage(page);
  await expect(chinese).toHaveCount(0);
}

test("heartbeats every 10 µs are refused in one sentence", { tag: "@full" }, async ({ page }) => {
  await open(page, `./${linkTo(monster)}`);
  await expect(alert(page).getByRole("paragraph")).toHaveCount(1);
  await expect(alert(page)).toContainText(/^Failed to open\. `[\w.[\]]+` must be [^.]*(\.\d+[^.]*)*\.$/);
  await expect(page).toHaveTitle(/^Why writes survive crashes/);
});

/** Scrolls to the last of 101 weights, and back to the first. */
async function expectAllWeights(page) {
  await unfoldWeights(page);
  for (const [place, name] of [[100, "Weight of S101"], [0, "Weight of S1"]]) {
    await page.locator(".weight-row").nth(place).evaluate((row) => row.scrollIntoView({ block: "nearest" }));
    await expect(page.getByRole("spinbutton", { name, exact: true })).toBeVisible();
  }
}

test("the worst that is let in leaves the page interactive, and can be left", { tag: ["@full", "@heavy"] }, async ({ page }) => {
  await page.goto(`./${linkTo(worst)}`);
  await expectAllWeights(page);
  await expect(page.getByRole("banner").getByRole("status")).toHaveText(/^Computing… \d+ %$/);
  await expectAnswers(page);

  await press(page, "Play");
  await expectAnswers(page);
  await page.getByRole("spinbutton", { name: "Weight of S1", exact: true }).fill("1");
  await page.keyboard.press("Enter");
  await expectAnswers(page);

  await gallery(page, "Half is not a majority");
  await traceOf(page);
  await expect(page).toHaveTitle(/^Half is not a majority/);
});

test("every click is answered while the busiest run is computed", { tag: ["@full", "@heavy"] }, async ({ page }) => {
  await page.goto(`./${linkTo(busiest)}`);
  await expect(page.getByRole("banner").getByRole("status")).toHaveText(/^Computing… \d+ %$/);
  await expectAnswers(page);
  await gallery(page, "Half is not a majority");
  await traceOf(page);
});

for (const [which, document] of fullest.entries()) {
  test(`a run that fills the memory stops, and the page goes on (${which + 1})`, { tag: ["@full", "@heavy"] }, async ({ page }) => {
    await page.goto(`./${linkTo(document)}`);
    await expectAllWeights(page);
    await expectAnswers(page);
    await expect(page.getByRole("banner").getByRole("status")).not.toHaveText(/^Computing…/);
    await expectAnswers(page);
    await press(page, "Play");
    await expectAnswers(page);
  });
}

/** Raw deflate that unpacks to so many GB of spaces: one flushed block again and again. */
function bomb(bytes) {
  const block = deflateRawSync(Buffer.alloc(16 << 20, " "), { finishFlush: constants.Z_FULL_FLUSH, level: 9 });
  const end = Buffer.from([3, 0]);
  return Buffer.concat([...Array(Math.ceil(bytes / block.length)).fill(block), end]);
}

for (const [what, bytes, sentence] of [
  ["as long as a link may be", 380_000, "`#s` must be a link that decompresses to at most 256 KB"],
  ["as long as an address may be", 1_400_000, "`#` must be at most 512 KB long, but got "],
]) {
  test(`a link that unpacks to gigabytes is refused, ${what}`, { tag: "@full" }, async ({ quorate: page, browserName }) => {
    const before = await traceOf(page);
    // An address ends at 2 MB in Chromium, and at 1 MB in Firefox.
    const packed = bomb(browserName === "firefox" ? Math.min(bytes, 750_000) : bytes);
    const link = `s=1.${packed.toString("base64url")}`;
    await page.evaluate((link) => { location.hash = link; }, link);
    await expect(alert(page)).toContainText(`Failed to open. ${sentence}`);
    expect(await traceOf(page)).toBe(before);
    await press(page, "Step");
  });
}

test("a file of 10 MB is refused in one sentence, packed or not", { tag: "@full" }, async ({ quorate: page }) => {
  const before = await traceOf(page);
  for (const [buffer, sentence] of [
    [bomb(10 << 20), "scenario.json: this file is binary data"],
    [Buffer.alloc(10 << 20, "["), "Failed to open. The input must be at most 256 KB"],
  ]) {
    await page.getByRole("button", { name: "Share", exact: true }).click();
    const file = { name: "scenario.json", mimeType: "application/json", buffer };
    await page.getByRole("dialog").getByLabel("Open a file…").setInputFiles(file);
    await expect(alert(page).getByRole("paragraph")).toHaveCount(1);
    await expect(alert(page)).toContainText(sentence);
    expect(await traceOf(page)).toBe(before);
    await alert(page).getByRole("button", { name: "Close" }).click();
    await expect(alert(page).getByRole("paragraph")).toHaveCount(0);
  }
});

test("texts of the greatest length stay in their places", async ({ page }) => {
  await open(page, `./${linkTo({ version: 1, protocol: "raft", title: monster.title, text: monster.text })}`);
  const { width, scrollWidth } = await page.evaluate(() => ({ width: innerWidth, scrollWidth: document.documentElement.scrollWidth }));
  expect(scrollWidth).toBeLessThanOrEqual(width);
  for (const name of ["Scenarios", "Share", "Undo"]) {
    const box = await page.getByRole("button", { name }).boundingBox();
    expect(box.x + box.width, `${name} is in the window`).toBeLessThanOrEqual(width);
  }
  await press(page, "Play");
});
