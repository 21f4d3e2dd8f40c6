#!/usr/bin/env node
/**
 * A linearizable key-value store whose leader serves reads from memory under a lease, for the `lin-kv` workload.
 *
 * The leader replicates the whole store, ordered by epoch and version. A node that acknowledges a `renew` grants a
 * lease: it votes for nobody during LEASE_MS. The rate of each monotonic clock must be within DRIFT_MAX of true time.
 */
import {
  appendWal,
  ballotAbove,
  broadcast,
  cluster,
  forwardingHandlers,
  isSameRequest,
  majorityValue,
  recoverWal,
  respond,
  rewriteWal,
  Store,
  send,
  serve,
} from './runtime.mjs';

const HEARTBEAT_MS = 200;
const ELECTION_JITTER_MS = 400;
const CAMPAIGN_TIMEOUT_MS = 600;
const LEASE_MS = 1500;
const DRIFT_MAX = 0.01;
/** The slowest leader must stop reading before the fastest follower votes again. */
const LEADER_LEASE_MS = LEASE_MS * (1 - 3 * DRIFT_MAX);

// Persistent state.
let epoch = 0;
let replica = { epoch: 0, version: 0, state: {} };

// Volatile state.
let role = 'follower';
let leader = null;
let grantedUntil = -Infinity;
let electionTimer = null;
const votes = new Map();

// Leader state. `latest` is `committed` plus the `uncommitted` writes, each a { version, request }.
let committed = null;
let latest = null;
let uncommitted = [];
const versions = new Map();
const grantTimes = new Map();

function now() {
  return performance.now();
}

function start() {
  for (const record of recoverWal()) {
    epoch = record.epoch;
    replica = record.replica ?? replica;
  }
  grantLease(); // The previous process may have granted one just before it crashed.
  scheduleElection(LEASE_MS);
  setInterval(renew, HEARTBEAT_MS);
}

function grantLease() {
  grantedUntil = now() + LEASE_MS;
}

function saveReplica(next) {
  replica = next;
  rewriteWal([{ epoch, replica }]);
}

// Elections

function scheduleElection(delayMs) {
  clearTimeout(electionTimer);
  electionTimer = setTimeout(campaign, delayMs + Math.random() * ELECTION_JITTER_MS);
}

function enterEpoch(number) {
  epoch = number;
  appendWal({ epoch });
  role = 'follower';
  leader = null;
  scheduleElection(CAMPAIGN_TIMEOUT_MS);
}

function campaign() {
  if (now() < grantedUntil) return scheduleElection(Math.min(grantedUntil - now(), LEASE_MS));
  enterEpoch(ballotAbove(epoch));
  role = 'candidate';
  votes.clear();
  broadcast(cluster.nodes, { type: 'acquire', epoch });
}

function onAcquire(src, body) {
  if (body.epoch < epoch) return send(src, { type: 'reject', epoch });
  if (now() < grantedUntil) return;
  if (body.epoch > epoch) enterEpoch(body.epoch);
  send(src, { type: 'acquire_ok', epoch, replica });
}

function onAcquireOk(src, body) {
  if (role !== 'candidate' || body.epoch !== epoch) return;
  if (votes.set(src, body.replica).size < cluster.majority) return;
  const { state } = [...votes.values()].reduce((a, b) => (isNewer(b, a) ? b : a));
  role = 'leader';
  committed = new Store(state);
  latest = new Store(state);
  uncommitted = [];
  versions.clear();
  grantTimes.clear();
  saveReplica({ epoch, version: 0, state });
  renew();
}

function isNewer(a, b) {
  return a.epoch === b.epoch ? a.version > b.version : a.epoch > b.epoch;
}

function onReject(_src, body) {
  if (body.epoch > epoch) enterEpoch(body.epoch);
}

// Replication and lease renewal

/** A node receives the replica until it acknowledges it, so a lease implies that the inherited state is committed. */
function renew() {
  if (role !== 'leader') return;
  for (const node of cluster.nodes) {
    const isCurrent = versions.get(node) === replica.version;
    send(node, { type: 'renew', epoch, sent_at: now(), replica: isCurrent ? null : replica });
  }
}

function onRenew(src, body) {
  if (body.epoch < epoch) return send(src, { type: 'reject', epoch });
  if (body.epoch > epoch) enterEpoch(body.epoch);
  if (body.replica && isNewer(body.replica, replica)) saveReplica(body.replica);
  leader = src;
  grantLease();
  scheduleElection(LEASE_MS);
  send(src, { type: 'renew_ok', epoch, sent_at: body.sent_at, version: replica.version });
}

function onRenewOk(src, body) {
  if (role !== 'leader' || body.epoch !== epoch) return;
  raise(grantTimes, src, body.sent_at);
  raise(versions, src, body.version);
  while (uncommitted[0]?.version <= majorityValue(versions)) {
    const { request } = uncommitted.shift();
    respond(request, committed.executeOnce(request));
  }
}

function raise(values, node, value) {
  values.set(node, Math.max(value, values.get(node) ?? value));
}

// Requests

function onForward(_src, { request }) {
  if (role !== 'leader') return;
  if (request.op.type === 'read') read(request);
  else write(request);
}

/** Without a lease, the read waits for its origin to retry. */
function read(request) {
  if (now() < majorityValue(grantTimes) + LEADER_LEASE_MS) respond(request, committed.execute(request.op));
}

function write(request) {
  if (uncommitted.some((entry) => isSameRequest(entry.request, request))) return;
  latest.executeOnce(request);
  saveReplica({ epoch, version: replica.version + 1, state: latest.serialize() });
  uncommitted.push({ version: replica.version, request });
  renew();
}

serve(start, {
  ...forwardingHandlers(() => leader),
  forward: onForward,
  acquire: onAcquire,
  acquire_ok: onAcquireOk,
  renew: onRenew,
  renew_ok: onRenewOk,
  reject: onReject,
});
