/** @import { Body, Node, Op } from "./node.js" */
// exercise: log
// Raft. An entry is { term, id, op }. Position n means after the first n entries, so 0 is the start of the log.

/** @param {Node} node */
export function start(node) {
  node.disk.term ??= 0;
  node.disk.log ??= [];
  Object.assign(node.state, {
    leader: null,
    commit: 0,
    values: {},
    waiting: new Set(),
  });
  follow(node);
  show(node);
}

/** @param {Node} node @param {string} name */
export function timer(node, name) {
  if (name === "election") campaign(node);
  else replicate(node);
  show(node);
}

/** @param {Node} node @param {string} id @param {Op} op */
export function request(node, id, op) {
  const { disk, state } = node;
  if (state.role !== "leader")
    return node.reply(id, { redirect: state.leader });
  disk.log.push({ term: disk.term, id, op });
  state.waiting.add(id);
  replicate(node);
  show(node);
}

/** @param {Node} node @param {string} from @param {Body} body */
export function message(node, from, body) {
  const { disk, state } = node;
  if (body.term > disk.term) {
    Object.assign(disk, { term: body.term, votedFor: null });
    state.leader = null;
    if (state.role !== "follower") follow(node);
  }
  if (body.type === "ask") onAsk(node, from, body);
  else if (body.type === "append") onAppend(node, from, body);
  else if (body.term < disk.term) return;
  else if (body.type === "vote" && body.granted) count(node, from);
  else if (body.type === "appended") onAppended(node, from, body);
  show(node);
}

/** @param {Node} node */
function follow(node) {
  node.state.role = "follower";
  node.cancelTimer("heartbeat");
  node.setTimer("election", 150, 300);
}

/** @param {Node} node */
function campaign(node) {
  const { disk, state } = node;
  Object.assign(disk, { term: disk.term + 1, votedFor: node.me });
  Object.assign(state, { role: "candidate", leader: null, votes: [] });
  node.setTimer("election", 150, 300);
  const last = disk.log.length;
  node.broadcast({
    type: "ask",
    term: disk.term,
    last,
    lastTerm: termAt(node, last),
  });
  count(node, node.me);
}

/** @param {Node} node @param {string} from @param {Body} body */
function onAsk(node, from, body) {
  const { disk } = node;
  let granted = body.term === disk.term && (disk.votedFor ?? from) === from;
  // TODO: Reject a candidate whose log is less up to date than this node's.
  const lastTerm = termAt(node, disk.log.length);
  granted &&=
    body.lastTerm === lastTerm
      ? body.last >= disk.log.length
      : body.lastTerm > lastTerm;
  // END
  if (granted) {
    disk.votedFor = from;
    follow(node);
  }
  node.send(from, { type: "vote", term: disk.term, granted });
}

/** @param {Node} node @param {string} voter */
function count(node, voter) {
  const { role, votes } = node.state;
  if (role !== "candidate") return;
  if (!votes.includes(voter)) votes.push(voter);
  if (node.isQuorum(votes)) lead(node);
}

/** @param {Node} node */
function lead(node) {
  const { disk, state } = node;
  // For each follower: the position to send from, and how many entries it is known to have.
  Object.assign(state, { role: "leader", next: {}, match: {} });
  for (const peer of node.others) state.next[peer] = disk.log.length;
  // A no-op entry lets the new leader commit the entries of earlier terms.
  disk.log.push({ term: disk.term });
  node.cancelTimer("election");
  replicate(node);
}

/** @param {Node} node */
function replicate(node) {
  for (const peer of node.others) sendAppend(node, peer);
  node.setTimer("heartbeat", 50);
  advance(node);
}

/** @param {Node} node @param {string} peer */
function sendAppend(node, peer) {
  const { term, log } = node.disk;
  const { next, commit } = node.state;
  const prev = next[peer];
  const entries = log.slice(prev, prev + 32);
  node.send(peer, {
    type: "append",
    term,
    prev,
    prevTerm: termAt(node, prev),
    entries,
    commit,
  });
}

/** @param {Node} node @param {string} from @param {Body} body */
function onAppend(node, from, body) {
  const { term, log } = node.disk;
  const answer = { type: "appended", term };
  if (body.term < term)
    return node.send(from, { ...answer, ok: false, position: body.prev });
  node.state.leader = from;
  follow(node);
  // TODO: Reject the message if the logs differ at body.prev, and suggest an earlier position.
  if (termAt(node, body.prev) !== body.prevTerm) {
    const position = node.state.commit;
    return node.send(from, { ...answer, ok: false, position });
  }
  // END
  // TODO: Store the entries, commit those that the leader has committed, and reply with the last matching position.
  let position = body.prev;
  for (const entry of body.entries) {
    // Truncate the log only on a conflict, because this message may be stale.
    if (log[position]?.term !== entry.term)
      log.splice(position, Infinity, entry);
    position += 1;
  }
  commitTo(node, Math.min(body.commit, position));
  node.send(from, { ...answer, ok: true, position });
  // END
}

/** @param {Node} node @param {string} from @param {Body} body */
function onAppended(node, from, body) {
  if (node.state.role !== "leader") return;
  const { next, match } = node.state;
  // TODO: Record the follower's progress. After a rejection, retry from an earlier position.
  if (body.ok) {
    next[from] = match[from] = Math.max(match[from] ?? 0, body.position);
  } else if (body.position < next[from]) {
    next[from] = body.position;
    sendAppend(node, from);
  }
  // END
  advance(node);
}

/** @param {Node} node */
function advance(node) {
  const { disk, state } = node;
  // TODO: Commit up to the last entry of this term that is stored on a quorum.
  for (let end = disk.log.length; end > state.commit; end--) {
    if (termAt(node, end) !== disk.term) return;
    const peers = node.others.filter((peer) => state.match[peer] >= end);
    if (node.isQuorum([node.me, ...peers])) commitTo(node, end);
  }
  // END
}

// Applies the entries up to a position and replies to the waiting clients.
/** @param {Node} node @param {number} position */
function commitTo(node, position) {
  const { disk, state } = node;
  for (const { id, op } of disk.log.slice(state.commit, position)) {
    state.commit += 1;
    const answer = op && apply(node, op);
    if (state.waiting.delete(id)) node.reply(id, answer);
  }
}

/** @param {Node} node @param {Op} op */
function apply(node, op) {
  const { values } = node.state;
  if (op.f === "read") return { value: values[op.key] ?? null };
  if (op.f === "cas" && values[op.key] !== op.from)
    return { refused: true };
  values[op.key] = op.f === "cas" ? op.to : op.value;
  return {};
}

/** @param {Node} node @param {number} position */
function termAt(node, position) {
  return node.disk.log[position - 1]?.term ?? 0;
}

// The diagram and the tests see only the state that is reported here.
/** @param {Node} node */
function show(node) {
  const { term, log } = node.disk;
  const { role, votes, commit } = node.state;
  node.show({
    role,
    term,
    log,
    commit,
    votes: role === "candidate" ? votes : null,
  });
}
