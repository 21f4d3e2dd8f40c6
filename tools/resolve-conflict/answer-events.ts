/**
 * Events that send and receive: their clocks, and how many of them are concurrent.
 */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import { type CausalEvents, happenedBefore } from '../../src/engines/conflicts/script/happened-before.ts';
import type { Step } from '../../src/engines/conflicts/script/steps.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { plural } from '../../src/kernel/format.ts';
import type { ConflictReport } from './schema.ts';

export function answerEvents(steps: readonly Step[]): ConflictReport {
  refuseOthers(steps);
  const { processes, events, orderedPairs, concurrentPairs, longestChain } = happenedBefore(steps);
  const concurrent = `${plural(concurrentPairs, 'pair')} of ${plural(events.length, 'event')} ${concurrentPairs === 1 ? 'is' : 'are'} concurrent`;
  return {
    summary: `${concurrent}; the longest causal chain has ${plural(longestChain.length, 'event')}. Clocks count ${processes.join(', ')}.`,
    causality: {
      by: 'messages and the order of events within a process',
      ordered_pairs: orderedPairs,
      concurrent_pairs: concurrentPairs,
      undecided_pairs: 0,
      longest_chain: [...longestChain],
    },
    events: events.map(({ id, clock, lamport }) => ({ id, clock: namedClock(clock, processes), lamport })),
    evidence: [
      {
        kind: 'computation',
        claim: `${concurrent}.`,
        method: 'vector clocks: the entries of a clock add up to the events in its past',
        result: `${orderedPairs} ordered and ${concurrentPairs} concurrent pairs`,
      },
    ],
    assumptions: [
      'Every event adds one to the entry of its own process; a receive first takes the larger of each entry of its clock and the message.',
      'The steps of each process are listed in the order in which they happened.',
    ],
    references: [reference('lamport1978'), reference('mattern1989')],
    next_steps: ['Two events are ordered if no entry of one clock is above the other; otherwise they are concurrent.'],
  };
}

function namedClock(
  clock: CausalEvents['events'][number]['clock'],
  processes: readonly string[],
): Record<string, number> {
  return Object.fromEntries(processes.map((name, process) => [name, clock[process] ?? 0]));
}

function refuseOthers(steps: readonly Step[]): void {
  const odd = steps.findIndex(({ action }) => !['send', 'receive', 'local'].includes(action));
  if (odd === -1) return;
  fail('input/conflict', {
    message: 'a script has either messages or updates',
    path: `operations[${odd}]`,
    received: renderReceived(steps[odd]?.action),
    expected: 'send, receive or local, like the other steps',
    nextStep: 'Write an update among messages as a local event: "P1 local event".',
  });
}
