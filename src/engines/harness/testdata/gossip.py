#!/usr/bin/env python3
"""Messages that spread along a line of nodes; `no-retry` sends each only once."""
import sys

from node import Node

RETRY_S = 0.2


class Gossip:
    def __init__(self, node, mistake):
        self.node, self.mistake, self.seen = node, mistake, set()
        place = node.ids.index(node.id)
        neighbours = node.ids[max(0, place - 1) : place] + node.ids[place + 1 : place + 2]
        self.missing = {each: set() for each in neighbours}
        if mistake != "no-retry":
            self.retry()

    def retry(self):
        for to, messages in self.missing.items():
            if messages:
                self.node.send(to, {"type": "gossip", "messages": list(messages)})
        self.node.after(RETRY_S, self.retry)

    def learn(self, message, src):
        if message in self.seen:
            return
        self.seen.add(message)
        for to, messages in self.missing.items():
            if to != src and self.mistake == "no-retry":
                self.node.send(to, {"type": "gossip", "messages": [message]})
            elif to != src:
                messages.add(message)

    def receive(self, src, body):
        kind = body["type"]
        if kind == "gossip":
            for message in body["messages"]:
                self.learn(message, src)
            self.node.send(src, {"type": "gossip_ok", "messages": body["messages"]})
        elif kind == "gossip_ok":
            self.missing[src] -= set(body["messages"])
        else:
            if kind == "broadcast":
                self.learn(body["message"], src)
            shown = {"messages": list(self.seen)} if kind == "read" else {}
            self.node.send(src, {"type": f"{kind}_ok", **shown, "in_reply_to": body["msg_id"]})


Node().run(lambda node: Gossip(node, sys.argv[1] if len(sys.argv) > 1 else None).receive)
