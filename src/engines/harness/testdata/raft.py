#!/usr/bin/env python3
"""A small Raft with a key-value store, with the same seeded bugs as `raft.mjs`.

Log entries are tuples of term, request and client. The first entry is a sentinel.
"""
import json
import os
import random
import sys
import tempfile

from node import Node

HEARTBEAT_S = 0.05
ELECTION_MIN_S = 0.3


class Disk:
    """Keeps the term with the vote, and the log as a journal: each line replaces an entry and all that followed it."""

    def __init__(self, name):
        self.path = os.path.join(tempfile.gettempdir(), name)

    def load(self):
        term, voted_for, log = 0, None, [(0, None, None)]
        if os.path.exists(f"{self.path}.log"):
            with open(f"{self.path}.log", encoding="utf8") as lines:
                for index, *entry in map(json.loads, lines):
                    log[index:] = [tuple(entry)]
        if os.path.exists(f"{self.path}.vote"):
            with open(f"{self.path}.vote", encoding="utf8") as file:
                term, voted_for = json.load(file)
        return term, voted_for, log

    def save_vote(self, term, voted_for):
        with open(f"{self.path}.new", "w", encoding="utf8") as file:
            json.dump([term, voted_for], file)
        os.replace(f"{self.path}.new", f"{self.path}.vote")

    def save_entries(self, first, entries):
        with open(f"{self.path}.log", "a", encoding="utf8") as file:
            file.writelines(json.dumps([first + offset, *entry]) + "\n" for offset, entry in enumerate(entries))


