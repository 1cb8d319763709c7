"""Right: the first node serves all requests from its disk. Nothing succeeds while it is out of reach."""

import json
import os
from pathlib import Path

from maelstrom import Node, apply

disk = Path(os.environ["QUORATE_DATA"]) / "state.json"
values, latest = json.loads(disk.read_text() if disk.exists() else "[{}, {}]")
node = Node()
primary = node.nodes[0]

for client, request in node.messages():
    if node.me != primary:
        node.send(primary, request, src=client)
    # The network may deliver a request twice.
    elif request["msg_id"] > latest.get(client, 0):
        latest[client] = request["msg_id"]
        answer = apply(values, request)
        # A crash must leave the old file or the new one.
        draft = disk.with_suffix(".new")
        draft.write_text(json.dumps([values, latest]))
        draft.replace(disk)
        node.reply(client, request, answer)
