/** The source of a compact Raft node that speaks Maelstrom's protocol, and the bugs that can be seeded in it. */
import { invariant } from '../../../kernel/invariant.ts';

/** Each bug replaces one piece of the correct source, and needs a specific sequence of faults to reach a client. */
const BUGS = {
  /** A vote is not persisted, so a restarted node votes again in the same term. */
  'vote-not-saved': ['      votedFor = src;\n      save();\n', '      votedFor = src;\n'],
  /** A candidate counts a vote from an earlier term. */
  'stale-vote': ["role !== 'candidate' || body.term !== term || ", "role !== 'candidate' || "],
  /** A leader commits an entry of an earlier term by counting its replicas (figure 8 of the paper). */
  'old-term-commit': ['isMajority(replicas) && log[index].term === term', 'isMajority(replicas)'],
  /** A delayed append truncates the matching entries that follow it. */
  'stale-append-truncates': ['      if (log[index]?.term === entry.term) continue;\n', ''],
  /** Entries that replace others are not persisted unless the log grows. */
  'overwrite-not-saved': ['log.at(-1) !== before.at(-1)', 'log.length > before.length'],
  /** A new leader serves reads before it has committed an entry of its own term. */
  'read-before-commit': ['  if (log[commitIndex].term !== term) return;\n', ''],
  /** An acknowledgment that was sent before a read arrived confirms the leadership for that read. */
  'stale-read-confirmation': ['round: ++round', 'round: round++'],
} as const satisfies Readonly<Record<string, readonly [correct: string, buggy: string]>>;

export type RaftBug = keyof typeof BUGS;
export const RAFT_BUGS = Object.keys(BUGS) as [RaftBug, ...RaftBug[]];

export function raftNodeText(bug?: RaftBug): string {
  if (bug === undefined) return CORRECT_NODE;
  const [correct, buggy] = BUGS[bug];
  invariant(CORRECT_NODE.split(correct).length === 2, `${bug} changes exactly one place`);
  return CORRECT_NODE.replace(correct, buggy);
}

