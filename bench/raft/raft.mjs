#!/usr/bin/env node
/**
 * A linearizable key-value store on Raft, for Maelstrom's `lin-kv` workload.
 *
 * It follows D. Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014), including snapshots, client
 * sessions and read-index reads. Membership is fixed, sessions do not expire, and keys and values are JSON scalars.
 */
import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

const HEARTBEAT_MS = 100;
const ELECTION_TIMEOUT_MS = 1000;
const RETRY_MS = 250;
const MAX_RETRIES = 20;
const MAX_BATCH_ENTRIES = 4;
const SNAPSHOT_INTERVAL = 16;

const TIMEOUT = { type: 'error', code: 0, text: 'timed out; the outcome is unknown' };
const NOT_SUPPORTED = { type: 'error', code: 10, text: 'unknown message type' };
const KEY_NOT_FOUND = { type: 'error', code: 20, text: 'key does not exist' };
const PRECONDITION_FAILED = { type: 'error', code: 22, text: 'current value differs' };

let nodeId = null;
let peers = [];
let majority = 1;
let directory = '';
let walDescriptor = null;

// Persistent state. The log holds the entries after the snapshot, each as { index, term, request }.
let currentTerm = 0;
let votedFor = null;
let snapshot = { last_included_index: 0, last_included_term: 0, data: [], sessions: [] };
let log = [];

// The state machine. A session is the last applied request of a client, as { seq, result }.
let data = new Map();
let sessions = new Map();

// Volatile state.
let role = 'follower';
let leaderId = null;
let commitIndex = 0;
let lastApplied = 0;
let votes = [];
let electionTimer = null;
/** The requests that this node has received from clients and not yet answered, by client. */
const pending = new Map();

// Leader state. Each broadcast starts a new round, and followers echo its number to confirm the leadership.
let progress = new Map();
let termStartIndex = 0;
let round = 0;
let reads = [];
let heartbeatTimer = null;
/** The writes that wait for their entry to be applied, by log index. */
const proposals = new Map();

function send(dest, body) {
  process.stdout.write(`${JSON.stringify({ src: nodeId, dest, body })}\n`);
}

// Storage

function syncDirectory(path) {
  const descriptor = openSync(path, 'r');
  fsyncSync(descriptor);
  closeSync(descriptor);
}

function replaceFile(name, content) {
  const path = join(directory, name);
  const descriptor = openSync(`${path}.tmp`, 'w');
  writeFileSync(descriptor, content);
  fsyncSync(descriptor);
  closeSync(descriptor);
  renameSync(`${path}.tmp`, path);
  syncDirectory(directory);
}

function readFile(name) {
  const path = join(directory, name);
  return existsSync(path) ? readFileSync(path, 'utf8') : null;
}

function saveHardState(term, vote) {
  currentTerm = term;
  votedFor = vote;
  replaceFile('state.json', JSON.stringify({ current_term: term, voted_for: vote }));
}

function encodeEntries(entries) {
  return entries.map((entry) => `${JSON.stringify(entry)}\n`).join('');
}

/** Replaces the log from the first entry's index on. The caller must sync the write-ahead log. */
function writeEntries(entries) {
  log.length = entries[0].index - snapshot.last_included_index - 1;
  log.push(...entries);
  writeFileSync(walDescriptor, encodeEntries(entries));
}

function rewriteWal() {
  if (walDescriptor !== null) closeSync(walDescriptor);
  replaceFile('wal.jsonl', encodeEntries(log));
  openWal();
}

function openWal() {
  walDescriptor = openSync(join(directory, 'wal.jsonl'), 'a');
}

/** Reads the write-ahead log up to a torn tail. A record supersedes all earlier ones at or after its index. */
function readWal() {
  const entries = [];
  for (const line of (readFile('wal.jsonl') ?? '').split('\n').slice(0, -1)) {
    let entry;
    try {
      entry = JSON.parse(line);
    } catch {
      break;
    }
    const position = entry.index - (entries[0] ?? entry).index;
    entries.splice(position, entries.length, entry);
  }
  return entries;
}

/** The snapshot is written first, so that a crash between the two writes loses no entry. */
function saveSnapshot(next, retained) {
  replaceFile('snapshot.json', JSON.stringify(next));
  snapshot = next;
  log = retained;
  rewriteWal();
}

function recover() {
  directory = join(tmpdir(), `raft-${nodeId}`);
  mkdirSync(directory, { recursive: true });
  // The previous process may have been killed between a rename and its sync.
  for (const path of [tmpdir(), directory]) syncDirectory(path);
  const state = JSON.parse(readFile('state.json') ?? '{}');
  currentTerm = state.current_term ?? 0;
  votedFor = state.voted_for ?? null;
  snapshot = JSON.parse(readFile('snapshot.json') ?? 'null') ?? snapshot;
  restoreStateMachine();
  log = entriesAfter(snapshot, readWal());
  rewriteWal(); // Removes a torn tail, and syncs what the previous process did not.
}

