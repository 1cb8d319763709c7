// Prepares the files of a release in target/out/, and publishes nothing. See docs/releasing.md.
//
// From the root of the repository: node .github/release.mjs notes | page | wheel | crates | site | command PROGRAM | npm

import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { GALLERY } from "../tests/browser/support/digests.mjs";
import { writeLicences } from "../xtask/licences.mjs";
import { copyPage, edit, packNpm, setPublicAddress } from "./packages.mjs";

const OUT = "target/out";
const PAGE = "page.tar.gz";
/** What is linked into a published command. */
const COMMAND = ["--package", "quorate", "--features", "png,page"];
/** Leaves a margin below the 10.5 MB that crates.io accepts. */
const CRATE_BYTES_MAX = 9_000_000;
const read = (file) => readFileSync(file, "utf8");
const output = (program, words, cwd) => execFileSync(program, words, { cwd, encoding: "utf8" });
const { version } = JSON.parse(read("src/js/package.json"));

function fail(sentence) {
  console.error(sentence);
  process.exit(1);
}

const variable = (name) => process.env[name] || fail(`The variable ${name} is not set: see docs/releasing.md.`);
const repository = () => `${variable("GITHUB_SERVER_URL")}/${variable("GITHUB_REPOSITORY")}`;
const homepage = () => variable("QUORATE_SITE").replace(/\/?$/, "/");

/** An empty folder in OUT. */
function fresh(name) {
  const folder = join(OUT, name);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  return folder;
}

/** Prints the newest section of the changelog. A tag must agree with its heading and with the version of the packages. */
function notes() {
  const [, heading, text] = read("docs/CHANGELOG.md").split(/^## (\S+).*\n/m);
  if (process.env.GITHUB_REF_TYPE === "tag") {
    const tag = variable("GITHUB_REF_NAME");
    if (tag !== `v${version}`) fail(`The tag is ${tag}: expected v${version}, the version of the packages.`);
    if (heading !== version) fail(`docs/CHANGELOG.md begins with "## ${heading}": expected "## ${version}".`);
  }
  const docs = `${repository()}/blob/v${version}/docs/`;
  console.log(text.trim().replace(/\]\(([^)]+)\)/g, (_, link) => `](${new URL(link, docs)})`));
}

/** Packs the page of QUORATE_PAGE or dist/, without the book, into page.tar.gz, which the Cargo feature `page` includes. */
function page() {
  const built = resolve(process.env.QUORATE_PAGE || "dist");
  if (!["index.html", "embed.js", "licences.txt"].every((name) => existsSync(join(built, name)))) {
    fail(`There is no built page in ${built}: run \`cargo xtask build\`, or name another folder in QUORATE_PAGE.`);
  }
  if (existsSync(join(built, "quick.txt"))) console.error(`Warning: the page in ${built} is not optimised: \`cargo xtask build\` makes that one.`);
  const folder = fresh("page");
  copyPage(built, folder);
  // The command unpacks the files that quorate.html contains, so the archive needs no second copy.
  if (existsSync(join(folder, "quorate.html"))) {
    const [, files] = read(join(folder, "quorate.html")).match(/const files = (.*);$/m);
    for (const name of Object.keys(JSON.parse(files))) rmSync(join(folder, name));
  }
  // Without the variable, the tar of macOS adds a file of attributes for each file.
  const env = { ...process.env, COPYFILE_DISABLE: "1" };
  execFileSync("tar", ["--format=ustar", "-czf", PAGE, "-C", folder, ...readdirSync(folder).sort()], { env });
}

/** Writes what the wheel carries, for src/python/backend. A source distribution may be built on any system. */
function wheel() {
  page();
  writeLicences("src/python/quorate_playground/licences.txt", [...COMMAND, "--target", "all"]);
}

