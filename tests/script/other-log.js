// exercise: log
// Unlike the reference: one timer, state in the module, no answers to old terms, batches that follow each other at once,
// and a leader that steps back one entry at a time. As a solution of `reads`, it confirms each read by a probe of its own.

const READS_IN_LOG = true;
const BATCH = 16;

let role = "follower";
let leader = null;
let supporters, progress, probes;
let commit = 0;
const store = new Map();
const asked = new Set();

const termOf = (node, index) => node.disk.entries[index - 1]?.term ?? 0;
const tell = (node, to, type, fields) => node.send(to, { type, epoch: node.disk.epoch, ...fields });

function become(node, next) {
  role = next;
  if (role === "leader") node.setTimer("tick", 60);
  else node.setTimer("tick", 180, 360);
}

function execute({ f, key, value, from, to }) {
  if (f === "read") return { value: store.get(key) ?? null };
  if (f === "cas" && store.get(key) !== from) return { refused: true };
  store.set(key, value ?? to);
  return {};
}

function applyUpTo(node, index) {
  while (commit < index) {
    const { id, op } = node.disk.entries[commit++];
    const answer = op && execute(op);
    if (asked.delete(id)) node.reply(id, answer);
  }
}

function push(node, peer) {
  const after = progress[peer].sent;
  const entries = node.disk.entries.slice(after, after + BATCH);
  progress[peer].sent += entries.length;
  tell(node, peer, "Store", { after, afterTerm: termOf(node, after), entries, commit });
}

function append(node, entry) {
  node.disk.entries.push({ term: node.disk.epoch, ...entry });
  for (const peer of node.others) push(node, peer);
}

// Ends every step: a leader commits and answers what it can.
function finish(node) {
  const { epoch, entries } = node.disk;
  if (role === "leader") {
    const held = (peer) => (peer === node.me ? entries.length : progress[peer].held);
    const safe = node.nodes.map(held).filter((index) => node.isQuorum(node.nodes.filter((peer) => held(peer) >= index)));
    if (termOf(node, Math.max(...safe)) === epoch) applyUpTo(node, Math.max(...safe));
    for (const [probe, { id, op, yes }] of probes) {
      if (termOf(node, commit) === epoch && node.isQuorum(yes) && probes.delete(probe)) node.reply(id, execute(op));
    }
  }
  node.show({ role, term: epoch, log: entries, commit });
}

function support(node, voter) {
  if (role !== "candidate" || !node.isQuorum(supporters.add(voter))) return;
  become(node, "leader");
  progress = Object.fromEntries(node.others.map((peer) => [peer, { sent: node.disk.entries.length, held: 0 }]));
  probes = new Map();
  append(node, {});
}

const handlers = {
  PickMe(node, from, { length, lastTerm }) {
    const own = node.disk.entries.length;
    if ((lastTerm - termOf(node, own) || length - own) < 0 || (node.disk.choice ??= from) !== from) return;
    become(node, "follower");
    tell(node, from, "Picked");
  },
  Picked: support,
  Store(node, from, { after, afterTerm, entries, commit: committed }) {
    const log = node.disk.entries;
    become(node, "follower");
    leader = from;
    if (termOf(node, after) !== afterTerm) return tell(node, from, "Missing", { index: Math.min(after - 1, log.length) });
    const fresh = entries.findIndex((entry, offset) => termOf(node, after + offset + 1) !== entry.term);
    if (fresh >= 0) node.disk.entries = [...log.slice(0, after + fresh), ...entries.slice(fresh)];
    applyUpTo(node, Math.min(committed, after + entries.length));
    tell(node, from, "Stored", { index: after + entries.length });
  },
  Stored(node, from, { index }) {
    if (role !== "leader") return;
    progress[from].held = Math.max(progress[from].held, index);
    if (progress[from].sent < node.disk.entries.length) push(node, from);
  },
  Missing(node, from, { index }) {
    if (role !== "leader" || index >= progress[from].sent) return;
    progress[from].sent = Math.max(index, progress[from].held);
    push(node, from);
  },
  Probe(node, from, { probe }) {
    tell(node, from, "Probed", { probe });
  },
  Probed(node, from, { probe }) {
    if (role === "leader") probes.get(probe)?.yes.add(from);
  },
};

export function start(node) {
  node.disk.epoch ??= 0;
  node.disk.entries ??= [];
  node.state.probes = 0;
  become(node, "follower");
  finish(node);
}

export function timer(node) {
  const { disk } = node;
  if (role === "leader") {
    become(node, "leader");
    for (const peer of node.others) push(node, peer);
  } else {
    Object.assign(disk, { epoch: disk.epoch + 1, choice: node.me });
    [leader, supporters] = [null, new Set()];
    become(node, "candidate");
    const { length } = disk.entries;
    for (const peer of node.others) tell(node, peer, "PickMe", { length, lastTerm: termOf(node, length) });
    support(node, node.me);
  }
  finish(node);
}

export function request(node, id, op) {
  if (role !== "leader") return node.reply(id, { redirect: leader });
  if (op.f === "read" && !READS_IN_LOG) {
    const probe = ++node.state.probes;
    probes.set(probe, { id, op, yes: new Set([node.me]) });
    for (const peer of node.others) tell(node, peer, "Probe", { probe });
  } else {
    asked.add(id);
    append(node, { id, op });
  }
  finish(node);
}

export function message(node, from, body) {
  if (body.epoch < node.disk.epoch) return;
  if (body.epoch > node.disk.epoch) {
    Object.assign(node.disk, { epoch: body.epoch, choice: null });
    leader = null;
    if (role !== "follower") become(node, "follower");
  }
  handlers[body.type](node, from, body);
  finish(node);
}
