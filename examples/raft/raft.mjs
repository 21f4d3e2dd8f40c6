#!/usr/bin/env node
// A key-value store on Raft, in memory and without snapshots. The node speaks Maelstrom's protocol, and has one bug.
import { createInterface } from 'node:readline';

const HEARTBEAT_MS = 50;
const ELECTION_TIMEOUT_MS = 300;

const forwarded = new Set();
let id;
let peers;
let role = 'follower';
let leader = null;
let term = 0;
let votedFor = null;
let votes = new Set();
let electionTimer;
const log = [{ term: 0 }];
let commitIndex = 0;
const data = new Map();

// The leader's view of each follower.
let nextIndex = {};
let matchIndex = {};

function send(dest, body) {
  process.stdout.write(`${JSON.stringify({ src: id, dest, body })}\n`);
}

function isMajority(count) {
  return 2 * count > peers.length + 1;
}

// Elections

function resetElectionTimer() {
  clearTimeout(electionTimer);
  electionTimer = setTimeout(becomeCandidate, ELECTION_TIMEOUT_MS * (1 + Math.random()));
}

function becomeFollower(newTerm) {
  if (role === 'leader') resetElectionTimer();
  role = 'follower';
  term = newTerm;
  votedFor = null;
  leader = null;
}

function becomeCandidate() {
  becomeFollower(term + 1);
  role = 'candidate';
  votedFor = id;
  votes = new Set();
  resetElectionTimer();
  const body = { type: 'request_vote', term, last_log_index: log.length - 1, last_log_term: log.at(-1).term };
  for (const peer of peers) send(peer, body);
  onVote(id, { term, vote_granted: true });
}

function onRequestVote(src, body) {
  const isUpToDate = body.last_log_index >= log.length - 1;
  const isGranted = body.term === term && isUpToDate && (votedFor ?? src) === src;
  if (isGranted) {
    votedFor = src;
    resetElectionTimer();
  }
  send(src, { type: 'request_vote_res', term, vote_granted: isGranted });
}

function onVote(src, body) {
  if (role !== 'candidate' || body.term !== term || !body.vote_granted) return;
  if (!isMajority(votes.add(src).size)) return;
  role = 'leader';
  leader = id;
  process.stderr.write(`became leader of term ${term}\n`);
  clearTimeout(electionTimer);
  nextIndex = Object.fromEntries(peers.map((peer) => [peer, log.length]));
  matchIndex = Object.fromEntries(peers.map((peer) => [peer, 0]));
  append(undefined); // An empty entry commits the entries of earlier terms.
}

// Replication

function append(request) {
  log.push({ term, request });
  replicate();
  advanceCommitIndex();
}

function replicate() {
  if (role === 'leader') for (const peer of peers) sendEntries(peer);
}

function sendEntries(peer) {
  const previous = nextIndex[peer] - 1;
  send(peer, {
    type: 'append_entries',
    term,
    prev_log_index: previous,
    prev_log_term: log[previous].term,
    entries: log.slice(previous + 1),
    leader_commit: commitIndex,
  });
}

function onAppendEntries(src, body) {
  const previous = body.prev_log_index;
  if (body.term === term) {
    role = 'follower';
    leader = src;
    resetElectionTimer();
  }
  if (body.term < term || log[previous]?.term !== body.prev_log_term) {
    send(src, { type: 'append_entries_res', term, success: false });
    return;
  }
  for (const [offset, entry] of body.entries.entries()) {
    const index = previous + 1 + offset;
    if (log[index]?.term !== entry.term) log.splice(index, log.length, entry);
  }
  const matched = previous + body.entries.length;
  commit(Math.min(body.leader_commit, matched));
  send(src, { type: 'append_entries_res', term, success: true, match_index: matched });
}

function onAppendResult(src, body) {
  if (role !== 'leader' || body.term !== term) return;
  if (body.success) matchIndex[src] = Math.max(matchIndex[src], body.match_index);
  // After a rejection, the next heartbeat resends everything that the follower has not confirmed.
  nextIndex[src] = matchIndex[src] + 1;
  advanceCommitIndex();
}

function advanceCommitIndex() {
  for (let index = log.length - 1; index > commitIndex && log[index].term === term; index--) {
    if (isMajority(1 + peers.filter((peer) => matchIndex[peer] >= index).length)) commit(index);
  }
}

function commit(index) {
  while (commitIndex < index) {
    const entry = log[++commitIndex];
    if (entry.request === undefined) continue;
    const result = execute(entry.request.body);
    if (role === 'leader' && entry.term === term) reply(entry.request, result);
  }
}

// Client requests

function execute({ type, key, value, from, to }) {
  if (type !== 'write' && !data.has(key)) return { type: 'error', code: 20, text: 'key does not exist' };
  if (type === 'read') return { type: 'read_ok', value: data.get(key) };
  if (type === 'cas' && data.get(key) !== from) return { type: 'error', code: 22, text: 'the value differs' };
  data.set(key, type === 'cas' ? to : value);
  return { type: `${type}_ok` };
}

function reply({ client, body }, result) {
  send(client, { ...result, in_reply_to: body.msg_id });
}

function onRequest(request) {
  if (leader === null) reply(request, { type: 'error', code: 11, text: 'no leader is known' });
  else if (leader !== id) send(leader, { type: 'forward', request });
  else append(request);
}

/** The network may duplicate a message. A node accepts each request once, and never passes it on. */
function onForward(_src, { request }) {
  const name = `${request.client} ${request.body.msg_id}`;
  if (leader === id && !forwarded.has(name)) append(request);
  forwarded.add(name);
}

function onInit(src, body) {
  id = body.node_id;
  peers = body.node_ids.filter((node) => node !== id);
  resetElectionTimer();
  setInterval(replicate, HEARTBEAT_MS);
  reply({ client: src, body }, { type: 'init_ok' });
}

const HANDLERS = {
  init: onInit,
  request_vote: onRequestVote,
  request_vote_res: onVote,
  append_entries: onAppendEntries,
  append_entries_res: onAppendResult,
  forward: onForward,
};

createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line);
  if (body.term > term) becomeFollower(body.term);
  if (body.type in HANDLERS) HANDLERS[body.type](src, body);
  else onRequest({ client: src, body });
});
