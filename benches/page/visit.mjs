// Opens pages, uses them and traces them. Elements are found by selectors and texts: Playwright's search by role runs
// in the page, and would itself be the longest task.

import { chromium } from "@playwright/test";
import config from "../../tests/browser/playwright.config.mjs";
import { settled } from "../../tests/browser/support/steps.mjs";
import { mainThread } from "./trace.mjs";

// The tests' flags for V8 slow wasm down, and no visitor has them.
const args = config.use.launchOptions.args.filter((flag) => !flag.startsWith("--js-flags"));
export const browser = await chromium.launch({ ...config.use.launchOptions, args });

/** An empty page in a context of its own, whose processor is so many times slower. */
export async function visit(times = 1) {
  const page = await browser.newPage({ viewport: config.use.viewport });
  page.setDefaultTimeout(config.timeout);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: times });
  return { page, devtools };
}

/** The events of a page's main thread while `use` runs. */
export async function traced(page, use) {
  await browser.startTracing(page, { categories: ["devtools.timeline", "disabled-by-default-devtools.timeline", "v8.execute"] });
  await use(page);
  await settled(page);
  return mainThread(await browser.stopTracing());
}

/** Waits for the first element with a selector, and with a text or label if one is given. */
export async function find(page, selector, text) {
  const look = ([selector, text]) => {
    const fits = (element) => !text || [element.textContent.trim(), element.ariaLabel].includes(text);
    return [...document.querySelectorAll(selector)].find(fits);
  };
  for (const end = Date.now() + config.expect.timeout; Date.now() < end; await page.waitForTimeout(200)) {
    const found = (await page.evaluateHandle(look, [selector, text])).asElement();
    if (found) return found;
  }
  throw new Error(`Nothing in the page is ${selector} ${text ?? ""}`);
}

/** Waits until the run is computed and the panels have followed. */
export async function computed(page) {
  await settled(page);
  await find(page, "[data-trace]");
  await page.waitForTimeout(300);
}

export async function open(page, address) {
  await page.goto(address);
  await computed(page);
}

export async function click(page, text, selector = "button, summary") {
  await (await find(page, selector, text)).evaluate((element) => void setTimeout(() => element.click()));
  await settled(page);
}

export async function focus(page, selector) {
  await (await find(page, selector)).evaluate((element) => {
    element.focus();
    element.select?.();
  });
}

/** Presses a key while no control has the focus. */
export async function key(page, name) {
  await page.evaluate(() => document.activeElement?.blur());
  await page.keyboard.press(name);
}
