// Sites on the stage, and the table of what a real cluster survives.

import { check } from "../../support/axe.mjs";
import { expect, test } from "../../support/page.mjs";
import { addressWith, gallery, linkTo, middleOf, node, traceAfter, traceOf } from "../../support/steps.mjs";

const button = (page, name) => page.getByRole("button", { name, exact: typeof name === "string" });
const table = (page) => page.getByRole("complementary", { name: "Will my cluster survive?" });
const site = (page, name) => button(page, new RegExp(`^Site ${name}`));
const row = (page, lost) => table(page).getByRole("listitem").getByRole("button", { name: new RegExp(`^${lost} (?!or |and )`) }).first();

const unfold = (page) => table(page).getByText("Other failures").click();

async function drag(page, from, to) {
  await page.mouse.move(...from);
  await page.mouse.down();
  await page.mouse.move(...to, { steps: 4 });
  await page.mouse.up();
}

test("the catalogue asks, a row plays its run, and the advice mends two sites", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=raft/in-both");
  await gallery(page, "Will my cluster survive?");
  await expect(row(page, "Frankfurt")).toContainText("stops");
  await expect(site(page, "Frankfurt")).toHaveAccessibleName("Site Frankfurt, down");
  await expect(table(page)).toContainText("In the simulation, writes stop.");
  await check(page, "the table of a cluster");
  await unfold(page);
  await row(page, "Amsterdam").click();
  await expect(site(page, "Amsterdam")).toHaveAccessibleName("Site Amsterdam, down", { timeout: 20_000 });
  await button(page, "Apply").click();
  await expect(site(page, "")).toHaveCount(3);
  await expect(row(page, "Frankfurt")).toContainText("keeps writing");
  await addressWith(page, ({ sites = {} }) => Object.keys(sites).length === 3);
  await page.reload();
  await unfold(page);
  await expect(row(page, "Frankfurt")).toContainText("keeps writing");
});

test("the table follows a node that is dragged to another site", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=cluster/two-sites");
  await unfold(page);
  await expect(row(page, "Amsterdam")).toContainText("keeps writing");
  await drag(page, await middleOf(node(page, "fra-3")), await middleOf(node(page, "ams-1")));
  await expect(row(page, "Amsterdam")).toContainText("stops");
  await page.keyboard.press("Control+z");
  await expect(row(page, "Amsterdam")).toContainText("keeps writing");
});

test("a pasted file is asked for its sites, and its addresses get into no link", { tag: "@full" }, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 660 });
  await page.goto("./#scenario=cluster/two-sites");
  await button(page, "Paste your own").click();
  await page.getByLabel("Your configuration").fill([1, 2, 3].map((id) => `server.${id}=10.20.30.${id}:2888:3888`).join("\n"));
  await button(page, "Read it").click();
  await expect(table(page)).toContainText("Where are these nodes located?");
  await expect(table(page)).toContainText("Assumes 3 of 3 members running");
  await expect(page.locator(".survive-table")).toBeInViewport({ ratio: 1 });
  await check(page, "the form of a cluster");
  for (const [place, name] of ["east", "east", "west"].entries()) {
    const field = table(page).getByLabel(/: Site$/).nth(place);
    await field.fill(name);
    await field.press("Enter");
    await expect(site(page, name)).toBeVisible();
  }
  await expect(row(page, "east")).toContainText("stops");
  await button(page, "Share").click();
  const [saved] = await Promise.all([page.waitForEvent("download"), page.getByRole("dialog").getByRole("button", { name: "Save as a file" }).click()]);
  const document = (await (await saved.createReadStream()).toArray()).join("");
  expect([document.includes('"zookeeper"'), document.includes("10.20")]).toEqual([true, false]);
});

test("a typed address gets into no link, and names the same host again", { tag: "@full" }, async ({ page }) => {
  const nodes = [{ name: "a", host: "10.20.30.1" }, { name: "b" }, { name: "c" }, { name: "k", arbiter: true }];
  await page.goto("./#scenario=cluster/two-sites");
  await button(page, "Paste your own").click();
  await page.getByLabel("Your configuration").fill(JSON.stringify({ system: "kafka", nodes }));
  await button(page, "Read it").click();
  await expect(table(page).locator(".survive-addresses")).toContainText("10.20.30.1 = host-1");
  await button(page, "Nodes and settings").click();
  await table(page).getByLabel("b: Host").fill("10.20.30.1");
  await table(page).getByLabel("b: Host").press("Enter");
  await addressWith(page, (run) => run.cluster?.nodes[1].host === "host-1" && !JSON.stringify(run).includes("10.20"));
});

