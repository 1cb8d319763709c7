// Dialogs are the browser's own, and modal.

import { expect, test } from "../../support/page.mjs";
import { dialogOf, linkTo, open, settled, setup, unfoldWeights } from "../../support/steps.mjs";

const LARGE = `./${linkTo({ version: 1, protocol: "raft", nodes: 25, duration: 300 })}`;
const dialog = (page) => page.locator("dialog[open]");
const button = (page, name) => page.getByRole("button", { name, exact: true });

/** The number of controls outside the dialog that take the focus. */
function usable(page) {
  return page.evaluate(() => {
    const before = document.activeElement;
    const takes = (control) => (control.focus({ preventScroll: true }), document.activeElement === control);
    const count = [...document.querySelectorAll(":is(a, button, input, select, [tabindex]):not(dialog *)")].filter(takes).length;
    before.focus();
    return count;
  });
}

for (const mode of ["workbench", "watch", "present"]) {
  test(`the page behind a dialog cannot be used, and can again when it has closed: ${mode}`, async ({ page }) => {
    await open(page, `${LARGE}&open=${mode}`);
    await page.keyboard.press("?");
    await expect(dialog(page)).toBeVisible();
    await expect.poll(() => usable(page)).toBe(0);
    await page.mouse.click(3, 3);
    await expect(dialog(page)).toHaveCount(0);
    expect(await usable(page)).toBeGreaterThan(0);
  });
}

test("the focus returns to a side panel, which stays where it was scrolled to", { tag: "@full" }, async ({ page }) => {
  await open(page, LARGE);
  await unfoldWeights(page);
  const [control, scroller] = [setup(page).locator("summary").first(), page.locator(".column")];
  await control.focus();
  await scroller.evaluate((element) => element.scrollTo(0, 400));
  await page.keyboard.press("?");
  await expect(page.locator("dialog:modal")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(control).toBeFocused();
  expect(await scroller.evaluate((element) => element.scrollTop)).toBe(400);
});

test("Escape first empties the search; a dialog that replaces another returns the focus as well", { tag: "@full" }, async ({ quorate: page }) => {
  await button(page, "Scenarios").click();
  await dialog(page).getByRole("searchbox").fill("zab");
  await page.keyboard.press("Escape");
  await expect(dialog(page).getByRole("searchbox")).toHaveValue("");
  await page.keyboard.press("Escape");
  await expect(button(page, "Scenarios")).toBeFocused();
  await dialogOf(page, "Embed");
  await expect(dialog(page)).toHaveAccessibleName("Embed");
  await expect.poll(() => usable(page)).toBe(0);
  await page.keyboard.press("Escape");
  await expect(button(page, "Share")).toBeFocused();
});

test("a selection that is dragged out of a dialog leaves it open", async ({ quorate: page }) => {
  await button(page, "Share").click();
  await dialog(page).locator(".lead").first().hover({ position: { x: 200, y: 8 } });
  await page.mouse.down();
  await page.mouse.move(3, 3, { steps: 4 });
  await page.mouse.up();
  await settled(page);
  await expect(dialog(page)).toBeVisible();
});
