/**
 * A small Raft with a key-value store, as a Maelstrom node, with seeded bugs that the harness must find.
 *
 * The clock, disk and network are injected: real ones by `run-node.mjs`, and simulated ones by tests.
 */

/** The seeded bugs, by name. */
export const SEEDED_BUGS = {
  'local-reads': 'any node serves reads from its local state',
  'small-quorum': 'one fewer than a majority is enough to commit',
  'forgotten-vote': 'a restarted node loses its vote and its log',
  'older-term': 'entries of older terms are committed by counting (figure 8 of the paper)',
  'any-log': 'a node with an older log can be elected',
  'early-answer': 'the leader responds before the entry is replicated',
  'wrong-follower': 'every acknowledgement of a round counts for the last follower that something was sent to',
};

/** Entries go out with the next heartbeat. */
const HEARTBEAT_MS = 50;
const ELECTION_MIN_MS = 300;

export function createRaft({ id, ids, send, after, random, disk, bug, electionMinMs = ELECTION_MIN_MS }) {
  const others = ids.filter((each) => each !== id);
  const quorum = Math.floor(ids.length / 2) + 1 - (bug === 'small-quorum' ? 1 : 0);
  const kept = bug === 'forgotten-vote' ? undefined : disk.load();
  let { term, votedFor, log } = kept ?? { term: 0, votedFor: null, log: [] };
  let role = 'follower';
  let leader;
  let votes = new Set();
  let commit = 0;
  let applied = 0;
  const store = new Map();
  let next = {};
  let match = {};
  let lastSentTo = others.at(-1);
  let cancelElection = () => {};
  const save = () => disk.save({ term, votedFor, log: [...log] });
  const termAt = (index) => (index === 0 ? 0 : log[index - 1].term);

  const waitForLeader = () => {
    cancelElection();
    cancelElection = after(electionMinMs * (1 + random()), campaign);
  };

  const follow = (newTerm) => {
    if (newTerm > term) {
      term = newTerm;
      votedFor = null;
      save();
    }
    if (role === 'leader') waitForLeader();
    role = 'follower';
  };

  function campaign() {
    waitForLeader();
    role = 'candidate';
    leader = undefined;
    term += 1;
    votedFor = id;
    votes = new Set([id]);
    save();
    for (const each of others) send(each, { type: 'request_vote', term, last: log.length, last_term: termAt(log.length) });
    countVotes();
  }

  function countVotes() {
    if (role !== 'candidate' || votes.size < quorum) return;
    role = 'leader';
    leader = id;
    cancelElection();
    next = Object.fromEntries(others.map((each) => [each, log.length + 1]));
    match = Object.fromEntries(others.map((each) => [each, 0]));
    // Without an entry of its own term, a leader may not commit entries of earlier terms.
    if (bug !== 'older-term') append({ type: 'nothing' }, undefined);
    const led = term;
    const beat = () => {
      if (role !== 'leader' || term !== led) return;
      lastSentTo = others.findLast((each) => next[each] <= log.length) ?? lastSentTo;
      for (const each of others) replicate(each);
      after(HEARTBEAT_MS, beat);
    };
    beat();
  }

  function replicate(to) {
    const from = next[to];
    const body = { type: 'append', term, previous: from - 1, previous_term: termAt(from - 1), entries: log.slice(from - 1), commit };
    send(to, body);
  }

  function append(request, client) {
    log.push({ term, request, client });
    save();
    advance();
  }

  /** Commits the entries that a quorum has stored. */
  function advance() {
    for (let index = log.length; index > commit; index--) {
      const holders = 1 + others.filter((each) => match[each] >= index).length;
      if (holders < quorum || (termAt(index) !== term && bug !== 'older-term')) continue;
      commit = index;
      break;
    }
    apply();
  }

  function apply() {
    while (applied < commit) {
      const entry = log[applied];
      applied += 1;
      const answer = execute(store, entry.request);
      const shouldReply = role === 'leader' && entry.client !== undefined;
      if (shouldReply && bug !== 'early-answer') reply(entry.client, answer);
    }
  }

  function reply({ name, msg_id }, answer) {
    send(name, { ...answer, in_reply_to: msg_id });
  }

  function serve(request, client) {
    if (bug === 'local-reads' && request.type === 'read') return reply(client, execute(store, request));
    if (role === 'leader') {
      // The network can duplicate forwarded requests.
      if (log.some((entry) => entry.client?.name === client.name && entry.client.msg_id === client.msg_id)) return undefined;
      append(request, client);
      if (bug === 'early-answer') reply(client, execute(new Map(store), request));
      return undefined;
    }
    if (leader === undefined) return reply(client, { type: 'error', code: 11, text: 'there is no leader' });
    return send(leader, { type: 'forward', request, client });
  }

  const handlers = {
    forward: ({ request, client }) => {
      if (role === 'leader') serve(request, client);
      else reply(client, { type: 'error', code: 11, text: 'not the leader' });
    },
    request_vote: ({ term: candidateTerm, last, last_term: lastTerm }, from) => {
      if (candidateTerm > term) follow(candidateTerm);
      const own = termAt(log.length);
      const isCurrent = lastTerm > own || (lastTerm === own && last >= log.length);
      const granted = candidateTerm === term && (isCurrent || bug === 'any-log') && (votedFor === null || votedFor === from);
      if (granted) {
        votedFor = from;
        save();
        waitForLeader();
      }
      send(from, { type: 'vote', term, granted });
    },
    vote: ({ term: answered, granted }, from) => {
      if (answered > term) follow(answered);
      if (granted && answered === term) votes.add(from);
      countVotes();
    },
    append: ({ term: sent, previous, previous_term: previousTerm, entries, commit: known }, from) => {
      if (sent < term) return send(from, { type: 'appended', term, success: false, last: 0 });
      follow(sent);
      leader = from;
      waitForLeader();
      if (previous > log.length || termAt(previous) !== previousTerm) {
        return send(from, { type: 'appended', term, success: false, last: Math.min(previous - 1, log.length) });
      }
      entries.forEach((entry, offset) => {
        const index = previous + offset;
        if (log[index]?.term !== entry.term) log.length = Math.min(log.length, index);
        log[index] = entry;
      });
      if (entries.length > 0) save();
      commit = Math.max(commit, Math.min(known, previous + entries.length));
      apply();
      return send(from, { type: 'appended', term, success: true, last: previous + entries.length });
    },
    appended: ({ term: answered, success, last }, from) => {
      if (answered > term) follow(answered);
      if (role !== 'leader' || answered !== term) return;
      const credited = success && bug === 'wrong-follower' ? lastSentTo : from;
      if (success) match[credited] = Math.max(match[credited], last);
      next[credited] = success ? match[credited] + 1 : Math.max(1, last + 1);
      if (success) advance();
      else replicate(from);
    },
  };

  waitForLeader();
  return (from, body) => {
    const handler = handlers[body.type];
    if (handler !== undefined) handler(body, from);
    else serve(body, { name: from, msg_id: body.msg_id });
  };
}

function execute(store, { type, key, value, from, to }) {
  const current = store.get(key);
  if (type === 'nothing') return undefined;
  if (type === 'write') {
    store.set(key, value);
    return { type: 'write_ok' };
  }
  if (current === undefined) return { type: 'error', code: 20, text: 'no such key' };
  if (type === 'read') return { type: 'read_ok', value: current };
  if (current !== from) return { type: 'error', code: 22, text: `expected ${from}, had ${current}` };
  store.set(key, to);
  return { type: 'cas_ok' };
}
