// An installed command, as its user first tries it.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { expect } from "./page.mjs";

/** Returns a function that leaves the page without breaking off a download, which the server would report. */
function wayOut(page) {
  const underWay = new Set();
  page.on("request", (request) => underWay.add(request));
  for (const end of ["requestfinished", "requestfailed"]) page.on(end, (request) => underWay.delete(request));
  return async () => {
    // Later requests are held back, and never reach the server.
    await page.route("**/*", (route) => underWay.delete(route.request()));
    await expect.poll(() => [...underWay].map((request) => request.url())).toEqual([]);
    await page.goto("about:blank");
    await page.unrouteAll();
  };
}

/** Runs `quorate serve`, and plays the first story up to its second sentence. Returns the command's standard error. */
export async function playServed(page, program, options) {
  const server = spawn(program, ["serve", "--port", "0"], options);
  const closed = once(server, "close");
  let said = "";
  server.stderr.on("data", (text) => (said += text));
  try {
    const { value: address } = await createInterface(server.stdout)[Symbol.asyncIterator]().next();
    if (!address) await closed;
    expect(address ?? "", said).toMatch(/^http:/);
    const leave = wayOut(page);
    await page.goto(address);
    await page.getByRole("button", { name: "Learn in 8 levels", exact: true }).click();
    await expect(page.locator("[data-trace]")).toBeVisible();
    const sentence = page.getByRole("heading", { level: 2 }).first();
    await expect(sentence).toContainText("Servers can crash");
    await expect(sentence).not.toContainText("Servers can crash");
    await leave();
  } finally {
    server.kill();
    await closed;
  }
  return said;
}
