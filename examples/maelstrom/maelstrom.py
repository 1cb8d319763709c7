"""Maelstrom's protocol, and the operations of its workload lin-kv."""

import json
import sys
from collections.abc import Iterator
from typing import Any

Body = dict[str, Any]


class Node:
    """Answers `init` when it is made."""

    def __init__(self) -> None:
        client, init = next(self.messages())
        self.me: str = init["node_id"]
        self.nodes: list[str] = init["node_ids"]
        self.reply(client, init, {"type": "init_ok"})

    def messages(self) -> Iterator[tuple[str, Body]]:
        """Each message with its sender."""
        for line in sys.stdin:
            message = json.loads(line)
            yield message["src"], message["body"]

    def send(self, dest: str, body: Body, src: str | None = None) -> None:
        print(json.dumps({"src": src or self.me, "dest": dest, "body": body}), flush=True)

    def reply(self, client: str, request: Body, body: Body) -> None:
        self.send(client, {**body, "in_reply_to": request["msg_id"]})


def apply(values: dict[str, int], request: Body) -> Body:
    """Carries out a read, a write or a cas, and returns the answer."""
    key = str(request["key"])
    if request["type"] == "write":
        values[key] = request["value"]
        return {"type": "write_ok"}
    if key not in values:
        return {"type": "error", "code": 20, "text": "no such key"}
    if request["type"] == "read":
        return {"type": "read_ok", "value": values[key]}
    if values[key] != request["from"]:
        return {"type": "error", "code": 22, "text": "another value"}
    values[key] = request["to"]
    return {"type": "cas_ok"}
