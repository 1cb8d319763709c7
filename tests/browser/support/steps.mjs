// What a person finds on the page and does with it, by role and name in either language.

import { readFileSync } from "node:fs";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { expect } from "@playwright/test";

/** Goes to an address (`./#scenario=raft/leader-crash&t=900`) and waits for the run in the workbench; its trace. */
export async function open(page, address = "./#scenario=raft/leader-crash") {
  // If only the fragment changes, there is no response, and the last run is on show until the page has noticed.
  if (!(await page.goto(address))) await settled(page);
  const trace = await traceOf(page);
  // What has a story is told at first.
  const bench = page.locator("header").getByRole("button", { name: /^(Details|详情)$/, expanded: false });
  if (await bench.isVisible()) {
    await bench.click();
    await expect(bench).toBeHidden();
    // The button stays, and would take the space bar.
    await page.evaluate(() => document.activeElement.blur());
  }
  return trace;
}

/** The fingerprint of the run on show, once it is computed. */
export async function traceOf(page) {
  const root = page.locator("[data-trace]");
  await expect(root).toHaveAttribute("data-trace", /^[0-9a-f]{16}$/);
  return root.getAttribute("data-trace");
}

/** Waits for another run than that of a fingerprint; its trace. */
export async function traceAfter(page, before) {
  const root = page.locator("[data-trace]");
  await expect(root).not.toHaveAttribute("data-trace", before);
  return traceOf(page);
}

/** Waits until whatever was done is on show: for what must not have changed anything. */
export function settled(page) {
  return page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done)))));
}

/** Waits for the run of a fingerprint. */
export async function expectTrace(page, trace) {
  await expect(page.locator("[data-trace]")).toHaveAttribute("data-trace", trace);
}

/** The fragment that holds a document, valid or not. */
export function linkTo(document) {
  const text = typeof document === "string" ? document : JSON.stringify(document);
  return `#s=1.${deflateRawSync(text).toString("base64url")}`;
}

/**
 * The document in a link, unless it has none or only names one.
 * @param {string | null} link
 */
