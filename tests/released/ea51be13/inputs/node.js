// It uses every handler, and all of `node`. S1 leads, and answers once a quorum has a copy.

export function start(node) {
  node.disk.log ??= [];
  node.state.waiting = new Map();
  node.show({ role: node.me === node.nodes[0] ? "leader" : "follower", term: 1, leads: node.me === node.nodes[0], weight: node.weights[node.me] });
  node.setTimer("beat", 100, 120);
  node.setTimer("never", 50);
  node.cancelTimer("never");
}

export async function timer(node, name) {
  if (name !== "beat" || node.now < 100) throw new Error(`${name} at ${node.now}`);
  if (node.me === node.nodes[0]) node.broadcast({ type: "heartbeat", term: 1 });
}

export function request(node, id, op) {
  if (node.me !== node.nodes[0]) return node.reply(id, { redirect: node.nodes[0] });
  node.disk.log.push({ term: 1, id, op });
  node.state.waiting.set(id, new Set([node.me]));
  for (const to of node.others) node.send(to, { type: "copy", term: 1, id });
}

export function message(node, from, body) {
  if (body.type === "copy") node.send(from, { type: "copied", ok: true, id: body.id });
  const votes = body.type === "copied" && node.state.waiting.get(body.id)?.add(from);
  if (!votes || !node.isQuorum(votes)) return;
  node.state.waiting.delete(body.id);
  const { log } = node.disk;
  const commit = log.findIndex(({ id }) => id === body.id) + 1;
  const values = {};
  let answer;
  for (const { op } of log.slice(0, commit)) {
    const old = values[op.key] ?? null;
    answer = op.f === "read" ? { value: old } : op.f === "cas" && op.from !== old ? { refused: true } : {};
    if (op.f !== "read" && !answer.refused) values[op.key] = op.f === "cas" ? op.to : op.value;
  }
  node.show({ votes, log, commit });
  node.say("A quorum has a copy.");
  console.log("commit", commit);
  node.reply(body.id, answer);
}
