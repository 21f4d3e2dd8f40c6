/**
 * Servers of a Raft cluster without a leader, each with the terms of its log: who can win the next election? Every
 * candidate is tried against every voter by the rule of the paper (Ongaro and Ousterhout 2014, section 5.4.1): the last
 * term decides, then the length.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { type Family, type Instance, upTo } from './family.ts';

export const raftVotes: Family = { name: 'raft-votes', unit: 'servers', sizeMin: 3, sizeMax: 9, write };

function write(size: number, random: Prng): Instance {
  const longest = history(random);
  const logs = upTo(size).map(() => longest.slice(0, 1 + random.nextInt(longest.length)).concat(tail(longest, random)));
  const term = Math.max(...logs.flat()) + random.nextInt(2);
  const servers = logs.map((_, index) => `n${index + 1}`);
  const votesFor = (candidate: readonly number[]): number => logs.filter((voter) => !isNewer(voter, candidate)).length;
  return {
    question:
      `The ${size} servers of a Raft cluster are all in term ${term}, none leads, and nobody has voted in this term. These are the terms of their log entries:\n` +
      `${logs.map((log, index) => `${servers[index]}: ${log.join(' ')}`).join('\n')}\n` +
      'All can reach each other. Give electable, the servers that can win the next election.',
    answer: { electable: servers.filter((_, index) => votesFor(logs[index] as readonly number[]) > size / 2) },
    grading: { electable: 'set' },
    calls: [
      {
        tool: 'run_simulation',
        input: {
          protocol: 'raft',
          nodes: size,
          runs: 1,
          duration_ms: 1,
          settle_ms: 0,
          scenario: 'none',
          workload: { clients: 0 },
          given_states: logs.map((log) => ({ term, log })),
        },
        finds: { electable: 'given.electable | all /"(n\\d+)[^"]* can be elected/' },
      },
    ],
  };
}

/** Terms of a log: they never decrease, and some are skipped. */
function history(random: Prng): number[] {
  let term = 1;
  return upTo(6 + random.nextInt(8)).map(() => {
    term += random.nextInt(3) === 0 ? 1 + random.nextInt(2) : 0;
    return term;
  });
}

/** Entries that a leader wrote and the others never saw. */
function tail(longest: readonly number[], random: Prng): number[] {
  const own = (longest.at(-1) ?? 0) + 1;
  return random.nextInt(4) === 0 ? [own + random.nextInt(2)] : [];
}

function isNewer(a: readonly number[], b: readonly number[]): boolean {
  const [lastA = 0, lastB = 0] = [a.at(-1), b.at(-1)];
  return lastA === lastB ? a.length > b.length : lastA > lastB;
}
