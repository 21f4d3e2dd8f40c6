#!/usr/bin/env node
/**
 * A linearizable key-value store on CASPaxos (D. Rystsov, 2018), for the `lin-kv` workload. Each key is an independent
 * register without a leader, and every request runs both phases.
 */
import {
  appendWal,
  ballotAbove,
  broadcast,
  cluster,
  evaluate,
  INDETERMINATE,
  recoverWal,
  rewriteWal,
  send,
  serve,
} from './runtime.mjs';

const ROUND_TIMEOUT_MS = 1000;
const BACKOFF_MS = 20;
const ATTEMPTS_MAX = 5;
const COMPACTION_INTERVAL = 256;

const UNAVAILABLE = { type: 'error', code: 11, text: 'no quorum; the request had no effect' };

/** The acceptor's persistent { key, promised, accepted, value } by key, where `accepted` is the value's ballot. */
const registers = new Map();
let walRecords = 0;

/** The proposer's running rounds, by ballot. */
const rounds = new Map();
let highestBallot = 0;

function start() {
  const records = recoverWal();
  for (const register of records) registers.set(register.key, register);
  walRecords = records.length;
}

// Acceptor

function registerOf(key) {
  return registers.get(key) ?? { key, promised: 0, accepted: 0, value: null };
}

function save(register) {
  registers.set(register.key, register);
  appendWal(register);
  if (++walRecords >= registers.size + COMPACTION_INTERVAL) compact();
}

function compact() {
  rewriteWal([...registers.values()]);
  walRecords = registers.size;
}

function onPrepare(src, { key, ballot }) {
  const register = registerOf(key);
  const { promised, accepted, value } = register;
  if (ballot < promised) return send(src, { type: 'reject', key, ballot, promised });
  if (ballot > promised) save({ ...register, promised: ballot });
  send(src, { type: 'promise', key, ballot, accepted, value });
}

function onAccept(src, { key, ballot, value }) {
  const { promised } = registerOf(key);
  if (ballot < promised) return send(src, { type: 'reject', key, ballot, promised });
  save({ key, promised: ballot, accepted: ballot, value });
  send(src, { type: 'accepted', key, ballot });
}

// Proposer

function onClientRequest(client, op) {
  startRound({ client, op, attempts: 0 });
}

function startRound(request) {
  const { key } = request.op;
  const ballot = ballotAbove(Math.max(highestBallot, registerOf(key).promised));
  highestBallot = ballot;
  // The local promise comes first, so that this node cannot reuse the ballot for the key after a restart.
  save({ ...registerOf(key), promised: ballot });
  const round = { request, key, ballot, awaits: 'promise', replies: [], changesValue: false, result: null };
  round.timer = setTimeout(abandon, ROUND_TIMEOUT_MS, round);
  rounds.set(ballot, round);
  broadcast(cluster.nodes, { type: 'prepare', key, ballot });
}

function roundOf({ key, ballot }) {
  const round = rounds.get(ballot);
  return round?.key === key ? round : undefined;
}

function onReply(src, body) {
  const round = roundOf(body);
  if (round?.awaits !== body.type) return;
  if (round.replies.some((reply) => reply.src === src)) return;
  round.replies.push({ src, ...body });
  if (round.replies.length < cluster.majority) return;
  if (body.type === 'promise') startAccept(round);
  else finish(round, round.result);
}

function startAccept(round) {
  const newest = round.replies.reduce((a, b) => (b.accepted > a.accepted ? b : a));
  const { value, result } = evaluate(newest.value, round.request.op);
  Object.assign(round, { awaits: 'accepted', replies: [], changesValue: value !== newest.value, result });
  broadcast(cluster.nodes, { type: 'accept', key: round.key, ballot: round.ballot, value });
}

function onReject(_src, body) {
  highestBallot = Math.max(highestBallot, body.promised);
  const round = roundOf(body);
  if (round) abandon(round);
}

function abandon(round) {
  const { request } = round;
  if (round.changesValue) return finish(round, INDETERMINATE);
  if (++request.attempts >= ATTEMPTS_MAX) return finish(round, UNAVAILABLE);
  close(round);
  setTimeout(startRound, Math.random() * BACKOFF_MS * 2 ** request.attempts, request);
}

function finish(round, result) {
  close(round);
  send(round.request.client, { ...result, in_reply_to: round.request.op.msg_id });
}

function close(round) {
  clearTimeout(round.timer);
  rounds.delete(round.ballot);
}

serve(start, {
  read: onClientRequest,
  write: onClientRequest,
  cas: onClientRequest,
  prepare: onPrepare,
  promise: onReply,
  accept: onAccept,
  accepted: onReply,
  reject: onReject,
});
