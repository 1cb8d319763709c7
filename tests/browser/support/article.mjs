// Somebody else's page with embedded runs, as a fixture.

import { EXAMPLES, serveHost } from "./hosts.mjs";
import { test as base } from "./page.mjs";

export const test = base.extend({
  /** Opens somebody's page with this in its body; `host.address` is where it lies. */
  article: async ({ page, baseURL }, use) => {
    const hosts = [];
    await use(async (body, { head = "", folder = EXAMPLES, path = "article.html" } = {}) => {
      const html = `<!DOCTYPE html><html lang="en"><meta charset="utf-8"><title>An article</title><link rel="icon" href="data:,">
        ${head}<script src="https://example.org/quorate/embed.js" async></script><body>${body}</body></html>`;
      const host = await serveHost(folder, baseURL, body === undefined ? {} : { "/article.html": html });
      hosts.push(host);
      await page.goto(host.address + path);
      return host;
    });
    hosts.forEach((host) => host.close());
  },
});

export const run = (page, place = 0) => page.locator("quorate-run").nth(place);
export const frameOf = (page, place = 0) => run(page, place).locator("iframe").contentFrame();
