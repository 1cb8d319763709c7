// The Sequence view follows the playhead, scrolls back, and is a control.

import { check } from "../../support/axe.mjs";
import { expect, test } from "../../support/page.mjs";
import { linkTo, middleOf, traceAfter, traceOf } from "../../support/steps.mjs";

const diagram = (page) => page.getByRole("group", { name: /^Sequence diagram/ });
const thing = (page, name) => diagram(page).getByRole("button", { name });
const rounds = (page) => page.getByRole("list", { name: "Rounds" }).getByRole("listitem");
const menu = (page) => page.locator(".pic-popover");

/** S2 asks the coordinator S1, which crashes before the vote of S3 arrives. */
const BLOCKED = {
  version: 1,
  protocol: "two-phase-commit",
  nodes: 3,
  duration: 150,
  network: { delay: 10 },
  clients: [{ start: 20, limit: 1, target: "S2", asks: "pair" }],
  faults: [{ crash: "S1", from: 45 }],
};

async function show(page, address) {
  await page.goto(`./${address}`);
  const trace = await traceOf(page);
  await page.getByRole("group", { name: "View" }).getByRole("button", { name: "Sequence" }).click();
  await expect(diagram(page)).toBeVisible();
  return trace;
}

test("a round fills the votes bar, an answer gives its rule, and a past message can be dropped", async ({ page }) => {
  const before = await show(page, "#scenario=raft/in-both&t=520");
  await expect(rounds(page).filter({ hasText: "Election, term 2" })).toContainText("Won with 3 of 5 votes (3 needed). Counted: S3, S4 and S5.");
  await expect(rounds(page).filter({ hasText: "Append no-op, term 2" })).toContainText("Still open");
  await check(page, "the Sequence view");

  await thing(page, /^Append c/).click();
  await expect(page.locator(".votes-bar .yes")).toHaveText(["S1", "S2", "S3"]);
  await thing(page, /^Election, term 2/).press("Enter");
  await expect(page.locator(".votes-bar .yes")).toHaveText(["S3", "S4", "S5"]);

  await thing(page, /^S4 says yes, and is counted/).last().click();
  await expect(menu(page)).toContainText("S4 votes for S3");
  await page.keyboard.press("Escape");
  await expect(menu(page)).toHaveCount(0);

  await page.mouse.click(...(await middleOf(thing(page, /^Message from S3 to S5: vote/).last())));
  await expect(menu(page)).toContainText("S3 sent it to S5");
  await expect(menu(page).getByRole("term")).toContainText(["term", "last_index", "last_term"]);
  await menu(page).getByRole("button", { name: "Drop" }).click();
  await traceAfter(page, before);
  await expect(diagram(page)).toBeVisible();
});

test("a crash moves past a message by keyboard and by mouse", async ({ page }) => {
  const before = await show(page, `${linkTo(BLOCKED)}&t=140&open=workbench`);
  const crash = diagram(page).getByRole("slider");
  await expect(rounds(page).first()).toContainText("Abandoned");
  await crash.press("ArrowRight");
  const later = await traceAfter(page, before);
  await expect(rounds(page).first()).toContainText("Won");
  await expect(crash).toBeFocused();

  const [x, y] = await middleOf(crash);
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move((await diagram(page).boundingBox()).x + 5, y, { steps: 4 });
  await expect(page.locator(".sq-aim-text")).toContainText("before");
  await page.mouse.up();
  await traceAfter(page, later);
  await expect(rounds(page).filter({ hasText: "Prepare" })).toHaveCount(0);
});

test("a finger drags a crash instead of scrolling", { tag: "@chromium" }, async ({ visitor }) => {
  const page = await visitor({ hasTouch: true, viewport: { width: 390, height: 844 } });
  const before = await show(page, "#scenario=two-phase-commit/blocked&t=120");
  const [x, y] = await middleOf(diagram(page).getByRole("slider"));
  const devtools = await page.context().newCDPSession(page);
  const touch = (type, ...ys) => devtools.send("Input.dispatchTouchEvent", { type, touchPoints: ys.map((y) => ({ x, y })) });
  await touch("touchStart", y);
  await expect(page.locator(".sq-aim-text")).toBeVisible();
  for (const by of [20, 40, 60]) await touch("touchMove", y + by);
  await expect(page.locator(".sq-aim-text")).toContainText("“vote yes” arrives");
  await touch("touchEnd");
  await traceAfter(page, before);
});

test("a long run scrolls back to its start, and returns to the playhead", async ({ page }) => {
  const long = { version: 1, protocol: "raft", duration: 20000, clients: [{ think: 20 }] };
  await show(page, `${linkTo(long)}&t=20000&open=workbench`);
  const first = rounds(page).filter({ hasText: "Election, term 1" });
  const [start, now] = ["start", "present"].map((end) => page.getByRole("button", { name: `Scroll to the ${end}` }));
  await expect(first).toHaveCount(0);
  await page.locator(".sq-scroller").hover();
  await page.mouse.wheel(0, -300);
  await expect(now).toBeEnabled();
  await start.click();
  await expect(thing(page, /^Election, term 1/).first()).toBeInViewport();
  await now.click();
  await expect(first).toHaveCount(0);
  await expect(thing(page, /^Append/).last()).toBeInViewport();
});

test("an embed shows the exchange from `since` on, without the messages in `hide`", { tag: "@smoke" }, async ({ page }) => {
  const embed = (query) => page.goto(`./?embed&${query}#scenario=raft/in-both&t=560&open=sequence`);
  await embed("since=450&hide=AppendEntries");
  await expect(rounds(page)).toHaveText([/^Election, term 2/]);
  await expect(page.locator(".sq-key")).toContainText("Hidden: AppendEntries.");
  await embed("hide=Append");
  await expect(page.getByRole("alert")).toContainText("Cannot hide Append");
  await embed("since=soon");
  await expect(page.getByRole("alert")).toContainText("`since` must be a time in ms");
});
