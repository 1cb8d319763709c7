// The licences of the libraries are shipped with the page, in each of its forms.

import { test as plain } from "@playwright/test";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { isPermissive } from "../../../../xtask/licences.mjs";
import { expect, test } from "../../support/page.mjs";
import { DIST } from "../../support/server.mjs";
import { open, tool } from "../../support/steps.mjs";

const FORMS = { "the page": "./", "the one file": pathToFileURL(join(DIST, "quorate.html")).href };

for (const [form, address] of Object.entries(FORMS)) {
  test(`the help of ${form} leads to the licences`, { tag: "@full" }, async ({ page }) => {
    await open(page, `${address}#scenario=raft/in-both`);
    await tool(page, "Keyboard shortcuts");
    const opened = page.context().waitForEvent("page");
    await page.getByRole("link", { name: /^Licences/ }).click();
    const text = (await opened).locator("pre");
    for (const part of ["许可证", "The Quorate authors", /^yew \d/m, "Fabrice Bellard", "Marijn Haverbeke", "Copyright (c) Project Nayuki"]) await expect(text).toContainText(part);
  });
}

plain("a library may only be shipped if permissive licences suffice for it", () => {
  const allowed = ["Apache-2.0 / MIT", "GPL-3.0-only OR MIT", "(MIT OR Apache-2.0) AND Unicode-3.0"];
  const refused = ["", "GPL-3.0-only", "MIT AND MPL-2.0", "(MIT OR Apache-2.0) AND GPL-3.0-only"];
  expect([...allowed, ...refused].filter(isPermissive)).toEqual(allowed);
});
