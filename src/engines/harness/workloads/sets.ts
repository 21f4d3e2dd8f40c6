/**
 * Elements that all nodes show in the end: messages that spread by gossip, and a set that only grows.
 */
import type { Value } from '../../histories/history.ts';
import type { Body } from '../message.ts';
import { plainRequest, type Request, type Workload } from './workload.ts';

export const broadcast: Workload = growingSet({
  asks: 'broadcast messages and read them',
  add: (message) => plainRequest('broadcast', message, { type: 'broadcast', message }),
  elements: ({ messages }) => messages,
  hasTopology: true,
});

export const gSet: Workload = growingSet({
  asks: 'add elements to a set and read it',
  add: (element) => plainRequest('add', element, { type: 'add', element }),
  elements: ({ value }) => value,
  hasTopology: false,
});

/** What `null` means in place of a list: Go writes an empty slice so. */
const EMPTY: Value = [];

interface GrowingSet {
  readonly asks: string;
  readonly add: (element: number) => Request;
  readonly elements: (answer: Body) => Value | undefined;
  readonly hasTopology: boolean;
}

function growingSet({ asks, add, elements, hasTopology }: GrowingSet): Workload {
  const read: Request = {
    f: 'read',
    input: null,
    body: { type: 'read' },
    outputOf: (answer) => {
      const shown = elements(answer);
      return Array.isArray(shown) ? shown : shown === null ? EMPTY : undefined;
    },
  };
  return {
    asks,
    property: 'eventual delivery to every node',
    isWrite: ({ f }) => f !== 'read',
    hasTopology,
    needsMajority: false,
    create: ({ random }) => {
      let added = 0;
      return {
        next: () => (random.nextInt(2) === 0 ? read : add(added++)),
        last: () => read,
        isComplete: (answers, operations) => {
          const shown = answers.map((answer) => new Set(Array.isArray(answer) ? answer : []));
          return operations.every(
            ({ f, input, outcome }) => f === 'read' || outcome !== 'ok' || shown.every((each) => each.has(input)),
          );
        },
      };
    },
  };
}
