/**
 * Reads, writes and compare-and-sets on a few keys. Every value is written once, so that a read tells which write it saw.
 */
import type { Value } from '../../histories/history.ts';
import { plainRequest, type Request, type Workload } from './workload.ts';

const KEYS = 5;

export const linKv: Workload = {
  asks: 'read, write and compare-and-set keys',
  property: 'linearizability',
  isWrite: ({ f }) => f !== 'read',
  needsMajority: true,
  hasTopology: false,
  create: ({ random, keys = KEYS }) => {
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
        const key = random.nextInt(keys);
        const from = lastSeen.get(key);
        const draw = random.nextInt(3);
        if (draw === 0) return read(key);
        written += 1;
        if (draw === 1 || from === undefined) {
          return { ...plainRequest('write', written, { type: 'write', key, value: written }), key };
        }
        return { ...plainRequest('cas', [from, written], { type: 'cas', key, from, to: written }), key };
      },
    };
  },
};
