// Lays out the page and packs the npm packages, for release.mjs and for the test that installs them.

import { execSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";

/** @param {object} value */
const json = (value) => `${JSON.stringify(value, null, 2)}\n`;

/**
 * Replaces the text of a file.
 * @param {string} file
 * @param {(text: string) => string} change
 */
export const edit = (file, change) => writeFileSync(file, change(readFileSync(file, "utf8")));

/**
 * Copies the built page without the book, and without its link to the book.
 * @param {string} dist
 * @param {string} folder
 */
export function copyPage(dist, folder) {
  for (const name of readdirSync(dist).filter((name) => name !== "book")) {
    cpSync(join(dist, name), join(folder, name), { recursive: true });
  }
  edit(join(folder, "index.html"), (text) => text.replace("<body data-book>", "<body>"));
}

/**
 * Packs a package for each command into `out`/systems/, and the main package, which depends on them, into `out`.
 * @param {object} inputs
 * @param {string} inputs.core The folder that `cargo xtask npm` builds.
 * @param {string} inputs.dist The built page.
 * @param {string[]} inputs.commands Folders named `quorate-OS-CPU` or `quorate-linux-CPU-musl`, each with the command for that system.
 * @param {string} inputs.homepage The address of the site, with a slash at its end.
 * @param {string} inputs.repository The address of the repository. npm compares it with that of the publishing workflow.
 * @param {string} out
 */
export function packNpm({ core, dist, commands, homepage, repository }, out) {
  const main = JSON.parse(readFileSync(join(core, "package.json"), "utf8"));
  const common = { version: main.version, license: main.license, homepage, repository: { type: "git", url: `git+${repository}.git` } };
  const staged = mkdtempSync(join(tmpdir(), "quorate-npm-"));

  /** @type {(source: string, manifest: { name: string } & Record<string, unknown>) => string} */
  const stage = (source, manifest) => {
    const folder = join(staged, manifest.name);
    cpSync(source, folder, { recursive: true });
    writeFileSync(join(folder, "package.json"), json(manifest));
    return folder;
  };
  /** @type {(folder: string, cwd: string) => void} */
  const pack = (folder, cwd) => {
    mkdirSync(cwd, { recursive: true });
    execSync(`npm pack --loglevel error "${resolve(folder)}"`, { cwd, stdio: "pipe" });
  };

  try {
    /** @type {Record<string, string>} */
    const optionalDependencies = {};
    for (const command of commands) {
      const [, os, cpu, libc = "glibc"] = basename(command).split("-");
      // npm's spam filter often refuses a new name without a scope that contains `win32`.
      const system = basename(command).replace("quorate-", "").replace("win32", "windows");
      const name = `${main.name}-${system}`;
      const suited = { os: [os], cpu: [cpu], ...(os === "linux" && { libc: [libc] }) };
      pack(stage(command, { name, description: `The command of Quorate for ${system}`, ...common, ...suited }), join(out, "systems"));
      optionalDependencies[name] = main.version;
    }
    const folder = stage(core, { ...main, ...common, exports: { ...main.exports, "./page/*": "./page/*" }, optionalDependencies });
    copyPage(dist, join(folder, "page"));
    edit(join(folder, "README.md"), (text) => text.replaceAll("https://example.org/quorate/", `${homepage}1/`));
    pack(folder, out);
  } finally {
    rmSync(staged, { recursive: true });
  }
}

/**
 * Gives each page with a preview the absolute addresses that Open Graph requires.
 * @param {string} folder A copy of the built page and book.
 * @param {string} homepage The address of the site, with a slash at its end.
 */
export function setPublicAddress(folder, homepage) {
  const chapters = readdirSync(join(folder, "book"), { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".html"));
  for (const page of ["", ...chapters.map((name) => `book/${name}`)]) {
    const address = new URL(page, homepage);
    /** @type {(tag: string, start: string, image: string) => string} */
    const absolute = (_, start, image) => `<meta property="og:url" content="${address}">${start}${new URL(image, address)}`;
    edit(join(folder, page || "index.html"), (text) => text.replace(/(<meta property="og:image" content=")([^"]+)/, absolute));
  }
}
