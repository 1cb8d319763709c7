import { expect, test } from "../../support/page.mjs";
import { addFault, button, expectTrace, open, seek, tool, traceAfter, traceOf, votesOf, weigh } from "../../support/steps.mjs";

test("every change is taken back and made again in order", { tag: "@smoke" }, async ({ quorate: page }) => {
  const undo = page.getByRole("button", { name: "Undo" });
  const traces = [await traceOf(page)];
  await expect(undo).toBeDisabled();
  await weigh(page, "S3", 4);
  traces.push(await traceAfter(page, traces.at(-1)));
  await seek(page, 480);
  await addFault(page, "Crash");
  traces.push(await traceAfter(page, traces.at(-1)));

  for (const trace of [traces[1], traces[0]]) {
    await undo.click();
    await expectTrace(page, trace);
  }
  await expect(undo).toBeDisabled();
  for (const trace of [traces[1], traces[2]]) {
    await tool(page, "Redo");
    await expectTrace(page, trace);
  }
  await button(page, "Tools").click();
  await expect(button(page, "Keyboard shortcuts")).toBeVisible();
  await expect(button(page, "Redo")).toBeHidden();
  await page.keyboard.press("Escape");
  await page.keyboard.press("Control+z");
  await expectTrace(page, traces[1]);
  await page.keyboard.press("Control+Shift+z");
  await expectTrace(page, traces[2]);
});

test("a slider's way is one step back", { tag: "@full" }, async ({ quorate: page }) => {
  const before = await traceOf(page);
  const slider = votesOf(page, "S2");
  const box = await slider.boundingBox();
  const y = box.y + box.height / 2;
  await page.mouse.move(box.x + 10, y);
  await page.mouse.down();
  await page.mouse.move(box.x + 10 + box.width / 2, y, { steps: 6 });
  // In a wide bar, a vote is 36 px.
  await page.mouse.move(box.x + 10 + 4 * 36, y, { steps: 6 });
  await page.mouse.up();
  await expect(slider).toHaveAttribute("aria-valuenow", "6");
  await traceAfter(page, before);
  await page.getByRole("button", { name: "Undo" }).click();
  await expectTrace(page, before);
  await expect(slider).toHaveAttribute("aria-valuenow", "2");
  await expect(page.getByRole("button", { name: "Undo" })).toBeDisabled();
});

test("what was edited goes back to how it was opened, and that is undone too", { tag: "@full" }, async ({ page }) => {
  const before = await open(page, "./#scenario=raft/leader-crash");
  const edited = page.getByRole("banner").getByRole("button", { name: "edited" });
  await expect(edited).toHaveCount(0);
  await weigh(page, "S3", 4);
  await weigh(page, "S4", 4);
  const after = await traceAfter(page, before);
  await edited.click();
  await expectTrace(page, before);
  await expect(edited).toHaveCount(0);
  await page.keyboard.press("Control+z");
  await expectTrace(page, after);
});
