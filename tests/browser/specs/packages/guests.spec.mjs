// The page that tests/guests builds around its outside protocols.

import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test as base } from "../../support/page.mjs";
import { SUB_PATH, serve } from "../../support/server.mjs";
import { alert, inspector, leaders, linkTo, node, open, playhead, tab, tool } from "../../support/steps.mjs";

const built = (path) => fileURLToPath(new URL(`../../../../target/${path}`, import.meta.url));

const test = base.extend({
  baseURL: async ({}, use) => {
    const server = serve(0, new Map(), built("guests"));
    await once(server, "listening");
    await use(`http://127.0.0.1:${server.address().port}${SUB_PATH}`);
    server.close();
  },
});

test.skip(!existsSync(built("guests")), "`cargo xtask test guests` builds their page");

test("the page opens with the story of the outside protocol, and another page embeds it", { tag: "@full" }, async ({ page }) => {
  await page.goto("./");
  await expect(page.getByRole("heading", { name: /^Three servers must agree/ })).toBeVisible();
  const body = `<script src="embed.js"></script><quorate-run scenario="ring-election/first"></quorate-run>`;
  await page.route("**/docs.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("./docs.html");
  await page.locator("quorate-run").evaluate((run) => (run.currentTime = 0));
  await expect(page.frameLocator("iframe").getByText(/^Four nodes form a ring/).first()).toBeVisible();
});

test("TiKV's crate gives the same run as natively, and can be rewound", { tag: "@full" }, async ({ page }) => {
  const native = execFileSync(built("debug/guests"), ["run", "tikv-raft/leader-crash", "--digest"], { encoding: "utf8" });
  expect(await open(page, "./#scenario=tikv-raft/leader-crash")).toBe(native.trim());
  await playhead(page).press("End");
  await expect(leaders(page)).toHaveCount(1);
  await playhead(page).press("Home");
  await expect(leaders(page)).toHaveCount(0);
});

test("a defect is named, and the page goes on", { tag: "@full" }, async ({ page }) => {
  for (const [vice, sentence] of Object.entries({
    panics: /S2 \(Act\) panicked: unruly.rs:\d+: <b>S2 is upset<\/b>/,
    loops: "S2 (Act) did not return",
    // A full stack is an InternalError in Firefox.
    recurses: /S2 \(Act\) panicked: (Range|Runtime|Internal)Error/,
    draws: "S2 (Act) produced different results",
  })) {
    await open(page, `./${linkTo({ version: 1, protocol: "unruly", nodes: 3, settings: { vice }, clients: [], title: vice })}`);
    await expect(page).toHaveTitle(`${vice} · Quorate`);
    await tab(page, "Checks").click();
    await playhead(page).press("End");
    await expect(inspector(page)).toContainText(sentence);
    await expect(node(page, "S3")).toHaveAccessibleName(/after/);
    await expect(alert(page)).toBeEmpty();
  }
});

test("the worker searches an outside protocol", { tag: "@full" }, async ({ page }) => {
  await open(page, "./#scenario=ring-election/crash");
  await tool(page, "Find a counterexample");
  await page.getByRole("dialog").getByRole("button", { name: "Start", exact: true }).click();
  await expect(page.getByRole("region", { name: "Counterexample" })).toContainText("are leaders at the same time");
});
