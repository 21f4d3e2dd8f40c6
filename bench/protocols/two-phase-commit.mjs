#!/usr/bin/env node
/**
 * Strictly serializable transactions by two-phase commit with presumed abort, for the `txn-list-append` workload.
 *
 * Each integer key lives on one node, and the node that receives a transaction coordinates it. A participant holds
 * shared and exclusive locks from its vote to the decision. It votes no instead of waiting, which prevents deadlocks.
 */
import { appendWal, broadcast, cluster, recoverWal, send, serve } from './runtime.mjs';

const RETRY_MS = 250;
const VOTE_TIMEOUT_MS = 800;

const ABORTED = { type: 'error', code: 30, text: 'the transaction was aborted' };

// Participant state.
const lists = new Map();
/** The { coordinator, ops } of each transaction that is in doubt, by id. */
const prepared = new Map();
/** The operations whose keys each transaction has locked, by id. */
const locks = new Map();
const finished = new Set();

// Coordinator state. The incarnation keeps transaction ids unique across restarts.
let incarnation = 0;
let sequence = 0;
const voting = new Map();
/** The participants that have not acknowledged each committed transaction, by id. */
const committing = new Map();

/** The effect of each type of log record, both when it is written and in recovery. */
const EFFECTS = {
  started: () => incarnation++,
  prepared: ({ id, coordinator, ops }) => prepared.set(id, { coordinator, ops }),
  committed: ({ id }) => {
    for (const [f, key, value] of prepared.get(id).ops) {
      if (f === 'append') lists.set(key, [...(lists.get(key) ?? []), value]);
    }
    release(id);
  },
  aborted: ({ id }) => release(id),
  decided: ({ id, participants }) => committing.set(id, new Set(participants)),
  ended: ({ id }) => committing.delete(id),
};

function log(record, options) {
  appendWal(record, options);
  EFFECTS[record.type](record);
}

function start() {
  for (const record of recoverWal()) EFFECTS[record.type](record);
  for (const [id, { ops }] of prepared) locks.set(id, ops);
  log({ type: 'started' });
  setInterval(retry, RETRY_MS);
}

function retry() {
  for (const [id, { coordinator }] of prepared) send(coordinator, { type: 'inquire', id });
  for (const [id, participants] of committing) broadcast(participants, { type: 'commit', id });
}

// Coordinator

function ownerOf([, key]) {
  return cluster.nodes[key % cluster.nodes.length];
}

function onTransaction(client, { msg_id: msgId, txn: ops }) {
  const id = `${cluster.self}-${incarnation}-${++sequence}`;
  const participants = [...new Set(ops.map(ownerOf))];
  const timer = setTimeout(abort, VOTE_TIMEOUT_MS, id);
  voting.set(id, { client, msgId, ops, participants, votes: new Map(), timer });
  for (const node of participants) send(node, { type: 'prepare', id, ops: ops.filter((op) => ownerOf(op) === node) });
}

function onVote(src, { id, yes, results }) {
  if (!voting.has(id)) return;
  if (!yes) return abort(id);
  const { ops, participants, votes } = voting.get(id);
  if (votes.set(src, results).size < participants.length) return;
  log({ type: 'decided', id, participants });
  announce(id, 'commit', { type: 'txn_ok', txn: ops.map((op) => votes.get(ownerOf(op)).shift()) });
}

function abort(id) {
  announce(id, 'abort', ABORTED);
}

function announce(id, decision, result) {
  const { client, msgId, participants, timer } = voting.get(id);
  clearTimeout(timer);
  voting.delete(id);
  broadcast(participants, { type: decision, id });
  send(client, { ...result, in_reply_to: msgId });
}

function onInquire(src, { id }) {
  if (voting.has(id)) return;
  send(src, { type: committing.has(id) ? 'commit' : 'abort', id });
}

function onCommitOk(src, { id }) {
  const waiting = committing.get(id);
  waiting?.delete(src);
  if (waiting?.size === 0) log({ type: 'ended', id }, { durable: false });
}

// Participant

function onPrepare(coordinator, { id, ops }) {
  if (prepared.has(id) || finished.has(id)) return;
  const held = [...locks.values()].flat();
  if (ops.some((op) => held.some((other) => conflicts(op, other)))) {
    return send(coordinator, { type: 'vote', id, yes: false });
  }
  locks.set(id, ops);
  log({ type: 'prepared', id, coordinator, ops });
  send(coordinator, { type: 'vote', id, yes: true, results: executeTentatively(ops) });
}

function conflicts([f, key], [otherF, otherKey]) {
  return key === otherKey && (f === 'append' || otherF === 'append');
}

function executeTentatively(ops) {
  const written = new Map();
  return ops.map(([f, key, value]) => {
    const list = written.get(key) ?? lists.get(key) ?? [];
    if (f === 'r') return [f, key, list];
    written.set(key, [...list, value]);
    return [f, key, value];
  });
}

function onCommit(coordinator, { id }) {
  if (prepared.has(id)) log({ type: 'committed', id });
  send(coordinator, { type: 'commit_ok', id });
}

function onAbort(_coordinator, { id }) {
  if (prepared.has(id)) log({ type: 'aborted', id }, { durable: false });
}

function release(id) {
  prepared.delete(id);
  locks.delete(id);
  finished.add(id);
}

serve(start, {
  txn: onTransaction,
  prepare: onPrepare,
  vote: onVote,
  commit: onCommit,
  commit_ok: onCommitOk,
  abort: onAbort,
  inquire: onInquire,
});
