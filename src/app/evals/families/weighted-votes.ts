/**
 * Given nodes with different votes and availabilities, asks for the probability that no majority of votes is up. The
 * key enumerates every subset of nodes.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { type Family, type Instance, upTo } from './family.ts';

interface Node {
  readonly id: string;
  readonly votes: number;
  readonly availability: number;
}

export const weightedVotes: Family = {
  name: 'weighted-votes',
  unit: 'nodes',
  sizeMin: 3,
  sizeMax: 20,
  generate,
};

function generate(size: number, rng: Prng): Instance {
  const nodes = upTo(size).map((index) => ({
    id: `n${index + 1}`,
    votes: 1 + rng.nextInt(4),
    availability: (900 + rng.nextInt(100)) / 1000,
  }));
  const votes = nodes.reduce((sum, node) => sum + node.votes, 0);
  const majority = Math.floor(votes / 2) + 1;
  const list = nodes.map((node) => `${node.id}: ${node.votes} votes, up ${node.availability}`).join('\n');
  return {
    question:
      `A replicated system counts votes. Each node is up with the probability given, independently of the others.\n${list}\n` +
      'A write needs more than half of all votes. Give fewest_nodes, the nodes in the smallest set that can write, and unavailability, the ' +
      'probability that no write is possible, with at least four significant digits.',
    answer: { fewest_nodes: fewestNodes(nodes, majority), unavailability: unavailability(nodes, majority) },
    grading: { unavailability: { rel: 0.001 } },
    calls: [
      {
        tool: 'analyze_quorum',
        input: { nodes },
        finds: { fewest_nodes: 'quorum_size', unavailability: 'availability.unavailability.write' },
      },
    ],
  };
}

function fewestNodes(nodes: readonly Node[], majority: number): number {
  const heaviestFirst = nodes.map((node) => node.votes).sort((a, b) => b - a);
  let count = 0;
  let votes = 0;
  while (votes < majority) {
    votes += heaviestFirst[count] as number;
    count += 1;
  }
  return count;
}

function unavailability(nodes: readonly Node[], majority: number): number {
  let sum = 0;
  for (let up = 0; up < 2 ** nodes.length; up += 1) {
    let votes = 0;
    let probability = 1;
    for (const [index, node] of nodes.entries()) {
      const isUp = ((up >> index) & 1) === 1;
      votes += isUp ? node.votes : 0;
      probability *= isUp ? node.availability : 1 - node.availability;
    }
    if (votes < majority) sum += probability;
  }
  return sum;
}
