// Run by `cargo xtask test browser`, which builds the page and names Chromium and a free port.
// By hand: CHROMIUM_PATH=/usr/bin/chromium npx playwright test --grep-invert @full
//
// A test without a tier's tag runs with `--ci`. The tags are:
// - @smoke: runs with plain `cargo xtask test`, so it must be quick, and must not depend on the machine's fonts.
// - @full: runs only with `--full`, which builds the optimised page, the book and the packages.
// - @hosts: builds an example with its documentation host, or installs the command.
// - @trunk: runs Trunk.
// - @heavy: keeps a core busy.
// - @chromium: cannot run in Firefox.

import { defineConfig } from "@playwright/test";
import { SUB_PATH } from "./support/server.mjs";

const port = Number(process.env.QUORATE_PORT ?? 8079);
const baseURL = `http://127.0.0.1:${port}${SUB_PATH}`;
const MINUTE = 60_000;
const HEAVY = /@heavy/;
const isRoot = process.getuid?.() === 0;

export default defineConfig({
  testDir: "specs",
  testMatch: "*.spec.mjs",
  outputDir: "test-results",
  fullyParallel: true,
  workers: 2,
  // A busy machine makes a test longer, never red: these limits only catch what hangs.
  timeout: 15 * MINUTE,
  expect: { timeout: 3 * MINUTE },
  // A second try tells a race from a defect, and records a trace. Either fails the run.
  retries: 1,
  failOnFlakyTests: true,
  forbidOnly: true,
  reporter: [["list"]],
  projects: [
    // What keeps a core busy for long, one at a time.
    { name: "heavy", grep: HEAVY, workers: 1 },
    { name: "page", grepInvert: HEAVY },
  ],
  use: {
    baseURL,
    browserName: "chromium",
    viewport: { width: 1440, height: 900 },
    locale: "en-GB",
    // What keeps the page for when there is no network has its own test; others would only wait for it.
    serviceWorkers: "block",
    // What cannot be pressed is said by name, long before the test's own limit.
    actionTimeout: 3 * MINUTE,
    screenshot: "only-on-failure",
    // Recording costs a third of a test's time, so only a second try is recorded.
    trace: "on-first-retry",
    launchOptions: {
      executablePath: process.env.CHROMIUM_PATH,
      args: [
        "--disable-gpu",
        "--disable-background-networking",
        // Without this, some builds of Debian's headless shell crash where wasm should trap, as at the end of a script's stack.
        "--js-flags=--wasm-enforce-bounds-checks",
        // Chromium's sandbox refuses to run as root, which is what containers usually are.
        ...(isRoot ? ["--no-sandbox"] : []),
      ],
    },
  },
  webServer: {
    command: `"${process.execPath}" support/server.mjs ${port}`,
    url: baseURL,
    reuseExistingServer: false,
    timeout: 5 * MINUTE,
  },
});
