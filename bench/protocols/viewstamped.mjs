#!/usr/bin/env node
/**
 * A linearizable key-value store on Viewstamped Replication (B. Liskov and J. Cowling, "Viewstamped Replication
 * Revisited", 2012), for the `lin-kv` workload.
 *
 * The log is only in memory, so the group stops for good unless a majority is always neither crashed nor recovering.
 * Unlike in the paper, the view number is on disk: it distinguishes a restart from the first start, and keeps a
 * recovered replica from returning to a view that it has left.
 */
import {
  appendWal,
  broadcast,
  cluster,
  forwardingHandlers,
  majorityValue,
  recoverWal,
  respond,
  Store,
  send,
  serve,
} from './runtime.mjs';

const HEARTBEAT_MS = 200;
const VIEW_TIMEOUT_MS = 1000;

let view = 0;
/** One of 'normal', 'view-change' and 'recovering'. */
let status = 'recovering';
let lastNormalView = 0;
/** The requests in order. The log's length is the paper's op-number. */
let log = [];
let committed = 0;
let viewTimer = null;
const store = new Store();
/** The last executed request of each client, as { seq, result }. */
const clientTable = new Map();

// The messages of the current view, by sender.
const acknowledged = new Map();
const startViewChanges = new Set();
const doViewChanges = new Map();

const nonce = Math.random();
const recoveryResponses = new Map();

function start() {
  const saved = recoverWal().at(-1);
  if (saved) view = saved.view;
  else {
    enterView(0);
    becomeNormal([], 0);
  }
  setInterval(heartbeat, HEARTBEAT_MS);
  heartbeat();
}

function primaryOf(number) {
  return cluster.nodes[number % cluster.nodes.length];
}

function isPrimary() {
  return status === 'normal' && primaryOf(view) === cluster.self;
}

function heartbeat() {
  if (status === 'recovering') broadcast(cluster.peers, { type: 'recovery', nonce });
  else if (isPrimary()) sendPrepare([]);
}

function resetViewTimer() {
  clearTimeout(viewTimer);
  if (!isPrimary()) viewTimer = setTimeout(() => startViewChange(view + 1), VIEW_TIMEOUT_MS * (1 + Math.random()));
}

function enterView(number) {
  view = number;
  appendWal({ view });
  status = 'view-change';
  acknowledged.clear();
  startViewChanges.clear();
  doViewChanges.clear();
  resetViewTimer();
}

function becomeNormal(requests, commit) {
  status = 'normal';
  lastNormalView = view;
  log = requests;
  resetViewTimer();
  executeUpTo(commit);
}

// Normal operation

function onForward(_src, { request }) {
  if (!isPrimary()) return;
  const last = clientTable.get(request.client);
  if (last?.seq === request.seq) return respond(request, last.result);
  if (last?.seq > request.seq) return;
  const uncommitted = log.slice(committed);
  if (uncommitted.some(({ client, seq }) => client === request.client && seq >= request.seq)) return;
  log.push(request);
  sendPrepare([request]);
  acknowledge();
}

/** A `prepare` without requests serves as the paper's `commit` message. */
function sendPrepare(requests) {
  broadcast(cluster.peers, { type: 'prepare', view, after: log.length - requests.length, requests, commit: committed });
}

function onPrepare(src, body) {
  if (body.view > view) enterView(body.view);
  resetViewTimer();
  if (status !== 'normal') requestState(src, committed);
  else if (body.after > log.length) requestState(src, log.length);
  else extendLog(body);
}

function extendLog({ after, requests, commit }) {
  log.push(...requests.slice(log.length - after));
  executeUpTo(commit);
  acknowledge();
}

function acknowledge() {
  send(primaryOf(view), { type: 'prepare_ok', view, op: log.length });
}

function onPrepareOk(src, body) {
  if (!isPrimary() || body.view !== view) return;
  acknowledged.set(src, Math.max(body.op, acknowledged.get(src) ?? 0));
  executeUpTo(majorityValue(acknowledged));
}

function executeUpTo(commit) {
  while (committed < Math.min(commit, log.length)) {
    const request = log[committed++];
    const result = store.execute(request.op);
    clientTable.set(request.client, { seq: request.seq, result });
    if (isPrimary()) respond(request, result);
  }
}

// State transfer

function requestState(primary, after) {
  send(primary, { type: 'get_state', view, after });
}

function onGetState(src, { view: requested, after }) {
  if (!isPrimary() || requested !== view) return;
  send(src, { type: 'new_state', view, after, requests: log.slice(after), commit: committed });
}

function onNewState(_src, body) {
  if (body.view !== view) return;
  if (status === 'normal') {
    if (body.after <= log.length) extendLog(body);
  } else if (body.after <= committed) {
    becomeNormal([...log.slice(0, body.after), ...body.requests], body.commit);
    acknowledge();
  }
}

// View change

function startViewChange(number) {
  enterView(number);
  broadcast(cluster.nodes, { type: 'start_view_change', view });
}

function onStartViewChange(src, body) {
  if (body.view > view) startViewChange(body.view);
  if (status !== 'view-change' || startViewChanges.add(src).size !== cluster.majority) return;
  send(primaryOf(view), { type: 'do_view_change', view, log, normal: lastNormalView, commit: committed });
}

function onDoViewChange(src, body) {
  if (body.view > view) startViewChange(body.view);
  if (status !== 'view-change' || doViewChanges.set(src, body).size < cluster.majority) return;
  const reports = [...doViewChanges.values()];
  const [newest] = reports.sort((a, b) => b.normal - a.normal || b.log.length - a.log.length);
  becomeNormal(newest.log, Math.max(...reports.map(({ commit }) => commit)));
  broadcast(cluster.peers, { type: 'start_view', view, log, commit: committed });
  acknowledge();
}

function onStartView(_src, body) {
  if (body.view > view) enterView(body.view);
  if (status === 'normal') return;
  becomeNormal(body.log, body.commit);
  acknowledge();
}

// Recovery

function onRecovery(src, body) {
  if (status !== 'normal') return;
  send(src, { type: 'recovery_response', view, nonce: body.nonce, log: isPrimary() ? log : null, commit: committed });
}

function onRecoveryResponse(src, body) {
  if (status !== 'recovering' || body.nonce !== nonce) return;
  if (recoveryResponses.set(src, body).size < cluster.majority) return;
  const latestView = Math.max(...[...recoveryResponses.values()].map((response) => response.view));
  const primary = recoveryResponses.get(primaryOf(latestView));
  if (primary?.view !== latestView) return;
  if (latestView >= view) {
    enterView(latestView);
    becomeNormal(primary.log, primary.commit);
  } else {
    // This replica left the group's view before it crashed, and its `do_view_change` may still be in flight.
    log = primary.log;
    lastNormalView = latestView;
    startViewChange(view + 1);
  }
}

/** Restricts a handler to a replica that has its state, and to messages that are not from an earlier view. */
function guarded(handler) {
  return (src, body) => {
    if (status !== 'recovering' && body.view >= view) handler(src, body);
  };
}

serve(start, {
  ...forwardingHandlers(() => primaryOf(view)),
  forward: onForward,
  prepare: guarded(onPrepare),
  prepare_ok: guarded(onPrepareOk),
  get_state: guarded(onGetState),
  new_state: guarded(onNewState),
  start_view_change: guarded(onStartViewChange),
  do_view_change: guarded(onDoViewChange),
  start_view: guarded(onStartView),
  recovery: onRecovery,
  recovery_response: onRecoveryResponse,
});
