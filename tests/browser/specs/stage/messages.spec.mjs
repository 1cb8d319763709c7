import { expect, test } from "../../support/page.mjs";
import { expectTrace, inspector, linkTo, node, open, tab, traceAfter, traceOf } from "../../support/steps.mjs";

/** Just after S1's first requests for votes have set out. */
const ASKING = "./#scenario=raft/leader-crash&t=230";

/** The first message of a kind that is under way, opened in its list. */
async function firstMessage(page, name) {
  await tab(page, "Messages").click();
  const message = inspector(page).getByRole("button", { name });
  await message.first().click();
  await expect(inspector(page).getByRole("button", { expanded: true })).toHaveCount(1);
}

const changes = {
  "Drop": /^S\d → S\d \w+ #\d+ is dropped at 230/,
  "Deliver now": /^S\d → S\d \w+ #\d+ is delivered at 230/,
  "Hold": /^S\d → S\d \w+ #\d+ is held starting at 230/,
  "Delay 50 ms": /^S\d → S\d \w+ #\d+ is delayed by 50 ms/,
  "Duplicate": /^S\d → S\d \w+ #\d+ arrives again 50 ms later/,
};

for (const [name, told] of Object.entries(changes)) {
  test(`${name}: a message that is touched changes the run, and that is noted and taken back`, { tag: "@full" }, async ({ page }) => {
    const before = await open(page, ASKING);
    await firstMessage(page, /^\w+ from S\d to S\d, term \d, in flight \(\d+ %\)$/);
    await inspector(page).getByRole("button", { name, exact: true }).click();
    await traceAfter(page, before);
    await tab(page, "Faults").click();
    const hand = inspector(page).getByRole("listitem").filter({ hasText: told });
    await expect(hand).toHaveCount(1);
    await hand.getByRole("button", { name: /^Remove S/ }).click();
    await expectTrace(page, before);
  });
}

test("a message is touched on the stage, with either button", async ({ page }) => {
  const before = await open(page, "./#scenario=raft/leader-crash&t=160");
  await page.getByRole("button", { name: /^Message from S\d to S\d/ }).first().click({ button: "right" });
  const list = page.getByRole("dialog");
  await list.getByRole("button", { name: "Drop" }).click();
  await traceAfter(page, before);
  await expect(list).toHaveCount(0);
});

test("a message that is held stays until it is let go", { tag: "@full" }, async ({ page }) => {
  await open(page, ASKING);
  await firstMessage(page, /^\w+ from S\d to S\d, term \d, in flight \(\d+ %\)$/);
  await inspector(page).getByRole("button", { name: "Hold", exact: true }).click();
  await tab(page, "Faults").click();
  await expect(inspector(page).getByRole("listitem").filter({ hasText: "is held starting at 230" })).toContainText("sent at");
  await tab(page, "Messages").click();
  await inspector(page).getByRole("button", { name: /^\w+ from S\d to S\d/ }).first().click();
  await inspector(page).getByRole("button", { name: "Release", exact: true }).click();
  await tab(page, "Faults").click();
  await expect(inspector(page).getByRole("listitem").filter({ hasText: /is held from 230.* until 230/ })).toHaveCount(1);
});

test("an empty cluster is asked by hand, and every timer is fired by hand", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=raft/in-both");
  await page.getByRole("button", { name: /Scenarios|Gallery/ }).first().click();
  await page.getByRole("dialog").getByRole("button", { name: /^Raft .*scenarios$/ }).click();
  await page.getByRole("dialog").getByRole("button", { name: /^Raft, no clients/ }).click();
  await page.getByRole("switch", { name: "Fire timers manually" }).click();
  await node(page, "S1").click();
  await tab(page, "S1").click();
  await inspector(page).getByRole("button", { name: /^Fire timer: election/ }).click();
  await inspector(page).getByRole("combobox", { name: "Key" }).selectOption("y");
  await inspector(page).getByRole("button", { name: "Read", exact: true }).click();
  await tab(page, "Faults").click();
  await expect(inspector(page).getByRole("listitem").filter({ hasText: "S1 receives the request" })).toContainText("y");
});

test("a message that an old link touches by its number is shown by its name", { tag: "@full" }, async ({ page }) => {
  const old = { version: 1, protocol: "raft", nodes: 3, duration: 700, by_hand: [{ drop: 2, at: 0 }] };
  await open(page, `./${linkTo(old)}`);
  await tab(page, "Faults").click();
  await expect(inspector(page).getByRole("listitem").filter({ hasText: /^S\d → S\d \w+ #1 is dropped/ })).toHaveCount(1);
});

test("in a run that is told, a message is touched where it is seen", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=raft/leader-crash");
  await traceOf(page);
  await page.keyboard.press("ArrowRight");
  await expect(page.locator(".say h2")).toContainText("requests votes");
  // The widest stroke of one colour on the canvas is the middle of a label.
  const label = () =>
    page.evaluate(() => {
      const canvas = document.querySelector(".pic-flights");
      const { left, top, width } = canvas.getBoundingClientRect();
      const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext("2d", { willReadFrequently: true });
      copy.drawImage(canvas, 0, 0);
      const { data } = copy.getImageData(0, 0, canvas.width, canvas.height);
      let [best, run] = [{ length: 0 }, 0];
      for (let pixel = 0; pixel < data.length / 4; pixel += 1) {
        run = data[4 * pixel + 3] === 255 && pixel % canvas.width ? run + 1 : 0;
        if (run > best.length) best = { length: run, x: (pixel % canvas.width) - run / 2, y: Math.floor(pixel / canvas.width) };
      }
      const ratio = canvas.width / width;
      return best.length > 25 * ratio ? [left + best.x / ratio, top + best.y / ratio] : null;
    });
  await expect.poll(label).not.toBeNull();
  await page.mouse.click(...(await label()));
  await expect(page.getByRole("dialog").getByRole("button", { name: "Drop" })).toBeVisible();
});
