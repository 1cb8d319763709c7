// Runs on slides: what a deck needs of the element, and the examples for reveal.js and Marp, built by their own tools.

import { execSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { EXAMPLES, serveHost } from "../../support/hosts.mjs";
import { expect, test as base } from "../../support/page.mjs";
import { DIST } from "../../support/server.mjs";
import { node, tourWithGoals, traceOf } from "../../support/steps.mjs";

const HOME = "https://example.org/quorate/";
const html = (body, script, head = "") => `<!DOCTYPE html><html lang="en"><meta charset="utf-8"><title>A talk</title>${head}
  <link rel="icon" href="data:,"><script src="${script}"></script><body>${body}</body></html>`;

const test = base.extend({
  /** An empty folder. */
  folder: async ({}, use) => {
    const folder = mkdtempSync(join(tmpdir(), "quorate-slides-"));
    await use(folder);
    rmSync(folder, { recursive: true });
  },

  /** Opens a page with this body on another site, which also serves `folder`. */
  show: async ({ page, baseURL, folder }, use) => {
    const pages = {};
    const host = await serveHost(folder, baseURL, pages);
    await use((body, { script = `${HOME}embed.js`, head } = {}) => {
      pages["/talk.html"] = html(body, script, head);
      return page.goto(`${host.address}talk.html`);
    });
    host.close();
  },
});

const run = (page, place = 0) => page.locator("quorate-run").nth(place);
const frameOf = (page, place = 0) => run(page, place).locator("iframe").contentFrame();
const sentence = (page, place = 0) => frameOf(page, place).getByRole("heading", { level: 2 });
const isPaused = (page, place) => expect.poll(() => run(page, place).evaluate((run) => run.paused));

/** How the sentences of Raft's released tour begin: a question and its answer are among them, and the last three are goals. */
const STORY = [
  "Servers can crash", "The servers need a leader", "S1 gets 3 of 5", "A client writes", "Later,", "S1 crashes", "Only two servers",
  "Three servers stored", "S3 has copied",
];
const STORY_WITH_GOALS = [...STORY, "Your turn", "Give S1", "Now break Raft"];

/** Checks that `inner` lies within `outer` on the screen. */
async function expectWithin(inner, outer) {
  const overhang = async () => {
    const [a, b] = await Promise.all([inner.boundingBox(), outer.boundingBox()]);
    return Math.max(b.x - a.x, b.y - a.y, a.x + a.width - b.x - b.width, a.y + a.height - b.y - b.height);
  };
  await expect.poll(overhang).toBeLessThan(1);
}

/** Checks that a run shows all of itself, with nothing to scroll to. */
async function expectUncut(frame) {
  await expect.poll(() => frame.locator(".watch-main").evaluate((main) => main.scrollHeight - main.clientHeight)).toBeLessThan(2);
}

/**
 * Steps from one end of a run's narration to the other, and checks that each key press makes one step.
 * @param {import("@playwright/test").Page} page
 * @param {number} place
 * @param {"PageDown" | "PageUp"} key
 * @returns {Promise<number>} The number of presses.
 */
async function stepThrough(page, place, key) {
  const steps = frameOf(page, place).locator(".watch-steps i");
  await expect.poll(() => steps.count()).toBeGreaterThan(3);
  const count = await steps.count();
  for (let made = 1; made < count; made += 1) {
    await page.keyboard.press(key);
    await expect(frameOf(page, place).locator(".watch-steps .on")).toHaveCount(key === "PageDown" ? made + 1 : count - made);
  }
  return count - 1;
}

/** Writes the files that a page on disk needs into `folder/quorate/`. */
function copyQuorate(folder, names = ["embed.js", "slides.js", "quorate.html"]) {
  mkdirSync(join(folder, "quorate"), { recursive: true });
  for (const name of names) cpSync(join(DIST, name), join(folder, "quorate", name));
}

test("with `fit`, a run and its poster take the size of their box", async ({ page, show }) => {
  await show(`<quorate-run fit style="width: 900px; height: 440px" scenario="raft/in-both"></quorate-run>`);
  await expectWithin(run(page).getByRole("button"), run(page));
  await run(page).evaluate((run) => run.pause());
  await expect.poll(() => run(page).locator("iframe").boundingBox()).toMatchObject({ width: 900, height: 440 });
  await expectUncut(frameOf(page));
  await run(page).evaluate((run) => (run.style.cssText = "width: 450px; height: 300px; --quorate-scale: .5"));
  await expect.poll(() => run(page).locator("iframe").boundingBox()).toMatchObject({ width: 450, height: 300 });
  await expect.poll(() => frameOf(page).locator("html").evaluate(() => innerWidth)).toBeGreaterThan(890);
});

test("a run takes the page's accent colour, as far as it is readable", async ({ page, show }) => {
  await show(`<quorate-run load="now" style="accent-color: #a01060" scenario="raft/in-both"></quorate-run>`);
  const painted = (button) => {
    const canvas = new OffscreenCanvas(1, 1).getContext("2d");
    canvas.fillStyle = getComputedStyle(button).backgroundColor;
    canvas.fillRect(0, 0, 1, 1);
    return [...canvas.getImageData(0, 0, 1, 1).data].slice(0, 3);
  };
  const accent = () => frameOf(page).locator(".go").evaluate(painted);
  const change = (colour) => run(page).evaluate((run, colour) => {
    run.style.accentColor = colour;
    document.body.dataset.colour = colour;
  }, colour);
  await expect.poll(accent).toEqual([0xa0, 0x10, 0x60]);
  await change("auto");
  await expect.poll(accent).toEqual([0x24, 0x57, 0xd6]);
  await change("yellow");
  await expect.poll(async () => (await accent())[2]).toBeLessThan(40);
  expect(Math.max(...(await accent())), "white letters stand on it").toBeLessThan(125);
});

test("steps lead through a story, past its question and its goals, and end on both sides", { tag: "@full" }, async ({ page, show }) => {
  await show(`<quorate-run scenario='${tourWithGoals().replaceAll("'", "&#39;")}'></quorate-run>`);
  const step = (by) => run(page).evaluate((run, by) => run.step(by).then(({ moved }) => moved, ({ message }) => message), by);
  expect(await step(-1)).toBe(false);
  for (const next of STORY_WITH_GOALS.slice(1)) {
    expect(await step(1), next).toBe(true);
    await expect(sentence(page)).toContainText(next);
    if (next !== "Give S1") continue;
    // An attempt that falls short does not hold the story back.
    const trace = await traceOf(frameOf(page));
    await frameOf(page).getByRole("button", { name: "Add a vote to S1" }).click();
    await expect(frameOf(page).locator("[data-trace]")).not.toHaveAttribute("data-trace", trace);
  }
  expect(await step(1)).toBe(false);
  // The question stays answered.
  for (const before of STORY_WITH_GOALS.slice(0, -1).filter((said) => said !== "S1 crashes").reverse()) {
    expect(await step(-1), before).toBe(true);
    await expect(sentence(page)).toContainText(before);
  }
  expect(await step(-1)).toBe(false);
  // A change outside a goal is undone, and the story goes on.
  await step(1);
  const trace = await traceOf(frameOf(page));
  await node(frameOf(page), "S2").click();
  await frameOf(page).getByRole("button", { name: "Crash", exact: true }).click();
  await expect(frameOf(page).locator("[data-trace]")).not.toHaveAttribute("data-trace", trace);
  await step(1);
  await expect(frameOf(page).locator("[data-trace]")).toHaveAttribute("data-trace", trace);
  expect(await step(2)).toBe("`by` must be 1 or -1, not 2.");
});

test("a clicker steps through a run without a story in both directions, and then reaches the deck", async ({ page, show }) => {
  const slide = `<section class="present"><quorate-run scenario="raft/forgets-vote"></quorate-run></section>`;
  await show(`<div class="reveal"><div class="slides" style="height: 640px">${slide}</div></div>`, { script: `${HOME}slides.js` });
  await traceOf(frameOf(page));
  await page.evaluate(() => {
    window.keys = [];
    document.addEventListener("keydown", ({ key }) => window.keys.push(key));
  });
  await expect(node(frameOf(page), "S1")).toHaveAccessibleName(/no vote$/);
  await stepThrough(page, 0, "PageDown");
  await expect(sentence(page)).toContainText("The run ends here.");
  await isPaused(page).toBe(true);
  await page.keyboard.press("PageDown");
  await stepThrough(page, 0, "PageUp");
  await page.keyboard.press("PageUp");
  await expect.poll(() => page.evaluate(() => window.keys)).toEqual(["PageDown", "PageUp"]);
});

test("with `keys=host`, a clicker's keys reach the page, and a control keeps its arrows after Tab", async ({ page, show }) => {
  await show(`<quorate-run load="now" keys="host" scenario="raft/in-both"></quorate-run>`);
  await traceOf(frameOf(page));
  await run(page).evaluate((run) => {
    window.keys = [];
    run.addEventListener("key", ({ detail }) => window.keys.push(detail.key));
  });
  await sentence(page).click();
  for (const key of ["PageDown", "ArrowRight", "x", "b"]) await page.keyboard.press(key);
  await expect.poll(() => page.evaluate(() => window.keys)).toEqual(["PageDown", "ArrowRight", "b"]);
  await expect(sentence(page)).toContainText(STORY[0]);
  await page.keyboard.press("Tab");
  await node(frameOf(page), "S1").focus();
  for (const key of ["ArrowRight", "PageUp"]) await page.keyboard.press(key);
  await expect.poll(() => page.evaluate(() => window.keys.slice(3))).toEqual(["PageUp"]);
});

test("a missing file is reported as missing, on a server and on disk", { tag: "@full" }, async ({ page, show, folder, complaints }) => {
  const runs = `<quorate-run load="now" src="gone.json"></quorate-run><quorate-run load="now" scenario="raft/in-both"></quorate-run>`;
  copyQuorate(folder, ["embed.js"]);
  await show(runs, { script: "quorate/embed.js" });
  await expect(run(page, 0).getByRole("alert")).toHaveText("A file is missing: gone.json: 404");
  await expect(run(page, 1).getByRole("alert")).toHaveText(/^Network error or missing file: http:.*\/quorate\/$/);

  writeFileSync(join(folder, "talk.html"), html(runs, "quorate/embed.js"));
  await page.goto(pathToFileURL(join(folder, "talk.html")).href);
  await expect(run(page, 0).getByRole("alert")).toContainText("A local page cannot read this file: gone.json");
  await expect(run(page, 1).getByRole("alert")).toHaveText(/^A file is missing: file:.*\/quorate\/quorate\.html$/);

  rmSync(join(folder, "quorate/embed.js"));
  copyQuorate(folder, ["slides.js"]);
  await show(runs, { script: "quorate/slides.js" });
  await expect.poll(() => run(page).evaluate((run) => getComputedStyle(run, "::before").content)).toMatch(/A file is missing: .*embed\.js/);
  // The browser itself notes what was not fetched.
  complaints.length = 0;
});

test("a document that a policy blocks is not reported as missing", { tag: "@full" }, async ({ page, show, complaints }) => {
  const head = `<meta http-equiv="content-security-policy" content="connect-src 'none'">`;
  await show(`<quorate-run load="now" src="run.json"></quorate-run>`, { head });
  await expect(run(page).getByRole("alert")).toContainText("Not allowed by this page's policy");
  complaints.length = 0;
});

/** How each deck is built, its slide on show, the box that a slide has, and how it is made ready for printing. */
const DECKS = {
  reveal: {
    build: "npm install --no-audit --no-fund",
    slide: "section.present",
    box: ".slides",
    print: { query: "?print-pdf", page: ".pdf-page" },
  },
  marp: {
    build: "npm install --no-audit --no-fund && npm run build",
    slide: ".bespoke-marp-active section",
    box: ".bespoke-marp-active section",
    print: { query: "", page: "[data-marpit-svg] section" },
  },
};

/** Gives the example's talk with a clicker. */
async function present(page, deck) {
  const title = page.locator(deck.slide).locator("h1, h2, h3");
  const press = async (...keys) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await expect(page.locator("quorate-run")).toHaveCount(2);
  await expect(title).toHaveText("Why majorities work");
  await expect(page.locator("quorate-run iframe"), "nothing is loaded ahead").toHaveCount(0);
  await press("PageDown");
  await traceOf(frameOf(page));
  await expectWithin(run(page).locator("iframe"), page.locator(deck.box));
  const [frame, box] = await Promise.all([run(page).locator("iframe").boundingBox(), page.locator(deck.box).boundingBox()]);
  expect(frame.width * frame.height, "it has most of the slide").toBeGreaterThan(0.7 * box.width * box.height);

  await press("PageUp");
  await expect(title).toHaveText("Why majorities work");
  await press("ArrowRight");
  for (const [place, next] of STORY.slice(1).entries()) {
    // From here on, the focus is in the frame.
    if (place === 4) await sentence(page).click();
    await press(place % 2 ? "PageDown" : "ArrowRight");
    await expect(sentence(page)).toContainText(next);
    await expectUncut(frameOf(page));
  }
  await press("PageDown");
  await expect(title).toHaveText("Three votes against two");
  await traceOf(frameOf(page, 1));
  await expect(frameOf(page, 1).locator("html")).toHaveAttribute("data-theme", "dark");
  await expectWithin(run(page, 1).locator("iframe"), page.locator(deck.box));

  // The block's run is narrated, then the fragment below it appears, and then the slide is left.
  const presses = await stepThrough(page, 1, "PageDown");
  await press("PageDown");
  await expect(page.locator(".fragment.visible, [data-bespoke-marp-fragment=active]")).toHaveCount(1);
  await press("PageDown");
  await expect(title).toHaveText("Questions?");
  await isPaused(page, 1).toBe(true);
  expect(await run(page, 1).evaluate((run) => run.ended)).toBe(true);

  // Quick presses are neither lost nor doubled: a slide, its fragment, its run, another slide, and two steps.
  await press("PageUp", "ArrowLeft", ...Array(presses).fill("PageUp"), "PageUp", "PageUp", "ArrowLeft");
  await expect(title).toHaveText("One server is in both");
  await expect(sentence(page)).toContainText("Only two servers");
}

for (const [name, deck] of Object.entries(DECKS)) {
  test(`the example for ${name} is presented from a server and from disk, and printed`, { tag: ["@full", "@hosts"] }, async ({ page, folder, baseURL }) => {
    test.skip(!process.env.QUORATE_HOSTS, "`cargo xtask test hosts` installs its tool");
    cpSync(join(EXAMPLES, name), folder, { recursive: true });
    execSync(deck.build, { cwd: folder, stdio: "pipe" });
    await page.setViewportSize({ width: 1280, height: 720 });
    // Marp asks for a wake lock, and warns when a browser without a screen refuses.
    await page.addInitScript(() => delete Navigator.prototype.wakeLock);

    const host = await serveHost(folder, baseURL);
    try {
      await page.goto(host.address);
      await present(page, deck);
    } finally {
      host.close();
    }

    const onDisk = (name, home) => {
      writeFileSync(join(folder, name), readFileSync(join(folder, "index.html"), "utf8").replaceAll(HOME, home));
      return pathToFileURL(join(folder, name)).href;
    };
    await page.goto(`${onDisk("hosted.html", baseURL)}#${name === "marp" ? 2 : 1}`);
    await traceOf(frameOf(page));
    await page.keyboard.press("PageDown");
    await expect(sentence(page)).toContainText(STORY[1]);

    copyQuorate(folder);
    const beside = onDisk("beside.html", "quorate/");
    await page.goto(beside);
    await present(page, deck);

    if (deck.print.query) await page.goto(beside + deck.print.query);
    const pages = page.locator(deck.print.page);
    await expect(pages.last()).toContainText("Questions?");
    await page.emulateMedia({ media: "print" });
    await expectWithin(pages.nth(1).getByAltText(/S3 is in both/), pages.nth(1));
    await expect(pages.nth(-2).locator("quorate-run p")).toHaveText(["Three votes against two"]);
    await expect(page.locator("quorate-run :is(iframe, button, [role=alert]):visible")).toHaveCount(0);
  });
}