class Raft:
    def __init__(self, node, bug):
        self.node, self.bug = node, bug
        self.others = [each for each in node.ids if each != node.id]
        self.quorum = len(node.ids) // 2 + 1 - (bug == "small-quorum")
        self.disk = Disk(f"{node.id}-{random.random()}" if bug == "forgotten-vote" else node.id)
        self.term, self.voted_for, self.log = self.disk.load()
        self.role, self.leader, self.votes = "follower", None, set()
        self.commit = self.applied = 0
        self.store, self.next, self.match = {}, {}, {}
        self.last_sent_to = self.others[-1]
        self.cancel_election = lambda: None
        self.wait_for_leader()

    def wait_for_leader(self):
        self.cancel_election()
        self.cancel_election = self.node.after(ELECTION_MIN_S * (1 + random.random()), self.campaign)

    def follow(self, term):
        if term > self.term:
            self.term, self.voted_for = term, None
            self.disk.save_vote(term, None)
        if self.role == "leader":
            self.wait_for_leader()
        self.role = "follower"

    def campaign(self):
        self.wait_for_leader()
        self.role, self.leader = "candidate", None
        self.term, self.voted_for, self.votes = self.term + 1, self.node.id, {self.node.id}
        self.disk.save_vote(self.term, self.voted_for)
        last = len(self.log) - 1
        for each in self.others:
            self.node.send(each, {"type": "request_vote", "term": self.term, "last": [self.log[last][0], last]})

    def on_request_vote(self, src, body):
        if body["term"] > self.term:
            self.follow(body["term"])
        is_current = body["last"] >= [self.log[-1][0], len(self.log) - 1] or self.bug == "any-log"
        granted = body["term"] == self.term and is_current and self.voted_for in (None, src)
        if granted:
            self.voted_for = src
            self.disk.save_vote(self.term, src)
            self.wait_for_leader()
        self.node.send(src, {"type": "vote", "term": self.term, "granted": granted})

    def on_vote(self, src, body):
        if body["term"] > self.term:
            self.follow(body["term"])
        if body["granted"] and body["term"] == self.term:
            self.votes.add(src)
        if self.role == "candidate" and len(self.votes) >= self.quorum:
            self.lead()

    def lead(self):
        self.role, self.leader = "leader", self.node.id
        self.cancel_election()
        self.next = {each: len(self.log) for each in self.others}
        self.match = {each: 0 for each in self.others}
        if self.bug != "older-term":
            self.append({"type": "nothing"}, None)
        self.beat(self.term)

    def beat(self, led):
        if self.role != "leader" or self.term != led:
            return
        behind = [each for each in self.others if self.next[each] < len(self.log)]
        self.last_sent_to = (behind or [self.last_sent_to])[-1]
        for each in self.others:
            self.replicate(each)
        self.node.after(HEARTBEAT_S, lambda: self.beat(led))

    def replicate(self, to):
        previous = self.next[to] - 1
        entries = {"previous": [self.log[previous][0], previous], "entries": self.log[previous + 1 :]}
        self.node.send(to, {"type": "append", "term": self.term, **entries, "commit": self.commit})

    def on_append(self, src, body):
        (previous_term, previous), entries = body["previous"], body["entries"]
        if body["term"] < self.term:
            self.node.send(src, {"type": "appended", "term": self.term, "success": False, "last": 0})
            return
        self.follow(body["term"])
        self.leader = src
        self.wait_for_leader()
        success = previous < len(self.log) and self.log[previous][0] == previous_term
        last = previous + len(entries) if success else min(previous, len(self.log)) - 1
        if success:
            known = 0
            while known < len(entries) and previous + 1 + known < len(self.log):
                if self.log[previous + 1 + known][0] != entries[known][0]:
                    break
                known += 1
            added = [tuple(each) for each in entries[known:]]
            if added:
                self.log[previous + 1 + known :] = added
                self.disk.save_entries(previous + 1 + known, added)
            self.commit = max(self.commit, min(body["commit"], last))
            self.apply()
        self.node.send(src, {"type": "appended", "term": self.term, "success": success, "last": last})

    def on_appended(self, src, body):
        if body["term"] > self.term:
            self.follow(body["term"])
        if self.role != "leader" or body["term"] != self.term:
            return
        if not body["success"]:
            self.next[src] = max(1, body["last"] + 1)
            self.replicate(src)
            return
        credited = self.last_sent_to if self.bug == "wrong-follower" else src
        self.match[credited] = max(self.match[credited], body["last"])
        self.next[credited] = self.match[credited] + 1
        self.advance()

    def append(self, request, client):
        self.log.append((self.term, request, client))
        self.disk.save_entries(len(self.log) - 1, self.log[-1:])
        self.advance()

    def advance(self):
        """Commits the entries that a quorum has stored."""
        held = sorted([len(self.log) - 1, *self.match.values()], reverse=True)[self.quorum - 1]
        if held > self.commit and (self.log[held][0] == self.term or self.bug == "older-term"):
            self.commit = held
        self.apply()

    def apply(self):
        while self.applied < self.commit:
            self.applied += 1
            _, request, client = self.log[self.applied]
            answer = self.execute(request, self.store)
            if self.role == "leader" and client and self.bug != "early-answer":
                self.reply(client, answer)

    def reply(self, client, answer):
        name, request_id = client
        self.node.send(name, {**answer, "in_reply_to": request_id})

    def serve(self, request, client):
        if self.bug == "local-reads" and request["type"] == "read":
            self.reply(client, self.execute(request, self.store))
        elif self.role == "leader":
            # The network can duplicate forwarded requests.
            if any(each[2] == client for each in self.log):
                return
            self.append(request, client)
            if self.bug == "early-answer":
                self.reply(client, self.execute(request, dict(self.store)))
        elif self.leader is None or self.leader == self.node.id:
            self.reply(client, {"type": "error", "code": 11, "text": "there is no leader"})
        else:
            self.node.send(self.leader, {"type": "forward", "request": request, "client": client})

    def on_forward(self, _, body):
        if self.role == "leader":
            self.serve(body["request"], body["client"])
        else:
            self.reply(body["client"], {"type": "error", "code": 11, "text": "not the leader"})

    @staticmethod
    def execute(request, store):
        kind, key = request["type"], request.get("key")
        if kind == "nothing":
            return None
        if kind != "write" and key not in store:
            return {"type": "error", "code": 20, "text": "no such key"}
        if kind == "read":
            return {"type": "read_ok", "value": store[key]}
        if kind == "cas" and store[key] != request["from"]:
            return {"type": "error", "code": 22, "text": f"expected {request['from']}, had {store[key]}"}
        store[key] = request["value"] if kind == "write" else request["to"]
        return {"type": f"{kind}_ok"}

    def receive(self, src, body):
        handler = getattr(self, f"on_{body['type']}", None)
        if handler:
            handler(src, body)
        else:
            self.serve(body, [src, body["msg_id"]])


Node().run(lambda node: Raft(node, sys.argv[1] if len(sys.argv) > 1 else None).receive)
