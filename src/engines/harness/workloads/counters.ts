/**
 * A counter on all nodes, which in the end show the sum of all that was added: one that only grows, and one that also
 * falls.
 */
import { type Acknowledged, plainRequest, type Request, type Workload } from './workload.ts';

export const gCounter: Workload = counter('add to a counter and read it', 0);
export const pnCounter: Workload = counter('add to a counter, subtract from it and read it', -5);

const DELTA_MAX = 5;

function counter(asks: string, deltaMin: number): Workload {
  const read: Request = {
    f: 'read',
    input: null,
    body: { type: 'read' },
    outputOf: ({ value }) => (typeof value === 'number' ? value : undefined),
  };
  return {
    asks,
    property: 'convergence to the sum of all additions',
    isWrite: ({ f }) => f === 'add',
    needsMajority: false,
    hasTopology: false,
    create: ({ random }) => ({
      next: () => {
        if (random.nextInt(2) === 0) return read;
        const delta = deltaMin + random.nextInt(DELTA_MAX - deltaMin + 1);
        return plainRequest('add', delta, { type: 'add', delta });
      },
      last: () => read,
      isComplete: (answers, operations) => {
        const sums = possibleSums(operations);
        return answers.every((answer) => typeof answer === 'number' && sums.has(answer));
      },
    }),
  };
}

/** What the counter may show in the end: additions without an answer count or not, each by itself. */
export function possibleSums(operations: readonly Acknowledged[]): ReadonlySet<number> {
  let sums = new Set([0]);
  for (const { f, input, outcome } of operations) {
    if (f !== 'add' || typeof input !== 'number' || outcome === 'failed') continue;
    const after = [...sums].map((sum) => sum + input);
    sums = new Set(outcome === 'ok' ? after : [...sums, ...after]);
  }
  return sums;
}
