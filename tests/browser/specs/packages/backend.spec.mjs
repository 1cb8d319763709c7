// The wheel's build backend and the release checks, in a small copy of the repository, with stand-ins for cargo and maturin.

import { expect, test } from "@playwright/test";
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../../../../", import.meta.url));
const COPIED = [".github", "src/js/package.json", "src/python/backend", "tests/browser/support/digests.mjs", "tests/golden/digests.txt"];
/** Each hook that builds prints the index of the packed page, and the licences. */
const MATURIN = `
import pathlib, tarfile
def build_wheel(*_):
    licences = pathlib.Path("src/python/quorate_playground/licences.txt").read_text()
    return tarfile.open("page.tar.gz").extractfile("index.html").read().decode() + ", " + licences
build_editable = build_sdist = build_wheel
def __getattr__(name):
    return lambda *_: []
`;
/** Builds a page whose index tells how cargo was called. */
const CARGO = `#!/bin/sh
[ -z "$BROKEN" ] || { echo "error: no space left" >&2; exit 101; }
for file in index.html embed.js licences.txt; do printf %s "$* into $CARGO_TARGET_DIR" > "dist/$file"; done
`;
const LICENCES = `import { writeFileSync } from "node:fs"; export const writeLicences = (file) => writeFileSync(file, "licences");`;

test.skip(process.platform === "win32", "the stand-in for cargo is a shell script");

let home, python;

function write(file, text) {
  mkdirSync(dirname(join(home, file)), { recursive: true });
  writeFileSync(join(home, file), text, { mode: 0o755 });
}

/** Calls a hook as a frontend does, with nothing on the path but `bin/`. */
function hook(name, variables = {}) {
  const env = { PATH: join(home, "bin"), PYTHONPATH: "src/python/backend", ...variables };
  const code = `import quorate_backend; print(quorate_backend.${name}("out"), end="")`;
  const { status, stdout, stderr } = spawnSync(python, ["-c", code], { cwd: home, env, encoding: "utf8" });
  return { status, stdout, stderr };
}

/** Runs a step of a release, with nothing on the path but `bin/`. */
function release(...words) {
  const site = "https://example.org";
  const env = { PATH: join(home, "bin"), GITHUB_SERVER_URL: site, GITHUB_REPOSITORY: "owner/quorate", QUORATE_SITE: site };
  return spawnSync(process.execPath, [".github/release.mjs", ...words], { cwd: home, env, encoding: "utf8" });
}

const refusal = (...sentences) => ({ status: 1, stdout: "", stderr: expect.stringMatching(new RegExp(`^${sentences.join("\n")}\n$`)) });
const onPath = (name) => process.env.PATH.split(delimiter).map((folder) => join(folder, name)).find(existsSync);

test.beforeEach(() => {
  python ??= execFileSync("python3", ["-c", "import sys; print(sys.executable, end='')"], { encoding: "utf8" });
  home = mkdtempSync(join(tmpdir(), "quorate-backend-"));
  for (const path of COPIED) cpSync(join(ROOT, path), join(home, path), { recursive: true });
  write("maturin.py", MATURIN);
  write("bin/cargo", CARGO);
  write("xtask/licences.mjs", LICENCES);
  for (const name of ["tar", "gzip"]) symlinkSync(onPath(name), join(home, "bin", name));
  symlinkSync(process.execPath, join(home, "bin/node"));
  // What earlier builds have left.
  for (const file of ["index.html", "embed.js", "licences.txt"]) write(`dist/${file}`, "stale");
  for (const file of ["page.tar.gz", "src/python/quorate_playground/licences.txt"]) write(file, "stale");
});

test.afterEach(() => rmSync(home, { recursive: true }));

test("a checkout builds the page anew for each package, with Cargo's variables", () => {
  for (const name of ["build_wheel", "build_editable", "build_sdist"]) {
    expect(hook(name, { CARGO_TARGET_DIR: name })).toEqual({ status: 0, stdout: `xtask build into ${name}, licences`, stderr: "" });
  }
});

test("a page that QUORATE_PAGE names is packed in place of a built one, if it is one", () => {
  const variables = { QUORATE_PAGE: join(home, "named"), BROKEN: "1" };
  write("named/index.html", "named");
  expect(hook("build_wheel", variables)).toEqual(refusal("There is no built page in .*named: .*", "Cannot package the playground: .*"));
  for (const file of ["embed.js", "licences.txt"]) write(`named/${file}`, "");
  expect(hook("build_wheel", variables)).toEqual({ status: 0, stdout: "named, licences", stderr: "" });
});

