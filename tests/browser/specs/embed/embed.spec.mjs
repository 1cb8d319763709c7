import { expect, test } from "../../support/page.mjs";
import { addFault, alert, dialogOf, inspector, leaders, open, playhead, setup, stage, timeOf, traceOf, transport } from "../../support/steps.mjs";

const views = {
  "view=split&controls=full": { stage: true, lanes: true, transport: true, adders: true },
  "view=split&controls=play": { stage: true, lanes: true, transport: true, adders: false },
  "view=split&controls=none": { stage: true, lanes: true, transport: false, adders: false },
  "view=stage&controls=play": { stage: true, lanes: false, transport: true, adders: false },
  "view=stage&controls=none": { stage: true, lanes: false, transport: false, adders: false },
  "view=lanes&controls=none": { stage: false, lanes: true, transport: false, adders: false },
};

for (const [query, shown] of Object.entries(views)) {
  test(`an embedded page shows what it is asked for: ${query}`, { tag: shown.transport && shown.lanes ? [] : "@full" }, async ({ page }) => {
    await page.setViewportSize({ width: 800, height: 480 });
    await open(page, `./?embed&${query}#scenario=raft/two-leaders&t=500`);
    await expect(setup(page)).toHaveCount(0);
    await expect(inspector(page)).toHaveCount(0);
    await expect(page.getByRole("banner")).toHaveCount(0);
    const count = (is) => (is ? 1 : 0);
    await expect(page.getByRole("main")).toBeVisible();
    await expect(stage(page)).toHaveCount(count(shown.stage));
    await expect(leaders(page)).toHaveCount(shown.stage ? 2 : 0);
    await expect(playhead(page)).toHaveCount(count(shown.lanes));
    await expect(transport(page)).toHaveCount(count(shown.transport));
    await expect(page.getByRole("button", { name: "Add a fault" })).toHaveCount(count(shown.adders));
  });
}

/** Somebody's article, with a view in it. */
async function article(page, baseURL, address) {
  const html = `<!DOCTYPE html><html lang="en"><title>An article</title><body><h1>Article</h1>
    <iframe title="Quorate" width="800" height="460" src="${address}"></iframe></body></html>`;
  await page.route("**/article", (route) => route.fulfill({ contentType: "text/html", body: html }));
  await page.goto(`${baseURL}article`);
  return page.frameLocator("iframe");
}

