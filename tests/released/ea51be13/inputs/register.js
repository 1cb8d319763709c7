// exercise: register
// A crash erases node.state and all variables. It keeps node.disk.

// Runs at the start, and after each crash.
export function start(node) {
  // Keep the values where they survive a crash.
  node.disk.values ??= {};
  node.show(node.disk.values);
}

export function request(node, id, op) {
  // Find the values there.
  const values = node.disk.values;
  if (op.f === "read") {
    node.reply(id, { value: values[op.key] ?? null });
  } else if (op.f === "write") {
    values[op.key] = op.value;
    node.reply(id, {});
  } else {
    // Compare and set: if the key holds op.from, store op.to. Otherwise
    // reply { refused: true }.
    if (values[op.key] !== op.from)
      return node.reply(id, { refused: true });
    values[op.key] = op.to;
    node.reply(id, {});
  }
  node.show(values);
}
