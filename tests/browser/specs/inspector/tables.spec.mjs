import { expect, test } from "../../support/page.mjs";
import { inspector, linkTo, node, open, settled, setup, traceAfter } from "../../support/steps.mjs";

test("a large table shows some rows, and a slider reaches the others", async ({ page }) => {
  const clients = [{ every: 4, keys: 100 }];
  await open(page, `./${linkTo({ version: 1, protocol: "abd", nodes: 25, duration: 250, start: 250, clients })}`);
  const names = inspector(page).locator(".held-table").first().locator("tbody th");
  await expect(names).toHaveCount(14);
  const second = await names.nth(1).textContent();
  const slider = inspector(page).getByRole("slider", { name: /first item shown$/ }).first();
  await slider.press("ArrowRight");
  await expect(names.first()).toHaveText(second);
  await slider.press("End");
  await expect(slider).toHaveAttribute("aria-valuetext", /–(\d+) of \1$/);
});

test("several crowded tables share the room, and a node with many fields shows some", async ({ page }) => {
  const clients = Array(32).fill({ every: 20, reads: 0, keys: 100 });
  await open(page, `./${linkTo({ version: 1, protocol: "paxos-commit", nodes: 9, duration: 1_000, start: 1_000, clients })}`);
  await expect(inspector(page).getByRole("slider", { name: /first item shown$/ }).nth(1)).toBeAttached();
  await settled(page);
  expect(await inspector(page).locator(".held-table *").count()).toBeLessThan(1_000);

  await open(page, `./${linkTo({ version: 1, protocol: "version-store", duration: 1_000, start: 1_000, clients })}`);
  await node(page, "S1").click();
  const fields = inspector(page).locator(".field");
  await expect(fields).toHaveCount(30);
  const second = await fields.nth(1).textContent();
  await inspector(page).getByRole("slider", { name: "First field shown" }).press("ArrowRight");
  await expect(fields.first()).toHaveText(second);
});

test("a wide table shows some nodes, and a slider reaches the others", async ({ page }) => {
  await open(page, `./${linkTo({ version: 1, protocol: "abd", nodes: 25, duration: 250, start: 250 })}`);
  const names = inspector(page).locator(".held-table").first().locator("thead th");
  await expect(names.last()).toHaveText("S15");
  await inspector(page).getByRole("slider", { name: /first node shown$/ }).first().press("End");
  await expect(names.last()).toHaveText("S25");
});

test("the slider of long logs brings their first entry into sight", async ({ page }) => {
  await open(page, `./${linkTo({ version: 1, protocol: "raft", duration: 1_000, start: 1_000, clients: [{ every: 10 }] })}`);
  await inspector(page).getByRole("slider", { name: /^Shown from index/ }).press("Home");
  await expect(inspector(page).locator(".log").getByRole("columnheader", { name: "1", exact: true })).toBeInViewport({ ratio: 0.9 });
});

test("a long list of interventions shows some, and a slider reaches the last one", async ({ page }) => {
  const by_hand = Array.from({ length: 40 }, (_, place) => ({ duplicate: place + 1, by: place + 1 }));
  await open(page, `./${linkTo({ version: 1, protocol: "raft", duration: 1_000, by_hand })}`);
  await inspector(page).getByRole("tab", { name: "Faults" }).click();
  const hands = inspector(page).locator(".hand");
  await expect(hands).toHaveCount(30);
  await inspector(page).getByRole("slider", { name: "Done by hand: first row shown" }).press("End");
  await expect(hands.last()).toContainText("40 ms later");
  await hands.last().getByRole("button").click();
  await expect(hands.last()).toContainText("39 ms later");
});

test("many changes of weights are shown a few at a time, and a new one comes into sight", async ({ page }) => {
  const changes = [100, 200, 300].map((at) => ({ at, weights: Array(9).fill(1) }));
  await open(page, `./${linkTo({ version: 1, protocol: "raft", nodes: 9, duration: 1_000, start: 500, changes })}`);
  const names = setup(page).locator(".change legend");
  await expect(names).toHaveText(["Change 1", "Change 2"]);
  await setup(page).getByRole("button", { name: "Through the log, now" }).click();
  await expect(names).toHaveText(["Change 3", "Change 4"]);
  await setup(page).getByRole("slider", { name: "First change shown" }).press("Home");
  await expect(names).toHaveText(["Change 1", "Change 2"]);
});