// The log

function lastIndex() {
  return snapshot.last_included_index + log.length;
}

function lastTerm() {
  return log.at(-1)?.term ?? snapshot.last_included_term;
}

function entryAt(index) {
  return log[index - snapshot.last_included_index - 1];
}

function termAt(index) {
  return index === snapshot.last_included_index ? snapshot.last_included_term : entryAt(index)?.term;
}

/** The entries that follow a snapshot, or none if they belong to a different history. */
function entriesAfter({ last_included_index: index, last_included_term: term }, entries) {
  if (entries[0]?.index === index + 1) return entries;
  const position = entries.findIndex((entry) => entry.index === index && entry.term === term);
  return position === -1 ? [] : entries.slice(position + 1);
}

// The state machine

function restoreStateMachine() {
  data = new Map(snapshot.data);
  sessions = new Map(snapshot.sessions);
  commitIndex = snapshot.last_included_index;
  lastApplied = snapshot.last_included_index;
}

function execute({ type, key, value, from, to }) {
  if (type === 'write') {
    data.set(key, value);
    return { type: 'write_ok' };
  }
  if (!data.has(key)) return KEY_NOT_FOUND;
  if (type === 'read') return { type: 'read_ok', value: data.get(key) };
  if (data.get(key) !== from) return PRECONDITION_FAILED;
  data.set(key, to);
  return { type: 'cas_ok' };
}

function isDuplicate({ client, seq }) {
  return sessions.has(client) && seq <= sessions.get(client).seq;
}

/** Returns nothing for an earlier request than the client's last, which the client no longer waits for. */
function cachedResult({ client, seq }) {
  const session = sessions.get(client);
  return session.seq === seq ? session.result : undefined;
}

function applyRequest(request) {
  if (isDuplicate(request)) return cachedResult(request);
  const result = execute(request.op);
  sessions.set(request.client, { seq: request.seq, result });
  return result;
}

function commit(index) {
  if (index <= commitIndex) return;
  commitIndex = index;
  while (lastApplied < commitIndex) {
    const { request } = entryAt(++lastApplied);
    const result = request === null ? undefined : applyRequest(request);
    const proposal = proposals.get(lastApplied);
    proposals.delete(lastApplied);
    if (proposal && result) respond(proposal, result);
  }
  if (lastApplied - snapshot.last_included_index >= SNAPSHOT_INTERVAL) compact();
}

function compact() {
  const next = {
    last_included_index: lastApplied,
    last_included_term: termAt(lastApplied),
    data: [...data],
    sessions: [...sessions],
  };
  saveSnapshot(next, entriesAfter(next, log));
}

// Elections

function setRole(next) {
  role = next;
  const state = JSON.stringify({ role, term: currentTerm, commit_index: commitIndex });
  process.stderr.write(`became ${role} in term ${currentTerm}\n${state}\n`);
}

function resetElectionTimer() {
  clearTimeout(electionTimer);
  electionTimer = setTimeout(becomeCandidate, Math.floor(ELECTION_TIMEOUT_MS * (1 + Math.random())));
}

function becomeFollower(term) {
  if (term > currentTerm) saveHardState(term, null);
  if (role === 'leader') stopLeading();
  if (role !== 'follower') setRole('follower');
  leaderId = null;
}

/** The nodes that received the abandoned requests retry them with the next leader. */
function stopLeading() {
  clearInterval(heartbeatTimer);
  resetElectionTimer(); // A leader has no election timer.
  proposals.clear();
  reads = [];
}

function becomeCandidate() {
  saveHardState(currentTerm + 1, nodeId);
  setRole('candidate');
  leaderId = null;
  votes = [];
  resetElectionTimer();
  const body = {
    type: 'request_vote',
    term: currentTerm,
    candidate_id: nodeId,
    last_log_index: lastIndex(),
    last_log_term: lastTerm(),
  };
  for (const peer of peers) send(peer, body);
  countVote(nodeId);
}

function countVote(voter) {
  if (!votes.includes(voter)) votes.push(voter);
  if (votes.length >= majority) becomeLeader();
}

function becomeLeader() {
  setRole('leader');
  clearTimeout(electionTimer);
  heartbeatTimer = setInterval(broadcast, HEARTBEAT_MS);
  termStartIndex = lastIndex() + 1;
  round = 0;
  progress = new Map(peers.map((peer) => [peer, { nextIndex: termStartIndex, matchIndex: 0, round: 0 }]));
  replicate(null); // A no-op, which commits the entries of earlier terms.
  setLeader(nodeId);
}

