// A sharded bank with two-phase commit, presumed abort and two-phase locking.
// Version 2 (`--v2`) replaces the field `refused` of a vote by `vote`, and stays compatible with version 1.
import { openLog, REJECTED, rpc, send, serve, uniqueId } from './runtime.mjs';

const IS_V2 = process.argv.includes('--v2');
const ACCOUNTS = [0, 1, 2, 3, 4];
const INQUIRY_MS = 200;

serve(({ role, roles }) => (role === 'shard' ? shard(roles.coordinator[0]) : coordinator(roles.shard)));

function coordinator(shards) {
  const committed = new Set();
  const voting = new Set();
  const log = openLog(({ txn }) => committed.add(txn));
  const shardOf = ({ account }) => shards[account % shards.length];
  const isYes = (response) => response !== undefined && !response.refused && !(IS_V2 && response.vote === 'no');

  /** Resolves with the votes, or with undefined if the transaction was aborted. */
  async function transact(changes) {
    const txn = uniqueId();
    const participants = [...new Set(changes.map(shardOf))];
    const prepare = (node) => rpc(node, { type: 'prepare', txn, changes: changes.filter((c) => shardOf(c) === node) });
    voting.add(txn);
    const votes = await Promise.all(participants.map(prepare));
    const decision = votes.every(isYes) ? 'commit' : 'abort';
    if (decision === 'commit') log.append({ txn });
    voting.delete(txn);
    for (const node of participants) send(node, { type: 'decide', txn, decision });
    return decision === 'commit' ? votes : undefined;
  }

  return {
    async transfer({ from, to, amount }) {
      const debit = { account: from, delta: -amount };
      return (await transact([debit, { account: to, delta: amount }])) ? {} : REJECTED;
    },
    async read() {
      const votes = await transact(ACCOUNTS.map((account) => ({ account, delta: 0 })));
      if (votes === undefined) return REJECTED;
      return { value: ACCOUNTS.map((account) => votes[account % shards.length].balances[account]) };
    },
    inquire({ txn }) {
      if (voting.has(txn)) return {};
      return { decision: committed.has(txn) ? 'commit' : 'abort' };
    },
  };
}

function shard(coordinatorId) {
  const balances = ACCOUNTS.map(() => 100);
  const prepared = new Map();
  const finished = new Set();
  const log = openLog(apply);
  for (const txn of prepared.keys()) inquireLater(txn);

  function apply({ op, txn, changes }) {
    if (op === 'prepare') return prepared.set(txn, changes);
    if (op === 'commit') for (const { account, delta } of prepared.get(txn)) balances[account] += delta;
    prepared.delete(txn);
    finished.add(txn);
  }

  function decide({ txn, decision }) {
    if (decision !== undefined && prepared.has(txn)) log.append({ op: decision, txn });
  }

  function inquireLater(txn) {
    const inquire = async () => {
      if (!prepared.has(txn)) return;
      const response = await rpc(coordinatorId, { type: 'inquire', txn });
      decide({ txn, decision: response?.decision });
      inquireLater(txn);
    };
    setTimeout(() => void inquire(), INQUIRY_MS);
  }

  function prepare({ txn, changes }) {
    // A late duplicate must not prepare the transaction again.
    if (finished.has(txn)) return { refused: true };
    const locked = [...prepared.values()].flat().map(({ account }) => account);
    const refused = changes.some(({ account, delta }) => locked.includes(account) || balances[account] + delta < 0);
    if (!refused) {
      log.append({ op: 'prepare', txn, changes });
      inquireLater(txn);
    }
    const vote = IS_V2 ? { vote: refused ? 'no' : 'yes', refused } : { refused };
    return { ...vote, balances: [...balances] };
  }

  return { prepare, decide };
}
