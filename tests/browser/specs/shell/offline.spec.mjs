// The page without a network: as one file from a disk, and where it was visited before.

import { cpSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync, unlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { keepOffline } from "../../../../xtask/publish.mjs";
import { expect, test as base } from "../../support/page.mjs";
import { DIST, SUB_PATH, serve } from "../../support/server.mjs";
import { gallery, node, open, stage, tool, traceOf } from "../../support/steps.mjs";

const STORY = "#scenario=raft/in-both";

const test = base.extend({
  /** A site of its own, whose page can be replaced by its next version. */
  site: async ({}, use) => {
    const folder = mkdtempSync(join(tmpdir(), "quorate-site-"));
    const [now, live] = [join(folder, "now"), join(folder, "live")];
    cpSync(DIST, now, { recursive: true });
    symlinkSync(now, live, "junction");
    const server = serve(0, new Map(), live);
    asPublicHost(server);
    await new Promise((done) => server.once("listening", done));
    const update = () => {
      const next = join(folder, "next");
      cpSync(now, next, { recursive: true });
      changed(next);
      unlinkSync(live);
      symlinkSync(next, live, "junction");
    };
    await use({ address: `http://127.0.0.1:${server.address().port}${SUB_PATH}`, update, hold: (name) => hold(server, name) });
    server.close();
    rmSync(folder, { recursive: true });
  },
});

/** Makes a server behave like public hosts: browsers may cache a page for ten minutes, and index.html redirects to its folder. */
function asPublicHost(server) {
  const [answer] = server.listeners("request");
  server.removeAllListeners("request").on("request", (request, response) => {
    if (request.url === `${SUB_PATH}index.html`) return void response.writeHead(302, { location: SUB_PATH }).end();
    if (request.url === SUB_PATH) {
      const writeHead = response.writeHead.bind(response);
      response.writeHead = (status, headers) => writeHead(status, { ...headers, "cache-control": "max-age=600" });
    }
    answer(request, response);
  });
}

/** Holds back the requests for a file until the returned function is called. */
function hold(server, name) {
  const [answer] = server.listeners("request");
  let release;
  const released = new Promise((done) => (release = done));
  server.removeAllListeners("request").on("request", async (request, response) => {
    if (request.url === SUB_PATH + name) await released;
    answer(request, response);
  });
  return release;
}

/** Makes another version of a page: whatever is named after its contents has another name, and the title says so. */
function changed(dist) {
  const names = (text) => text.replace(/(split-|quorate-page-)([0-9a-f]+)/g, (_, before, hash) => before + [...hash].reverse().join(""));
  for (const folder of [dist, join(dist, "snippets")]) {
    for (const name of readdirSync(folder)) renameSync(join(folder, name), join(folder, names(name)));
  }
  // The wasm names its scripts as well.
  for (const name of readdirSync(dist).filter((name) => /^(index|quorate-page-)/.test(name))) {
    const text = names(readFileSync(join(dist, name), "latin1"));
    writeFileSync(join(dist, name), text.replace(`<html lang="en">`, `<html lang="en" data-version="next">`), "latin1");
  }
  keepOffline(dist);
}

/** Has a worker visit every state of two-phase commit. */
async function explore(page) {
  await tool(page, "Find a counterexample");
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("button", { name: "Explore every state" }).click();
  await dialog.getByRole("combobox", { name: "Model to explore" }).selectOption({ label: "Two-phase commit" });
  await dialog.getByRole("button", { name: "Start", exact: true }).click();
  await expect(dialog).toContainText("All reachable states were visited.");
  await page.keyboard.press("Escape");
}

/** Has the moment drawn as a file, which takes a part of the page that comes only then. */
async function save(page) {
  await page.getByRole("button", { name: "Share", exact: true }).click();
  const saved = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save image" }).click();
  await saved;
  await page.keyboard.press("Escape");
}

/** Waits until so many versions of the page are kept. */
const keeps = (page, versions) => expect.poll(() => page.evaluate(async () => (await caches.keys()).length)).toBe(versions);

test("the one file opens from a disk: the minute is told, the workbench works", async ({ page }) => {
  const file = pathToFileURL(join(DIST, "quorate.html")).href;
  await page.goto(file);
  await page.getByRole("button", { name: "Take the tour" }).click();
  await expect(page.getByRole("heading", { level: 2 })).toHaveText(/^Servers can crash/);
  await expect(page.getByRole("heading", { level: 2 })).not.toHaveText(/^Servers can crash/);
  await page.getByRole("button", { name: "Details" }).click();
  await explore(page);
  // No address leads here: a run is saved as a file.
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await expect(page.getByRole("button", { name: "Embed" })).toHaveCount(0);
  await expect(page.getByRole("dialog")).toContainText("Save the run as a file instead");
  await expect(page.getByRole("dialog").getByRole("textbox")).toHaveCount(0);
  await page.keyboard.press("Escape");
  await save(page);
  await open(page, `${file}#scenario=paxos/two-proposers`);
  await expect(page).toHaveTitle(/Quorate$/);
});

test("who was there once finds all of it without a network", { tag: "@full" }, async ({ visitor, site }) => {
  const page = await visitor({ serviceWorkers: "allow" });
  await page.goto(site.address);
  await page.evaluate(() => navigator.serviceWorker.ready);
  await page.context().setOffline(true);
  await page.reload();
  await expect(node(page, "S1")).toBeVisible();
  await open(page, `${site.address}?lang=en#scenario=paxos/two-proposers`);
  await gallery(page, "Half is not a majority");
  await explore(page);
  await save(page);
});

test("an update leaves what is open whole, and is there at the next visit, also without a network", { tag: "@full" }, async ({ visitor, site }) => {
  const page = await visitor({ serviceWorkers: "allow" });
  const version = (page) => page.locator("html").getAttribute("data-version");
  await open(page, site.address + STORY);
  await page.evaluate(() => navigator.serviceWorker.ready);
  await expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller?.state)).toBe("activated");
  const oldWorker = await page.evaluateHandle(() => navigator.serviceWorker.controller);
  const releaseWorker = site.hold("offline.js");
  site.update();
  const next = await page.context().newPage();
  await open(next, site.address + STORY);
  expect(await version(next)).toBe("next");
  // The visit ends before the new worker arrives, for two reasons. Chromium may postpone its check for an update until then.
  // And a request during the takeover restarts the old worker, which then stays active because a debugger is attached to it.
  await next.goto("about:blank");
  releaseWorker();
  // The new cache exists before it is filled. The new worker takes over only once it has every file.
  await expect.poll(() => oldWorker.evaluate(({ state }) => state)).toBe("redundant");
  await open(next, site.address + STORY);
  await keeps(next, 2);
  // The server has none of its files any more.
  await explore(page);
  await save(page);
  await expect(stage(page)).toBeVisible();
  expect(await version(page)).toBe(null);

  await page.close();
  await next.context().setOffline(true);
  await next.reload();
  await traceOf(next);
  expect(await version(next)).toBe("next");
  await next.goto("about:blank");
  await next.goto(site.address);
  await keeps(next, 1);
  await expect(node(next, "S1")).toBeVisible();
});

test("after an update, the page in the HTTP cache is not used, as its files are gone", { tag: "@full" }, async ({ visitor, site }) => {
  const page = await visitor({ serviceWorkers: "allow" });
  await open(page, site.address + STORY);
  await page.evaluate(() => navigator.serviceWorker.ready);
  site.update();
  await page.evaluate(async () => {
    const replaced = new Promise((done) => navigator.serviceWorker.addEventListener("controllerchange", done));
    await (await navigator.serviceWorker.ready).update();
    await replaced;
  });
  await keeps(page, 2);
  for (const path of ["", "index.html"]) {
    await page.goto("about:blank");
    await page.goto(site.address + path);
    expect(await page.locator("html").getAttribute("data-version")).toBe("next");
    expect(page.url()).toBe(site.address);
    await keeps(page, 1);
    await expect(node(page, "S1")).toBeVisible();
  }
});
