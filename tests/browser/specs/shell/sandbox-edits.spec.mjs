// What the user has set up in a sandbox survives the next change, or the page says that it does not.

import { readFile } from "node:fs/promises";
import { drop } from "../../support/code.mjs";
import { expect, test } from "../../support/page.mjs";
import { addressWith, alert, button, drag, linkTo, middleOf, node, playhead, press, settled, timeOf } from "../../support/steps.mjs";

const slider = (page, name) => page.getByRole("slider", { name, exact: true });
const DESIGN = { version: 1, protocol: "raft", nodes: 5, sites: { Paris: ["S1", "S2"], Rome: ["S3", "S4"] }, latencies: [{ between: ["Paris", "Rome"], delay: 15 }] };

/** Opens a paused sandbox that has a leader. */
async function visit(page, link = "#live=1") {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`./${link}&t=1000`);
  await expect(page.locator(".suggestion")).toBeVisible();
}

test("an extra delay extends to added nodes", async ({ page }) => {
  await visit(page);
  await slider(page, "Extra delay").fill("3");
  await page.getByLabel("Number of nodes").selectOption("7 nodes");
  await expect(node(page, "S7")).toBeVisible();
  await expect(slider(page, "Extra delay")).toHaveAttribute("aria-valuetext", "30 ms");
});

test("starting again keeps sites and latencies, and removes the faults", async ({ page }) => {
  await visit(page, `${linkTo({ ...DESIGN, faults: [{ crash: "S5", from: 500 }] })}&live=1`);
  await press(page, "Start again");
  await addressWith(page, ({ sites, latencies, faults }) => Boolean(sites?.Paris && latencies && !faults));
  expect(await timeOf(page)).toBe(0);
});

test("a saved sandbox opens as the same sandbox, without a warning", { tag: "@full" }, async ({ page, visitor }) => {
  await visit(page, `${linkTo(DESIGN)}&live=1`);
  await page.locator("#go-on").click();
  await button(page, "Share").click();
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save as a file").click()]);
  const other = await visitor({ reducedMotion: "reduce" });
  await other.goto("./#scenario=raft/in-both");
  await expect(playhead(other)).toBeVisible();
  await drop(other, "sandbox.json", await readFile(await download.path(), "utf8"));
  await expect(other.getByRole("button", { name: /^Restart / })).toBeVisible();
  await expect(other.locator(".sc-site")).toHaveCount(2);
  await expect(other).toHaveURL(/&live=1/);
  expect(await timeOf(other)).toBe(1000);
  await expect(alert(other)).toBeEmpty();
});

test("a double click on a suggestion carries it out once", async ({ page }) => {
  await visit(page);
  await button(page, "Crash S2").dblclick({ delay: 120 });
  await expect(button(page, "Restart S2")).toBeVisible();
  await addressWith(page, ({ faults }) => faults?.length === 1 && !faults[0].until);
});

test("a short fault has a label that means something, or none", async ({ page }) => {
  const faults = [0, 1, 2, 3].map((index) => ({ loss: 0.05 + index / 20, from: 100 * index * index, until: 100 * (index + 1) ** 2 }));
  await visit(page, `${linkTo({ version: 1, protocol: "raft", faults })}&live=1`);
  await expect(page.locator(".pic-fault")).toHaveCount(4);
  const labels = await page.locator(".fault-label").allTextContents();
  expect(labels.filter((label) => !/^(\d+%\sloss.*)?$/.test(label))).toEqual([]);
  expect(labels.join("")).toContain("loss");
});

test("a protocol that cannot keep the partition says so, and Undo brings it back", async ({ page }) => {
  await visit(page);
  await button(page, "Split the network").click();
  await page.getByLabel("Sandbox protocol").selectOption("Paxos");
  await expect(alert(page)).toContainText("This cluster starts without your faults");
  await press(page, "Undo");
  await expect(button(page, "Heal the network")).toBeVisible();
});

test("dragging one node onto another changes nothing", async ({ page }) => {
  await visit(page);
  await drag(page, await middleOf(node(page, "S1")), await middleOf(node(page, "S3")));
  await settled(page);
  await expect(button(page, "Undo")).toHaveAttribute("aria-disabled", "true");
  await expect(page.locator(".sc-site, .sc-wall")).toHaveCount(0);
});

test("a MySQL source that is down and cut off can be restarted and reconnected", async ({ page }) => {
  const faults = [{ partition: [["S1"]], from: 500 }, { crash: "S1", from: 600 }];
  await visit(page, `${linkTo({ version: 1, protocol: "mysql-semisync", nodes: 3, faults })}&live=1`);
  for (const name of [/^Promote/, /^Restart/, /^Heal the network/]) await expect(page.getByRole("button", { name })).toBeInViewport({ ratio: 1 });
});
