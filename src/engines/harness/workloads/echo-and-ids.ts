/** Workloads that need no history checker: echo and unique ids. */
import type { Workload } from './workload.ts';

export const echo: Workload = {
  activity: 'send echo requests',
  property: 'echo correctness',
  needsMajority: false,
  hasTopology: false,
  create: ({ rng }) => ({
    next: () => {
      const text = `Please echo ${rng.nextInt(1000)}`;
      return {
        f: 'echo',
        input: text,
        body: { type: 'echo', echo: text },
        outputOf: ({ echo: echoed }) => echoed,
      };
    },
  }),
};

export const uniqueIds: Workload = {
  activity: 'request unique ids',
  property: 'id uniqueness',
  needsMajority: false,
  hasTopology: false,
  create: () => ({
    next: () => ({ f: 'generate', input: null, body: { type: 'generate' }, outputOf: ({ id }) => id }),
  }),
};
