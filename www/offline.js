// Has the page open without a network: a service worker. `cargo xtask build` puts in front of it PAGE, which is index.html, FILES, which
// are all that every page fetches, BUNDLES, which only scripted nodes need and which are kept once used, and VERSION.
//
// Whoever opens the page gets the newest one that can be reached. What is open goes on with its own files: names come from
// contents, and older files are cleared away only when no page is open.

const SCOPE = registration.scope;
const OURS = `quorate ${SCOPE} `;
/** Whoever waits longer for the newest page gets the one that is here. */
const PATIENCE_MS = 3_000;

async function store() {
  const files = await caches.open(OURS + VERSION);
  await files.addAll(FILES);
  if (await hasUsedBundles()) await storeBundles();
  await skipWaiting();
}

async function hasUsedBundles() {
  const names = (await caches.keys()).filter((name) => name.startsWith(OURS));
  const kept = await Promise.all(names.map(async (name) => (await caches.open(name)).keys()));
  return kept.flat().some(({ url }) => url.startsWith(`${SCOPE}script/`));
}

async function storeBundles() {
  const files = await caches.open(OURS + VERSION);
  if (!(await files.match(BUNDLES[0], { ignoreVary: true }))) await files.addAll(BUNDLES);
}

async function clear() {
  const open = await clients.matchAll({ includeUncontrolled: true });
  if (open.length || registration.installing) return;
  const old = (await caches.keys()).filter((name) => name.startsWith(OURS) && name !== OURS + VERSION);
  await Promise.all(old.map((name) => caches.delete(name)));
}

function newest(request) {
  const here = () => new Response(PAGE, { headers: { "content-type": "text/html; charset=utf-8" } });
  // A page in the HTTP cache may name files that are gone. Unlike its URL, the request leaves redirects to the browser, as a navigation must.
  const there = fetch(request, { cache: "reload" }).then((answer) => (answer.status >= 500 ? here() : answer), here);
  return Promise.race([there, new Promise((done) => setTimeout(done, PATIENCE_MS)).then(here)]);
}

async function file(request) {
  return (await caches.match(request, { ignoreVary: true })) ?? fetch(request);
}

addEventListener("install", (event) => event.waitUntil(store()));
addEventListener("activate", (event) => event.waitUntil(clients.claim()));
addEventListener("message", (event) => event.data === "script" && event.waitUntil(storeBundles()));
addEventListener("fetch", (event) => {
  const { request } = event;
  const address = request.url.replace(/[?#].*/, "");
  if (request.mode !== "navigate") {
    if (request.method === "GET" && address.startsWith(SCOPE)) event.respondWith(file(request));
  } else if ([SCOPE, `${SCOPE}index.html`].includes(address)) {
    event.waitUntil(clear());
    event.respondWith(newest(request));
  } else if (address === `${SCOPE}licences.txt`) {
    event.respondWith(fetch(request).catch(() => file(request)));
  }
});
