// What is seen before the wasm is there, how much the first picture takes, and how the rest follows.

import { expect, test } from "../../support/page.mjs";
import { FIRST_LOAD_KB_MAX, first, gzip, laterParts } from "../../support/weight.mjs";

/** Where things are that stand in both pictures, and what they say. */
function look() {
  const list = ["h1", ".cluster-pickers", ".node-body", ".say h2", ".say p", ".go", ".live-transport", ".glance"];
  return list.flatMap((selector) =>
    [...document.querySelectorAll(selector)].map((element) => {
      const { left, top, height } = element.getBoundingClientRect();
      const text = element.matches("h1, h2, p, button") ? element.textContent : "";
      return { selector, text, left, top, height };
    }),
  );
}

for (const locale of ["en-GB", "zh-CN"]) {
  for (const [width, height] of [[320, 568], [390, 664], [390, 844], [844, 390], [1280, 800], [1920, 1080]]) {
    test(`the first picture is there before the wasm, and does not jump: ${locale}, ${width} × ${height}`, async ({ visitor }) => {
      const page = await visitor({ locale, viewport: { width, height } });
      let release;
      const released = new Promise((resolve) => (release = resolve));
      await page.route("**/*.wasm", async (route) => {
        await released;
        await route.continue();
      });
      // The rest of the page adds the status, which is not part of the first picture.
      await page.route(laterParts(), () => {});
      await page.goto("./", { waitUntil: "commit" });
      await expect(page.locator(".node-body")).toHaveCount(5);
      const before = await page.evaluate(look);
      release();
      await expect(page.locator("[data-trace] .node-name")).toHaveCount(5);
      const after = await page.evaluate(look);
      expect(after.map(({ selector, text }) => [selector, text])).toEqual(before.map(({ selector, text }) => [selector, text]));
      for (const [place, { selector, text, ...was }] of before.entries()) {
        for (const [side, value] of Object.entries(was)) {
          expect(Math.abs(after[place][side] - value), `${selector} ${text} ${side}`).toBeLessThan(1.5);
        }
      }
    });
  }
}

test("the first picture takes no more than its limit", { tag: "@full" }, async ({ page }) => {
  const answers = [];
  page.on("response", (response) => answers.push(response));
  // What the page fetches ahead is none of it: the picture comes without.
  await page.route(laterParts(), () => {});
  const needed = [...first().keys()];
  await page.route(({ pathname }) => pathname.endsWith(".css") && !needed.some((file) => pathname.endsWith(file)), () => {});
  await page.goto("./", { waitUntil: "commit" });
  await expect(page.locator("[data-trace] .node-name")).toHaveCount(5);
  const sizes = await Promise.all(
    answers.map(async (answer) => [new URL(answer.url()).pathname.split("/").pop(), gzip(await answer.body()).length / 1000]),
  );
  const sum = sizes.reduce((sum, [, size]) => sum + size, 0);
  const list = sizes.map(([name, size]) => `${name} ${size.toFixed(1)}`).join(", ");
  expect(sum, list).toBeLessThanOrEqual(FIRST_LOAD_KB_MAX);
});

test("what the first picture does without is fetched again until it is there, and asked for again", { tag: "@full" }, async ({ visitor, complaints }) => {
  const page = await visitor();
  const later = laterParts();
  await page.route(later, (route) => route.abort());
  await page.goto("./");
  await page.getByRole("button", { name: "Details" }).click();
  await expect(page.getByRole("alert")).toContainText("Loading the rest");
  await expect(page.getByRole("alert")).toContainText("could not be fetched");
  await page.unroute(later);
  await page.getByRole("button", { name: "Details" }).click();
  await expect(page.getByRole("region", { name: "Timeline" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Details" })).toHaveAttribute("aria-expanded", "true");
  complaints.length = 0;
});

test("a first visit fetches each preloaded part once", async ({ page }) => {
  const fetched = [];
  page.on("request", (request) => /snippets\/.*\.wasm$/.test(request.url()) && fetched.push(request.url()));
  await page.goto("./");
  await expect(page.locator("[data-trace] .node-name")).toHaveCount(5);
  const preloaded = await page.locator("head link[rel=preload][href*=snippets]").evaluateAll((links) => links.map((link) => link.href));
  expect(preloaded.length).toBeGreaterThan(0);
  expect(fetched).toEqual(expect.arrayContaining(preloaded));
  expect(new Set(fetched).size).toBe(fetched.length);
});

test("a first visit says so if its parts cannot be fetched", { tag: "@full" }, async ({ page, complaints }) => {
  await page.route("**/split_sandbox.wasm", (route) => route.abort());
  await page.goto("./");
  await expect(page.getByRole("alert")).toContainText("could not be fetched");
  await expect(page.getByRole("button", { name: "Reload" })).toBeVisible();
  complaints.length = 0;
});

test("an address that changes while the sandbox loads is opened", async ({ page }) => {
  // Without its preload, the part is requested only after the page has decided that this is a first visit.
  await page.route(({ search }) => search === "?lang=en", async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replace(/<link [^>]*split_sandbox[^>]*>/, "") });
  });
  await page.route("**/split_sandbox.wasm", async (route) => {
    await page.evaluate(() => (location.hash = "scenario=abd/write-back"));
    await route.continue();
  });
  await page.goto("./?lang=en");
  await expect(page.locator("[data-trace] .node-name").first()).toBeVisible();
  await expect(page.locator(".cluster-pickers")).toHaveCount(0);
});
