// Installs from a git address, by Cargo and by pip, away from this checkout. The command is compiled without
// optimisation, and pip is given the tested page; backend.spec.mjs has the way by which pip builds one.

import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { basename, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { expect, test } from "../../support/page.mjs";
import { playServed } from "../../support/served.mjs";
import { DIST } from "../../support/server.mjs";

const ROOT = fileURLToPath(new URL("../../../../", import.meta.url));
const TAGS = { tag: ["@full", "@hosts"] };
const CARGO_GIT = join(process.env.CARGO_HOME ?? join(homedir(), ".cargo"), "git");

/** The temporary folder, and the repository in it. */
let home = "";
const repository = () => join(home, basename(home));
/** Cargo's clones or checkouts of that repository. */
function cargos(kind) {
  const folder = join(CARGO_GIT, kind);
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return names.filter((name) => name.startsWith(basename(home))).map((name) => join(folder, name));
}

/** A user's environment has nothing of the `cargo xtask` that runs this test. */
function environment(more) {
  const own = Object.entries(process.env).filter(([name]) => !/^(QUORATE|CARGO_(MANIFEST|PKG|TARGET))/.test(name));
  return { ...Object.fromEntries(own), XDG_CACHE_HOME: join(home, "cache"), ...more };
}
const quickly = () => ({
  CARGO_TARGET_DIR: join(home, "target"),
  CARGO_INCREMENTAL: "0",
  CARGO_PROFILE_DEV_DEBUG: "false",
});

function run(program, words, { cwd = join(home, "empty"), ...variables } = {}) {
  const { status, stdout, stderr } = spawnSync(program, words, { cwd, env: environment(variables), encoding: "utf8", maxBuffer: 1e8 });
  expect(status, `${stdout}${stderr}`).toBe(0);
  return stdout;
}

// One worker, so that both share what is compiled.
test.describe.configure({ mode: "default", retries: 0, timeout: 60 * 60_000 });
test.skip(!process.env.QUORATE_HOSTS, "`cargo xtask test hosts` installs the tools");
test.skip(process.platform !== "linux", "only there does a variable move the cache folder");

test.beforeAll(() => {
  home = mkdtempSync(join(tmpdir(), "quorate-git-"));
  mkdirSync(join(home, "empty"));
  // The files as they are now, committed or not.
  const files = run("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard"], { cwd: ROOT }).split("\0");
  for (const file of files.filter((file) => file && existsSync(join(ROOT, file)))) cpSync(join(ROOT, file), join(repository(), file));
  const git = (...words) => run("git", ["-c", "user.name=test", "-c", "user.email=test@example.org", ...words], { cwd: repository() });
  git("init");
  git("add", ".");
  git("commit", "--no-gpg-sign", "--message", "all");
});

test.afterAll(() => {
  for (const folder of home ? [...cargos("db"), ...cargos("checkouts"), home] : []) rmSync(folder, { recursive: true });
});

test("installed by Cargo, the command builds the quick page once, in the cache, and needs no checkout after that", TAGS, async ({ page }) => {
  run("cargo", ["install", "--locked", "--debug", "--root", home, "--git", pathToFileURL(repository()).href, "quorate"], quickly());
  const [program, cwd] = [join(home, "bin/quorate"), join(home, "empty")];
  const checkout = () => readdirSync(cargos("checkouts")[0], { recursive: true }).sort();
  const before = checkout();

  const refused = spawnSync(program, ["site", "public"], { cwd, env: environment({ PATH: "" }), encoding: "utf8" });
  expect(refused).toMatchObject({ status: 2, stderr: expect.stringContaining("missing or too old: cargo, node).") });

  const said = await playServed(page, program, { cwd, env: environment() });
  expect(said).toContain(`building the playground in ${join(home, "cache/quorate")}`);
  expect(said).toMatch(/\d:\d\d of about \d+:00, current step: \S/);
  expect(checkout()).toEqual(before);

  expect(await playServed(page, program, { cwd, env: environment({ PATH: "" }) })).toBe("");
  rmSync(cargos("checkouts")[0], { recursive: true });
  expect(await playServed(page, program, { cwd, env: environment({ PATH: "" }) })).toBe("");
  expect(readdirSync(cwd)).toEqual([]);
});

test("installed by pip, the command carries its page", TAGS, async ({ page }) => {
  run("python", ["-m", "venv", join(home, "venv")]);
  const variables = { ...quickly(), MATURIN_PEP517_ARGS: "--profile dev", QUORATE_PAGE: DIST };
  run(join(home, "venv/bin/pip"), ["install", `git+${pathToFileURL(repository())}`], variables);
  const env = { PATH: "", HOME: join(home, "empty") };
  expect(await playServed(page, join(home, "venv/bin/quorate"), { cwd: env.HOME, env })).toBe("");
});
