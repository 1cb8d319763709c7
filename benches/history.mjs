// Compares `quorate check` of a file with the library's check of the same million operations in memory:
//   node benches/history.mjs [COMMAND [SIMULATOR_BENCHMARK]]
// By default, these are the programs of `cargo build --profile dist` and `cargo bench --bench simulator`.
// The time on one thread needs `/proc` and `taskset`, and the peak memory needs GNU `time`. Each is skipped without them.
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";

const OPERATIONS = 1_000_000;
const CLIENTS = 50;
const KEYS = 1_000;
const ROUNDS = 5;

let seed = 7;
function below(bound) {
  seed = (Math.imul(seed, 1_664_525) + 1_013_904_223) >>> 0;
  return (seed >>> 8) % bound;
}

// A linearizable history as JSON lines. No value is written twice.
function history() {
  const lines = [];
  const registers = Array(KEYS).fill(null);
  const pending = new Map();
  let called = 0;
  while (called < OPERATIONS || pending.size > 0) {
    const client = below(CLIENTS);
    const event = pending.get(client);
    if (event === undefined && called < OPERATIONS) {
      const key = below(KEYS);
      const f = ["read", "write", "cas", "cas"][below(4)];
      const value = { read: null, write: called, cas: [registers[key], called] }[f];
      called += 1;
      pending.set(client, { process: client, type: "invoke", f, key, value });
      lines.push(JSON.stringify(pending.get(client)));
    } else if (event?.type === "invoke") {
      const { f, key, value } = event;
      event.type = f === "cas" && value[0] !== registers[key] ? "differs" : "ok";
      if (f === "read") event.value = registers[key];
      else if (event.type === "ok") registers[key] = f === "cas" ? value[1] : value;
    } else if (event !== undefined) {
      lines.push(JSON.stringify(event));
      pending.delete(client);
    }
  }
  return lines.join("\n");
}

/**
 * Returns the output of a program. Both programs fail unless the verdict is "linearizable".
 * @param {string[]} words
 */
function run([program, ...args]) {
  return execFileSync(program, args, { encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] });
}

/**
 * Returns the wall-clock time and the peak memory of a program. The memory is NaN without GNU `time`.
 * @param {string[]} words
 */
function measure(words) {
  const report = join(folder, "time");
  const start = performance.now();
  run(hasTime ? ["time", "--format=%M", `--output=${report}`, ...words] : words);
  const seconds = Math.round(performance.now() - start) / 1000;
  return { seconds, bytes: hasTime ? Number(readFileSync(report, "utf8")) * 1024 : NaN };
}

/**
 * Returns whether a wrapper such as `time` can start a program.
 * @param {string[]} words
 */
function works([program, ...args]) {
  return spawnSync(program, [...args, process.execPath, "--version"]).status === 0;
}

/** @param {number[]} numbers */
function median(numbers) {
  return numbers.sort((one, other) => one - other)[numbers.length >> 1];
}

const benchmark = process.argv[3] ? [process.argv[3]] : ["cargo", "bench", "--quiet", "--bench", "simulator", "--"];
const status = existsSync("/proc/self/status") ? readFileSync("/proc/self/status", "utf8") : "";
const core = /Cpus_allowed_list:\s*(\d+)/.exec(status)?.[1] ?? "";
const hasTaskset = core !== "" && works(["taskset", "--cpu-list", core]);
const hasTime = works(["time", "--format=%M"]);
const command = process.argv[2] ?? join(process.env.CARGO_TARGET_DIR ?? "target", "dist", "quorate");
const folder = mkdtempSync(join(tmpdir(), "quorate-"));
try {
  const file = join(folder, "history.jsonl");
  writeFileSync(file, history());
  const rounds = Array.from({ length: ROUNDS }, () => ({
    library: Number(run([...benchmark, "--history", file])),
    one: hasTaskset ? measure(["taskset", "--cpu-list", core, command, "check", file]) : { seconds: NaN, bytes: 0 },
    all: measure([command, "check", file]),
  }));
  const result = {
    library_seconds: median(rounds.map(({ library }) => library)),
    one_thread_seconds: median(rounds.map(({ one }) => one.seconds)),
    ratio: median(rounds.map(({ library, one }) => one.seconds / library)),
    cores: availableParallelism(),
    seconds: median(rounds.map(({ all }) => all.seconds)),
    peak_bytes: Math.max(...rounds.flatMap(({ one, all }) => [one.bytes, all.bytes])),
  };
  console.log(`1,000,000 operations over 1,000 keys in memory: ${result.library_seconds.toFixed(2)} s`);
  const serial = `${result.one_thread_seconds} s, ${result.ratio.toFixed(2)} × (budget: ≤ 1.5 ×)`;
  console.log(`quorate check on one thread: ${hasTaskset ? serial : "skipped, because it needs /proc and taskset"}`);
  console.log(`quorate check on ${result.cores} cores: ${result.seconds} s`);
  const peak = `${Math.round(result.peak_bytes / 1e6)} MB (budget: < 300 MB)`;
  console.log(`peak memory: ${hasTime ? peak : "skipped, because it needs GNU time"}`);
  console.log(JSON.stringify({ figure: "check of a file", ...result }));
} finally {
  rmSync(folder, { recursive: true });
}
