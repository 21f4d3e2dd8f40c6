/** Workloads whose elements must eventually reach every node: gossip broadcast and a grow-only set. */
import type { Value } from '../../histories/history.ts';
import type { Body } from '../message.ts';
import { plainRequest, type Request, type Workload } from './workload.ts';

export const broadcast: Workload = growingSet({
  activity: 'broadcast messages and read them',
  add: (message) => plainRequest('broadcast', message, { type: 'broadcast', message }),
  elementField: 'message',
  elements: ({ messages }) => messages,
  hasTopology: true,
});

export const gSet: Workload = growingSet({
  activity: 'add elements to a set and read it',
  add: (element) => plainRequest('add', element, { type: 'add', element }),
  elementField: 'element',
  elements: ({ value }) => value,
  hasTopology: false,
});

/** `null` is read as an empty list, because Go serializes a nil slice that way. */
const EMPTY: Value = [];

interface GrowingSet {
  readonly activity: string;
  readonly add: (element: number) => Request;
  readonly elementField: string;
  readonly elements: (response: Body) => Value | undefined;
  readonly hasTopology: boolean;
}

function growingSet({ activity, add, elementField, elements, hasTopology }: GrowingSet): Workload {
  const read: Request = {
    f: 'read',
    input: null,
    body: { type: 'read' },
    outputOf: (response) => {
      const observed = elements(response);
      return Array.isArray(observed) ? observed : observed === null ? EMPTY : undefined;
    },
  };
  return {
    activity,
    property: 'eventual delivery to every node',
    example: add(1).body,
    isWrite: ({ f }) => f !== 'read',
    hasTopology,
    needsMajority: false,
    create: ({ rng }) => {
      let added = 0;
      return {
        next: () => (rng.nextInt(2) === 0 ? read : add(added++)),
        requestFor: ({ type, [elementField]: element }) => {
          if (type === 'read') return read;
          return typeof element === 'number' && type === add(element).body.type ? add(element) : undefined;
        },
        finalRead: () => read,
        isComplete: (responses, operations) => {
          const observed = responses.map((response) => new Set(Array.isArray(response) ? response : []));
          return operations.every(
            ({ f, input, outcome }) => f === 'read' || outcome !== 'ok' || observed.every((each) => each.has(input)),
          );
        },
      };
    },
  };
}
