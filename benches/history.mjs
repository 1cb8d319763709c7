// Times `quorate check` on a file of a million operations: node benches/history.mjs [COMMAND]
// The command is that of `cargo build --profile dist`, unless another is named.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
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

const command = process.argv[2] ?? join(process.env.CARGO_TARGET_DIR ?? "target", "dist", "quorate");
const folder = mkdtempSync(join(tmpdir(), "quorate-"));
try {
  const file = join(folder, "history.jsonl");
  writeFileSync(file, history());
  // This throws unless the verdict is "linearizable".
  const timed = () => {
    const start = performance.now();
    execFileSync(command, ["check", file], { stdio: ["ignore", "ignore", "inherit"] });
    return (performance.now() - start) / 1e3;
  };
  const seconds = Array.from({ length: ROUNDS }, timed).sort((one, other) => one - other)[ROUNDS >> 1];
  console.log(`quorate check of a file with 1,000,000 operations over 1,000 keys: ${seconds.toFixed(2)} s (budget: ≤ 2.8 s)`);
  console.log(JSON.stringify({ figure: "check of a file", seconds }));
} finally {
  rmSync(folder, { recursive: true });
}
