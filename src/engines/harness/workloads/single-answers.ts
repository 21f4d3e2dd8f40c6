/**
 * Requests that are judged answer by answer: an echo, and identifiers that nobody else ever gets.
 */
import type { Workload } from './workload.ts';

export const echo: Workload = {
  asks: 'ask for an echo',
  property: 'echo correctness',
  needsMajority: false,
  hasTopology: false,
  create: ({ random }) => ({
    next: () => {
      const text = `Please echo ${random.nextInt(1000)}`;
      return {
        f: 'echo',
        input: text,
        body: { type: 'echo', echo: text },
        outputOf: ({ echo: said }) => said,
      };
    },
  }),
};

export const uniqueIds: Workload = {
  asks: 'ask for unique ids',
  property: 'id uniqueness',
  needsMajority: false,
  hasTopology: false,
  create: () => ({
    next: () => ({ f: 'generate', input: null, body: { type: 'generate' }, outputOf: ({ id }) => id }),
  }),
};