function onRequestVote(src, { term, last_log_index: logIndex, last_log_term: logTerm }) {
  const upToDate = logTerm > lastTerm() || (logTerm === lastTerm() && logIndex >= lastIndex());
  const granted = term === currentTerm && upToDate && (votedFor === null || votedFor === src);
  if (granted) {
    if (votedFor === null) saveHardState(term, src);
    resetElectionTimer();
  }
  send(src, { type: 'request_vote_res', term: currentTerm, vote_granted: granted });
}

function onRequestVoteResponse(src, body) {
  if (role === 'candidate' && body.term === currentTerm && body.vote_granted) countVote(src);
}

// Replication: the leader

/** The followers write the entry in parallel with the leader's own sync. */
function replicate(request) {
  writeEntries([{ index: lastIndex() + 1, term: currentTerm, request }]);
  broadcast();
  fsyncSync(walDescriptor);
  advanceCommitIndex();
}

function broadcast() {
  round++;
  for (const peer of peers) sendEntries(peer);
}

/** Advances `nextIndex` without waiting for the response. After a loss, the follower rejects the next message. */
function sendEntries(peer) {
  const follower = progress.get(peer);
  if (follower.nextIndex <= snapshot.last_included_index) {
    follower.nextIndex = snapshot.last_included_index + 1;
    send(peer, { type: 'install_snapshot', term: currentTerm, leader_id: nodeId, round, ...snapshot });
    return;
  }
  const previous = follower.nextIndex - 1;
  const start = previous - snapshot.last_included_index;
  const entries = log.slice(start, start + MAX_BATCH_ENTRIES);
  follower.nextIndex += entries.length;
  send(peer, {
    type: 'append_entries',
    term: currentTerm,
    leader_id: nodeId,
    prev_log_index: previous,
    prev_log_term: termAt(previous),
    entries,
    leader_commit: commitIndex,
    round,
  });
}

/** The highest value of a progress field that a majority has reached, given the leader's own value. */
function majorityValue(field, own) {
  const values = [own];
  for (const follower of progress.values()) values.push(follower[field]);
  return values.sort((a, b) => b - a)[majority - 1];
}

function advanceCommitIndex() {
  const index = majorityValue('matchIndex', lastIndex());
  if (termAt(index) === currentTerm) commit(index);
}

function onReplicationResponse(src, body) {
  if (role !== 'leader' || body.term !== currentTerm) return;
  const follower = progress.get(src);
  follower.round = Math.max(follower.round, body.round);
  if (body.success) {
    if (body.match_index > follower.matchIndex) {
      follower.matchIndex = body.match_index;
      follower.nextIndex = Math.max(follower.nextIndex, body.match_index + 1);
      advanceCommitIndex();
    }
    if (follower.nextIndex <= lastIndex()) sendEntries(src);
  } else if (body.rejected_index > follower.matchIndex && body.conflict_index < follower.nextIndex) {
    follower.nextIndex = Math.max(body.conflict_index, follower.matchIndex + 1);
    sendEntries(src);
  }
  serveReads();
}

// Replication: the follower

/** Returns whether the sender leads the current term. If not, the response tells it the term and nothing else. */
function acceptLeader(src, body) {
  if (body.term < currentTerm) {
    send(src, { type: `${body.type}_res`, term: currentTerm, success: false, round: 0 });
    return false;
  }
  if (leaderId !== src) {
    becomeFollower(body.term);
    setLeader(src);
  }
  resetElectionTimer();
  return true;
}

/** The index at which the leader resumes after a mismatch at `index`. It skips all uncommitted entries of that term. */
function conflictIndex(index) {
  if (index > lastIndex()) return lastIndex() + 1;
  let first = index;
  while (first > commitIndex + 1 && termAt(first - 1) === termAt(index)) first--;
  return first;
}

function onAppendEntries(src, body) {
  if (!acceptLeader(src, body)) return;
  const { prev_log_index: previous, entries } = body;
  const response = { type: 'append_entries_res', term: currentTerm, round: body.round };
  // Compacted entries are committed, so they match the leader's.
  const compacted = snapshot.last_included_index;
  if (previous > lastIndex() || (previous >= compacted && termAt(previous) !== body.prev_log_term)) {
    send(src, { ...response, success: false, rejected_index: previous, conflict_index: conflictIndex(previous) });
    return;
  }
  const firstNew = entries.findIndex((entry) => entry.index > compacted && termAt(entry.index) !== entry.term);
  if (firstNew !== -1) {
    writeEntries(entries.slice(firstNew));
    fsyncSync(walDescriptor);
  }
  const matchIndex = previous + entries.length;
  send(src, { ...response, success: true, match_index: matchIndex });
  commit(Math.min(body.leader_commit, matchIndex));
}

