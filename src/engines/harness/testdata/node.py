"""Runs a Maelstrom node: one JSON message per line on stdin and stdout, plus timers."""
import json
import os
import select
import sys
import time


class Node:
    def __init__(self):
        self.id, self.ids, self.handlers, self.timers = None, [], {}, []

    def send(self, dest, body):
        sys.stdout.write(json.dumps({"src": self.id, "dest": dest, "body": body}) + "\n")
        sys.stdout.flush()

    def after(self, seconds, act):
        """Returns a function that cancels the timer."""
        timer = [time.monotonic() + seconds, act]
        self.timers.append(timer)
        return lambda: self.timers.remove(timer) if timer in self.timers else None

    def run(self, create):
        """Calls `create` with this node after `init`. `create` returns the message handler."""
        receive, rest = None, b""
        while True:
            wait = min((at for at, _ in self.timers), default=time.monotonic() + 1) - time.monotonic()
            if select.select([0], [], [], max(0, wait))[0]:
                chunk = os.read(0, 65536)
                if not chunk:
                    return
                *lines, rest = (rest + chunk).split(b"\n")
                for message in map(json.loads, lines):
                    src, body = message["src"], message["body"]
                    if body["type"] == "init":
                        self.id, self.ids = body["node_id"], body["node_ids"]
                        receive = create(self)
                        self.send(src, {"type": "init_ok", "in_reply_to": body["msg_id"]})
                    else:
                        receive(src, body)
            for timer in sorted(self.timers, key=lambda each: each[0]):
                if timer[0] <= time.monotonic() and timer in self.timers:
                    self.timers.remove(timer)
                    timer[1]()
