/**
 * Writes the specification down as a program and lets it run at random. The steps are the same whoever writes them, so
 * they are those of the family. An exhaustive search is no longer, but has to hold millions of states.
 */
import { hasTooMany, type QueueSetup, queueSteps } from '../families/queue-specification.ts';
import type { Baseline } from './baseline.ts';
import { walkAtRandom } from './random-walks.ts';

export const queueSpecificationBaseline: Baseline = ({ question }) => {
  const numberIn = (pattern: RegExp): number => Number(pattern.exec(question)?.[1]);
  const setup: QueueSetup = {
    queue: queueIn(question),
    jobs: numberIn(/Jobs == 1 \.\. (\d+)/),
    workers: numberIn(/set of (\d+) model values/),
    leases: numberIn(/lease\[j\] < (\d+)/),
    tolerated: numberIn(/results\[j\] <= (\d+)/),
  };
  const { states, steps } = walkAtRandom(
    [0 as number],
    (state) => queueSteps(state, setup),
    (state) => hasTooMany(state, setup),
  );
  return { verdict: steps === undefined ? 'holds' : 'violated', steps: steps ?? 0, states, depth: 30 };
};

function queueIn(question: string): QueueSetup['queue'] {
  if (question.includes('phase[j] # "waiting"')) return 'leases again';
  if (question.includes('held[w] = lease[job[w]]')) return 'compares';
  return question.includes('phase[job[w]] = "leased"') ? 'asks whether leased' : 'takes all';
}
