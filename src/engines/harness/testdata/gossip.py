#!/usr/bin/env python3
"""Gossip broadcast along a line of nodes. The seeded bug `no-retry` sends each message only once."""
import sys

from node import Node

RETRY_S = 0.2


class Gossip:
    def __init__(self, node, bug):
        self.node, self.bug, self.seen = node, bug, set()
        position = node.ids.index(node.id)
        neighbors = node.ids[max(0, position - 1) : position] + node.ids[position + 1 : position + 2]
        self.missing = {each: set() for each in neighbors}
        if bug != "no-retry":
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
            if to != src and self.bug == "no-retry":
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
            fields = {"messages": list(self.seen)} if kind == "read" else {}
            self.node.send(src, {"type": f"{kind}_ok", **fields, "in_reply_to": body["msg_id"]})


Node().run(lambda node: Gossip(node, sys.argv[1] if len(sys.argv) > 1 else None).receive)
