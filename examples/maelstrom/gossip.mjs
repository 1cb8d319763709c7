// Wrong: every node answers at once, and tells the others afterwards.

import { apply, node, reply, send, serve } from "./maelstrom.mjs";

/** @type {Map<number, number | undefined>} */
const values = new Map();

serve((src, body) => {
  const { key } = body;
  if (body.type === "gossip") return values.set(key, body.value);
  const [value, answer] = apply(values.get(key), body);
  reply(src, body, answer);
  if (value === values.get(key)) return;
  values.set(key, value);
  for (const other of node.nodes) if (other !== node.me) send(other, { type: "gossip", key, value });
});
