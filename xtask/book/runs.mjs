// Gives each embedded run a title, a poster, and links that open it on the whole screen.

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

/** A run with its poster. `attributes` are those of `<quorate-run>`, and `home` is the address of the playground. */
export function figure(source, attributes, home) {
  const live = [undefined, "0", "false"].includes(attributes.live) ? "" : "&live=1";
  const link = fragment(source) + (attributes.at ? `&t=${attributes.at}` : "") + live;
  const view = ["sequence", "quorums"].includes(attributes.open) ? ["--view", attributes.open] : [];
  const varied = attributes.vary ? ["--vary", attributes.vary, ...(attributes.at ? ["--at", attributes.at] : [])] : [];
  const excerpt = ["since", "hide"].filter((name) => attributes[name]).flatMap((name) => [`--${name}`, attributes[name]]);
  const render = (width) => quorate(["render", link, ...view, ...varied, ...excerpt, "--ground", "none", "--width", width, "--lang", LANG]);
  // A sequence diagram's poster reserves its height, which depends on the width of the column.
  const isSequence = attributes.open === "sequence";
  const poster = render(isSequence ? "700" : "440");
  const image = (alt) => `<img alt="${alt}" src="${dataAddress("image/svg+xml", poster)}">`;
  const picture = (alt) => `<picture><source media="(max-width: 599px)" srcset="${dataAddress("image/svg+xml", render("360"))}">${image(alt)}</picture>`;
  const opens = (view, label) => `<a href="${escaped(`${home}${link}&open=${view}`)}" target="_blank">${say(label)}</a>`;
  const written = Object.entries({ ...attributes, scenario: source }).map(([name, value]) => `${name}="${escaped(value)}"`);
  const element = (alt) => `<quorate-run ${written.join(" ")}>${isSequence ? picture(alt) : image(alt)}</quorate-run>`;
  // With `vary`, the run has its own sentence and link. The poster's description is already escaped, except for quotes.
  if (attributes.vary) return `<figure>${element(poster.match(/<desc[^>]*>([^<]*)/)?.[1].replaceAll('"', "&quot;") ?? escaped(titleOf(source)))}</figure>\n`;
  return [
    `<figure class="run"><figcaption><b>${escaped(titleOf(source))}</b> <span>${opens("present", "Present")} · ${opens("workbench", "Details")}</span></figcaption>`,
    `${element("")}</figure>\n`,
  ].join("");
}
