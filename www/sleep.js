// Releases the memory of an embedded run that is far out of view. A wasm instance lives as long as its document, so the
// frame saves a snapshot, reloads, and shows the snapshot until the run is needed again. A live run is only suspended.

/**
 * What start.js keeps up to date.
 * @typedef {object} Frame
 * @property {{ isIdle?: boolean, isReady?: boolean, look?: Record<string, string> }} host the last report of embed.js
 * @property {boolean} isUsed whether the reader or a script has used the run
 */

/**
 * @typedef {object} Snapshot
 * @property {string} html
 * @property {string[][]} root the attributes of `<html>`
 * @property {boolean[]} sheets whether each style sheet is enabled
 * @property {boolean} [isRetried] whether the run has already failed to start behind this snapshot
 */

/** How long a frame must be idle before it sleeps, in ms. */
const IDLE_MS = 1_000;
const CONTROLS = "a[href], button, input, select, [tabindex]";
/** The same line as below a poster in embed.js. */
const RETRY = { en: "The interactive version did not load. Retry", zh: "无法加载交互版，点击重试" };

const root = document.documentElement;
const app = /** @type {HTMLElement} */ (document.getElementById("app"));
/** @param {string} rel */
const links = (rel) => [...document.querySelectorAll("link")].filter((link) => link.rel === rel);
/** Has embed.js hold back requests until the run is ready again. It answers with a report. */
const tellAsleep = () => parent.postMessage({ quorate: 1, asleep: true }, "*");

/**
 * The snapshot on show, until the run replaces it.
 * @type {Snapshot | undefined}
 */
let shown;
let isAsleep = false;
let hasFailed = false;
/** A browser that has lost a snapshot in a reload would lose the next one too. */
let losesSnapshots = performance.getEntriesByType("navigation").some((entry) => "type" in entry && entry.type === "reload");

/**
 * Stores what start.js finds after a reload. A sandboxed frame loses its history state, but keeps its name.
 * @param {{ snapshot: Snapshot } | null} saved
 */
function save(saved) {
  if (origin === "null") window.name = saved ? JSON.stringify(saved) : "";
  else history.replaceState(saved, "");
}

/** @returns {Snapshot} */
function takeSnapshot() {
  const copy = /** @type {HTMLElement} */ (app.cloneNode(true));
  const [canvases, inputs] = [copy.querySelectorAll("canvas"), copy.querySelectorAll("input")];
  app.querySelectorAll("input").forEach(({ value }, index) => inputs[index].setAttribute("value", value));
  app.querySelectorAll("canvas").forEach((canvas, index) => {
    const image = new Image(canvas.clientWidth, canvas.clientHeight);
    canvases[index].replaceWith(Object.assign(image, { alt: "", className: canvas.className, src: canvas.toDataURL() }));
  });
  return {
    html: copy.innerHTML,
    root: [...root.attributes].map(({ name, value }) => [name, value]),
    sheets: links("stylesheet").map((link) => !link.disabled),
  };
}

/**
 * Whether a reload would keep the picture. Without a network, the browser's error page would replace it. During a deployment,
 * the page may name a script that is not there.
 */
async function canReload() {
  if (losesSnapshots) return false;
  if (location.protocol === "file:") return true;
  if (!navigator.onLine) return false;
  try {
    const page = await (await fetch(location.href, { cache: "no-store" })).text();
    const script = page.match(/\bstart[-\w]*\.js\b/)?.[0];
    return !!script && (await fetch(script, { method: "HEAD" })).ok;
  } catch {
    return false;
  }
}

/** Reloads the frame, which then shows a snapshot. */
function reload() {
  save({ snapshot: { ...(shown ?? takeSnapshot()), isRetried: hasFailed } });
  isAsleep = true;
  tellAsleep();
  location.reload();
}

/**
 * Keeps the snapshot of a run that could not start. The first failure reloads the frame, because a redeploy renames the files.
 * Otherwise the reader is offered a retry. Returns whether the frame is reloading.
 */
export async function recover() {
  hasFailed = true;
  const retry = async () => {
    const isPossible = await canReload();
    if (isPossible) reload();
    return isPossible;
  };
  if (!shown?.isRetried && (await retry())) return true;
  const textContent = root.lang.startsWith("zh") ? RETRY.zh : RETRY.en;
  const button = Object.assign(document.createElement("button"), { className: "not-loaded", textContent, onclick: retry });
  for (const control of document.querySelectorAll(".snapshot :is(button, input, select)")) control.setAttribute("disabled", "");
  document.body.append(button);
  // The frame keeps its height, so the snapshot shrinks to make room for the line.
  const cover = /** @type {HTMLElement} */ (document.querySelector(".snapshot"));
  Object.assign(cover.style, { scale: 1 - button.offsetHeight / innerHeight, transformOrigin: "top" });
  if (document.hasFocus()) button.focus({ preventScroll: true });
  addEventListener("online", retry);
  return false;
}

