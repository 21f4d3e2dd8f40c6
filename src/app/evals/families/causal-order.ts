/**
 * Given the events of processes that exchange messages, asks for the number of concurrent pairs and the length of the
 * longest chain. The key is computed from the definition of happened-before (Lamport 1978) by transitive closure,
 * without logical clocks.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { type Family, type Instance, upTo } from './family.ts';

export const causalOrder: Family = { name: 'causal-order', unit: 'events', sizeMin: 4, sizeMax: 2000, generate };

interface Event {
  readonly process: number;
  readonly text: string;
  /** The indexes of the immediate predecessors. */
  readonly after: readonly number[];
}

function generate(size: number, rng: Prng): Instance {
  const processes = 3 + rng.nextInt(4);
  const events = run(size, processes, rng);
  const { concurrentPairs, longestChain } = order(events);
  return {
    question:
      `${processes} processes ran these events, listed in one order in which they can have happened; the events of a process happened as listed.\n` +
      `${events.map(({ text }, index) => `e${index + 1}: ${text}`).join('\n')}\n` +
      'Give concurrent_pairs, how many unordered pairs of different events are concurrent, and longest_chain, how many events the longest chain of ' +
      'events has in which each happened before the next.',
    answer: { concurrent_pairs: concurrentPairs, longest_chain: longestChain },
    grading: {},
    calls: [
      {
        tool: 'resolve_conflict',
        input: { operations: events.map(({ text }) => text) },
        finds: {
          concurrent_pairs: 'causality.concurrent_pairs',
          longest_chain: 'summary | match /longest causal chain has (\\d+)/',
        },
      },
    ],
  };
}

function run(size: number, processes: number, rng: Prng): Event[] {
  const last = new Map<number, number>();
  const inFlight: { readonly message: number; readonly to: number; readonly sent: number }[] = [];
  let messages = 0;
  return upTo(size).map((index) => {
    const arrives = inFlight.length > 0 && rng.nextInt(5) < 2;
    const arrival = arrives ? inFlight.splice(rng.nextInt(inFlight.length), 1)[0] : undefined;
    const process = arrival?.to ?? 1 + rng.nextInt(processes);
    const before = last.get(process);
    last.set(process, index);
    const after = [...(before === undefined ? [] : [before]), ...(arrival === undefined ? [] : [arrival.sent])];
    if (arrival !== undefined) return { process, after, text: `P${process} receives m${arrival.message}` };
    if (rng.nextInt(4) === 0) return { process, after, text: `P${process} local event` };
    messages += 1;
    const to = 1 + ((process + rng.nextInt(processes - 1)) % processes);
    inFlight.push({ message: messages, to, sent: index });
    return { process, after, text: `P${process} sends m${messages} to P${to}` };
  });
}

function order(events: readonly Event[]): { concurrentPairs: number; longestChain: number } {
  const earlier = events.map(() => new Set<number>());
  const chain: number[] = [];
  for (const [index, { after }] of events.entries()) {
    for (const before of after) {
      earlier[index]?.add(before);
      for (const each of earlier[before] ?? []) earlier[index]?.add(each);
    }
    chain.push(1 + Math.max(0, ...after.map((before) => chain[before] as number)));
  }
  const ordered = earlier.reduce((sum, { size }) => sum + size, 0);
  return { concurrentPairs: (events.length * (events.length - 1)) / 2 - ordered, longestChain: Math.max(...chain) };
}
