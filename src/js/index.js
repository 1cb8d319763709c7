// The questions, as `index.d.ts` explains them. The wasm is fetched with the first one.

import start, * as core from "./core/quorate.js";
import { read } from "./read.js";

let started;

async function loaded() {
  started ??= start({ module_or_path: read(new URL("./core/quorate_bg.wasm", import.meta.url)) });
  try {
    await started;
  } catch (error) {
    // The next question tries again.
    started = undefined;
    throw error;
  }
  return core;
}

/** As the core takes it: JSON, or a text. */
function text(value) {
  return typeof value === "string" ? value.replace(/\r(?!\n)/g, "\n") : `${JSON.stringify(value)}`;
}

/**
 * Like `text`, for an input that may be the bytes of a file.
 * @param {unknown} value
 * @param {{ lang?: string }} [options] The language helps to guess the encoding.
 * @returns {Promise<string>}
 */
async function input(value, options) {
  return value instanceof Uint8Array ? (await loaded()).decode(value, String(options?.lang)) : text(value);
}

export async function run(scenario, options = {}) {
  return (await loaded()).run(await input(scenario, options), text(options));
}

export async function verify(scenario) {
  return (await loaded()).call("verify", await input(scenario), "");
}

export async function quorum(system) {
  return (await loaded()).quorum(await input(system));
}

export async function survive(cluster, options = {}) {
  return (await loaded()).call("survive", await input(cluster, options), text(options));
}

export async function check(history, options = {}) {
  return (await loaded()).call("check", Array.isArray(history) ? history.map(text).join("\n") : await input(history, options), text(options));
}

export async function compare(scenario, options = {}) {
  return (await loaded()).call("compare", await input(scenario, options), text(options));
}

export async function link(scenario, options = {}) {
  return (await loaded()).call("link", await input(scenario, options), text(options));
}

export async function render(scenario, options = {}) {
  return (await loaded()).call("render", await input(scenario, options), text(options));
}

export async function sweep(scenario, options = {}) {
  return carryOut("sweep", scenario, options);
}

export async function find(scenario, options = {}) {
  return carryOut("find", scenario, options);
}

/** How long a job works before the event loop has its turn. */
const SLICE_MS = 10;

/** Waits for the event loop. A timer would be slowed to one a second in a hidden tab. */
function yieldToEventLoop() {
  return new Promise((resolve) => {
    if (globalThis.setImmediate) return void globalThis.setImmediate(resolve);
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(null);
  });
}

function wrong(option, expected) {
  const path = `options.${option}`;
  return Object.assign(new Error(`\`${path}\` must be ${expected}.`), { path });
}

/** Begins a job of the core, and advances it in slices until it ends or is aborted. */
async function carryOut(name, scenario, options) {
  const { signal, onProgress } = options ?? {};
  if (signal != null && !signal.throwIfAborted) throw wrong("signal", "an AbortSignal");
  if (onProgress !== undefined && typeof onProgress !== "function") throw wrong("onProgress", "a function");
  signal?.throwIfAborted();
  // JSON leaves functions out, so a misspelt `onProgress` would go unnoticed.
  const written = JSON.stringify(options, (_, value) => (typeof value === "function" ? null : value));
  const job = await (await loaded()).call(name, await input(scenario, options), written);
  const begun = performance.now();
  try {
    for (let goesOn = true; goesOn; ) {
      await yieldToEventLoop();
      signal?.throwIfAborted();
      const end = performance.now() + SLICE_MS;
      do goesOn = job.advance(performance.now() - begun);
      while (goesOn && performance.now() < end);
      onProgress?.(job.progress());
    }
  } catch (error) {
    job.free();
    throw error;
  }
  return job.answer();
}