/**
 * Puts the frame to sleep when it is idle. A figure keeps its state in its address; any other run must be unused.
 * @param {Frame} frame
 */
export function watch(frame) {
  const isFigure = new URLSearchParams(location.search).has("vary");
  const maySleep = () =>
    frame.host.isIdle && !isAsleep && (isFigure || !frame.isUsed) && !document.hasFocus() && !document.querySelector(".stopped, .embed-refusal");
  const sleep = async () => {
    if (maySleep() && (await canReload()) && maySleep()) reload();
  };
  let timer = 0;
  const check = () => {
    if (maySleep()) timer ||= window.setTimeout(() => sleep().finally(() => (timer = 0)), IDLE_MS);
  };
  for (const name of ["message", "blur", "online"]) addEventListener(name, check);
  check();
}

/** Tells the wasm to suspend a live run while the frame is out of view. */
export function suspendOutOfView() {
  let isInView = true;
  const report = () => dispatchEvent(new Event(isInView ? "resume" : "suspend"));
  new IntersectionObserver((entries) => {
    isInView = entries[entries.length - 1].isIntersecting;
    report();
  }).observe(root);
  // A run that opens or restarts out of view has missed the event.
  new MutationObserver(() => isInView || setTimeout(report)).observe(app, { childList: true });
}

/**
 * Waits for a condition that depends on the reports of embed.js, or on the focus.
 * @param {() => unknown} condition
 */
function until(condition) {
  return new Promise((done) => {
    const listening = new AbortController();
    const check = () => condition() && done(listening.abort());
    for (const name of ["message", "focus"]) addEventListener(name, check, { signal: listening.signal });
  });
}

/**
 * Covers the place of the run with a snapshot. Returns a function that uncovers it, and moves the focus to the live control.
 * @param {Snapshot} snapshot
 */
function show(snapshot) {
  for (const [name, value] of snapshot.root) root.setAttribute(name, value);
  links("stylesheet").forEach((link, index) => snapshot.sheets[index] && link.removeAttribute("disabled"));
  const cover = Object.assign(document.createElement("div"), { className: "snapshot", innerHTML: snapshot.html });
  cover.style.cssText = "position: absolute; inset: 0";
  app.after(cover);
  app.style.opacity = "0";
  app.inert = true;
  shown = snapshot;
  return () => {
    const focused = [...cover.querySelectorAll(CONTROLS)].findIndex((control) => control === document.activeElement);
    const controls = [...app.querySelectorAll(CONTROLS)];
    // The position is less reliable than an id, because the diagram may not be drawn yet.
    const control = controls.find(({ id }) => id && id === document.activeElement?.id) ?? controls[focused];
    app.style.opacity = "";
    app.inert = false;
    if (document.hasFocus() && (control instanceof HTMLElement || control instanceof SVGElement)) control.focus({ preventScroll: true });
    cover.remove();
    shown = undefined;
  };
}

/**
 * Gives the snapshot the host's theme, and writes the host's colours and language into the address that the run starts from.
 * @param {Record<string, string>} look
 */
function follow(look) {
  if (root.dataset.theme !== look.theme) for (const name of ["--paper", "--panel"]) root.style.removeProperty(name);
  root.dataset.theme = look.theme;
  const address = new URL(location.href);
  for (const [name, value] of Object.entries(look)) address.searchParams.set(name, value);
  try {
    if (address.href !== location.href) history.replaceState(null, "", address);
  } catch {
    // A sandbox may forbid this. embed.js sends the look again when the run is ready.
  }
}

/**
 * Shows the saved snapshot, and returns when the run is needed. The snapshot stays until the run is ready.
 * @param {Frame} frame
 * @param {Snapshot} snapshot
 */
export async function untilWoken(frame, snapshot) {
  const uncover = show(snapshot);
  save(null);
  losesSnapshots = false;
  isAsleep = true;
  // The browser holds a preloaded file in memory until it is asked for.
  for (const link of links("preload")) fetch(link.href).then(({ body }) => body?.cancel()).catch(() => {}).finally(() => link.remove());
  tellAsleep();
  await until(() => {
    if (frame.host.look) follow(frame.host.look);
    return !frame.host.isIdle || document.hasFocus();
  });
  isAsleep = false;
  until(() => frame.host.isReady && !hasFailed).then(uncover);
}
