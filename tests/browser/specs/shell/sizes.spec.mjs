import { expect, test } from "../../support/page.mjs";
import { addFault, dialogOf, inspector, open, overflows, playhead, switchLanguage, votesOf } from "../../support/steps.mjs";

for (const locale of ["en-GB", "zh-CN"]) {
  for (const width of [320, 390]) {
    test(`nothing lies beyond the edge of a phone ${width} px wide (${locale})`, async ({ visitor }) => {
      const page = await visitor({ locale, viewport: { width, height: 760 } });
      await open(page, "./#scenario=raft/leader-crash&t=1300");
      await expect(inspector(page).getByRole("tab")).toHaveCount(8);
      for (const tab of await inspector(page).getByRole("tab").all()) {
        await tab.click();
        expect(await overflows(page), await tab.innerText()).toEqual([]);
      }
    });
  }
}

test("the menu fits the narrowest phone, also with the way back to the scenario", { tag: "@full" }, async ({ page }) => {
  await open(page);
  await addFault(page, "Crash");
  await page.setViewportSize({ width: 320, height: 568 });
  await page.getByRole("button", { name: "Tools" }).click();
  await expect(page.getByRole("button", { name: "Revert to the original scenario" })).toBeVisible();
  expect(await overflows(page)).toEqual([]);
});

for (const width of [320, 800, 1024, 1440, 1920]) {
  test(`the page does not scroll, whatever is open, at ${width} × 600`, { tag: "@full" }, async ({ visitor }) => {
    const page = await visitor({ viewport: { width, height: 600 } });
    await open(page, "./#scenario=raft/leader-crash&t=1300");
    expect(await overflows(page), "as it opens").toEqual([]);
    for (const name of ["Scenarios", "Share", "Embed", "Keyboard shortcuts", "Find a counterexample"]) {
      await dialogOf(page, name);
      await expect(page.getByRole("dialog")).toBeVisible();
      expect(await overflows(page), name).toEqual([]);
      await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
      await expect(page.getByRole("dialog")).toHaveCount(0);
    }
  });
}

test("the letters follow the window, and the side panels keep their focus and scroll position", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=raft/leader-crash&t=1300");
  const [tab, weight] = [page.getByRole("tab", { name: "Logs" }), votesOf(page, "S1")];
  await page.locator(".column").evaluate((setup) => void (setup.scrollTop = 40));
  await tab.focus();
  const resize = async (width, letters) => {
    await page.setViewportSize({ width, height: 700 });
    await expect(page.locator("html")).toHaveCSS("font-size", letters);
  };
  for (const [width, letters] of [[2560, "18.88px"], [1920, "15px"], [1440, "13px"]]) {
    await resize(width, letters);
    await expect(weight).toBeVisible();
    await expect(tab).toBeFocused();
    expect(await page.locator(".column").evaluate((setup) => setup.scrollTop)).toBeGreaterThan(0);
  }
  await resize(390, "14px");
  await resize(1024, "13px");
  await expect(weight).toBeVisible();
  await expect(tab).toBeVisible();
});

for (const [width, height] of [[320, 568], [390, 844], [1024, 768]]) {
  test(`a lesson is written without anything beyond the edge, at ${width} × ${height}`, { tag: "@full" }, async ({ visitor }) => {
    const page = await visitor({ viewport: { width, height } });
    await open(page, "./#scenario=raft/leader-crash&t=1300");
    await page.keyboard.press("l");
    const lesson = page.getByRole("region", { name: "Lesson", exact: true });
    for (const name of [/^\d+ Question/, /^\d+ Goal/]) {
      await lesson.getByRole("button", { name }).first().click();
      expect(await overflows(page), String(name)).toEqual([]);
      await expect(playhead(page), "the moments are in reach").toBeInViewport();
    }
    await lesson.getByRole("button", { name: "Record another solution" }).click();
    expect(await overflows(page), "a solution that is shown").toEqual([]);
    await expect(page.getByRole("button", { name: "Save as solution" })).toBeInViewport();
  });
}

for (const width of [320, 390, 768]) {
  test(`nothing lies beyond the edge however the run is seen, ${width} px wide`, { tag: "@full" }, async ({ visitor }) => {
    const page = await visitor({ viewport: { width, height: 760 } });
    await open(page, "./#scenario=raft/leader-crash&t=1300");
    for (const [key, mode] of [["1", "watch"], ["3", "present"], ["2", "workbench"]]) {
      await page.keyboard.press(key);
      await expect(page.locator(`html[data-open="${mode}"]`)).toBeVisible();
      expect(await overflows(page), mode).toEqual([]);
    }
  });
}

test("what can be done to a fault at the end stays in the window in either language", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=raft/first-election");
  await playhead(page).press("End");
  await addFault(page, "Slow link");
  for (const remove of ["删除", "Remove"]) {
    await switchLanguage(page);
    await expect(page.getByRole("button", { name: remove, exact: true })).toBeInViewport({ ratio: 1 });
    expect(await overflows(page), remove).toEqual([]);
  }
});

test("no word below the picture lies over a node's, with two labs either", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=raft/cap&t=1200");
  const covered = await page.evaluate(() => {
    const boxes = (selector) => [...document.querySelectorAll(selector)].filter((it) => it.checkVisibility()).map((it) => it.getBoundingClientRect());
    const meet = (one, other) => Math.min(one.right, other.right) - Math.max(one.left, other.left) > 2
      && Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 3;
    return boxes(".pic-bar > *").filter((entry) => boxes(".node-words text").some((role) => meet(entry, role))).length;
  });
  expect(covered).toBe(0);
});
