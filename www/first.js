// The first picture until the wasm is there to draw it: the words are in index.html, and the nodes are placed as
// src/quorate/view/scene/positions.rs places five servers between a client and their logs.
// tests/browser/specs/shell/first.spec.mjs holds all of it against the real one.

const TURN = (2 * Math.PI) / 5;
const MARGIN = 12;
/** The smallest number of pixels per unit, at which the smallest text is 12 px high. */
const UNIT = 12 / 11;
/** The servers on their ring, from 0 to 1 on each axis. */
const RING = [0, 1, 2, 3, 4].map((place) => [
  (1 + Math.sin(place * TURN) / Math.sin(TURN)) / 2,
  (1 - Math.cos(place * TURN)) / (1 + Math.cos(TURN / 2)),
]);

/** The servers' circles, if client, ring and logs fit along the axis `main` (0: in a row) of a picture of this size. */
function circles(size, main, isTight, scale, { isSqueezed, lacksLogs, isSmall }) {
  const [cross, room] = [1 - main, size[1 - main] - 2 * MARGIN];
  const font = Math.max((isTight ? 13.5 : 15) * scale, 11);
  const shrunk = (tight, wide, letters) => Math.max((isTight ? tight : wide) * scale, letters * font);
  const [radius, slot, client] = [shrunk(25, 34, isSmall ? 1.6 : 2.1), shrunk(44, 50, 2.8), shrunk(96, 112, 6.6)];
  const [above, below] = [20 * scale, 1.45 * font];
  const cell = [2 * radius + 30 * scale, 2 * radius + above + below];
  const span = [0, 0];
  span[cross] = Math.min(isSqueezed ? 150 : 400, room - cell[cross]);
  const pairs = RING.flatMap((one, place) => RING.slice(0, place).map((other) => one.map((at, axis) => Math.abs(at - other[axis]))));
  const least = Math.max(0, ...pairs.filter((far) => far[cross] * span[cross] < 0.999 * cell[cross]).map((far) => cell[main] / far[main]));
  span[main] = isSqueezed ? least : Math.max(least, span[cross] * [0.8, 0.3][main]);
  const want = Math.max(span[cross] * [1.35, 1][main], least * 1.7) - span[main];
  // What stands before and after the ring, with the gap: its least length, and what it would like more.
  const before = main || isSqueezed ? [0, 0] : [client + 20 * scale, 110 - 20 * scale];
  const after = lacksLogs ? [0, 0] : main ? [6 * scale + 13.65 * font, 64 - 6 * scale] : [30 * scale + 3.7 * font + (isSqueezed ? 4 : 5) * slot, 90 - 30 * scale + 4 * slot];
  const spare = size[main] - 2 * MARGIN - before[0] - span[main] - cell[main] - after[0];
  if (span[cross] < 0 || spare < 0 || (!main && !lacksLogs && size[1] < 12.95 * font)) return null;
  const wanted = before[1] + want + after[1];
  const share = Math.min(spare / wanted, 1);
  span[main] += share * want;
  const start = size.map((length, axis) => (length - span[axis]) / 2);
  start[main] = MARGIN + (spare - share * wanted) / 2 + before[0] + share * before[1] + cell[main] / 2;
  const circle = ([x, y]) => `<circle class="node-body" cx="${start[0] + x * span[0]}" cy="${start[1] + y * span[1] + (above - below) / 2}" r="${radius}" />`;
  return RING.map(circle).join("");
}

/** The largest picture with these details that fits the field, if any does. */
function layout({ clientWidth, clientHeight }, detail) {
  const unit = detail.isSmall ? 1 : UNIT;
  const [width, height] = [clientWidth / unit, clientHeight / unit];
  const letters = Math.max(Math.min(parseFloat(getComputedStyle(document.documentElement).fontSize) / 13, 2) / unit, 1);
  const isTight = width < 560 || height < 330 * letters;
  const downTo = (main, least, isSqueezed) => {
    for (let zoom = isSqueezed ? least : width < 560 && height < 330 ? 0.92 : letters; zoom >= least; zoom *= 0.96) {
      const size = [width, height].map((length) => length / Math.max(zoom, 1));
      const nodes = circles(size, main, isTight, Math.min(zoom, 1), { ...detail, isSqueezed });
      if (nodes) return { zoom, svg: `<svg viewBox="0 0 ${size.join(" ")}">${nodes}</svg>` };
    }
    return null;
  };
  const main = Number(width < 560 && height > 0.7 * width);
  const usual = downTo(main, 0.56);
  return (downTo(1 - main, usual ? usual.zoom * 1.3 : 0.56) ?? usual ?? downTo(0, 0.6, true))?.svg;
}

/** A low field gets smaller text before it loses the logs. */
function picture(field) {
  const isLow = field.clientHeight < 330 * UNIT;
  return layout(field, {}) || (isLow && layout(field, { isSmall: true })) || layout(field, { lacksLogs: true }) || "";
}

/** What the browser keeps, where it may be asked. */
function kept(name) {
  try {
    return localStorage.getItem(`quorate.${name}`);
  } catch {
    return null;
  }
}

/** On a first visit, preloads the sandbox. Also shows its picture, unless the address has options that may change it. */
export function showFirst() {
  const first = document.getElementById("first");
  if (!first || location.hash || new URLSearchParams(location.search).has("embed") || kept("session")) return;
  document.head.append(...first.content.querySelectorAll("link"));
  if (location.search) return;
  const root = document.documentElement;
  const isChinese = (kept("lang") ?? navigator.language).toLowerCase().startsWith("zh");
  root.lang = isChinese ? "zh-Hans" : "en";
  root.dataset.theme = kept("theme") ?? "auto";
  root.dataset.open = "watch";
  const page = first.content.cloneNode(true);
  if (isChinese) page.querySelectorAll("[data-zh]").forEach((element) => (element.textContent = element.dataset.zh));
  document.getElementById("app").replaceChildren(page);
  const field = document.querySelector(".pic-field");
  field.innerHTML = picture(field);
}
