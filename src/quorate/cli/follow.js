// Part of the page that `quorate serve FILE` serves: opens the file, and again whenever it changes.

/** The time between two looks at the file, and that while the server is gone, in ms. */
const [PAUSE, PAUSE_ALONE] = [300, 3000];
/** Keeps the version of the file that this tab has seen, across a reload. */
const SEEN = "quorate.served";

const address = () => new URLSearchParams(location.hash.slice(1));
/** Whether the page was opened with a scenario of its own, by a link or a reload. */
const hasOwn = ["s", "scenario", "json"].some((name) => address().has(name));

/**
 * Opens a changed scenario at the moment and in the mode that are on show.
 * @param {{ link: string, duration: number }} scenario
 */
function reopen({ link, duration }) {
  const [at, mode] = [address().get("t"), address().get("open")];
  location.replace(link + (at ? `&t=${Math.min(Number(at), duration)}` : "") + (mode ? `&open=${mode}` : ""));
}

/**
 * Opens any file, as if it were dropped on the page. The page says what is wrong with it.
 * @param {Blob} file
 */
function drop(file) {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([file], "file"));
  dispatchEvent(new DragEvent("drop", { dataTransfer }));
}

/**
 * Opens the file, unless it still has a version. Returns the version that it has.
 * @param {string} known
 * @returns {Promise<string>}
 */
async function follow(known) {
  const answer = await fetch("file", { headers: { "If-None-Match": known } });
  if (answer.status !== 200) return known;
  const [version, file] = [answer.headers.get("ETag") ?? known, await answer.blob()];
  const scenario = await (await fetch("link")).json();
  // What was wrong with the version before is past.
  for (const close of document.querySelectorAll(".toast button")) /** @type {HTMLElement} */ (close).click();
  const keepsOwn = !known && hasOwn && scenario && (sessionStorage.getItem(SEEN) ?? version) === version;
  if (known && scenario) reopen(scenario);
  else if (!keepsOwn) drop(file);
  sessionStorage.setItem(SEEN, version);
  return version;
}

for (let version = "", pause = 50; ; ) {
  await new Promise((done) => setTimeout(done, pause));
  // The page takes files once it has computed its first run.
  if (!version && !document.querySelector("[data-trace]")) continue;
  try {
    [version, pause] = [await follow(version), PAUSE];
  } catch {
    pause = PAUSE_ALONE;
  }
}
