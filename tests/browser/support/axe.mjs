// Checks accessibility with axe, in a page without frames. `AxeBuilder` can look into frames too, but for that it opens
// another page and loads axe twice for every check.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { expect } from "@playwright/test";
import { settled } from "./steps.mjs";

const builder = createRequire(import.meta.url).resolve("@axe-core/playwright");
const AXE = readFileSync(createRequire(builder).resolve("axe-core/axe.min.js"), "utf8");

/** No violation, serious or not: in the whole page, or in a part of it that alone has changed. `runOnly` replaces axe's default rules. */
export async function check(page, view, part, runOnly) {
  // What an action changes is rendered in the next frame, and axe does not wait for it.
  if (part) await expect(page.locator(part).first()).toBeAttached();
  await settled(page);
  if (await page.evaluate(() => !window.axe)) await page.evaluate(AXE);
  const violations = await page.evaluate(async ([part, runOnly]) => {
    return (await window.axe.run(part ?? document, { resultTypes: ["violations"], runOnly })).violations;
  }, [part, runOnly]);
  const lines = violations.flatMap(({ id, nodes }) => nodes.map(({ target, failureSummary }) => {
    const how = failureSummary.split("\n").at(1)?.trim();
    return `${id}: ${target.join(" ")}: ${how}`;
  }));
  expect.soft(lines, view).toEqual([]);
}