test("in any scenario, a site is made in a node's menu, renamed, and crashed as a whole", async ({ page }) => {
  await page.goto(`./${linkTo({ version: 1, protocol: "raft", nodes: 3, duration: 1500 })}&t=600&open=workbench`);
  const before = await traceOf(page);
  await node(page, "S1").click();
  await page.getByRole("dialog").getByText("More", { exact: true }).click();
  await page.getByRole("dialog").getByLabel("Site").fill("west");
  await page.keyboard.press("Enter");
  await site(page, "west").press("Enter");
  await page.getByRole("dialog").getByLabel("Name").fill("east");
  await page.getByRole("dialog").getByLabel("Name").press("Enter");
  await expect(site(page, "east")).toBeVisible();
  await page.getByRole("dialog").getByRole("button", { name: "Crash" }).click();
  await traceAfter(page, before);
  await expect(site(page, "east")).toHaveAccessibleName("Site east, down");
});

test("a row of validators opens a run of Tendermint", async ({ page }) => {
  await page.goto("./#scenario=cluster/validators");
  await row(page, "Birch and Cedar, or Birch and Elm").click();
  await expect(page.locator(".pic-field .node.crashed", { hasText: "Birch" })).toBeVisible({ timeout: 20_000 });
  await expect(page.locator(".pic-field .sc-stake").first()).toBeVisible();
});

test("a pasted sentinel.conf loses a write, and the advice shortens the window", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=cluster/two-sites");
  await button(page, "Paste your own").click();
  await page.getByLabel("Your configuration").fill("sentinel monitor shop 10.20.30.1 6379 2\nsentinel auth-pass shop secret");
  await button(page, "Read it").click();
  await expect(row(page, "all links of redis-1")).toContainText("however long that lasts");
  const assumed = table(page).locator(".survive-assumed code", { hasText: "min-replicas-to-write" });
  await table(page).getByText(/^Assumptions/).click();
  await expect(assumed).toBeVisible();
  await expect(table(page)).not.toContainText("`");
  await expect(page.locator(".toast")).toHaveCount(0);
  await table(page).locator(".survive-advice", { hasText: "min-replicas-to-write" }).getByRole("button").click();
  await expect(row(page, "all links of redis-1")).toContainText("after about 10 s");
  const compared = table(page).locator(".survive-compared");
  await expect(compared).toContainText(/writes lost in the simulation changes from \d+ to \d+\.Before: .*however long.*Now: .*about 10 s/);
  await expect(compared).toBeInViewport();
  await expect(assumed).toHaveCount(0);
  await check(page, "the comparison of two settings");
});

test("a pasted topic opens on its table, and its form speaks of a controller", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=cluster/two-sites");
  await button(page, "Paste your own").click();
  await page.getByLabel("Your configuration").fill([
    "Topic: orders\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2",
    "\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3",
  ].join("\n"));
  await button(page, "Read it").click();
  await expect(row(page, "broker-1")).toBeInViewport();
  await button(page, "Nodes and settings").click();
  await expect(table(page).getByLabel("controller: Role").locator("option")).toHaveText(["broker", "controller"]);
});

test("an embedded cluster shows its title, and folds all but its weakest rows", { tag: "@full" }, async ({ page }) => {
  const nodes = ["a", "a", "b", "b", "c"].map((zone, index) => ({ name: `consul-${index}`, site: `zone-${zone}` }));
  await page.setViewportSize({ width: 358, height: 700 });
  await page.goto(`./?embed#json=${encodeURIComponent(JSON.stringify({ title: "Three zones", system: "consul", nodes }))}&open=watch`);
  await expect(table(page).getByRole("heading", { name: "Three zones" })).toBeVisible();
  const rows = page.locator(".survive-table button:visible");
  await expect(rows).toHaveCount(4);
  await expect(rows.nth(1).locator(".good")).toHaveCount(0);
  await table(page).getByText("Other failures").click();
  await expect(rows.nth(5)).toBeVisible();
});

