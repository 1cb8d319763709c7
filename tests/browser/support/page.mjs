// What every test of the page imports instead of "@playwright/test": a test fails when a page wrote
// a warning or an error to its console, threw, or asked for something that is not there.

import { expect, test as base } from "@playwright/test";
import { adapt, lacking } from "./firefox.mjs";
import { open } from "./steps.mjs";

export { expect };

/** What Playwright itself writes there: see its configuration. */
const BLOCKED = "Service Worker registration blocked by Playwright";

function watch(page, complaints) {
  page.on("console", (message) => {
    if (["warning", "error"].includes(message.type()) && message.text() !== BLOCKED) {
      complaints.push(`console ${message.type()}: ${message.text()}`);
    }
  });
  page.on("crash", () => complaints.push("the page crashed"));
  page.on("pageerror", (error) => complaints.push(`thrown: ${error.stack ?? error}`));
  page.on("response", (response) => {
    if (response.status() >= 400) complaints.push(`${response.status()} for ${response.url()}`);
  });
}

export const test = base.extend({
  /** What went wrong so far. A test that provokes errors empties it: `complaints.length = 0`. */
  complaints: async ({}, use) => {
    const complaints = [];
    await use(complaints);
    expect(complaints, "what the page complained about").toEqual([]);
  },

  page: async ({ page, complaints }, use) => {
    watch(page, complaints);
    await use(page);
  },

  /** The page with the application in it, as somebody sees it who comes for the first time. */
  quorate: async ({ page }, use) => {
    await open(page);
    await use(page);
  },

  /** Somebody else's browser: `await visitor({ hasTouch: true })` is a page of its own. */
  visitor: async ({ browser, browserName, complaints }, use) => {
    const contexts = [];
    await use(async (options = {}) => {
      const lacks = browserName === "firefox" ? lacking(options) : [];
      base.skip(lacks.length > 0, `Firefox cannot emulate ${lacks.join(" or ")}`);
      const context = await browser.newContext(options);
      contexts.push(context);
      const page = await context.newPage();
      watch(page, complaints);
      return page;
    });
    for (const context of contexts) await context.close();
  },

  browser: [
    async ({ browser, browserName }, use) => {
      if (browserName === "firefox") await adapt(browser);
      await use(browser);
    },
    { scope: "worker" },
  ],
});
