// A browser may delete drafts, so the page asks it not to, and offers a copy.

import { readFileSync } from "node:fs";
import { button, editor, sign } from "../../support/code.mjs";
import { expect, test } from "../../support/page.mjs";
import { open, persistenceRequests } from "../../support/steps.mjs";

test("the first edit requests persistent storage and offers a copy", async ({ page }) => {
  const requests = await persistenceRequests(page);
  await open(page, "./#scenario=script/election");
  await expect(editor(page)).toContainText("TODO");
  await expect(button(page, "Download a copy")).toHaveCount(0);
  expect(await requests()).toBe(0);
  await sign(page, "election", "// first");
  await sign(page, "election", "// second");
  expect(await requests()).toBe(1);
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Download a copy").click()]);
  expect(readFileSync(await download.path(), "utf8")).toContain("// second\n// first");
});