function onInstallSnapshot(src, body) {
  if (!acceptLeader(src, body)) return;
  const { last_included_index: index, last_included_term: term } = body;
  if (index > commitIndex) {
    const received = { last_included_index: index, last_included_term: term, data: body.data, sessions: body.sessions };
    saveSnapshot(received, entriesAfter(received, log));
    restoreStateMachine();
  }
  send(src, { type: 'install_snapshot_res', term: currentTerm, round: body.round, success: true, match_index: index });
}

// Requests: the leader. A call is a request and the node that received it from the client, as { origin, request }.

function onForward(origin, { request }) {
  if (role !== 'leader') return;
  const call = { origin, request };
  if (request.op.type === 'read') startRead(call);
  else startWrite(call);
}

function isSameCall(a, b) {
  return a.origin === b.origin && a.request.client === b.request.client && a.request.seq === b.request.seq;
}

function startWrite(call) {
  if (isDuplicate(call.request)) {
    const result = cachedResult(call.request);
    if (result) respond(call, result);
    return;
  }
  for (const proposal of proposals.values()) if (isSameCall(proposal, call)) return;
  proposals.set(lastIndex() + 1, call);
  replicate(call.request);
}

/** Reads that arrive while a round is in flight share the next one. */
function startRead(call) {
  if (reads.some((read) => isSameCall(read.call, call))) return;
  const index = Math.max(commitIndex, termStartIndex);
  reads.push({ call, index, round: round + 1 });
  if (reads.length === 1) broadcast();
  serveReads();
}

function serveReads() {
  if (reads.length === 0) return;
  const confirmed = majorityValue('round', round);
  while (reads.length > 0 && reads[0].round <= confirmed && reads[0].index <= lastApplied) {
    const { call } = reads.shift();
    respond(call, execute(call.request.op));
  }
  if (reads.length > 0 && reads[0].round > round) broadcast();
}

function respond({ origin, request: { client, seq } }, result) {
  if (origin === nodeId) finish(client, seq, result);
  else send(origin, { type: 'forward_res', client, seq, result });
}

// Requests: the node that the client talks to

function onClientRequest(client, { msg_id: seq, ...op }) {
  const earlier = pending.get(client);
  if (earlier && seq <= earlier.request.seq) return;
  clearInterval(earlier?.timer);
  const request = { client, seq, op };
  let retries = 0;
  const timer = setInterval(() => {
    if (++retries > MAX_RETRIES) finish(client, seq, TIMEOUT);
    else submit(request);
  }, RETRY_MS);
  pending.set(client, { request, timer });
  submit(request);
}

function submit(request) {
  if (leaderId === nodeId) onForward(nodeId, { request });
  else if (leaderId !== null) send(leaderId, { type: 'forward', request });
}

function setLeader(id) {
  leaderId = id;
  for (const { request } of pending.values()) submit(request);
}

function finish(client, seq, result) {
  const waiting = pending.get(client);
  if (waiting?.request.seq !== seq) return;
  clearInterval(waiting.timer);
  pending.delete(client);
  send(client, { ...result, in_reply_to: seq });
}

// Messages

function onInit(src, body) {
  if (nodeId === null) {
    nodeId = body.node_id;
    peers = body.node_ids.filter((id) => id !== nodeId);
    majority = Math.floor(body.node_ids.length / 2) + 1;
    recover();
    setRole('follower');
    resetElectionTimer();
  }
  send(src, { type: 'init_ok', in_reply_to: body.msg_id });
}

const HANDLERS = new Map([
  ['init', onInit],
  ['read', onClientRequest],
  ['write', onClientRequest],
  ['cas', onClientRequest],
  ['forward', onForward],
  ['forward_res', (_src, body) => finish(body.client, body.seq, body.result)],
  ['request_vote', onRequestVote],
  ['request_vote_res', onRequestVoteResponse],
  ['append_entries', onAppendEntries],
  ['append_entries_res', onReplicationResponse],
  ['install_snapshot', onInstallSnapshot],
  ['install_snapshot_res', onReplicationResponse],
]);

function onLine(line) {
  const { src, body } = JSON.parse(line);
  if (nodeId === null && body.type !== 'init') return;
  if (body.term > currentTerm) becomeFollower(body.term);
  const handler = HANDLERS.get(body.type);
  if (handler) handler(src, body);
  else if (body.msg_id !== undefined) send(src, { ...NOT_SUPPORTED, in_reply_to: body.msg_id });
}

createInterface({ input: process.stdin })
  .on('line', onLine)
  .on('close', () => process.exit(0));
