/** @import { Body, Node, Op } from "./node.js" */
// exercise: weighted-vote
// Messages can be lost, delayed or duplicated. Only node.disk survives a crash.

// A client asks this node to propose op.value.
/** @param {Node} node @param {string} id @param {Op} op */
export function request(node, id, op) {
  if (op.f !== "write" || node.state.id) return;
  Object.assign(node.state, { id, value: op.value, votes: [] });
  ask(node);
  if (vote(node, op.value)) count(node, node.me);
}

/** @param {Node} node */
function ask(node) {
  node.broadcast({ type: "ask", value: node.state.value });
  node.setTimer("retry", 100);
}

/** @param {Node} node */
export function timer(node) {
  // TODO: Request votes again, unless a value has been decided.
  if (!node.state.decided) ask(node);
  // END
}

/** @param {Node} node @param {string} from @param {Body} body */
export function message(node, from, body) {
  if (body.type === "ask") {
    node.send(from, {
      type: "vote",
      value: body.value,
      granted: vote(node, body.value),
    });
  } else if (body.type === "vote") {
    // TODO: Count the vote if it was granted for this node's proposal.
    if (body.granted && body.value === node.state.value) count(node, from);
    // END
  } else if (body.type === "decided") {
    decide(node, body.value);
  }
}

/** @param {Node} node @param {string} value */
function vote(node, value) {
  // TODO: Return whether this node votes for the value. It must never vote for two different values.
  // STUB: return false;
  node.disk.vote ??= value;
  return node.disk.vote === value;
  // END
}

/** @param {Node} node @param {string} voter */
function count(node, voter) {
  const { votes, value, decided } = node.state;
  // TODO: Record the vote. Once node.isQuorum(votes) is true, decide and notify the other nodes.
  if (decided || votes.includes(voter)) return;
  votes.push(voter);
  if (node.isQuorum(votes)) {
    decide(node, value);
    node.broadcast({ type: "decided", value });
  }
  // END
  node.show({ votes });
}

/** @param {Node} node @param {string} value */
function decide(node, value) {
  if (!node.state.decided && value === node.state.value)
    node.reply(node.state.id, {});
  node.state.decided = value;
  node.show({ decided: value });
}