test("a view in an article leaves the article, its address and the storage alone", { tag: "@full" }, async ({ page, baseURL }) => {
  const frame = await article(page, baseURL, "./?embed&controls=full#scenario=raft/two-leaders&t=300");
  await expect(frame.locator("[data-trace]")).toHaveAttribute("data-trace", /./);
  const before = await page.evaluate(() => history.length);
  const trace = await traceOf(frame);
  await expect(transport(frame).getByRole("button", { name: "Play", exact: true }), "it starts paused").toBeVisible();
  await transport(frame).getByRole("button", { name: "Step", exact: true }).click();
  await expect.poll(() => timeOf(frame)).toBeGreaterThan(300);
  await addFault(frame, "Crash");
  await expect(frame.locator("[data-trace]")).not.toHaveAttribute("data-trace", trace);

  // Longer than it takes the whole page to write down what is open.
  await page.waitForTimeout(1_200);
  expect(page.url()).toBe(`${baseURL}article`);
  await expect(page).toHaveTitle("An article");
  expect(await page.evaluate(() => history.length)).toBe(before);
  expect(await page.evaluate(() => Object.keys(localStorage))).toEqual([]);
  expect(page.frames()[1].url(), "its own address too").toMatch(/#scenario=raft\/two-leaders&t=300$/);
});

test("an embedded page takes language and colours from its address alone", async ({ page }) => {
  await page.addInitScript(() => {
    // Firefox also runs this in the blank page, which has no storage.
    if (!location.host) return;
    localStorage.setItem("quorate.lang", "en");
    localStorage.setItem("quorate.theme", "light");
  });
  await open(page, "./?embed&lang=zh&theme=dark#scenario=raft/leader-crash");
  await expect(page.locator("html")).toHaveAttribute("lang", "zh-Hans");
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
  await expect(stage(page)).toContainText("领导者崩溃时，最新的条目还在复制途中");
});

test("the lines for other pages are this run", { tag: "@full" }, async ({ page, baseURL }) => {
  const trace = await open(page, "./#scenario=paxos/two-proposers");
  await dialogOf(page, "Embed");
  const dialog = page.getByRole("dialog", { name: "Embed" });
  await dialog.getByRole("group", { name: "View" }).getByRole("button", { name: "Diagram" }).click();
  await dialog.getByRole("group", { name: "Controls" }).getByRole("button", { name: "None" }).click();
  const element = dialog.getByRole("textbox", { name: "Embed code" });
  await expect(element).toHaveValue(/embed\.js" async><\/script>\n<quorate-run scenario="paxos\/two-proposers" open="stage" controls="none">/);
  const line = dialog.getByRole("textbox", { name: "For sites that block scripts" });
  await expect(line).toHaveValue(/controls=none.*open=stage/);
  const address = (await line.inputValue()).match(/src="([^"]*)"/)[1];
  const frame = await article(page, baseURL, address);
  await expect(frame.locator("[data-trace]")).toHaveAttribute("data-trace", trace);
});

test("a view that is to be watched tells the run, with one thing to do", { tag: "@full" }, async ({ page }) => {
  await page.setViewportSize({ width: 800, height: 520 });
  await page.goto("./?embed#scenario=raft/leader-crash&open=watch");
  await traceOf(page);
  await expect(page.getByRole("heading", { level: 2 })).toContainText("Five servers replicate one log");
  await expect(page.getByRole("main").getByRole("button", { name: /^Play · \d+ s$/ })).toBeVisible();
  await expect(page.getByRole("button", { name: "Details" })).toHaveCount(0);
  await page.keyboard.press("2");
  await expect(page.getByRole("heading", { level: 2 }), "the page around has chosen how it is seen").toBeVisible();
  await page.getByRole("button", { name: /^Play ·/ }).click();
  await expect(page.getByRole("button", { name: "Pause" })).toBeVisible();
  expect(await page.evaluate(() => Object.keys(localStorage))).toEqual([]);
});

test("a view that does not know what it is asked for says so", { tag: "@full" }, async ({ page }) => {
  for (const [query, sentence] of [
    ["view=lane", "`view` must be one of split, stage, lanes, sequence, quorums, not “lane”."],
    ["controls=all", "`controls` must be one of full, play, none, not “all”."],
  ]) {
    await page.goto(`./?embed&${query}#scenario=raft/leader-crash`);
    await expect(alert(page)).toContainText(sentence);
    await expect(page.locator("[data-trace]")).toHaveCount(0);
  }
  await page.goto("./?embed&scenario=raft/two-leaders");
  await expect(alert(page)).toContainText("The scenario must come after the `#` in the URL");
  await expect(page.locator("[data-trace]")).toHaveCount(0);
});

test("a view ignores parameters that other sites add to its address", async ({ page }) => {
  await page.goto("./?embed&utm_source=slides&t=1700000000&s=20#scenario=raft/two-leaders&t=500");
  await traceOf(page);
  await expect(leaders(page)).toHaveCount(2);
});

for (const [what, link, sentence] of [
  ["name", "#scenario=raft/leeder-crash", "`#scenario` must be the name of a gallery scenario, such as raft/leader-crash,"],
  ["field", "#scenrio=raft/leader-crash", "`#` must be `scenario=` followed by a name"],
]) {
  test(`a view with a mistyped ${what} shows why, and no other run; a right one is there at once`, { tag: "@full" }, async ({ page }) => {
    await page.goto(`./?embed${link}`);
    await expect(alert(page)).toContainText(`Failed to open. ${sentence}`);
    await expect(page.locator("[data-trace]")).toHaveCount(0);
    await expect(stage(page)).toHaveCount(0);
    await page.evaluate(() => { location.hash = "scenario=raft/two-leaders&t=500"; });
    await traceOf(page);
    await expect(leaders(page)).toHaveCount(2);
    await page.evaluate(() => { location.hash = "scenario=raft/none"; });
    await expect(alert(page)).toContainText("but got \"raft/none\"");
    await expect(stage(page)).toHaveCount(0);
  });
}
