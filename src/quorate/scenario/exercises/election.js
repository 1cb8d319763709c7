/** @import { Body, Node } from "./node.js" */
// exercise: election
// Messages can be lost, delayed or duplicated. Only node.disk survives a crash.

/** @param {Node} node */
export function start(node) {
  node.disk.term ??= 0;
  follow(node);
  show(node);
}

/** @param {Node} node @param {string} name */
export function timer(node, name) {
  if (name === "election") campaign(node);
  else heartbeat(node);
  show(node);
}

/** @param {Node} node @param {string} from @param {Body} body */
export function message(node, from, body) {
  const { disk, state } = node;
  if (body.term > disk.term) {
    // TODO: Move to the newer term, become a follower and clear the vote.
    disk.term = body.term;
    disk.votedFor = null;
    follow(node);
    // END
  }
  if (body.type === "ask") {
    // TODO: Reply with node.send(from, { type: "vote", term, granted }).
    const granted =
      body.term === disk.term && (disk.votedFor ?? from) === from;
    if (granted) {
      disk.votedFor = from;
      follow(node);
    }
    node.send(from, { type: "vote", term: disk.term, granted });
    // END
  } else if (body.type === "vote") {
    // TODO: Count the vote if it was granted in the current election.
    const isCurrent = state.role === "candidate" && body.term === disk.term;
    if (isCurrent && body.granted) count(node, from);
    // END
  } else if (body.type === "heartbeat") {
    // TODO: Follow the leader of the current term.
    if (body.term === disk.term) follow(node);
    // END
  }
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
  node.disk.term += 1;
  Object.assign(node.state, { role: "candidate", votes: [] });
  node.setTimer("election", 150, 300);
  node.broadcast({ type: "ask", term: node.disk.term });
  // TODO: Vote for yourself.
  node.disk.votedFor = node.me;
  count(node, node.me);
  // END
}

/** @param {Node} node @param {string} voter */
function count(node, voter) {
  const { votes } = node.state;
  // TODO: Record the vote. Once node.isQuorum(votes) is true, become the leader.
  if (!votes.includes(voter)) votes.push(voter);
  if (node.isQuorum(votes)) lead(node);
  // END
}

/** @param {Node} node */
function lead(node) {
  node.state.role = "leader";
  node.cancelTimer("election");
  heartbeat(node);
}

/** @param {Node} node */
function heartbeat(node) {
  node.broadcast({ type: "heartbeat", term: node.disk.term });
  node.setTimer("heartbeat", 50);
}

// The diagram and the tests see only the state that is reported here.
/** @param {Node} node */
function show(node) {
  const { role, votes } = node.state;
  node.show({
    role,
    term: node.disk.term,
    votes: role === "follower" ? null : votes,
  });
}
