import { GALLERY } from "../../support/digests.mjs";
import { test } from "../../support/page.mjs";
import { expectTrace, open } from "../../support/steps.mjs";

test("every scenario of the gallery gives the trace here that it gives natively", { tag: "@smoke" }, async ({ page }) => {
  await open(page);
  for (const { name, digest } of GALLERY) {
    await test.step(name, async () => {
      await page.evaluate((name) => { location.hash = `scenario=${name}`; }, name);
      await expectTrace(page, digest);
    });
  }
});
