// Gives each embedded run a title, a poster, and links that open it on the whole screen.

import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { asked, quorate } from "./command.mjs";
import { LANG, dataAddress, escaped, say } from "./text.mjs";

const isDocument = (source) => source.startsWith("{");

/** The part of a link from `#` on, for a document or a name in the gallery. */
export const fragment = (source) => (isDocument(source) ? quorate(["link", "-"], source).trim() : `#scenario=${source}`);

function titleOf(source) {
  const protocols = asked("protocols", "--json", "--lang", LANG);
  if (/^(cluster|script)\/|^[\w-]+\/sandbox$/.test(source) || /^{\s*"system"/.test(source)) return titleOf(quorate(["unlink", isDocument(source) ? "-" : source], source));
  if (!isDocument(source)) return protocols.flatMap(({ scenarios }) => scenarios).find(({ id }) => id === source).name;
  const { title, protocol } = JSON.parse(source);
  return title?.[LANG] ?? title?.en ?? title ?? protocols.find(({ id }) => id === protocol).name;
}

/** Writes a file into the folder that `cargo xtask book` copies to `posters/`, and returns its address. */
function store(text, extension, root) {
  const name = `${createHash("sha256").update(text).digest("hex").slice(0, 16)}.${extension}`;
  writeFileSync(join(process.env.QUORATE_POSTERS, name), text);
  return `${root}posters/${name}`;
}

/** A run with its poster. `attributes` are those of `<quorate-run>`. `home` is the playground, and `root` the book. */
export function figure(source, attributes, home, root) {
  const live = [undefined, "0", "false"].includes(attributes.live) ? "" : "&live=1";
  const link = fragment(source) + (attributes.at ? `&t=${attributes.at}` : "") + live;
  const view = ["sequence", "quorums", "time"].includes(attributes.open) ? ["--view", attributes.open] : [];
  const options = (...names) => names.filter((name) => attributes[name]).map((name) => `--${name}=${attributes[name]}`);
  const shown = [link, ...view, ...(attributes.vary ? options("vary", "at") : []), ...options("since", "hide"), "--lang", LANG];
  const render = (width) => quorate(["render", ...shown, "--ground", "none", "--width", width]);
  // A sequence diagram's poster reserves its height, which depends on the width of the column.
  const isSequence = attributes.open === "sequence";
  const poster = render(isSequence ? (attributes.vary ? "600" : "700") : "440");
  // A page of many figures must not wait for all their pictures.
  const named = (name, svg) =>
    attributes.vary ? `${name}="${store(svg, "svg", root)}" ${svg.match(/width="[^"]*" height="[^"]*"/)[0]}` : `${name}="${dataAddress("image/svg+xml", svg)}"`;
  const image = (alt) => `<img alt="${alt}" loading="lazy" ${named("src", poster)}>`;
  const picture = (alt) => `<picture><source media="(max-width: 599px)" ${named("srcset", render(attributes.vary ? "350" : "360"))}>${image(alt)}</picture>`;
  const opens = (view, label) => `<a href="${escaped(`${home}${link}&open=${view}`)}" target="_blank">${say(label)}</a>`;
  const hasFile = attributes.vary && !["lanes", "split"].includes(attributes.open);
  const file = hasFile && { poster: store(quorate(["render", ...shown, "--html", ...options("label", "edits")]), "html", root) };
  const written = Object.entries({ ...attributes, ...file, scenario: source }).map(([name, value]) => `${name}="${escaped(value)}"`);
  const element = (alt) => `<quorate-run ${written.join(" ")}>${isSequence ? picture(alt) : image(alt)}</quorate-run>`;
  // With `vary`, the run has its own sentence and link. The poster's description is already escaped, except for quotes.
  if (attributes.vary) return `<figure>${element(poster.match(/<desc[^>]*>([^<]*)/)?.[1].replaceAll('"', "&quot;") ?? escaped(titleOf(source)))}</figure>\n`;
  return [
    `<figure class="run"><figcaption><b>${escaped(titleOf(source))}</b> <span>${opens("present", "Present")} · ${opens("workbench", "Details")}</span></figcaption>`,
    `${element("")}</figure>\n`,
  ].join("");
}