const CORRECT_NODE = `#!/usr/bin/env node
import { closeSync, existsSync, fsyncSync, openSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

const HEARTBEAT_MS = 100;
const ELECTION_MS = 1000;
const BATCH_MAX = 2;

let id, peers, file, electionTimer;
let term = 0, votedFor = null, log = [{ term: 0 }];
let role = 'follower', commitIndex = 0, applied = 0, round = 0;
let votes, nextIndex, matchIndex, reads = [];
const store = new Map();
const waiting = new Map();

const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }));
const reply = (request, body) => send(request.src, { ...body, in_reply_to: request.body.msg_id });
const error = (code, text) => ({ type: 'error', code, text });
const isMajority = (count) => 2 * count > peers.length + 1;
const lastIndex = () => log.length - 1;
const lastTerm = () => log[lastIndex()].term;

function sync(path) {
  const descriptor = openSync(path, 'r');
  fsyncSync(descriptor);
  closeSync(descriptor);
}

function save() {
  writeFileSync(file + '.new', JSON.stringify({ term, votedFor, log }));
  sync(file + '.new');
  renameSync(file + '.new', file);
  sync(tmpdir());
}

function resetElectionTimer() {
  clearTimeout(electionTimer);
  electionTimer = setTimeout(campaign, ELECTION_MS * (1 + Math.random()));
}

function campaign() {
  resetElectionTimer();
  if (role === 'leader') return;
  role = 'candidate';
  term += 1;
  votedFor = id;
  votes = new Set([id]);
  save();
  for (const peer of peers) send(peer, { type: 'request_vote', term, last_index: lastIndex(), last_term: lastTerm() });
}

function becomeLeader() {
  role = 'leader';
  nextIndex = Object.fromEntries(peers.map((peer) => [peer, log.length]));
  matchIndex = Object.fromEntries(peers.map((peer) => [peer, 0]));
  propose(null);
}

function stepDown(newTerm) {
  role = 'follower';
  term = newTerm;
  votedFor = null;
  save();
  for (const { request } of reads.splice(0)) reply(request, error(11, 'not the leader'));
}

function propose(op) {
  log.push({ term, op });
  save();
  peers.forEach(replicate);
}

function replicate(peer) {
  const prev = nextIndex[peer] - 1;
  const entries = log.slice(prev + 1, prev + 1 + BATCH_MAX);
  send(peer, { type: 'append', term, prev_index: prev, prev_term: log[prev].term, entries, commit: commitIndex, round });
}

function execute({ type, key, value, from, to }) {
  if (type !== 'write' && !store.has(key)) return error(20, 'no such key');
  if (type === 'read') return { type: 'read_ok', value: store.get(key) };
  if (type === 'cas' && store.get(key) !== from) return error(22, 'the value differs');
  store.set(key, type === 'cas' ? to : value);
  return { type: type + '_ok' };
}

function commit(index) {
  commitIndex = Math.max(commitIndex, index);
  while (applied < commitIndex) {
    const entry = log[++applied];
    const result = entry.op && execute(entry.op);
    const waiter = waiting.get(applied);
    waiting.delete(applied);
    if (waiter) reply(waiter.request, waiter.term === entry.term ? result : error(11, 'overwritten'));
  }
}

function advanceCommit() {
  for (let index = lastIndex(); index > commitIndex; index--) {
    const replicas = 1 + peers.filter((peer) => matchIndex[peer] >= index).length;
    if (isMajority(replicas) && log[index].term === term) commit(index);
  }
}

function serveReads() {
  if (log[commitIndex].term !== term) return;
  while (reads.length > 0 && isMajority(reads[0].confirmedBy.size)) {
    const { request } = reads.shift();
    reply(request, execute(request.body));
  }
}

function onClientRequest(request) {
  if (role !== 'leader') return reply(request, error(11, 'not the leader'));
  if (request.body.type === 'read') {
    reads.push({ request, round: ++round, confirmedBy: new Set([id]) });
    return peers.forEach(replicate);
  }
  waiting.set(log.length, { request, term });
  propose(request.body);
}

const handlers = {
  read: onClientRequest,
  write: onClientRequest,
  cas: onClientRequest,

  init(request) {
    id = request.body.node_id;
    peers = request.body.node_ids.filter((node) => node !== id);
    file = join(tmpdir(), 'raft-' + id + '.json');
    if (existsSync(file)) ({ term, votedFor, log } = JSON.parse(readFileSync(file, 'utf8')));
    resetElectionTimer();
    setInterval(() => role === 'leader' && peers.forEach(replicate), HEARTBEAT_MS);
    reply(request, { type: 'init_ok' });
  },

  request_vote({ src, body }) {
    const isUpToDate = body.last_term > lastTerm() || (body.last_term === lastTerm() && body.last_index >= lastIndex());
    const granted = body.term === term && isUpToDate && (votedFor === null || votedFor === src);
    if (granted) {
      votedFor = src;
      save();
      resetElectionTimer();
    }
    send(src, { type: 'vote', term, granted });
  },

  vote({ src, body }) {
    if (role !== 'candidate' || body.term !== term || !body.granted) return;
    votes.add(src);
    if (isMajority(votes.size)) becomeLeader();
  },

  append({ src, body }) {
    const respond = (success, match) => send(src, { type: 'append_result', term, success, match, round: body.round });
    if (body.term < term) return send(src, { type: 'new_term', term });
    role = 'follower';
    resetElectionTimer();
    if (log[body.prev_index]?.term !== body.prev_term) return respond(false, Math.min(body.prev_index - 1, lastIndex()));
    const before = log;
    let index = body.prev_index;
    for (const entry of body.entries) {
      index += 1;
      if (log[index]?.term === entry.term) continue;
      log = [...log.slice(0, index), entry];
    }
    if (log.at(-1) !== before.at(-1)) save();
    commit(Math.min(body.commit, index));
    respond(true, index);
  },

  append_result({ src, body }) {
    if (role !== 'leader' || body.term !== term) return;
    for (const read of reads) if (body.round >= read.round) read.confirmedBy.add(src);
    if (body.success) matchIndex[src] = Math.max(matchIndex[src], body.match);
    nextIndex[src] = Math.min(body.match, lastIndex()) + 1;
    advanceCommit();
    serveReads();
    if (nextIndex[src] <= lastIndex()) replicate(src);
  },
};

createInterface({ input: process.stdin }).on('line', (line) => {
  const message = JSON.parse(line);
  if (message.body.term > term) stepDown(message.body.term);
  handlers[message.body.type]?.(message);
});
`;
