// Defines `importBundle(name)`. xtask/bundle.mjs puts it in front of start.js and worker.js.
/* global BUNDLES, unpacked */

let failures = 0;

/** @param {string} name @returns {Promise<string>} */
async function addressOf(name) {
  // @ts-expect-error The bundler fills in the names of the files.
  const file = `script/${BUNDLES[name]}`;
  // @ts-expect-error Only quorate.html has it.
  return typeof unpacked === "undefined" ? `./${file}` : unpacked.address(file);
}

/** Asks offline.js to keep the bundles. It fails in workers and sandboxed frames, which have none. */
async function keepOffline() {
  (await navigator.serviceWorker.ready).active?.postMessage("script");
}

/** @param {string} name */
async function importBundle(name) {
  keepOffline().catch(() => {});
  try {
    // A browser remembers a failed import by its address.
    return await import((await addressOf(name)) + (failures ? `#${failures}` : ""));
  } catch (error) {
    failures++;
    throw error;
  }
}

Object.assign(self, { importBundle });
