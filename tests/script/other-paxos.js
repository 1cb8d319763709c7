// exercise: weighted-vote
// Unlike the reference: single-decree Paxos, which retries with a higher ballot and rejects the writes that lose.

const waiting = [];
let ballot, best, promises, accepts, decided;

const tellAll = (node, body) => node.nodes.forEach((peer) => node.send(peer, body));

function answer(node) {
  for (const { id, value } of waiting.splice(0)) node.reply(id, { refused: value !== decided });
}

export function request(node, id, { value }) {
  waiting.push({ id, value });
  if (decided) answer(node);
  else if (!ballot) timer(node);
}

export function timer(node) {
  if (decided) return;
  node.disk.round = (node.disk.round ?? 0) + 1;
  ballot = node.disk.round * 10 + node.nodes.indexOf(node.me);
  best = { ballot: 0, value: waiting[0].value };
  promises = new Set();
  accepts = null;
  tellAll(node, { type: "prepare", ballot });
  node.setTimer("retry", 100, 150);
}

export function message(node, from, body) {
  const { disk } = node;
  const isAllowed = body.ballot >= (disk.promised ?? 0);
  if (body.type === "prepare" && isAllowed) {
    disk.promised = body.ballot;
    node.send(from, { type: "promise", ballot: body.ballot, accepted: disk.accepted });
  } else if (body.type === "promise" && body.ballot === ballot && !accepts) {
    if (body.accepted?.ballot > best.ballot) best = body.accepted;
    if (!node.isQuorum(promises.add(from))) return;
    accepts = new Set();
    tellAll(node, { type: "accept", ballot, value: best.value });
  } else if (body.type === "accept" && isAllowed) {
    Object.assign(disk, { promised: body.ballot, accepted: body });
    node.send(from, { type: "accepted", ballot: body.ballot });
  } else if (body.type === "accepted" && body.ballot === ballot && node.isQuorum(accepts.add(from))) {
    tellAll(node, { type: "chosen", value: best.value });
  } else if (body.type === "chosen") {
    decided = body.value;
    node.show({ decided });
    answer(node);
  }
}
