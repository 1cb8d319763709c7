// The book beside the page. `cargo xtask test book` checks its runs and links.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { inflateSync } from "node:zlib";
import { expect, test } from "../../support/page.mjs";
import { DIST } from "../../support/server.mjs";
import { open, switchLanguage, traceOf } from "../../support/steps.mjs";

test("a run in a lesson follows the language and the colours of the book", { tag: "@full" }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await page.goto("book/");
  await page.getByRole("button", { name: "Contents" }).click();
  await page.getByRole("link", { name: "3. Raft replaces a leader" }).click();
  await page.waitForURL(/lesson-3/);
  await page.getByRole("link", { name: "中文" }).click();
  await page.waitForURL(/book\/zh\/lessons\/lesson-3\.html$/);
  await page.getByRole("button", { name: /^运行/ }).first().click();
  const run = page.frameLocator("iframe");
  await traceOf(run);
  await expect(run.locator("html")).toHaveAttribute("lang", "zh-Hans");
  await expect(run.locator("html")).toHaveAttribute("data-theme", "light");
  await page.getByRole("button", { name: "深色配色" }).click();
  await expect(run.locator("html")).toHaveAttribute("data-theme", "dark");
  expect(await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth)).toBe(0);
});

/** The number of pages of a PDF. Firefox lists them in compressed streams of objects. */
function pagesOf(pdf) {
  const text = pdf.toString("latin1");
  const packed = [...text.matchAll(/\/ObjStm\b.*?stream\r?\n(.*?)endstream/gs)];
  const unpacked = packed.map(([, stream]) => inflateSync(Buffer.from(stream, "latin1")).toString("latin1"));
  return [text, ...unpacked].join("\n").match(/\/Type\s*\/Page\b/g)?.length;
}

test("a worksheet is printed on one page, with its own address", { tag: "@full" }, async ({ page, browserName }) => {
  await page.goto("book/lessons/sheet-4.html");
  await expect(page.locator(".sheet")).toContainText(page.url());
  // Playwright passes inches to Firefox, which reads them as centimetres.
  const letter = browserName === "firefox" ? { width: "21.59in", height: "27.94in" } : { format: "Letter" };
  expect(pagesOf(await page.pdf(letter))).toBe(1);
});

test("the page links to the book only where there is one", { tag: "@full" }, async ({ page }) => {
  await page.setViewportSize({ width: 1600, height: 900 });
  await open(page);
  await page.getByRole("button", { name: "Tools" }).click();
  await expect(page.getByRole("link", { name: "Book" })).toHaveAttribute("href", "book/");
  await switchLanguage(page);
  await page.getByRole("button", { name: "工具" }).click();
  await expect(page.getByRole("link", { name: "手册" })).toHaveAttribute("href", "book/zh/");

  await page.evaluate(() => delete document.body.dataset.book);
  await switchLanguage(page);
  await expect(page.locator('a[href^="book/"]')).toHaveCount(0);
  for (const file of ["offline.js", "quorate.html"]) {
    expect(/data-book|"book\//.test(readFileSync(join(DIST, file), "utf8")), file).toBe(false);
  }
});

for (const [folder, query, title] of [
  ["book/", "misconceptions", "What common articles get wrong"],
  ["book/", "exam", "Stage an exam question"],
  ["book/", "where do I start as a beginner", "Introduction"],
  ["book/zh/", "怎么单步执行", "控制播放"],
  ["book/zh/", "误区", "常见误解"],
  ["book/zh/", "考试", "搭建一道考题"],
]) {
  test(`the search in ${folder} finds a chapter by “${query}”`, { tag: "@full" }, async ({ page }) => {
    await page.goto(`${folder}protocols/raft.html`);
    await page.getByRole("searchbox").fill(query);
    await page.keyboard.press("Enter");
    const first = page.getByRole("navigation", { name: /In the book|手册中/ }).getByRole("link").first();
    await expect(first).toHaveText(title);
    expect(page.url()).not.toContain("search=");
    const [chapter] = await Promise.all([page.context().waitForEvent("page"), first.click()]);
    await expect(chapter.getByRole("heading", { name: title })).toBeInViewport();
  });
}

test("the search does not take a term of the field for a control of the playground", { tag: "@full" }, async ({ page }) => {
  await page.goto("./?search=playback");
  await expect(page.getByRole("navigation", { name: "In the book" }).getByRole("link").first()).toHaveText("Control playback");
  await expect(page.getByText("No scenario matches")).toBeHidden();
  const field = page.getByRole("dialog").getByRole("searchbox");
  const place = await field.boundingBox();
  for (const query of ["GC pause breaks the lock", "install snapshot", "new leader"]) {
    await field.fill(query);
    await expect(page.locator(".gallery-cards").first()).toBeVisible();
    await expect(page.locator(".gallery-book").first(), "no heading comes before the scenarios").toBeHidden();
    expect(await field.boundingBox()).toEqual(place);
  }
});
