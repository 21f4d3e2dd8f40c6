/**
 * Runs random walks on a hand translation of the specification. Any translation has the same transitions, so the
 * family's are reused. An exhaustive search would be just as short, but has to store millions of states.
 */
import { hasTooManyResults, type QueueSetup, queueSteps } from '../families/queue-specification.ts';
import type { Baseline } from './baseline.ts';
import { randomWalks } from './random-walks.ts';

export const queueSpecificationBaseline: Baseline = ({ question }) => {
  const numberIn = (pattern: RegExp): number => Number(pattern.exec(question)?.[1]);
  const setup: QueueSetup = {
    queue: queueIn(question),
    jobs: numberIn(/Jobs == 1 \.\. (\d+)/),
    workers: numberIn(/set of (\d+) model values/),
    leases: numberIn(/lease\[j\] < (\d+)/),
    tolerated: numberIn(/results\[j\] <= (\d+)/),
  };
  const { states, steps } = randomWalks(
    [0 as number],
    (state) => queueSteps(state, setup),
    (state) => hasTooManyResults(state, setup),
  );
  return { verdict: steps === undefined ? 'holds' : 'violated', steps: steps ?? 0, states, depth: 30 };
};

function queueIn(question: string): QueueSetup['queue'] {
  if (question.includes('phase[j] # "waiting"')) return 'leases again';
  if (question.includes('held[w] = lease[job[w]]')) return 'compares';
  return question.includes('phase[job[w]] = "leased"') ? 'asks whether leased' : 'takes all';
}
