/** Reads, writes and compare-and-sets on a few keys. Values are unique, so a read identifies the write that it saw. */
import type { Value } from '../../histories/history.ts';
import { plainRequest, type Request, type Workload } from './workload.ts';

const KEYS = 5;

export const linKv: Workload = {
  activity: 'read, write and compare-and-set keys',
  property: 'linearizability',
  isWrite: ({ f }) => f !== 'read',
  needsMajority: true,
  hasTopology: false,
  create: ({ rng, keys = KEYS }) => {
    let written = 0;
    const lastSeen = new Map<number, Value>();
    const read = (key: number): Request => ({
      f: 'read',
      key,
      input: null,
      outputWithoutKey: null,
      body: { type: 'read', key },
      outputOf: ({ value }) => {
        if (value !== undefined) lastSeen.set(key, value);
        return value;
      },
    });
    return {
      readBack: ({ f, key }) => (f === 'read' || typeof key !== 'number' ? undefined : read(key)),
      next: () => {
        const key = rng.nextInt(keys);
        const from = lastSeen.get(key);
        const choice = rng.nextInt(3);
        if (choice === 0) return read(key);
        written += 1;
        if (choice === 1 || from === undefined) {
          return { ...plainRequest('write', written, { type: 'write', key, value: written }), key };
        }
        return { ...plainRequest('cas', [from, written], { type: 'cas', key, from, to: written }), key };
      },
    };
  },
};
