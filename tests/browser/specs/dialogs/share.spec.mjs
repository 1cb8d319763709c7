import { readFile } from "node:fs/promises";
import { expect, test } from "../../support/page.mjs";
import { addFault, dialogOf, linkTo, open, playhead, seek, timeOf, traceAfter, traceOf, votesOf, weigh } from "../../support/steps.mjs";

async function linkOf(page, { atMoment = false } = {}) {
  await page.getByRole("button", { name: "Share", exact: true }).click();
  const dialog = page.getByRole("dialog", { name: "Share" });
  if (atMoment) await dialog.getByRole("switch", { name: /^Open at / }).check();
  const link = dialog.getByRole("textbox", { name: "Link" });
  if (atMoment) await expect(link).toHaveValue(/&t=/);
  return link.inputValue();
}

test("a link opened in a new context gives the same trace at the same moment", { tag: "@smoke" }, async ({ page, visitor }) => {
  const before = await open(page, "./#scenario=raft/leader-crash");
  await weigh(page, "S4", 3);
  const weighed = await traceAfter(page, before);
  await seek(page, 500);
  await addFault(page, "Partition");
  const trace = await traceAfter(page, weighed);
  const link = await linkOf(page, { atMoment: true });
  expect(link).toContain("#s=1.");

  const other = await visitor();
  expect(await open(other, link)).toBe(trace);
  await expect(playhead(other)).toHaveAttribute("aria-valuenow", "500");
  await expect(votesOf(other, "S4")).toHaveAttribute("aria-valuenow", "3");
  await expect(other).toHaveTitle(/^Edited copy of “The leader crashes/);
});

test("the link of an unmodified scenario is its name", { tag: "@full" }, async ({ page, visitor, baseURL }) => {
  const trace = await open(page, "./#scenario=paxos/duel");
  const link = await linkOf(page);
  expect(link).toBe(`${baseURL}#scenario=paxos/duel`);
  const other = await visitor();
  expect(await open(other, link)).toBe(trace);
  expect(await timeOf(other)).toBe(0);
});

test("a link that is opened in a page that is open changes the run; Back brings the last one", async ({ page }) => {
  const first = await open(page, "./#scenario=raft/leader-crash");
  await page.evaluate(() => { location.hash = "scenario=raft/two-leaders"; });
  await traceAfter(page, first);
  await expect(page).toHaveTitle(/^Half is not a majority/);
  await page.goBack();
  await expect(page).toHaveTitle(/^The leader crashes/);
  expect(await traceOf(page)).toBe(first);
});

test("Copy copies, and says so", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor({ permissions: ["clipboard-read", "clipboard-write"] });
  await open(page);
  const link = await linkOf(page);
  await page.getByRole("dialog").getByRole("button", { name: "Copy" }).click();
  await expect(page.getByRole("dialog").getByRole("status").filter({ hasText: "Copied" })).toHaveCount(1);
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(link);
});

test("a very long text is shown and copied whole", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor({ permissions: ["clipboard-read", "clipboard-write"] });
  const next = `${"x".repeat(30_000)}END`;
  await open(page, `./${linkTo({ version: 1, protocol: "raft", next })}`);
  await dialogOf(page, "Embed");
  const box = page.getByRole("dialog").locator(".copy-box").first();
  await expect(box.getByRole("textbox")).toHaveValue(/xEND"}<\/script>\n {2}<img [^>]+>\n<\/quorate-run>$/);
  const byKeys = async () => {
    await box.getByRole("textbox").press("ControlOrMeta+a");
    await page.keyboard.press("ControlOrMeta+c");
  };
  for (const copy of [() => box.getByRole("button", { name: "Copy" }).click(), byKeys]) {
    await page.evaluate(() => navigator.clipboard.writeText(""));
    await copy();
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/xEND"}<\/script>\n {2}<img [^>]+>\n<\/quorate-run>$/);
  }
});

test("the moment is saved as a picture, and what draws it is fetched only then", { tag: "@full" }, async ({ page }) => {
  const fetched = [];
  page.on("request", request => {
    if (request.url().includes("split_picture")) fetched.push(request.url());
  });
  await open(page, "./#scenario=raft/leader-crash");
  await seek(page, 1245);
  await page.getByRole("button", { name: "Share", exact: true }).click();
  const dialog = page.getByRole("dialog", { name: "Share" });
  await dialog.getByRole("button", { name: "Diagram", exact: true }).click();
  expect(fetched).toEqual([]);
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    dialog.getByRole("button", { name: "Save image" }).click(),
  ]);
  expect(fetched).toHaveLength(1);
  expect(download.suggestedFilename()).toBe("quorate-raft-1245.svg");
  const svg = await readFile(await download.path(), "utf8");
  const [title, words, names] = await page.evaluate(text => {
    const picture = new DOMParser().parseFromString(text, "image/svg+xml");
    const said = name => [...picture.querySelectorAll(name)].map(element => element.textContent);
    return [said("title")[0], said("desc")[0], said("text")];
  }, svg);
  expect(title).toBe("The leader crashes mid-replication · 1245 ms");
  expect(words).toContain("S3, candidate, term 2, 1 vote");
  expect(names).toEqual(expect.arrayContaining(["S1", "S2", "S3", "S4", "S5", "candidate", "vote"]));
});
