"""A node of Maelstrom's lin-kv with a store of its own. With `garble`, it stores another value than was written."""

import json
import os
import sys

assert os.path.isdir(os.environ["QUORATE_DATA"])
values = {}
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    kind, key = body["type"], body.get("key")
    answer = {"type": f"{kind}_ok"}
    if kind == "init":
        assert message["dest"] == body["node_id"] and body["node_id"] in body["node_ids"]
    elif kind == "write":
        values[key] = 1000 if "garble" in sys.argv else body["value"]
    elif key not in values:
        answer = {"type": "error", "code": 20}
    elif kind == "read":
        answer["value"] = values[key]
    elif values[key] == body["from"]:
        values[key] = body["to"]
    else:
        answer = {"type": "error", "code": 22}
    answer["in_reply_to"] = body["msg_id"]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": answer}), flush=True)
