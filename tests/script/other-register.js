// exercise: register
// Unlike the reference: the disk is a journal of changes, from which a Map in the module is rebuilt.

const values = new Map();

export function start(node) {
  for (const [key, value] of (node.disk.journal ??= [])) values.set(key, value);
}

export function request(node, id, { f, key, value, from, to }) {
  if (f === "read") return node.reply(id, { value: values.get(key) ?? null });
  if (f === "cas" && values.get(key) !== from) return node.reply(id, { refused: true });
  values.set(key, value ?? to);
  node.disk.journal.push([key, value ?? to]);
  node.reply(id, {});
}
