// exercise: register
// A crash erases node.state and all variables. It keeps node.disk.

// Runs at the start, and after each crash.
export function start(node) {
  // TODO: Keep the values where they survive a crash.
  node.state.values = {};
}

export function request(node, id, op) {
  // TODO: Find the values there.
  const values = node.state.values;
  if (op.f === "read") {
    node.reply(id, { value: values[op.key] ?? null });
  } else if (op.f === "write") {
    values[op.key] = op.value;
    node.reply(id, {});
  } else {
    // TODO: Compare and set: if the key holds op.from, store op.to.
    // Otherwise reply { refused: true }.
  }
  node.show(values);
}
