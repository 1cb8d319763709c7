import { installClock } from "../../support/clock.mjs";
import { expect, test } from "../../support/page.mjs";
import { addressWith, button, changeThisRun, overflows, playhead, traceOf } from "../../support/steps.mjs";

const sentence = (page) => page.getByRole("heading", { level: 2 });
const said = async (page) => (await sentence(page).innerText()).trim();

test("the first story shows five servers, one sentence and one thing to do", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=raft/in-both");
  await traceOf(page);
  await expect(sentence(page)).toHaveText(/^Servers can crash, so five of them keep copies of the same log/);
  await expect(page.locator(".pic-field").getByRole("button"), "five servers and a client").toHaveCount(6);
  await expect(page.getByRole("slider", { name: /’s votes$/ })).toHaveCount(0);
  // The picture and the timeline, with the playback controls that every view has, are two things, whatever is in them.
  await page.addStyleTag({ content: ".pic-field, .stage-foot { display: none !important; }" });
  const press = page.locator("button, a[href], [role=button], [role=slider], summary, input, select");
  const seen = await press.evaluateAll((all) => all.filter((one) => one.checkVisibility({ opacityProperty: true })).length);
  expect(seen, "things to press around the picture").toBeLessThanOrEqual(7);
  // That button stands for the votes, whose words do not count either.
  const words = (await page.locator("body").innerText()).replace("Change this run", "").split(/\s+/).filter((word) => /\p{L}/u.test(word));
  expect(words.length, words.join(" ")).toBeLessThanOrEqual(35);
});

test("a story is told whole, every sentence can be read, and then the reader has the word", { tag: "@full" }, async ({ page }) => {
  // Somebody who reads four times as fast as most.
  const PACE = 0.25;
  const STEP = 50;
  await page.addInitScript((pace) => location.host && localStorage.setItem("quorate.pace", String(pace)), PACE);
  // The page's own clock, which stands still while this machine is busy.
  await installClock(page);
  await page.goto("./#scenario=raft/leader-crash");
  await traceOf(page);
  await page.clock.pauseAt(Date.now() + 60_000);
  await page.getByRole("button", { name: /^Play · / }).click();
  // What the page says, and for how many ms each sentence stands.
  const told = new Map();
  const answer = page.getByRole("button", { name: "It survives" });
  while (!(await answer.isVisible())) {
    await page.clock.runFor(STEP);
    const now = await said(page);
    told.set(now, (told.get(now) ?? 0) + STEP);
    expect(told.size).toBeLessThan(20);
  }
  await answer.click();
  await page.clock.resume();
  await expect(page.getByText("Correct.", { exact: true })).toBeVisible();
  await expect(page.getByText("Your turn: 1 of 2")).toBeVisible();
  // The first one stood there before, and the last one stands until it is answered.
  const whole = [...told].slice(1, -1);
  expect(whole.length).toBeGreaterThanOrEqual(4);
  const reading = (text) => 1_200 + 250 * text.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
  for (const [text, ms] of whole) {
    // Panels follow the run by an eighth of a second.
    expect(ms, text).toBeGreaterThanOrEqual(reading(text) * PACE - 125 - 2 * STEP);
  }

  // Somebody takes a vote from S2, and nobody can be elected.
  await page.getByRole("button", { name: "Remove a vote from S2" }).click();
  await expect(page.getByText("Goal reached!")).toBeVisible();
});

test("a goal outlives a reload, and what it does not allow stays", async ({ page }) => {
  await page.goto("./#scenario=raft/leader-crash");
  await traceOf(page);
  // Goals come with the rest of the page, from when on the address follows what is open.
  await expect(page).toHaveURL(/#/);
  const goal = page.getByRole("group", { name: "Your turn: 1 of 2" });
  // One sentence after another: a key pressed too early would go past the goal.
  while (!(await goal.isVisible())) {
    const before = await said(page);
    await page.keyboard.press("PageDown");
    await expect(sentence(page)).not.toHaveText(before);
  }
  await expect(page).toHaveURL(/&goal=\d+/);
  await page.getByRole("button", { name: "Add a vote to S5" }).click();
  await addressWith(page, ({ weights }) => weights?.[4] === 2);
  await page.reload();
  await traceOf(page);
  await expect(goal).toBeVisible();
  await expect(page.getByRole("slider", { name: "S5’s votes" })).toHaveAttribute("aria-valuenow", "2");
  await page.keyboard.press("2");
  await expect(goal, "in the workbench too").toBeVisible();
  await page.getByRole("button", { name: /^New seed/ }).click();
  await expect(page.getByRole("alert")).toContainText("each node’s votes");
});

test("a change is answered, and the lesson is one click away", { tag: "@smoke" }, async ({ page }) => {
  await page.goto("./#scenario=raft/leader-crash");
  await traceOf(page);
  await page.keyboard.press("PageDown");
  await expect(sentence(page)).toHaveText(/requests votes/);
  const told = await said(page);
  await changeThisRun(page);
  await button(page, "Add a vote to S2").click();
  await expect(sentence(page)).toHaveText(/^Quorums no longer overlap, so this configuration is unsafe/);
  await expect(page.getByText(/so a server that is missing committed entries can be elected leader\.$/)).toBeVisible();
  await page.getByRole("button", { name: "Back to the lesson" }).click();
  await expect(sentence(page)).toHaveText(told);
  await expect(page.getByRole("button", { name: "Back to the lesson" })).toHaveCount(0);
});

test("one key leads from each way of seeing to the others, at the same moment", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=raft/leader-crash&t=700");
  await traceOf(page);
  for (const [key, there] of [["2", "Setup"], ["3", null], ["1", null], ["2", "Setup"]]) {
    await page.keyboard.press(key);
    const setup = page.getByRole("region", { name: "Setup" });
    if (there) await expect(setup).toBeVisible();
    else await expect(setup).toHaveCount(0);
    await expect(playhead(page)).toHaveAttribute("aria-valuenow", "700");
  }
});

test("a clicker's keys tell the next sentence, and darken the room", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#open=present");
  await traceOf(page);
  const first = await said(page);
  await page.keyboard.press("PageDown");
  await expect(sentence(page)).not.toHaveText(first);
  await page.keyboard.press("PageUp");
  await expect(sentence(page)).toHaveText(first);
  await page.keyboard.press(".");
  await expect(page.locator(".veil.black")).toBeVisible();
  await page.keyboard.press("q");
  await expect(page.getByText(/Open this run on your device/)).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.locator(".veil.on")).toHaveCount(0);
});

for (const [width, height] of [[320, 640], [390, 844], [1024, 700], [1280, 720], [1920, 1080]]) {
  test(`nothing reaches beyond the edges at ${width} px`, { tag: "@full" }, async ({ visitor }) => {
    for (const locale of ["en", "zh-CN"]) {
      const page = await visitor({ viewport: { width, height }, locale });
      await page.goto("./#scenario=raft/in-both");
      await traceOf(page);
      for (let told = 0; told < 10; told += 1) {
        expect(await overflows(page), `${locale}, sentence ${told + 1}`).toEqual([]);
        await page.keyboard.press("PageDown");
      }
    }
  });
}
