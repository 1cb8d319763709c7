// Compares failovers of a real etcd cluster on loopback with failovers of Quorate's Raft at etcd's settings:
//   [ETCD=PROGRAM] [QUORATE=COMMAND] node benches/etcd.mjs
// By default, these are `etcd` on PATH and the program of `cargo build --profile dist`. It takes about three minutes.
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, fdatasyncSync, mkdtempSync, openSync, rmSync, writeSync } from "node:fs";
import { createServer } from "node:net";
import { constants, tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate as yieldToEvents, setTimeout as sleep } from "node:timers/promises";

const FAILOVERS = 30;
const SEEDS = 1_000;
// In ms: the interval between probe writes, the longest wait for the cluster, and the one-way delay of loopback.
const [PROBE, LIMIT, DELAY] = [10, 30_000, 0.1];
// etcd's defaults in ms (`TickMs` and `ElectionMs` in embed/config.go). A leader sends a heartbeat at every tick.
const [TICK, ELECTION] = [100, 1_000];
// A follower campaigns at the 10th to 19th tick after the leader's last message (`resetRandomizedElectionTimeout` in
// raft/raft.go). Its clock ticks independently of that message, so the first tick comes after 0 to 100 ms.
const TIMEOUT = [ELECTION - TICK, 2 * ELECTION - TICK];

/** Ends the benchmark. The handler of "exit" cleans up. */
function fail(why) {
  console.error(why);
  process.exit(1);
}

/** Returns the least, the median and the greatest number. */
function summary(numbers) {
  const sorted = numbers.toSorted((one, other) => one - other);
  const median = (sorted[(sorted.length - 1) >> 1] + sorted[sorted.length >> 1]) / 2;
  return { least: sorted[0], median, greatest: sorted.at(-1) };
}

/** Returns the median time to append a small record to a file and flush it, in ms. */
function diskLatency() {
  const file = openSync(join(folder, "flush"), "a");
  const times = Array.from({ length: 101 }, () => {
    const start = performance.now();
    writeSync(file, Buffer.alloc(128));
    fdatasyncSync(file);
    return performance.now() - start;
  });
  closeSync(file);
  return Number(summary(times).median.toFixed(2));
}

async function freeUrls(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, "127.0.0.1"));
  await Promise.all(servers.map((server) => once(server, "listening")));
  const urls = servers.map((server) => `http://127.0.0.1:${server.address().port}`);
  await Promise.all(servers.map((server) => once(server.close(), "close")));
  return urls;
}

function start(member) {
  const { name, client, peer } = member;
  const flags = [`--name=${name}`, `--data-dir=${join(folder, name)}`, "--logger=zap"];
  flags.push(`--listen-client-urls=${client}`, `--advertise-client-urls=${client}`);
  flags.push(`--listen-peer-urls=${peer}`, `--initial-advertise-peer-urls=${peer}`);
  flags.push(`--initial-cluster=${members.map((other) => `${other.name}=${other.peer}`).join()}`);
  // etcd also reads its flags from variables, which would replace the defaults.
  const env = Object.fromEntries(Object.entries(process.env).filter(([key]) => !/^ETCD_(?!UNSUPPORTED)/.test(key)));
  const child = spawn(etcd, flags, { env, stdio: ["ignore", "ignore", "pipe"], detached: true });
  let log = "";
  child.stderr.on("data", (text) => (log = (log + text).slice(-1_000)));
  child.on("close", () => child.killed || fail(`etcd's member ${name} stopped. Its log ends with:\n${log}`));
  member.process = child;
}

async function kill(member) {
  member.process.kill("SIGKILL");
  await once(member.process, "close");
}

/** Returns a member's reply through the HTTP gateway, or undefined if the request fails. */
function ask(member, path, body = {}, signal = AbortSignal.timeout(ELECTION)) {
  const response = fetch(`${member.client}/v3/${path}`, { method: "POST", body: JSON.stringify(body), signal });
  return response.then(async (reply) => (reply.ok ? await reply.json() : undefined)).catch(() => undefined);
}

const write = (member, signal) => ask(member, "kv/put", { key: btoa("x"), value: btoa("a") }, signal);

/** Returns the leader, once every member has served a write and the idle cluster has kept its term for 2 to 3 s. */
async function settledLeader() {
  for (const end = performance.now() + LIMIT; performance.now() < end; await sleep(TICK)) {
    const writes = await Promise.all(members.map((member) => write(member)));
    if (writes.includes(undefined)) continue;
    await sleep(ELECTION * (2 + Math.random()));
    const states = await Promise.all(members.map((member) => ask(member, "maintenance/status")));
    const leader = members.find((_, place) => states[place] && states[place].header.member_id === states[place].leader);
    if (leader && states.every((state) => state?.raftTerm === writes[0].header.raft_term)) return leader;
  }
  fail(`etcd did not settle within ${LIMIT / 1000} s.`);
}

