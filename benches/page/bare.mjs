// A page that Playwright does not know. In its own pages the debugger keeps a copy of every response, which is 7 MB for
// each embed.

import { EventEmitter, once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import config from "../../tests/browser/playwright.config.mjs";
import { browser } from "./visit.mjs";

/** Opens an address. `send` takes commands of the debugger; `until` waits until an expression is true in the page. */
export async function bare(url) {
  const root = await browser.newBrowserCDPSession();
  const context = await root.send("Target.createBrowserContext");
  const target = await root.send("Target.createTarget", { url, newWindow: true, ...context, ...config.use.viewport });
  const session = await root.send("Target.attachToTarget", target);
  const answers = new EventEmitter();
  root.on("Target.receivedMessageFromTarget", ({ message }) => {
    const { id, result } = JSON.parse(message);
    answers.emit(String(id), result);
  });
  let id = 0;
  const send = async (method, params) => {
    const answer = once(answers, String(++id));
    await root.send("Target.sendMessageToTarget", { ...session, message: JSON.stringify({ id, method, params }) });
    return (await answer)[0];
  };
  const until = async (expression) => {
    for (const end = Date.now() + config.expect.timeout; Date.now() < end; await sleep(200)) {
      if ((await send("Runtime.evaluate", { expression }))?.result.value) return;
    }
    throw new Error(`Never true: ${expression}`);
  };
  await until('location.protocol === "http:" && document.readyState === "complete"');
  return { send, until, close: () => root.send("Target.disposeBrowserContext", context) };
}
