"""Wrong: the first node orders all changes, but every node answers reads from its own copy, which may lag."""

from maelstrom import Node, apply

values: dict[str, int] = {}
node = Node()
primary, *backups = node.nodes

for sender, body in node.messages():
    if body["type"] == "copy":
        values = body["values"]
    elif body["type"] == "read":
        node.reply(sender, body, apply(values, body))
    elif node.me != primary:
        node.send(primary, body, src=sender)
    else:
        node.reply(sender, body, apply(values, body))
        for backup in backups:
            node.send(backup, {"type": "copy", "values": values})
