// The one catalogue: three cards, shelves by question, and a search that knows people's words.

import { readFileSync } from "node:fs";
import { check } from "../../support/axe.mjs";
import { expect, test } from "../../support/page.mjs";
import { dialogOf, overflows } from "../../support/steps.mjs";

// A native test keeps the schema in step with the catalogue, which does not list scripts.
const schema = JSON.parse(readFileSync(new URL("../../../../www/scenario.schema.json", import.meta.url), "utf8"));
const protocols = schema.properties.protocol.enum.filter((/** @type {string} */ id) => id !== "script");

const dialog = (page) => page.getByRole("dialog");
const shelf = (page, name) => dialog(page).getByRole("region", { name, exact: true });

for (const viewport of [{ width: 1440, height: 900 }, { width: 390, height: 844 }]) {
  test(`a shelf tells of a protocol, and plays its first story at ${viewport.width} px`, async ({ visitor }) => {
    const page = await visitor({ viewport });
    await page.goto("./#scenario=raft/leader-crash");
    await dialogOf(page, "Scenarios");
    await expect(shelf(page, "Sandbox").locator(".gallery-card")).toHaveCount(1);
    await expect(shelf(page, "Learn in 8 levels").getByRole("button")).toHaveCount(9);
    await expect(dialog(page).getByRole("button", { name: /^Play / })).toHaveCount(protocols.length);
    await expect(shelf(page, "Byzantine fault tolerance").getByRole("button", { name: /^Play / })).toHaveCount(2);
    await dialog(page).getByRole("button", { name: /^Paxos (?!Commit).*scenarios$/ }).click();
    await expect(shelf(page, "Paxos")).toContainText("Misconceptions");
    expect(await overflows(page)).toEqual([]);
    await check(page, "the catalogue", "dialog");
    await dialog(page).getByRole("button", { name: "Play Paxos", exact: true }).click();
    await expect(dialog(page)).toHaveCount(0);
    await expect(page.getByRole("banner").getByText("The second proposer adopts the value")).toBeVisible();
  });
}

test("the search knows people's words, and offers the table of a system that it knows", { tag: "@full" }, async ({ page }) => {
  await page.goto("./#scenario=raft/leader-crash");
  await dialogOf(page, "Scenarios");
  const found = shelf(page, "Search results");
  for (const [words, protocol] of [["Byzantine", "Tendermint"], ["Redlock", "Majority lock"], ["etcd", "Raft"]]) {
    await dialog(page).getByRole("searchbox").fill(words);
    await expect(found.locator(".gallery-cards").getByRole("listitem").first()).toContainText(protocol);
  }
  for (const [words, title] of [["CAP theorem", "CAP:"], ["共享内存", "Why reads write back"], ["paxso", "The second proposer"], ["leader election", "The first election"]]) {
    await dialog(page).getByRole("searchbox").fill(words);
    await expect(found.getByRole("button").first()).toContainText(title);
  }
  await dialog(page).getByRole("searchbox").fill("xyzzy");
  await expect(found.getByRole("status")).toContainText("No scenario matches.");
  await dialog(page).getByRole("searchbox").fill("HDFS");
  await expect(found).toContainText("The closest match for HDFS is “HDFS: JournalNodes fence a NameNode”.");
  await dialog(page).getByRole("searchbox").fill("Spanner");
  await expect(found.locator(".gallery-cards").getByRole("listitem").first()).toContainText("Reading two shards at one timestamp");
  await dialog(page).getByRole("searchbox").fill("exercise");
  await expect(shelf(page, "Write your own node")).toBeVisible();
  for (const system of ["sentinel", "postgres", "patroni", "kafka"]) {
    await dialog(page).getByRole("searchbox").fill(system);
    await expect(found.getByRole("button").first()).toContainText("Will my cluster survive?");
  }
  await dialog(page).getByRole("searchbox").fill("etcd");
  await found.getByRole("button", { name: /^Will my cluster survive/ }).click();
  await expect(page.getByRole("complementary", { name: "Will my cluster survive?" })).toBeVisible();
});

test("the search finds a figure, names an absent protocol, and leads to Lamport clocks", { tag: "@smoke" }, async ({ page }) => {
  await page.goto("./#scenario=raft/leader-crash");
  await dialogOf(page, "Scenarios");
  const [search, found] = [dialog(page).getByRole("searchbox"), shelf(page, "Search results")];
  await search.fill("fig. 7");
  await expect(found.locator(".gallery-cards").getByRole("listitem")).toHaveText([/Figure 7/]);
  await search.fill("chain replication");
  await expect(found).toContainText("Quorate does not simulate chain replication. The closest scenario is “Split brain");
  await search.fill("Lamport clocks");
  await expect(found).toContainText("choose “Sequence”, and change “No clocks” to “Lamport clocks”");
  await found.getByRole("button").first().click();
  await page.getByRole("button", { name: /^Play · / }).press("PageDown");
  await page.getByRole("button", { name: "Sequence", exact: true }).click();
  await page.getByRole("combobox", { name: "Logical clocks" }).selectOption("Lamport clocks");
  await expect(page.getByRole("region", { name: "Diagram" })).toContainText("Lamport clocks (heartbeats not counted).");
});

test("a phone shows the seven logs of Figure 7", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto("./#scenario=raft/figure-7&open=watch");
  await expect(page.getByRole("region", { name: "Diagram" }).locator(".sc-log")).toHaveCount(7);
});

test("a story without goals offers the next story at its end", async ({ visitor }) => {
  const page = await visitor({ viewport: { width: 390, height: 844 } });
  await page.goto("./#scenario=version-store/cassandra&t=200&open=watch");
  const next = page.getByRole("button", { name: /Cassandra: a lightweight transaction/ });
  await expect(next).toBeInViewport({ ratio: 1 });
  expect(await overflows(page)).toEqual([]);
  await next.click();
  await expect(page.getByRole("heading", { name: /^A seat is “free”/ })).toBeVisible();
});
