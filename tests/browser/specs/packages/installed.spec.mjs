// The npm packages as a release packs them, installed into empty folders and used there without Rust.

import { exec, execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { packNpm } from "../../../../.github/packages.mjs";
import { GALLERY } from "../../support/digests.mjs";
import { serveHost } from "../../support/hosts.mjs";
import { expect, test } from "../../support/page.mjs";
import { frozenProgram } from "../../support/released.mjs";
import { DIST } from "../../support/server.mjs";

const ROOT = fileURLToPath(new URL("../../../../", import.meta.url));
/** The command that the step `book` uses. */
const PROGRAM = resolve(ROOT, process.env.QUORATE ?? join(process.env.CARGO_TARGET_DIR ?? "target", "debug/quorate"));
const TOOLS = join(ROOT, "node_modules/.bin");
const TSC = `${TOOLS}/tsc --ignoreConfig --strict --target es2022 --module nodenext --typeRoots "${ROOT}node_modules/@types" --types node`;
const [{ name: SCENARIO, digest: DIGEST }] = GALLERY;

// One worker runs these tests in order, and packs once.
test.describe.configure({ mode: "default" });
test.skip(process.platform === "win32", "the path without Rust is made of symbolic links");

let home, tarballs, project;

/** Runs a command line with nothing on its path but Node, npm and a shell, and returns its output. */
async function shell(line, cwd) {
  const env = { PATH: join(home, "bin"), HOME: home, npm_config_audit: "false", npm_config_update_notifier: "false" };
  const failed = (error) => Promise.reject(new Error(error.message + error.stdout));
  return (await promisify(exec)(line, { cwd, env }).catch(failed)).stdout.trim();
}

/** A project without any files but its manifest. */
function emptyProject(name) {
  const folder = join(home, name);
  mkdirSync(folder);
  writeFileSync(join(folder, "package.json"), JSON.stringify({ private: true, scripts: { quorate: "quorate" } }));
  return folder;
}

/** The code blocks of the installed README in a language. */
function examples(language) {
  const readme = readFileSync(join(project, "node_modules/quorate-playground/README.md"), "utf8");
  return [...readme.matchAll(new RegExp(`^\`\`\`(?:${language})\n([^]*?)^\`\`\``, "gm"))].map(([, code]) => code);
}

/** The line of the README's shell examples that contains a text. */
const documented = (text) => examples("sh").join("").split("\n").find((line) => line.includes(text));

/** A registry that has only the packed packages. */
async function serveRegistry() {
  const manifests = tarballs.map((file) => JSON.parse(execFileSync("tar", ["-xzOf", file, "package/package.json"])));
  const server = createServer(({ url, headers }, response) => {
    const place = manifests.findIndex(({ name }) => [`/${name}`, `/${name}.tgz`].includes(url));
    if (place < 0) return void response.writeHead(404).end("{}");
    if (url.endsWith(".tgz")) return void response.end(readFileSync(tarballs[place]));
    const { name, version } = manifests[place];
    const versions = { [version]: { ...manifests[place], dist: { tarball: `http://${headers.host}/${name}.tgz` } } };
    response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify({ name, "dist-tags": { latest: version }, versions }));
  });
  await new Promise((done) => server.listen(0, "127.0.0.1", done));
  return { address: `http://127.0.0.1:${server.address().port}/`, close: () => server.close() };
}

test.beforeAll(async () => {
  home = mkdtempSync(join(tmpdir(), "quorate-installed-"));
  mkdirSync(join(home, "bin"));
  for (const name of ["node", "npm", "npx", "sh"]) {
    const found = process.env.PATH.split(delimiter).map((folder) => join(folder, name)).find(existsSync);
    symlinkSync(realpathSync(found), join(home, "bin", name));
  }
  const [command, out] = [join(home, `quorate-${process.platform}-${process.arch}`), join(home, "packed")];
  cpSync(PROGRAM, join(command, "quorate"));
  const addresses = { homepage: "https://example.org/site/", repository: "https://example.org/repository" };
  packNpm({ core: join(ROOT, "target/npm"), dist: DIST, commands: [command], ...addresses }, out);
  tarballs = readdirSync(out, { recursive: true }).filter((file) => file.endsWith(".tgz")).map((file) => join(out, file));
  project = emptyProject("project");
  await shell(`npm install --offline ${tarballs.map((file) => `"${file}"`).join(" ")}`, project);
});

test.afterAll(() => rmSync(home, { recursive: true }));

test("the installed import and command give the known trace", { tag: "@full" }, async () => {
  await expect(shell("cargo --version", project)).rejects.toThrow("not found");
  writeFileSync(join(project, "digest.mjs"), `import { run } from "quorate-playground"; console.log((await run("${SCENARIO}")).digest);`);
  expect(await shell("node digest.mjs", project)).toBe(DIGEST);
  expect(await shell(`npx --offline quorate-playground run ${SCENARIO} --digest`, project)).toBe(DIGEST);
  expect(await shell(`npm run --silent quorate -- run ${SCENARIO} --digest`, project)).toBe(DIGEST);
  expect(await shell(`${TOOLS}/publint node_modules/quorate-playground --strict --pack false`, project)).toContain("All good");
});

test("the installed command writes a site, in which the README's element runs", { tag: "@full" }, async ({ page, baseURL }) => {
  rmSync(join(project, "public"), { recursive: true, force: true });
  await shell(`npm_config_offline=true ${documented(" site ")}`, project);
  const html = `<!DOCTYPE html><html lang="en"><meta charset="utf-8"><title>A page</title>${examples("html")[0]}`;
  const host = await serveHost(join(project, "public"), baseURL, { "/index.html": html });
  try {
    await page.goto(host.address);
    await page.getByRole("button", { name: /^Run it/ }).click();
    await expect.poll(() => page.locator("quorate-run").evaluate((run) => run.currentTime)).toBeGreaterThan(0);
    expect(page.frames()[1].url()).toContain(`${host.address}quorate/`);
  } finally {
    host.close();
  }
});

test("the README's examples pass tsc --strict, and run", { tag: "@full" }, async () => {
  rmSync(join(project, "public"), { recursive: true, force: true });
  const programs = examples("ts|js");
  expect(programs.length).toBeGreaterThan(1);
  programs.forEach((code, place) => writeFileSync(join(project, `example${place}.mts`), code));
  await shell(`${TSC} example*.mts`, project);
  for (const place of programs.keys()) await shell(`node example${place}.mjs`, project);
  const copied = join(project, "public/quorate");
  expect(readdirSync(copied).sort()).toEqual(readdirSync(DIST).filter((name) => name !== "book").sort());
  expect(readFileSync(join(copied, "index.html"), "utf8")).not.toContain("data-book");
});

test("with the README's alias, a program that imports from \"quorate\" works unchanged", { tag: "@full" }, async () => {
  const [aliased, registry] = [emptyProject("aliased"), await serveRegistry()];
  try {
    await shell(`${documented("@npm:")} --registry ${registry.address}`, aliased);
  } finally {
    registry.close();
  }
  writeFileSync(join(aliased, "npm.mts"), frozenProgram().replaceAll('from "quorate-playground"', 'from "quorate"'));
  await shell(`${TOOLS}/tsc --ignoreConfig --strict --target es2022 --module nodenext npm.mts && node npm.mjs`, aliased);
  expect(await shell(`npm run --silent quorate -- run ${SCENARIO} --digest`, aliased)).toBe(DIGEST);
});