/** Packs the crates with their addresses and licence files, and `quorate` with the page. This changes the checkout. */
function crates() {
  page();
  // Cargo packs no file that git ignores.
  edit(".gitignore", (text) => text.replace(`/${PAGE}\n`, ""));
  edit("Cargo.toml", (text) => text.replace(/^default = \[(?!.*"page")/m, '$&"page", '));
  const { packages } = JSON.parse(output("cargo", ["metadata", "--no-deps", "--format-version", "1"]));
  const addresses = `[package]\nrepository = "${repository()}"\nhomepage = "${homepage()}"\n`;
  const published = packages.filter(({ publish }) => publish === null);
  for (const crate of published) {
    if (!crate.repository) edit(crate.manifest_path, (text) => text.replace("[package]\n", addresses));
    for (const name of ["LICENSE-APACHE", "LICENSE-MIT"]) writeFileSync(join(dirname(crate.manifest_path), name), read(name));
  }
  // A reader of crates.io has no clone.
  const linked = (text) => text.replace(/^# Quorate\n/, `$&\n[Open the playground](${homepage()})\n`);
  edit("README.md", (text) => linked(text).replace("cargo install --locked --path .", "cargo install quorate"));

  if (!published.find(({ name }) => name === "quorate").features.default.includes("page")) {
    fail("Cargo.toml: expected a line `default = […]`, to add the feature `page` to.");
  }
  const selection = published.flatMap(({ name }) => ["--package", name]);
  output("cargo", ["package", "--locked", "--allow-dirty", "--no-verify", "--target-dir", "target", ...selection]);
  const crate = `target/package/quorate-${version}.crate`;
  if (!output("tar", ["-tzf", crate]).includes(`/${PAGE}\n`)) fail(`${crate} lacks ${PAGE}: see .gitignore and Cargo.toml.`);
  const { size } = statSync(crate);
  if (size > CRATE_BYTES_MAX) fail(`${crate} has ${size} bytes: expected at most ${CRATE_BYTES_MAX}. See docs/releasing.md.`);
  console.log(`${crate}: ${size} bytes, with the page.`);
}

/** Lays out the site: page, book and schema at the top, and again below the version of links and embeds. */
function site() {
  if (!existsSync("dist/book/index.html")) fail("dist/book/ is missing: run `cargo xtask build` and `cargo xtask book`.");
  for (const folder of [fresh("site"), fresh("site/1")]) {
    cpSync("dist", folder, { recursive: true });
    cpSync("www/scenario.schema.json", join(folder, "scenario.schema.json"));
    if (process.env.QUORATE_SITE) setPublicAddress(folder, homepage());
  }
}

/** Packs the command of this system with its licences, if it carries the page and gives the same traces as on every other system. */
function command(program) {
  const bytes = readFileSync(program);
  // Without the page, `site` would work all the same, from this checkout.
  if (!bytes.includes(readFileSync(PAGE))) fail(`${program} lacks ${PAGE}: build it with the feature \`page\`.`);
  // GitHub's machines have this library, so the program would run there.
  const [runtime] = bytes.toString("latin1").match(/vcruntime\d+\.dll/i) ?? [];
  if (runtime) fail(`${program} needs ${runtime}: unset RUSTFLAGS, which replaces the flags of .cargo/config.toml.`);
  const written = fresh("written");
  execFileSync(resolve(program), ["site", written], { env: { ...process.env, QUORATE_PAGE: undefined } });
  for (const file of readdirSync("dist").filter((name) => /\.(css|js|wasm)$/.test(name))) {
    if (read(join(written, file)) !== read(join("dist", file))) fail(`${program} carries another ${file} than dist/.`);
  }
  for (const { name: scenario, digest } of GALLERY) {
    const found = output(resolve(program), ["run", scenario, "--digest"]).trim();
    if (found !== digest) fail(`${scenario} has the digest ${found}: expected ${digest}.`);
  }
  const target = process.env.CARGO_BUILD_TARGET;
  const name = `quorate-${process.platform}-${process.arch}${target?.endsWith("-musl") ? "-musl" : ""}`;
  const folder = fresh(`commands/${name}`);
  cpSync(program, join(folder, process.platform === "win32" ? "quorate.exe" : "quorate"));
  writeLicences(join(folder, "licences.txt"), target ? [...COMMAND, "--target", target] : COMMAND);
  output("tar", ["-czf", `${name}.tar.gz`, name], dirname(folder));
  console.log(`${folder}.tar.gz: ${GALLERY.length} scenarios give their known traces.`);
}

/** Packs an npm package for each command, and the package of target/npm/ with the page. */
function npm() {
  const folder = join(OUT, "commands");
  const archives = readdirSync(folder).filter((file) => file.endsWith(".tar.gz"));
  for (const archive of archives) output("tar", ["-xzf", archive], folder);
  const commands = archives.map((archive) => join(folder, basename(archive, ".tar.gz")));
  packNpm({ core: "target/npm", dist: "dist", commands, homepage: homepage(), repository: repository() }, fresh("npm"));
}

const STEPS = { notes, page, wheel, crates, site, command, npm };
const [step, ...words] = process.argv.slice(2);
if (STEPS[step]?.length !== words.length) fail("Expected one of: notes, page, wheel, crates, site, command PROGRAM, npm.");
STEPS[step](...words);