test("a failed build of the page gives its cause, and leaves no earlier page to be carried", () => {
  expect(hook("build_wheel", { BROKEN: "1" })).toEqual(refusal("error: no space left", ".*`cargo xtask build` failed with exit code 101.*"));
  expect(existsSync(join(home, "page.tar.gz"))).toBe(false);
});

test("a checkout names the missing tools before it builds", () => {
  rmSync(join(home, "bin/node"));
  expect(hook("build_sdist")).toEqual(refusal(".* needs Node 26 or newer \\S+ on the PATH."));
  rmSync(join(home, "bin/cargo"));
  expect(hook("get_requires_for_build_wheel")).toEqual(refusal(".* needs Rust \\S+ and Node .*"));
});

test("a source distribution needs no Node, but its page", () => {
  const { stdout } = hook("build_sdist");
  for (const path of ["xtask", ".github", "dist", "bin/node"]) rmSync(join(home, path), { recursive: true });
  expect(hook("get_requires_for_build_wheel").status).toBe(0);
  expect(hook("build_wheel")).toEqual({ status: 0, stdout, stderr: "" });
  expect(hook("build_wheel", { QUORATE_PAGE: "named" })).toEqual({ status: 0, stdout, stderr: expect.stringContaining("is ignored") });
  rmSync(join(home, "page.tar.gz"));
  expect(hook("build_wheel")).toEqual(refusal("This source distribution lacks page.tar.gz\\. Build it with .*"));
});

test("a release refuses a program that needs the Visual C++ runtime", () => {
  hook("build_wheel");
  write("quorate.exe", Buffer.concat([readFileSync(join(home, "page.tar.gz")), Buffer.from("\0VCRUNTIME140.dll\0")]));
  expect(release("command", "quorate.exe")).toMatchObject(refusal("quorate.exe needs VCRUNTIME140.dll: unset RUSTFLAGS.*"));
});

test("the archive omits the files that quorate.html contains", () => {
  write("dist/quorate.html", '<script>const files = {"a/b.wasm":"","c.js":"","licences.txt":""};\n</script>');
  for (const name of ["a/b.wasm", "c.js"]) write(`dist/${name}`, "");
  expect(release("page")).toMatchObject({ status: 0 });
  const names = execFileSync("tar", ["-tzf", "page.tar.gz"], { cwd: home, encoding: "utf8" });
  expect(names.trim().split("\n")).toEqual(["a/", "embed.js", "index.html", "quorate.html"]);
});

test("a release refuses a crate above 9 MB", () => {
  const packages = [{ name: "quorate", publish: null, manifest_path: "Cargo.toml", features: { default: ["page"] } }];
  write("bin/cargo", `#!/bin/sh\necho '${JSON.stringify({ packages })}'`);
  const { version } = JSON.parse(readFileSync(join(home, "src/js/package.json"), "utf8"));
  const crate = `target/package/quorate-${version}.crate`;
  for (const file of [".gitignore", "Cargo.toml", "README.md", "LICENSE-APACHE", "LICENSE-MIT", crate]) write(file, "");
  execFileSync("tar", ["-czf", crate, "./page.tar.gz"], { cwd: home });
  // gzip ignores trailing zeros.
  truncateSync(join(home, crate), 9_000_000);
  expect(release("crates")).toMatchObject({ status: 0, stdout: `${crate}: 9000000 bytes, with the page.\n` });
  truncateSync(join(home, crate), 9_000_001);
  expect(release("crates")).toMatchObject(refusal(`${crate} has 9000001 bytes: expected at most 9000000.*`));
});

test("every build uses the maturin that is tested", () => {
  const read = (file) => readFileSync(join(ROOT, file), "utf8");
  const [tested] = read("xtask/requirements.txt").match(/^maturin==[\d.]+$/m);
  expect(read("pyproject.toml")).toContain(`\nrequires = ["${tested}"]\n`);
  expect(read(".github/workflows/release.yml"), "only pyproject.toml installs it").not.toMatch(/^[^#\n]*maturin/m);
});