/** Drops files, given as an object of names and texts, onto the page. */
const dropFiles = (page, files) => page.evaluate((all) => {
  const dataTransfer = new DataTransfer();
  for (const [name, text] of Object.entries(all)) dataTransfer.items.add(new File([text], name));
  window.dispatchEvent(new DragEvent("drop", { dataTransfer }));
}, files);

test("files that are dropped together describe one cluster", { tag: "@smoke" }, async ({ page }) => {
  await page.goto("./#scenario=cluster/two-sites");
  await expect(row(page, "Frankfurt")).toBeVisible();
  await dropFiles(page, { "a.json": "{}", "b.json": "{}" });
  await expect(page.locator(".toast")).toContainText("Open one file at a time");
  await dropFiles(page, { "sentinel.conf": "sentinel monitor shop 10.20.30.1 6379 2\n", "redis.conf": "port 6379\nmin-replicas-to-write 2\n" });
  await addressWith(page, ({ cluster }) => cluster?.options?.["min-replicas-to-write"] === 2);
});

test("an assumption survives a reload and an embed, until it is confirmed", { tag: "@full" }, async ({ page }) => {
  const cluster = { system: "etcd", nodes: ["a", "b", "c"].map((name) => ({ name })), assumptions: ["unused:knob"] };
  await page.goto("./#scenario=cluster/two-sites");
  await expect(row(page, "Frankfurt")).toBeVisible();
  await dropFiles(page, { "cluster.json": JSON.stringify(cluster) });
  await addressWith(page, (run) => run.cluster?.assumptions?.length === 1);
  const { hash } = new URL(page.url());
  for (const address of [`./?embed${hash}&open=watch`, `./${hash}`]) {
    await page.goto(address);
    await expect(row(page, "any 1 node")).toContainText("keeps writing*");
    await expect(table(page).locator(".survive-unless")).toContainText("unless an assumption is wrong about knob");
    await table(page).getByText(/^Assumptions/).click();
    await expect(table(page).locator(".survive-assumed")).toContainText("does not model knob");
  }
  await check(page, "the assumptions of a cluster");
  await button(page, "Confirm").press("Enter");
  await expect(page.locator(".survive-table")).toBeFocused();
  await expect(row(page, "any 1 node").locator(".good")).toContainText("keeps writing");
});

test("the weakest row comes first, and the table fits a laptop", { tag: "@full" }, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 660 });
  await page.goto("./#scenario=cluster/two-sites");
  await expect(page.locator(".survive-table button").first()).toContainText(/^Frankfurt.*stops/);
  await expect(table(page).getByText("Other failures")).toBeInViewport();
  await table(page).getByText("What a forced recovery risks").click();
  await expect(table(page).getByRole("link")).toHaveAttribute("href", /^https:\/\/etcd\.io\//);
});

test("opened files complement the pasted text", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=cluster/two-sites");
  await button(page, "Paste your own").click();
  await page.getByLabel("Your configuration").fill("sentinel monitor shop 10.20.30.1 6379 2");
  await page.getByLabel("Open files").setInputFiles({ name: "redis.conf", mimeType: "text/plain", buffer: Buffer.from("min-replicas-to-write 1") });
  await addressWith(page, ({ cluster }) => cluster?.options?.quorum === 2 && cluster.options["min-replicas-to-write"] === 1);
});

test("the name of each pasted address is shown, but not stored", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=cluster/two-sites");
  await button(page, "Paste your own").click();
  await page.getByLabel("Your configuration").fill([1, 2, 3].map((id) => `server.${id}=10.20.30.${id}:2888:3888`).join("\n"));
  await button(page, "Read it").click();
  await expect(table(page).getByText("10.20.30.2 = server.2")).toBeVisible();
  await addressWith(page, ({ cluster }) => cluster?.system === "zookeeper");
  expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain("10.20.30");
  await page.reload();
  await expect(table(page)).toContainText("ZooKeeper, 3 nodes");
  await expect(table(page)).not.toContainText("10.20.30");
});
