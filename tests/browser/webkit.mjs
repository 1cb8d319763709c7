// Opens every scenario of the gallery in WebKitGTK, and compares its trace with the native one. Playwright cannot drive that
// browser, so this speaks WebDriver itself. On Debian, with the packages webkit2gtk-driver, xvfb and xauth:
//
//   xvfb-run --auto-servernum node webkit.mjs

import { spawn } from "node:child_process";
import { once } from "node:events";
import { expect as base } from "@playwright/test";
import { GALLERY } from "./support/digests.mjs";
import { SUB_PATH, serve } from "./support/server.mjs";

const expect = base.configure({ timeout: 60_000 });
const port = process.env.QUORATE_PORT ?? 8079;

async function ask(method, path, body) {
  const answer = await fetch(`http://127.0.0.1:${port}/${path}`, { method, body: JSON.stringify(body) });
  const { value } = await answer.json();
  if (!answer.ok) throw new Error(`${path}: ${value.error} ${value.message}`);
  return value;
}

async function compare(session, url) {
  const run = (script, ...args) => ask("POST", `${session}/execute/sync`, { script, args });
  const trace = () => run("return document.querySelector('[data-trace]')?.dataset.trace");
  await ask("POST", `${session}/url`, { url });
  await run("window.thrown = []; onerror = onunhandledrejection = (error) => thrown.push(String(error.reason ?? error))");
  await expect.poll(trace).toBeTruthy();
  for (const { name, digest } of GALLERY) {
    await run("location.hash = arguments[0]", `scenario=${name}`);
    await expect.poll(trace, name).toBe(digest);
  }
  expect(await run("return thrown")).toEqual([]);
}

const server = serve(0);
await once(server, "listening");
const driver = spawn("WebKitWebDriver", [`--port=${port}`], { stdio: "ignore" });
try {
  await expect(() => ask("GET", "status")).toPass({ timeout: 60_000 });
  const { sessionId, capabilities } = await ask("POST", "session", { capabilities: {} });
  const session = `session/${sessionId}`;
  await compare(session, `http://127.0.0.1:${server.address().port}${SUB_PATH}#scenario=raft/in-both`).finally(() => ask("DELETE", session));
  console.log(`WebKitGTK ${capabilities.browserVersion}: ${GALLERY.length} scenarios give their native traces.`);
} finally {
  driver.kill();
  server.close();
}
