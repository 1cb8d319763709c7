/** @import { Node, Op } from "./node.js" */
// exercise: register
// A crash erases node.state and all variables. Only node.disk survives.

// Called at startup and after each restart.
/** @param {Node} node */
export function start(node) {
  // TODO: Store the values so that they survive a crash.
  // STUB: node.state.values = {};
  node.disk.values ??= {};
  node.show(node.disk.values);
  // END
}

/** @param {Node} node @param {string} id @param {Op} op */
export function request(node, id, op) {
  // TODO: Load the stored values.
  // STUB: const values = node.state.values;
  const values = node.disk.values;
  // END
  if (op.f === "read") {
    node.reply(id, { value: values[op.key] ?? null });
  } else if (op.f === "write") {
    values[op.key] = op.value;
    node.reply(id, {});
  } else {
    // TODO: Compare and set: if the key holds op.from, store op.to and reply {}. Otherwise reply { refused: true }.
    if (values[op.key] !== op.from)
      return node.reply(id, { refused: true });
    values[op.key] = op.to;
    node.reply(id, {});
    // END
  }
  node.show(values);
}
