// Prepares the files of a release in target/out/, and publishes nothing. See docs/releasing.md.
//
// From the root of the repository: node .github/release.mjs notes | crates | site | command PROGRAM | npm

import { execFileSync, execSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { GALLERY } from "../tests/browser/support/digests.mjs";
import { writeLicences } from "../xtask/licences.mjs";

const OUT = "target/out";
const read = (file) => readFileSync(file, "utf8");
const edit = (file, change) => writeFileSync(file, change(read(file)));
const json = (value) => `${JSON.stringify(value, null, 2)}\n`;
const output = (program, words, cwd) => execFileSync(program, words, { cwd, encoding: "utf8" });
const { version, license } = JSON.parse(read("src/js/package.json"));

function fail(sentence) {
  console.error(sentence);
  process.exit(1);
}

const variable = (name) => process.env[name] || fail(`The variable ${name} is not set: see docs/releasing.md.`);
const repository = () => `${variable("GITHUB_SERVER_URL")}/${variable("GITHUB_REPOSITORY")}`;
const homepage = () => variable("QUORATE_SITE").replace(/\/?$/, "/");
const withAddress = (text) => text.replaceAll("https://example.org/quorate/", `${homepage()}1/`);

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

/** Gives each published crate its addresses and licence files. This changes the checkout. */
function crates() {
  const { packages } = JSON.parse(output("cargo", ["metadata", "--no-deps", "--format-version", "1"]));
  const addresses = `[package]\nrepository = "${repository()}"\nhomepage = "${homepage()}"\n`;
  for (const crate of packages.filter(({ publish }) => publish === null)) {
    if (!crate.repository) edit(crate.manifest_path, (text) => text.replace("[package]\n", addresses));
    for (const name of ["LICENSE-APACHE", "LICENSE-MIT"]) writeFileSync(join(dirname(crate.manifest_path), name), read(name));
  }
  // A reader of crates.io has no clone.
  const linked = (text) => text.replace(/^# Quorate\n/, `$&\n[Open the playground](${homepage()})\n`);
  edit("README.md", (text) => linked(text).replace("cargo install --path .", "cargo install quorate"));
}

/** Lays out the site: page, book and schema at the top, and again below the version of links and embeds. */
function site() {
  if (!existsSync("dist/book/index.html")) fail("dist/book/ is missing: run `cargo xtask build` and `cargo xtask book`.");
  for (const folder of [fresh("site"), fresh("site/1")]) {
    cpSync("dist", folder, { recursive: true });
    cpSync("www/scenario.schema.json", join(folder, "scenario.schema.json"));
  }
}

/** Packs the command of this system with its licences, if it gives the same traces as on every other system. */
function command(program) {
  for (const { name: scenario, digest } of GALLERY) {
    const found = output(resolve(program), ["run", scenario, "--digest"]).trim();
    if (found !== digest) fail(`${scenario} has the digest ${found}: expected ${digest}.`);
  }
  const name = `quorate-${process.platform}-${process.arch}`;
  const folder = fresh(`commands/${name}`);
  cpSync(program, join(folder, basename(program)));
  writeLicences(join(folder, "licences.txt"), ["--package", "quorate", "--features", "png"]);
  output("tar", ["-czf", `${name}.tar.gz`, name], dirname(folder));
  console.log(`${folder}.tar.gz: ${GALLERY.length} scenarios give their known traces.`);
}

/** Packs an npm package for each command, and the package of target/npm/, which depends on them. */
function npm() {
  const common = { version, license, homepage: homepage(), repository: { type: "git", url: `git+${repository()}.git` } };
  const pack = (folder, cwd) => execSync(`npm pack --silent "${resolve(folder)}"`, { cwd, stdio: "inherit" });
  const [packed, systems, commands] = [fresh("npm"), fresh("npm/systems"), join(OUT, "commands")];
  const optionalDependencies = {};
  for (const archive of readdirSync(commands).filter((file) => file.endsWith(".tar.gz"))) {
    const name = basename(archive, ".tar.gz");
    const [, os, cpu] = name.split("-");
    const description = `The command of Quorate for ${os} on ${cpu}`;
    output("tar", ["-xzf", archive], commands);
    writeFileSync(join(commands, name, "package.json"), json({ name, description, ...common, os: [os], cpu: [cpu] }));
    pack(join(commands, name), systems);
    optionalDependencies[name] = version;
  }
  const main = fresh("package");
  cpSync("target/npm", main, { recursive: true });
  edit(join(main, "package.json"), (text) => json({ ...JSON.parse(text), ...common, optionalDependencies }));
  edit(join(main, "README.md"), withAddress);
  pack(main, packed);
}

const STEPS = { notes, crates, site, command, npm };
const [step, ...words] = process.argv.slice(2);
if (STEPS[step]?.length !== words.length) fail("Expected one of: notes, crates, site, command PROGRAM, npm.");
STEPS[step](...words);
