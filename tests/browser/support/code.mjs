// What a student does with the editor of a node's code.

import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";

export const panel = (page) => page.getByRole("region", { name: /^(Code|代码)$/ });
export const editor = (page) => panel(page).getByRole("textbox");
export const button = (page, name) => panel(page).getByRole("button", { name, exact: true });

/** Replaces all code. */
export async function write(page, source) {
  await editor(page).press("ControlOrMeta+a");
  await page.keyboard.insertText(source);
}

/** Puts a comment at the top, and waits until the browser has it as the draft of an exercise. */
export async function sign(page, exercise, comment) {
  await editor(page).press("ControlOrMeta+Home");
  await page.keyboard.insertText(`${comment}\n`);
  await expect.poll(() => page.evaluate((key) => localStorage.getItem(key) ?? "", `quorate.draft.${exercise}`)).toContain(comment);
}

/** All code, as it is saved. The editor has only the lines in sight. */
export async function saved(page) {
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save the code as a file").click()]);
  return readFileSync(await download.path(), "utf8");
}

/** Drops a file on the page. */
export function drop(page, name, text) {
  return page.evaluate(([name, text]) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], name));
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
  }, [name, text]);
}
