/**
 * Given the log terms of the servers in a leaderless Raft cluster, asks which servers can win the next election. The
 * key tests every candidate against every voter with the election restriction (Ongaro and Ousterhout 2014, section
 * 5.4.1): compare the last term, then the length.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { type Family, type Instance, upTo } from './family.ts';

export const raftVotes: Family = { name: 'raft-votes', unit: 'servers', sizeMin: 3, sizeMax: 9, generate };

function generate(size: number, rng: Prng): Instance {
  const longest = history(rng);
  const logs = upTo(size).map(() => longest.slice(0, 1 + rng.nextInt(longest.length)).concat(tail(longest, rng)));
  const term = Math.max(...logs.flat()) + rng.nextInt(2);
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

/** The terms of a log. They never decrease, and some are skipped. */
function history(rng: Prng): number[] {
  let term = 1;
  return upTo(6 + rng.nextInt(8)).map(() => {
    term += rng.nextInt(3) === 0 ? 1 + rng.nextInt(2) : 0;
    return term;
  });
}

/** An entry that a leader wrote but never replicated. */
function tail(longest: readonly number[], rng: Prng): number[] {
  const nextTerm = (longest.at(-1) ?? 0) + 1;
  return rng.nextInt(4) === 0 ? [nextTerm + rng.nextInt(2)] : [];
}

function isNewer(a: readonly number[], b: readonly number[]): boolean {
  const lastA = a.at(-1) ?? 0;
  const lastB = b.at(-1) ?? 0;
  return lastA === lastB ? a.length > b.length : lastA > lastB;
}
