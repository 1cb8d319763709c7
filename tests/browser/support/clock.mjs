// Runs the page's clock ahead, so that a test does not have to wait for playback or for a timer.

import { expect } from "@playwright/test";

/** The time that the clock advances between two checks. It is shorter than any sentence is shown. */
const STEP_MS = 500;

/** Playwright's timer IDs do not fit the 32 bits in which the page stores them, so it could not cancel a timer. */
function smallTimers() {
  for (const [start, stop] of [["setTimeout", "clearTimeout"], ["requestAnimationFrame", "cancelAnimationFrame"]]) {
    const [started, stopped, known] = [window[start].bind(window), window[stop].bind(window), []];
    window[start] = (...args) => known.push(started(...args));
    window[stop] = (number) => stopped(known[number - 1]);
  }
}

/**
 * Installs a clock that tests can advance, from the next page load on. It otherwise runs at normal speed.
 * @param {import("@playwright/test").Page} page
 */
export async function installClock(page) {
  await page.clock.install();
  await page.addInitScript(smallTimers);
}

/**
 * Advances the installed clock until a condition holds. Every timer and animation frame on the way still fires.
 * @param {import("@playwright/test").Page} page
 * @param {() => Promise<boolean>} holds
 */
export async function runClockUntil(page, holds) {
  const advance = async () => {
    await page.clock.runFor(STEP_MS);
    return holds();
  };
  await expect.poll(advance, { message: `the clock runs until ${holds}`, intervals: [0] }).toBe(true);
}
