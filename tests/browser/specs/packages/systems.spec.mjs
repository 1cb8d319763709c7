// Each system's npm package is the one that npm installs there, and the one that the main package starts.

import { expect, test } from "@playwright/test";
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { packNpm } from "../../../../.github/packages.mjs";

const ROOT = fileURLToPath(new URL("../../../../", import.meta.url));
/** The folder of each command, the end of its package's name, and what Node and npm know of its system. */
const SYSTEMS = [
  { folder: "linux-x64", name: "linux-x64", os: "linux", cpu: "x64", libc: "glibc" },
  { folder: "linux-x64-musl", name: "linux-x64-musl", os: "linux", cpu: "x64", libc: "musl" },
  { folder: "darwin-arm64", name: "darwin-arm64", os: "darwin", cpu: "arm64" },
  { folder: "win32-x64", name: "windows-x64", os: "win32", cpu: "x64" },
];

/** A module that makes the command believe in another system. Node's own modules have loaded by then. */
const pretending = ({ os, cpu, libc }) => `data:text/javascript,${encodeURIComponent(`
  import "node:child_process";
  Object.defineProperties(process, { platform: { value: "${os}" }, arch: { value: "${cpu}" } });
  process.report.getReport = () => ({ header: ${JSON.stringify(libc === "glibc" ? { glibcVersionRuntime: "2.28" } : {})} });
`)}`;

test.skip(process.platform === "win32", "the stand-ins for the commands are shell scripts");

test("the command of each system is started, also if those of others are installed", () => {
  const home = mkdtempSync(join(tmpdir(), "quorate-systems-"));
  const write = (file, text) => {
    mkdirSync(dirname(join(home, file)), { recursive: true });
    writeFileSync(join(home, file), text, { mode: 0o755 });
  };
  try {
    for (const file of ["package.json", "README.md", "command.mjs"]) cpSync(join(ROOT, "src/js", file), join(home, "core", file));
    write("dist/index.html", "");
    for (const { folder, os } of SYSTEMS) write(`quorate-${folder}/quorate${os === "win32" ? ".exe" : ""}`, `#!/bin/sh\necho ${folder}`);
    const commands = SYSTEMS.map(({ folder }) => join(home, `quorate-${folder}`));
    const addresses = { homepage: "https://example.org/site/", repository: "https://example.org/repository" };
    packNpm({ core: join(home, "core"), dist: join(home, "dist"), commands, ...addresses }, join(home, "packed"));

    const manifests = {};
    for (const file of readdirSync(join(home, "packed"), { recursive: true }).filter((file) => file.endsWith(".tgz"))) {
      execFileSync("tar", ["-xzf", join("packed", file)], { cwd: home });
      const manifest = JSON.parse(readFileSync(join(home, "package/package.json"), "utf8"));
      cpSync(join(home, "package"), join(home, "node_modules", manifest.name), { recursive: true });
      rmSync(join(home, "package"), { recursive: true });
      manifests[manifest.name] = manifest;
    }
    const names = SYSTEMS.map(({ name }) => `quorate-playground-${name}`);
    expect(Object.keys(manifests["quorate-playground"].optionalDependencies)).toEqual(names);

    const command = join(home, "node_modules/quorate-playground/command.mjs");
    const started = (system) => spawnSync(process.execPath, ["--import", pretending(system), command], { encoding: "utf8" });
    for (const [place, system] of SYSTEMS.entries()) {
      const { os, cpu, libc } = manifests[names[place]];
      expect([os, cpu, libc]).toEqual([[system.os], [system.cpu], system.libc && [system.libc]]);
      expect(started(system)).toMatchObject({ status: 0, stdout: `${system.folder}\n` });
    }
    const missing = started({ os: "linux", cpu: "arm64", libc: "musl" });
    expect(missing).toMatchObject({ status: 127, stderr: expect.stringContaining("quorate-playground-linux-arm64-musl is missing") });
  } finally {
    rmSync(home, { recursive: true });
  }
});
