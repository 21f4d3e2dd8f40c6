#!/usr/bin/env python3
"""The store of node.mjs in Python. It reads the same file."""
import json
import os
import sys
import tempfile

for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "init":
        path = os.path.join(tempfile.gettempdir(), body["node_id"] + ".json")
        elements = json.load(open(path)) if os.path.exists(path) else []
    elif body["type"] == "read":
        reply["value"] = elements
    else:
        elements.append(body["element"])
        # A signal during a write in place would leave an empty file.
        with open(path + ".new", "w") as file:
            json.dump(elements, file)
        os.replace(path + ".new", path)
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
