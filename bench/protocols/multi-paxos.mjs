#!/usr/bin/env node
/**
 * A linearizable key-value store on Multi-Paxos (L. Lamport, "Paxos Made Simple", 2001), for the `lin-kv` workload.
 * Every node is a proposer, an acceptor and a learner. Reads go through the log, and a null request is a no-op.
 */
import {
  appendWal,
  ballotAbove,
  broadcast,
  cluster,
  forwardingHandlers,
  isSameRequest,
  recoverWal,
  respond,
  rewriteWal,
  Store,
  send,
  serve,
} from './runtime.mjs';

const HEARTBEAT_MS = 200;
const ELECTION_TIMEOUT_MS = 1000;
const SNAPSHOT_INTERVAL = 100;

// Persistent state.
let promised = 0;
let snapshot = { slot: 0, state: {} };
/** The last accepted { slot, ballot, request } of each slot after the snapshot. */
const accepted = new Map();

// Learner state.
let store = new Store();
let applied = 0;
/** The applied requests after the snapshot. */
let chosen = [];

// Proposer state. The ballot of a candidate or leader is `promised`.
let role = 'follower';
let leader = null;
let electionTimer = null;
let nextSlot = 0;
const promises = new Map();
/** The { slot, request, acceptors } of each slot that is proposed but not applied. */
const proposals = new Map();

function start() {
  for (const record of recoverWal()) {
    promised = record.promised ?? promised;
    snapshot = record.snapshot ?? snapshot;
    for (const entry of record.entries ?? []) accepted.set(entry.slot, entry);
  }
  loadSnapshot();
  follow(null);
  setInterval(heartbeat, HEARTBEAT_MS);
}

function follow(node) {
  role = 'follower';
  leader = node;
  clearTimeout(electionTimer);
  electionTimer = setTimeout(campaign, ELECTION_TIMEOUT_MS * (1 + Math.random()));
}

function promise(ballot) {
  promised = ballot;
  appendWal({ promised });
}

function reject(node) {
  send(node, { type: 'reject', ballot: promised });
}

function onReject(_src, { ballot }) {
  if (ballot <= promised) return;
  promise(ballot);
  follow(null);
}

// Phase 1

function campaign() {
  follow(null);
  role = 'candidate';
  promises.clear();
  promise(ballotAbove(promised));
  broadcast(cluster.nodes, { type: 'prepare', ballot: promised, after: applied });
}

function onPrepare(src, { ballot, after }) {
  if (ballot < promised) return reject(src);
  if (ballot > promised) {
    follow(null);
    promise(ballot);
  }
  const entries = [...accepted.values()].filter(({ slot }) => slot > after);
  send(src, { type: 'promise', ballot, entries, snapshot: snapshotAfter(after) });
}

function onPromise(src, body) {
  if (role !== 'candidate' || body.ballot !== promised) return;
  if (body.snapshot) installSnapshot(body.snapshot);
  promises.set(src, body.entries);
  if (promises.size >= cluster.majority) lead();
}

function lead() {
  role = 'leader';
  leader = cluster.self;
  clearTimeout(electionTimer);
  const adopted = new Map();
  for (const entry of [...promises.values()].flat()) {
    if (!adopted.has(entry.slot) || entry.ballot > adopted.get(entry.slot).ballot) adopted.set(entry.slot, entry);
  }
  proposals.clear();
  nextSlot = applied + 1;
  const lastSlot = Math.max(...adopted.keys());
  while (nextSlot <= lastSlot) propose(adopted.get(nextSlot)?.request ?? null);
  heartbeat();
}

// Phase 2

function onForward(_src, { request }) {
  if (role !== 'leader') return;
  if ([...proposals.values()].some((proposal) => isSameRequest(proposal.request, request))) return;
  const proposal = propose(request);
  for (const node of cluster.nodes) sendAccept(node, [proposal]);
}

function propose(request) {
  const proposal = { slot: nextSlot++, request, acceptors: new Set() };
  proposals.set(proposal.slot, proposal);
  return proposal;
}

function heartbeat() {
  if (role !== 'leader') return;
  for (const node of cluster.nodes) {
    const unacknowledged = [...proposals.values()].filter(({ acceptors }) => !acceptors.has(node));
    sendAccept(node, unacknowledged);
  }
}

function sendAccept(node, batch) {
  const entries = batch.map(({ slot, request }) => ({ slot, ballot: promised, request }));
  send(node, { type: 'accept', ballot: promised, entries, decided: applied });
}

function onAccept(src, { ballot, entries, decided }) {
  if (ballot < promised) return reject(src);
  if (ballot > promised) promise(ballot);
  if (entries.length > 0) {
    for (const entry of entries) accepted.set(entry.slot, entry);
    appendWal({ entries });
    send(src, { type: 'accepted', ballot, slots: entries.map(({ slot }) => slot) });
  }
  if (src === cluster.self) return;
  follow(src);
  while (applied < decided && accepted.get(applied + 1)?.ballot === ballot) apply(accepted.get(applied + 1).request);
  if (applied < decided) send(src, { type: 'catch_up', after: applied });
}

function onAccepted(src, { ballot, slots }) {
  if (role !== 'leader' || ballot !== promised) return;
  for (const slot of slots) proposals.get(slot)?.acceptors.add(src);
  while (proposals.get(applied + 1)?.acceptors.size >= cluster.majority) {
    apply(proposals.get(applied + 1).request);
    proposals.delete(applied);
  }
}

// Learning and snapshots

function apply(request) {
  applied++;
  chosen.push(request);
  if (request !== null) {
    const result = store.executeOnce(request);
    if (role === 'leader') respond(request, result);
  }
  if (chosen.length >= SNAPSHOT_INTERVAL) saveSnapshot({ slot: applied, state: store.serialize() });
}

function onCatchUp(src, body) {
  const after = Math.max(body.after, snapshot.slot);
  const requests = chosen.slice(after - snapshot.slot);
  send(src, { type: 'learn', snapshot: snapshotAfter(body.after), after, requests });
}

function onLearn(_src, body) {
  // A leader's `decided` vouches for its own proposals, so it must not cover values from a higher ballot.
  if (role === 'leader') return;
  if (body.snapshot) installSnapshot(body.snapshot);
  if (body.after > applied) return;
  for (const request of body.requests.slice(applied - body.after)) apply(request);
}

function snapshotAfter(slot) {
  return snapshot.slot > slot ? snapshot : null;
}

function installSnapshot(received) {
  if (received.slot <= applied) return;
  saveSnapshot(received);
  loadSnapshot();
}

function saveSnapshot(next) {
  snapshot = next;
  chosen = [];
  for (const slot of accepted.keys()) if (slot <= snapshot.slot) accepted.delete(slot);
  rewriteWal([{ promised, snapshot, entries: [...accepted.values()] }]);
}

function loadSnapshot() {
  store = new Store(snapshot.state);
  applied = snapshot.slot;
}

serve(start, {
  ...forwardingHandlers(() => leader),
  forward: onForward,
  prepare: onPrepare,
  promise: onPromise,
  accept: onAccept,
  accepted: onAccepted,
  reject: onReject,
  catch_up: onCatchUp,
  learn: onLearn,
});
