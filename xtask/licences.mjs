// Collects the licences of everything that is linked into a program: node licences.mjs FILE SELECTION…
//
// The selection is that of `cargo tree`, such as `--package quorate --features png`.

import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
/** The licences that ask only for their notice to be passed on. */
const PERMISSIVE = ["MIT", "Apache-2.0", "BSD-2-Clause", "BSD-3-Clause", "ISC", "Unicode-3.0", "Zlib"];
const HEAD = `Licences of Quorate and of the libraries that it contains
Quorate 及其所含程序库的许可证

Each text follows the list of the software that it applies to.
每份许可证原文之前列出了它所适用的软件。`;

const output = (program, ...words) => execFileSync(program, words, { cwd: ROOT, encoding: "utf8", maxBuffer: 1e8 });
const read = (...path) => readFileSync(join(...path), "utf8").replaceAll("\r", "").trimEnd();
const [MIT, APACHE] = ["LICENSE-MIT", "LICENSE-APACHE"].map((name) => read(ROOT, name));

/** Whether an SPDX expression can be satisfied with permissive licences alone. Old crates write `/` for `OR`. */
export function isPermissive(expression) {
  const flat = expression.replace(/\(([^()]*)\)/, (_, inner) => (isPermissive(inner) ? PERMISSIVE[0] : "other"));
  if (flat !== expression) return isPermissive(flat);
  return flat.split(/ OR |\//).some((choice) => choice.split(" AND ").every((name) => PERMISSIVE.includes(name.trim())));
}

/** The crates of other authors that are linked. Macros and build scripts only run in the compiler. */
function linked(packages, selection) {
  const tree = output("cargo", "tree", "--locked", "--edges", "normal,no-proc-macro", "--prefix", "none", ...selection);
  const names = new Set(tree.match(/^\S+ v\S+/gm));
  return packages.filter(({ name, version, source }) => source && names.has(`${name} v${version}`));
}

/** The licence texts of a crate: its files, or else the notice above its code, or else the standard text. */
function textsOf({ name, license, authors, manifest_path, targets }) {
  if (!isPermissive(license ?? "")) throw new Error(`${name} has the licence ${license}: expected one of ${PERMISSIVE.join(", ")}.`);
  const folder = dirname(manifest_path);
  const isNotice = (file) => file.isFile() && /^((un)?licen[cs]e|copying|copyright|notice)/i.test(file.name);
  const files = readdirSync(folder, { withFileTypes: true }).filter(isNotice);
  if (files.length) return files.map((file) => read(folder, file.name));
  const header = read(targets[0].src_path).match(/^\/\*[^]*?\*\//)?.[0];
  if (header?.includes("Copyright")) return [header];
  if (license === "MIT") return [MIT.replace(/^Copyright.*/m, `Copyright (c) ${authors.join(", ") || `The ${name} authors`}`)];
  if (license.split(/ OR |\//).includes("Apache-2.0")) return [APACHE];
  throw new Error(`${name} comes without the text of its licence, ${license}.`);
}

/** The standard library is linked too. Its Unicode tables have a licence of their own, which rustup installs. */
function standardLibrary() {
  const unicode = join(output("rustc", "--print", "sysroot").trim(), "share/doc/rust/licenses/Unicode-3.0.txt");
  const title = "The Rust standard library ((MIT OR Apache-2.0) AND Unicode-3.0), by The Rust Project Developers";
  return [title, [APACHE, ...(existsSync(unicode) ? [read(unicode)] : [])]];
}

/** QuickJS is in every program: natively from this crate's sources, and on the web as a wasm of the same version. */
function quickjs(packages) {
  const { manifest_path } = packages.find(({ name }) => name === "rquickjs-sys");
  return ["QuickJS-ng (MIT) https://github.com/quickjs-ng/quickjs", [read(dirname(manifest_path), "quickjs/LICENSE")]];
}

/** A program for musl contains that C library; other systems have their own. */
function musl(selection) {
  const text = MIT.replace(/^Copyright.*/m, "Copyright (c) 2005-2020 Rich Felker, et al.");
  return selection.some((word) => /^all$|-musl$/.test(word)) ? [["musl, in the programs for it (MIT) https://musl.libc.org", [text]]] : [];
}

/** What xtask/bundle.mjs takes from npm: all for the page, and the interpreter for the npm package. */
function bundled(selection) {
  const isBundled = (path) => selection.includes("quorate-page") || (selection.includes("quorate-js") && path.endsWith("/quickjs-wasi"));
  const locked = Object.entries(JSON.parse(read(ROOT, "package-lock.json")).packages);
  const notices = locked.filter(([path, { dev }]) => path && !dev && isBundled(path)).map(([path, { version, license }]) => {
    const name = path.replace(/.*node_modules\//, "");
    return [`${name} ${version} (${license})`, textsOf({ name, license, manifest_path: join(ROOT, path, "package.json") })];
  });
  const libc = MIT.replace(/^Copyright.*/m, "Copyright (c) 2005-2020 Rich Felker, et al., and the wasi-libc contributors");
  return notices.length ? [...notices, ["wasi-libc and musl, in quickjs-wasi (MIT) https://github.com/WebAssembly/wasi-libc", [libc]]] : [];
}

/** Writes the licences of a selection into a file, each distinct text once, and then the notices in `more` files. */
export function writeLicences(file, selection, ...more) {
  const title = ({ name, version, license, repository }) => `${name} ${version} (${license}) ${repository ?? ""}`.trim();
  const { packages } = JSON.parse(output("cargo", "metadata", "--locked", "--all-features", "--format-version", "1"));
  const crates = linked(packages, selection).map((crate) => [title(crate), textsOf(crate)]);
  const sections = new Map();
  for (const [title, texts] of [["Quorate (MIT OR Apache-2.0)", [MIT, APACHE]], standardLibrary(), ...crates, quickjs(packages), ...musl(selection), ...bundled(selection)]) {
    for (const text of texts) {
      const key = text.replace(/\s/g, "");
      if (!sections.has(key)) sections.set(key, { text, titles: [] });
      sections.get(key).titles.push(title);
    }
  }
  const written = [...sections.values()].map(({ titles, text }) => `${titles.join("\n")}\n\n${text}`);
  // The byte order mark tells browsers the encoding if the server does not.
  writeFileSync(file, `\ufeff${[HEAD, ...written, ...more.map((name) => read(ROOT, name))].join(`\n\n${"=".repeat(80)}\n`)}\n`);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) writeLicences(process.argv[2], process.argv.slice(3));
