/** Workloads whose elements must eventually reach every node: gossip broadcast and a grow-only set. */

import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Value } from '../../histories/history.ts';
import type { Finding, RecordedRun } from '../checks/finding.ts';
import { namesOf } from '../checks/finding.ts';
import type { Body } from '../message.ts';
import { successes } from '../operation-log.ts';
import type { Request } from './request.ts';
import { plainRequest } from './request.ts';
import type { Workload } from './workload.ts';

export const broadcast: Workload = growingSet({
  name: 'broadcast',
  activity: 'broadcast messages and read them',
  add: (message) => plainRequest('broadcast', message, { type: 'broadcast', message }),
  elementField: 'message',
  elements: ({ messages }) => messages,
  hasTopology: true,
});

export const gSet: Workload = growingSet({
  name: 'g-set',
  activity: 'add elements to a set and read it',
  add: (element) => plainRequest('add', element, { type: 'add', element }),
  elementField: 'element',
  elements: ({ value }) => value,
});

/** `null` is read as an empty list, because Go serializes a nil slice that way. */
const EMPTY: Value = [];

interface GrowingSet extends Pick<Workload, 'name' | 'activity' | 'hasTopology'> {
  readonly add: (element: number) => Request;
  readonly elementField: string;
  readonly elements: (response: Body) => Value | undefined;
}

function growingSet({ add, elementField, elements, ...description }: GrowingSet): Workload {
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
    ...description,
    runsOn: ['nodes'],
    options: [],
    check: { violations: findLost },
    property: 'eventual delivery to every node',
    example: add(1).body,
    isWrite: ({ f }) => f !== 'read',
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

/** Reports the node that is missing the most elements. */
function findLost(testRun: RecordedRun): Finding[] {
  const reads = successes(testRun.record.finalReads);
  const acknowledged = testRun.record.operations.filter(({ f, outcome }) => f !== 'read' && outcome === 'ok');
  const incomplete = reads.flatMap(({ output, node }) => {
    const observed = new Set(Array.isArray(output) ? output : []);
    const lost = acknowledged.filter(({ input }) => !observed.has(input));
    return lost.length === 0 ? [] : [{ node, lost }];
  });
  incomplete.sort((a, b) => b.lost.length - a.lost.length);
  const [worst, ...others] = incomplete;
  const [first] = worst?.lost ?? [];
  if (worst === undefined || first === undefined) return [];
  const { node, lost } = worst;
  const count = `${lost.length} of ${acknowledged.length} acknowledged elements`;
  const by = namesOf(testRun, [first.respondedBy ?? first.node]);
  const text = `${namesOf(testRun, [node])} is missing ${count}, such as ${canonicalJson(first.input)}, which ${by} acknowledged`;
  const nodes = [node, ...others.map((each) => each.node)];
  // Use the time of the acknowledgment, when a fault may have prevented replication.
  return [{ kind: 'lost', atMs: first.endMs ?? first.startMs, text, operation: first, nodes, others: others.length }];
}