test("a long list of messages shows some, and keeps the chosen one wherever its slider is", async ({ page }) => {
  await open(page, `./${linkTo({ version: 1, protocol: "raft", nodes: 25, duration: 800, start: 700, clients: [{ every: 2 }] })}`);
  await inspector(page).getByRole("tab", { name: "Messages" }).click();
  const [messages, chosen] = [inspector(page).locator(".message"), inspector(page).locator(".message.chosen .message-head")];
  await expect(messages).toHaveCount(40);
  await messages.first().getByRole("button").click();
  const name = await chosen.textContent();
  await inspector(page).getByRole("slider", { name: "Messages: first row shown" }).press("End");
  await expect(messages).toHaveCount(41);
  await expect(chosen).toHaveText(name);
  await expect(chosen).toBeInViewport();
  await chosen.press("Enter");
  await expect(chosen).toHaveCount(0);
  await expect(messages.first().getByRole("button")).toBeFocused();
});

test("the logs and lanes of a large cluster are drawn when they come into sight", async ({ page }) => {
  await open(page, `./${linkTo({ version: 1, protocol: "raft", nodes: 101, duration: 800, start: 800 })}`);
  const rows = inspector(page).locator(".log tbody tr");
  await expect(rows).toHaveCount(101);
  await expect(rows.last().locator(".cell")).toHaveCount(0);
  const height = async () => (await inspector(page).locator(".log").boundingBox()).height;
  const before = await height();
  await rows.last().scrollIntoViewIfNeeded();
  await expect(rows.last().locator(".cell").first()).toBeVisible();
  expect(await height()).toBe(before);

  const bottom = (selector) => page.locator(selector).evaluate((element) => element.getBoundingClientRect().bottom);
  await page.locator(".pic-scroll").evaluate((lanes) => (lanes.scrollTop = lanes.scrollHeight));
  await expect.poll(() => bottom(".pic-bars")).toBeCloseTo(await bottom(".pic-rows"), 0);
});

test("weights and the names of lanes are drawn when they come into sight, and the focus is not lost", async ({ page }) => {
  await open(page, `./${linkTo({ version: 1, protocol: "raft", nodes: 101, duration: 100 })}`);
  const weight = (name) => setup(page).getByRole("spinbutton", { name: `Weight of ${name}`, exact: true });
  await weight("S3").focus();
  await expect(weight("S60")).toHaveCount(0);
  await setup(page).getByText("S60 ×1").scrollIntoViewIfNeeded();
  await expect(weight("S60")).toBeVisible();
  await expect(weight("S4")).toHaveCount(0);
  await expect(weight("S3")).toBeFocused();

  await expect(page.locator(".lane-name").last()).not.toHaveText("S101");
  await page.locator(".pic-scroll").evaluate((lanes) => (lanes.scrollTop = lanes.scrollHeight));
  await expect(page.locator(".lane-name").last()).toHaveText("S101");
});

test("of many clients some are shown, and a new one is among them", async ({ page }) => {
  await open(page, `./${linkTo({ version: 1, protocol: "raft", duration: 100, clients: Array(20).fill({}) })}`);
  await setup(page).getByRole("heading", { name: "Clients" }).click();
  const names = setup(page).locator(".client legend");
  await expect(names).toHaveCount(6);
  await setup(page).getByRole("button", { name: "Add a client" }).click();
  await expect(names.last()).toHaveText("Client c21");
  await setup(page).getByRole("slider", { name: "First client shown" }).press("Home");
  await expect(names.first()).toHaveText("Client c1");
});

test("a fault over many separate lanes is dragged at its lanes", async ({ page }) => {
  const from = Array.from({ length: 10 }, (_, place) => `S${2 * place + 1}`);
  const before = await open(page, `./${linkTo({ version: 1, protocol: "raft", nodes: 21, duration: 600, faults: [{ cut: { from }, from: 100, until: 300 }] })}`);
  const { x, y, width } = await page.locator(".fault-hold").boundingBox();
  await page.mouse.move(x + width / 2, y + 4);
  await page.mouse.down();
  await page.mouse.move(x + width, y + 4, { steps: 3 });
  await page.mouse.up();
  await traceAfter(page, before);
});
