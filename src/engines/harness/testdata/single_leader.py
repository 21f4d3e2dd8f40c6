#!/usr/bin/env python3
"""A key-value store whose first node is the primary, as a Maelstrom node.

The other nodes forward to it, so the store is unavailable while it is down but stays linearizable. With the seeded bug
`local-reads`, each node serves reads from an asynchronous replica.
"""
import json
import sys

BUG = sys.argv[1] if len(sys.argv) > 1 else None


class Node:
    def __init__(self):
        self.id, self.ids, self.store, self.callers, self.last = None, [], {}, {}, 0

    def send(self, dest, body):
        print(json.dumps({"src": self.id, "dest": dest, "body": body}), flush=True)

    def receive(self, src, body):
        kind = body["type"]
        if kind == "init":
            self.id, self.ids = body["node_id"], body["node_ids"]
            self.send(src, {"type": "init_ok", "in_reply_to": body["msg_id"]})
        elif kind == "copy":
            self.store = dict(map(tuple, body["store"]))
        elif "in_reply_to" in body:
            caller, request_id = self.callers.pop(body["in_reply_to"])
            self.send(caller, {**body, "in_reply_to": request_id})
        elif self.id == self.ids[0] or (BUG == "local-reads" and kind == "read"):
            self.send(src, {**self.execute(body), "in_reply_to": body["msg_id"]})
        else:
            self.last += 1
            self.callers[self.last] = (src, body["msg_id"])
            self.send(self.ids[0], {**body, "msg_id": self.last})

    def execute(self, body):
        kind, key = body["type"], body["key"]
        if kind != "write" and key not in self.store:
            return {"type": "error", "code": 20, "text": "no such key"}
        if kind == "read":
            return {"type": "read_ok", "value": self.store[key]}
        if kind == "cas" and self.store[key] != body["from"]:
            return {"type": "error", "code": 22, "text": "another value"}
        self.store[key] = body["value"] if kind == "write" else body["to"]
        if BUG == "local-reads":
            for each in self.ids[1:]:
                self.send(each, {"type": "copy", "store": list(self.store.items())})
        return {"type": f"{kind}_ok"}


node = Node()
for line in sys.stdin:
    message = json.loads(line)
    node.receive(message["src"], message["body"])
