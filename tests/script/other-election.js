// exercise: election
// Unlike the reference: one timer, longer timeouts, no refusals, messages to itself, and state in the module.

let role = "follower";
let supporters = new Set();

function become(node, next) {
  role = next;
  if (role === "leader") node.setTimer("tick", 100);
  else node.setTimer("tick", 250, 450);
  node.show({ role, term: node.disk.epoch });
}

export function start(node) {
  node.disk.epoch ??= 0;
  node.disk.choices ??= {};
  become(node, "follower");
}

export function timer(node) {
  if (role === "leader") {
    node.broadcast({ type: "Alive", epoch: node.disk.epoch });
    return become(node, "leader");
  }
  const epoch = ++node.disk.epoch;
  supporters = new Set();
  for (const peer of node.nodes) node.send(peer, { type: "PickMe", epoch });
  become(node, "candidate");
}

export function message(node, from, { type, epoch }) {
  if (epoch < node.disk.epoch) return;
  if (epoch > node.disk.epoch || type === "Alive") {
    node.disk.epoch = epoch;
    become(node, "follower");
  }
  if (type === "PickMe" && (node.disk.choices[epoch] ??= from) === from) node.send(from, { type: "Picked", epoch });
  if (type === "Picked" && role === "candidate" && node.isQuorum(supporters.add(from))) become(node, "leader");
}