/** Returns the time from killing the leader to the first acknowledgement of a later write, in ms. */
async function failover() {
  const leader = await settledLeader();
  const survivors = members.filter((member) => member !== leader);
  const probes = new AbortController();
  const killed = performance.now();
  await kill(leader);
  // A write that is forwarded to the dead leader hangs for 7 s, so no probe waits for another.
  let served;
  for (let count = 0; served === undefined; count += 1) {
    if (performance.now() > killed + LIMIT) fail(`etcd served no write within ${LIMIT / 1000} s.`);
    const probe = write(survivors[count % 2], AbortSignal.any([probes.signal]));
    probe.then((reply) => reply && (served ??= performance.now()));
    await sleep(PROBE);
  }
  probes.abort();
  // The random wait keeps the ticks of the restarted member independent of the new leader's ticks.
  await sleep(TICK * Math.random());
  start(leader);
  return served - killed;
}

/** Returns the length of the outage after the leader of an idle simulated cluster crashes, in ms. */
function simulate(seed) {
  const from = 2 * ELECTION + (ELECTION * seed) / SEEDS;
  const cluster = { version: 1, protocol: "raft", nodes: 3, leader: "S1", clients: [], ...model };
  const input = JSON.stringify({ ...cluster, seed, duration: from + LIMIT, faults: [{ crash: "S1", from }] });
  const output = execFileSync(command, ["run", "-", "--format", "time"], { input, encoding: "utf8", stdio: "pipe" });
  const lines = output.split("\n").filter(Boolean);
  const outages = lines.map((line) => JSON.parse(line)).filter(({ kind }) => kind === "outage");
  // If S1 no longer led, an outage would begin earlier, and its crash would cause none.
  const isFailover = outages.length === 1 && outages[0].from === from && !outages[0].open;
  if (!isFailover) fail(`This scenario should have one outage, from the crash until a new leader serves: ${input}`);
  return outages[0].until - from;
}

const etcd = process.env.ETCD || "etcd";
const command = process.env.QUORATE || join(process.env.CARGO_TARGET_DIR ?? "target", "dist", "quorate");
const version = /etcd Version: (\S+)/.exec(spawnSync(etcd, ["--version"]).stdout)?.[1];
if (!version) fail(`"${etcd}" does not run as etcd, so install etcd on PATH or set ETCD to its path.`);
if (spawnSync(command, ["run", "raft/leader-crash", "--format", "time"]).status !== 0) {
  fail(`"${command} run --format time" does not work, so run "cargo build --profile dist" or set QUORATE.`);
}

const urls = await freeUrls(6);
const members = ["S1", "S2", "S3"].map((name, place) => ({ name, client: urls[place], peer: urls[place + 3] }));
const folder = mkdtempSync(join(tmpdir(), "quorate-"));
process.on("exit", () => {
  for (const member of members) member.process?.kill("SIGKILL");
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) {
  process.on(signal, () => process.exit(128 + constants.signals[signal]));
}

// CheckQuorum is always enabled (etcdserver/raft.go), and PreVote is the default since etcd 3.5.
const settings = { heartbeat: TICK, election: TIMEOUT, checkquorum: true, prevote: !/^3\.[0-4]\./.test(version) };
const model = { settings, network: { delay: DELAY, fifo: true }, disk: diskLatency() };
const [real, simulated] = [[], []];
members.forEach(start);
while (real.length < FAILOVERS) real.push(await failover());
await Promise.all(members.map(kill));
for (let seed = 1; seed <= SEEDS; seed += 1, await yieldToEvents()) simulated.push(simulate(seed));

const result = { etcd_ms: summary(real), quorate_ms: summary(simulated) };
const ratio = result.quorate_ms.median / result.etcd_ms.median;
const text = (figures) => Object.entries(figures).map(([name, ms]) => `${name} ${Math.round(ms)} ms`).join(", ");
console.log(`etcd ${version}, ${FAILOVERS} failovers: ${text(result.etcd_ms)}`);
console.log(`Quorate's Raft, ${SEEDS} failovers: ${text(result.quorate_ms)}`);
console.log(`ratio of the medians, Quorate to etcd: ${ratio.toFixed(2)} × (budget: 0.85 to 1.15 ×)`);
const samples = { etcd_samples_ms: real.map(Math.round) };
console.log(JSON.stringify({ figure: "failover of etcd", version, ...result, ratio, ...model, ...samples }));
