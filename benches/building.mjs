// Times the builds that a newcomer meets, each in one piece and in a new clone of the last commit:
// node benches/building.mjs [serve] [install] [test]. The machine should be quiet, and have the crates downloaded.
import { execFileSync, spawn } from "node:child_process";
import { mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const PORT = 8093;

const home = mkdtempSync(join(tmpdir(), "quorate-building-"));
const log = openSync(join(home, "log.txt"), "a");
const within = (cwd) => ({ cwd, stdio: ["ignore", log, log] });
const cargo = (clone, line) => execFileSync("cargo", line.split(" "), within(clone));

async function timed(what, work) {
  const start = Date.now();
  const result = await work();
  const seconds = Math.round((Date.now() - start) / 1000);
  console.log(`${what}: ${Math.floor(seconds / 60)} min ${seconds % 60} s`);
  return result;
}

/** Adds a statement to the start of a function. */
function changeFunction(file, name) {
  const code = readFileSync(file, "utf8");
  const changed = code.replace(new RegExp(`fn ${name}\\(.*\\{\\n`), "$&std::hint::black_box(0);\n");
  if (changed === code) throw new Error(`${file} has no function \`${name}\`.`);
  writeFileSync(file, changed);
}

const changeRaft = (clone) => changeFunction(join(clone, "src/protocols/raft/node.rs"), "step");
const changeReader = (clone) => changeFunction(join(clone, "src/quorate/scenario/format/document.rs"), "from_json");

/** Waits until the server has another wasm than this one, and returns its name. */
async function served(server, before) {
  while (server.exitCode === null) {
    const page = await fetch(`http://127.0.0.1:${PORT}/`).then((answer) => answer.text(), () => "");
    const wasm = page.match(/data-wasm="([^"]+)"/)?.[1];
    if (wasm && wasm !== before) return wasm;
    await setTimeout(500);
  }
  throw new Error("The server has ended.");
}

const PARTS = {
  async serve(clone) {
    const server = spawn("cargo", ["xtask", "serve", "--port", PORT], within(clone));
    try {
      const first = await timed("the first `cargo xtask serve`", () => served(server));
      changeRaft(clone);
      await timed("a changed line, to the served page", () => served(server, first));
    } finally {
      server.kill();
    }
  },
  install: (clone) => timed("`cargo install`", () => cargo(clone, "install --locked --path . --root .tools")),
  async test(clone) {
    await timed("the first `cargo xtask test`", () => cargo(clone, "xtask test"));
    await timed("the rest of `--ci` after it", () => cargo(clone, "xtask test --ci --resume"));
    await timed("`cargo xtask lint` after them", () => cargo(clone, "xtask lint"));
    changeReader(clone);
    await timed("a changed line in the root package, to the smoke tests", () => cargo(clone, "xtask test"));
    const testRaft = () => cargo(clone, "test --lib -p quorate-protocols raft::");
    await timed("Raft's tests alone, for the first time", testRaft);
    changeRaft(clone);
    await timed("a changed line, to its tests", testRaft);
  },
};

const asked = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(PARTS);
if (!asked.every((part) => part in PARTS)) throw new Error(`Expected some of: ${Object.keys(PARTS).join(", ")}.`);
console.log(`Until the end, and after a failure, the clones and log.txt are in ${home}.`);
for (const part of asked) {
  execFileSync("git", ["clone", ROOT, part], within(home));
  await PARTS[part](join(home, part));
}
rmSync(home, { recursive: true });
