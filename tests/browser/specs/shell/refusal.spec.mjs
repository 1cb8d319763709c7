import { expect, test } from "../../support/page.mjs";
import { alert, linkTo, open, overflows, settled, traceOf } from "../../support/steps.mjs";

const plain = { version: 1, protocol: "raft" };
const links = {
  "a damaged link": ["#s=1.XY1NC8IwDIb", "The link is cut off or damaged."],
  "a link of a later version": ["#s=7.abc", "`#s` must be a version 1 link"],
  "the name of no scenario": ["#scenario=raft/none", "`#scenario` must be the name of a gallery scenario"],
  "a moment that is none": ["#scenario=raft/leader-crash&t=noon", "`#t` must be a time in ms, but got \"noon\"."],
  "no JSON": [linkTo("{\"version\": 1"), "The input must be"],
  "a weight out of bounds": [linkTo({ ...plain, weights: [1, -1, 1] }), "`weights[1]` must be"],
  "a window that ends before it begins": [
    linkTo({ ...plain, faults: [{ crash: "S1", from: 10 }, { crash: "S2", from: 50, until: 20 }] }),
    "`faults[1].until` must be a time after `from`",
  ],
  "a field that nobody knows": [linkTo({ ...plain, colour: "red" }), "`colour` is not one of the known fields"],
  "a node that is not there": [linkTo({ ...plain, nodes: 3, faults: [{ crash: "S9", from: 1 }] }), "`faults[0].crash` must be"],
};

/** Expects one short message: a fixed beginning, then the reason. */
async function expectRefusal(page, beginning, sentence) {
  await expect(alert(page).getByRole("paragraph")).toHaveCount(1);
  const text = await alert(page).getByRole("paragraph").innerText();
  expect(text.trim()).toContain(`${beginning} ${sentence}`);
  expect(text.trim()).toMatch(/\.$/);
  expect(text.length).toBeLessThan(900);
}

for (const [what, [link, sentence]] of Object.entries(links)) {
  test(`${what} is refused in one sentence, and what was there stays`, { tag: "@full" }, async ({ page }) => {
    const before = await open(page, "./#scenario=raft/two-leaders&t=300");
    await page.evaluate((link) => { location.hash = link; }, link);
    await expectRefusal(page, "Failed to open.", sentence);
    await settled(page);
    expect(await traceOf(page)).toBe(before);
    await expect(page).toHaveTitle(/^Half is not a majority/);
    await expect(page, "the address says what is there").toHaveURL(/#scenario=raft\/two-leaders&t=300&open=workbench$/);
  });
}

test("a page that is opened by a bad link says so and opens what it would have without", { tag: "@smoke" }, async ({ page }) => {
  await open(page, "./#scenario=raft/none");
  await expectRefusal(page, "Failed to open.", "`#scenario` must be");
  await expect(page).toHaveTitle(/^Why writes survive crashes/);
});

test("a stored session that cannot be read is said once and forgotten", { tag: "@full" }, async ({ page }) => {
  await open(page);
  await page.evaluate(() => localStorage.setItem("quorate.session", "#s=1.AAAA"));
  const comeBack = async () => {
    await page.goto("about:blank");
    await page.goto("./");
    await expect(page.getByRole("region", { name: "Diagram" })).toBeVisible();
  };
  await comeBack();
  await expectRefusal(page, "Your last scenario could not be restored, so the default scenario was opened.", "The link is cut off or damaged.");
  await comeBack();
  await expect(alert(page)).toBeEmpty();
});

for (const [locale, close] of [["en-GB", "Close"], ["zh-CN", "关闭"]]) {
  for (const width of [320, 390]) {
    test(`a refusal fits a phone ${width} px wide, and stays until it is closed (${locale})`, { tag: "@full" }, async ({ visitor }) => {
      const page = await visitor({ locale, viewport: { width, height: 640 } });
      for (const name of ["a field that nobody knows", "the name of no scenario"]) {
        await page.goto("about:blank");
        await open(page, links[name][0].replace("#", "./#"));
        const button = alert(page).getByRole("button", { name: close });
        await expect(button).toBeInViewport({ ratio: 1 });
        await expect(alert(page).getByRole("paragraph")).toBeInViewport({ ratio: 1 });
        expect(await overflows(page)).toEqual([]);
        await button.click();
        await expect(alert(page)).toBeEmpty();
      }
    });
  }
}

test("a refusal is in the page's language", { tag: "@full" }, async ({ visitor }) => {
  const page = await visitor({ locale: "zh-CN" });
  await open(page, links["a weight out of bounds"][0].replace("#", "./#"));
  await expect(alert(page)).toContainText("未能打开。`weights[1]` 应为");
});
