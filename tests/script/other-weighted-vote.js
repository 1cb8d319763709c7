// exercise: weighted-vote
// Unlike the reference: nobody asks. Each node repeats all ballots that it knows, and counts for itself.

const waiting = [];

function learn(node, value, ballots) {
  const known = (node.disk.ballots = { [node.me]: value, ...ballots, ...node.disk.ballots });
  const wins = (choice) => node.isQuorum(node.nodes.filter((voter) => known[voter] === choice));
  const decided = Object.values(known).find(wins);
  if (decided === undefined) return;
  node.show({ decided });
  for (const request of waiting.splice(0)) if (request.value === decided) node.reply(request.id, {});
}

export function start(node) {
  node.setTimer("gossip", 60, 90);
}

export function timer(node) {
  const { ballots } = node.disk;
  if (ballots) node.broadcast({ type: "Ballots", ballots });
  start(node);
}

export function request(node, id, { f, value }) {
  if (f !== "write") return;
  waiting.push({ id, value });
  learn(node, value, {});
  timer(node);
}

export function message(node, from, { ballots }) {
  learn(node, ballots[from], ballots);
}
