/** @import { Body, Node, Op } from "./node.js" */
// Every node runs this code. S1 stores the values and copies them to the other nodes.
// Try serving reads from the copies, then press Test.

/** @param {Node} node */
export function start(node) {
  node.show({
    role: node.me === node.nodes[0] ? "leader" : "follower",
    ...node.disk,
  });
}

/** @param {Node} node @param {string} id @param {Op} op */
export function request(node, id, op) {
  if (node.me !== node.nodes[0])
    return node.reply(id, { redirect: node.nodes[0] });
  const old = node.disk[op.key] ?? null;
  if (op.f === "read") return node.reply(id, { value: old });
  if (op.f === "cas" && op.from !== old)
    return node.reply(id, { refused: true });
  const value = op.f === "cas" ? op.to : op.value;
  store(node, op.key, value);
  node.broadcast({ type: "copy", key: op.key, value });
  node.reply(id, {});
}

/** @param {Node} node @param {string} from @param {Body} body */
export function message(node, from, body) {
  store(node, body.key, body.value);
}

/** @param {Node} node @param {string} key @param {string} value */
function store(node, key, value) {
  node.disk[key] = value;
  node.show({ [key]: value });
}
