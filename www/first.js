// The first picture until the wasm is there to draw it: the words are in index.html, and the nodes are placed as
// src/quorate/view/ring.rs places them. tests/browser/specs/shell/first.spec.mjs holds all of it against the real one.

const WEIGHTS = [3, 2, 1, 1, 1];
const TURN = (2 * Math.PI) / WEIGHTS.length;
const AROUND = WEIGHTS.map((_, place) => [Math.sin(place * TURN), -Math.cos(place * TURN)]);

/** Every node's centre and radius on a stage of some size, with letters of some scale. */
function ring(width, height, letters) {
  const isNarrow = width < 560;
  const scale = isNarrow ? 1 : letters;
  const radii = WEIGHTS.map((weight) => (isNarrow ? 21 + 6 * Math.sqrt(weight) : 24 + 7 * Math.sqrt(weight)) * scale);
  const most = Math.min(width, height) * 0.11 + 8;
  const beside = isNarrow ? 16 : 8 + 158 * scale;
  const below = isNarrow ? 30 : 4 + 8 * scale;
  const [widest, lowest] = [Math.sin(TURN), Math.cos(TURN / 2)];
  let shrink = Math.min(1, most / radii[0]);
  let centres;
  for (let round = 0; round < 3; round += 1) {
    const top = 40 * letters + radii[0] * shrink + 18;
    const roomX = Math.max(width / 2 - radii[0] * shrink - beside, 20);
    const roomY = Math.max(height - top - radii[0] * shrink - 18 - below, 20);
    const flat = Math.min(Math.max(324 / roomY, 1.8), 3);
    const rx = Math.min(roomX / widest, (roomY / (1 + lowest)) * flat);
    const ry = Math.min(roomY / (1 + lowest), rx * 1.25);
    const middle = top + (roomY - ry * (1 + lowest)) / 2 + ry;
    centres = AROUND.map(([x, y]) => [width / 2 + x * rx, middle + y * ry]);
    const apart = centres.flatMap(([x, y], place) => centres.slice(place + 1).map(([a, b]) => Math.hypot(a - x, b - y)));
    shrink = Math.min(1, Math.min(0.36 * Math.min(...apart), most) / radii[0]);
  }
  return centres.map(([x, y], place) => [x, y, radii[place] * shrink]);
}

function picture({ clientWidth: width, clientHeight: height }) {
  const letters = Math.min(Math.max(parseFloat(getComputedStyle(document.documentElement).fontSize) / 13, 1), 2);
  const nodes = ring(width, height, letters);
  const links = nodes.flatMap(([x, y], place) => nodes.slice(place + 1).map(([a, b]) => `M${x} ${y}L${a} ${b}`));
  const circles = nodes.map(([x, y, r]) => `<circle class="node-body" cx="${x}" cy="${y}" r="${r}" />`);
  return `<svg viewBox="0 0 ${width} ${height}"><path class="link" d="${links.join("")}" />${circles.join("")}</svg>`;
}

/** What the browser keeps, where it may be asked. */
function kept(name) {
  try {
    return localStorage.getItem(`quorate.${name}`);
  } catch {
    return null;
  }
}

/** Shows the first picture if it is what comes: nothing else is asked for, and nothing was open before. */
export function showFirst() {
  const first = document.getElementById("first");
  if (!first || location.hash || location.search || kept("session")) return;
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