function documentIn(link) {
  const packed = link?.match(/#s=1\.([\w-]+)/)?.[1];
  return packed && JSON.parse(inflateRawSync(Buffer.from(packed, "base64url")));
}

/** The document that the browser keeps for the next visit, once there is one. */
export async function kept(page) {
  return documentIn(await page.evaluate(() => localStorage.getItem("quorate.session")));
}

/**
 * Waits until the document in the address fits; the address. The page writes it a moment after a change, so that
 * another address than before may still be that of an earlier change.
 * @param {import("@playwright/test").Page} page
 * @param {(document: Record<string, any>) => boolean} fits
 * @returns {Promise<string>}
 */
export async function addressWith(page, fits) {
  await expect.poll(() => fits(documentIn(page.url()) ?? {}), `an address with ${fits}`).toBe(true);
  return page.url();
}

/** A node on the stage. In a large cluster, its name begins with the number that it shows. */
export function node(page, name) {
  const nodes = page.getByRole("group", { name: /^(Cluster diagram\.|集群示意图。)/ });
  return nodes.getByRole("button", { name: new RegExp(`^(\\d+[,，] ?)?${name}[,，]`) });
}

/** The middle of something on the page. */
export async function middleOf(thing) {
  const { x, y, width, height } = await thing.boundingBox();
  return [x + width / 2, y + height / 2];
}

/** Whoever leads, on the stage. */
export function leaders(page) {
  return page.getByRole("button", { name: /^(\d+, )?S\d+, (([^,]+, ){0,2}leader, term \d+|term \d+, leader)/ });
}

/** The windows of the faults on the timeline, without the handles of their edges. */
export function faults(page) {
  return page.getByRole("group", { name: /^(Faults\.|故障列表。)/ }).getByRole("slider").and(page.locator(".fault-whole"));
}

export const alert = (page) => page.getByRole("alert");
export const inspector = (page) => page.getByRole("region", { name: /^(Inspector|检查器)$/ });
export const setup = (page) => page.getByRole("region", { name: /^(Setup|设置)$/ });
export const stage = (page) => page.getByRole("region", { name: /^(Diagram|示意图)$/ });
export const transport = (page) => page.getByRole("group", { name: /^(Playback controls|播放控制)$/ });
export const playhead = (page) => page.getByRole("slider", { name: /^(Playhead|播放头)$/ });
export const press = (page, name) => transport(page).getByRole("button", { name, exact: true }).click();
export const tab = (page, name) => inspector(page).getByRole("tab", { name, exact: true });

/** The sentence below the picture, as it is heard. */
export const caption = (page) => stage(page).getByRole("status");

/** The sentences under the weights. */
export function verdict(page) {
  return setup(page).getByRole("region", { name: "Quorum weights" }).getByRole("status");
}

/** The moment on show, in whole ms. */
export async function timeOf(page) {
  return Number(await playhead(page).getAttribute("aria-valuenow"));
}

/** Goes to a moment with the keys of the playhead. */
export async function seek(page, ms) {
  const head = playhead(page);
  const end = Number(await head.getAttribute("aria-valuemax"));
  const steps = [["PageUp", end / 10], ["ArrowRight", end / 200], ["Shift+ArrowRight", 1]];
  await head.press("Home");
  let left = ms;
  for (const [key, length] of steps) {
    for (; left >= length; left -= length) await head.press(key);
  }
  await expect(head).toHaveAttribute("aria-valuenow", String(Math.floor(ms)));
}

/** Opens a card of the catalogue by its title, after a search if it is on no open shelf. */
export async function gallery(page, title) {
  await page.getByRole("button", { name: "Scenarios", exact: true }).click();
  const catalogue = page.getByRole("dialog", { name: "Scenarios" });
  const card = catalogue.getByRole("button", { name: title }).first();
  await expect(catalogue.getByRole("region", { name: "Learn in 8 levels" })).toBeVisible();
  if (!(await card.isVisible())) await catalogue.getByRole("searchbox").fill(title);
  await card.click();
}

/** The tabs of the dialog that "Analyse runs" opens. */
export const ANALYSES = ["Find a counterexample", "Explore every state", "Check a history", "Compare protocols", "Parameter sweep"];

/** Presses a button in the list of the tools, or opens one of the analyses. */
export async function tool(page, name) {
  if (ANALYSES.includes(name)) {
    await tool(page, "Analyse runs");
    return page.getByRole("group", { name: "Search type" }).getByRole("button", { name }).click();
  }
  const list = page.getByRole("group", { name: /^(Tools|工具)$/ });
  if (!(await list.isVisible())) await page.getByRole("button", { name: /^(Tools|工具)$/ }).click();
  await list.getByRole("button", { name, exact: true }).click();
}

/** Opens a dialog by the name of its button, wherever that is. */
export async function dialogOf(page, name) {
  const header = (name) => page.getByRole("banner").getByRole("button", { name, exact: true }).click();
  const is = (...names) => names.some((known) => (name.test ? name.test(known) : name === known));
  if (is("Scenarios", "场景", "Share", "分享")) return header(name);
  if (!is("Embed", "嵌入")) return tool(page, name);
  await header(/^(Share|分享)$/);
  await page.getByRole("dialog").getByRole("button", { name, exact: true }).click();
}

/** Adds a fault at the playhead. */
export async function addFault(page, kind) {
  await timelineTool(page, "Add a fault");
  await timelineTool(page, kind);
}

/** Unfolds the analysis of the weights. */
export async function unfoldWeights(page) {
  const fold = setup(page).locator("details", { has: page.getByRole("heading", { name: "Quorum weights" }) });
  if ((await fold.getAttribute("open")) === null) await fold.locator("summary").first().click();
}

/** A node's part of the bar of the votes. */
export const openAllChanges = (page) => page.getByText("All changes", { exact: true }).click();

export const votesOf = (page, name) => page.getByRole("slider", { name: `${name}’s votes`, exact: true });

/** Types a weight into its box. */
export async function weigh(page, name, weight) {
  const box = page.getByRole("spinbutton", { name: `Weight of ${name}`, exact: true });
  await box.fill(String(weight));
  await box.press("Enter");
}

/** What reaches beyond the window's right or left edge, or makes the page itself scroll. */
export function overflows(page) {
  return page.evaluate(() => {
    const found = [];
    const root = document.documentElement;
    for (const box of [root, document.body]) {
      if (box.scrollWidth > innerWidth) found.push(`${box.tagName} is ${box.scrollWidth} px wide`);
      if (box.scrollHeight > innerHeight) found.push(`${box.tagName} is ${box.scrollHeight} px high`);
    }
    const scrolls = (element) => {
      for (let box = element.parentElement; box && box !== root; box = box.parentElement) {
        if (["auto", "scroll"].includes(getComputedStyle(box).overflowX) && box.scrollWidth > box.clientWidth) return true;
      }
      return false;
    };
    for (const element of document.querySelectorAll("button, input, select, textarea, summary, h1, h2, h3, p")) {
      const { left, right, width, height } = element.getBoundingClientRect();
      const style = getComputedStyle(element);
      const seen = width > 1 && height > 1 && style.visibility === "visible" && element.checkVisibility();
      if (seen && (left < -1 || right > innerWidth + 1) && !scrolls(element)) {
        const name = element.getAttribute("aria-label") ?? element.textContent.slice(0, 40);
        found.push(`${element.tagName} "${name}" from ${Math.round(left)} to ${Math.round(right)}`);
      }
    }
    return found;
  });
}

/** Switches to the other language. */
export const switchLanguage = (page) => tool(page, /^(语言：|Language:)/);

/** Makes requests for persistent storage fail from the next page load on, and returns a function that counts them. */
export async function persistenceRequests(page) {
  await page.addInitScript(() => {
    window.persistenceRequests = 0;
    if (!navigator.storage) return;
    navigator.storage.persist = () => {
      window.persistenceRequests += 1;
      return Promise.reject(new TypeError("storage is disabled"));
    };
  });
  return () => page.evaluate(() => window.persistenceRequests);
}

/** A button by its whole name. */
export const button = (scope, name) => scope.getByRole("button", { name, exact: true });

/** Reveals the controls of a story. */
export const changeThisRun = (page) => button(page, "Change this run").click();

/** Drags the mouse from one point to another. */
export async function drag(page, from, to) {
  await page.mouse.move(...from);
  await page.mouse.down();
  await page.mouse.move(...to, { steps: 8 });
  await page.mouse.up();
}

/** Opens a story and reveals its controls; the trace of its run. */
export async function openToChange(page, address = "./#scenario=raft/in-both") {
  await page.goto(address);
  await changeThisRun(page);
  return traceOf(page);
}

/** Presses one of the tools that the Details view adds to the timeline. */
export const timelineTool = (page, name) => button(page.getByRole("group", { name: /^(Timeline tools|时间线工具)$/ }), name).click();

/** The released edition of Raft's tour as JSON. It ends with three goals, and leads on to a story of another protocol. */
export const tourWithGoals = () => readFileSync(new URL("../../../src/quorate/class/editions.jsonl", import.meta.url), "utf8").split("\n")[0];
