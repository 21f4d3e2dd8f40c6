/** Workloads that need no history checker: echo and unique ids. */

import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Value } from '../../histories/history.ts';
import type { Finding, RecordedRun } from '../checks/finding.ts';
import { mergeFindings, namesOf } from '../checks/finding.ts';
import type { ClientOperation } from '../operation-log.ts';
import { successes } from '../operation-log.ts';
import type { Request } from './request.ts';
import type { Workload } from './workload.ts';

export const echo: Workload = {
  name: 'echo',
  runsOn: ['nodes'],
  options: [],
  check: { violations: findWrongEchoes },
  activity: 'send echo requests',
  property: 'echo correctness',
  example: { type: 'echo', echo: 'hello' },
  create: ({ rng }) => ({
    next: () => echoRequest(`Please echo ${rng.nextInt(1000)}`),
    requestFor: ({ type, echo: text }) => (type === 'echo' && text !== undefined ? echoRequest(text) : undefined),
  }),
};

function echoRequest(text: Value): Request {
  return { f: 'echo', input: text, body: { type: 'echo', echo: text }, outputOf: ({ echo: echoed }) => echoed };
}

const GENERATE: Request = { f: 'generate', input: null, body: { type: 'generate' }, outputOf: ({ id }) => id };

export const uniqueIds: Workload = {
  name: 'unique-ids',
  runsOn: ['nodes'],
  options: [],
  check: { violations: findDuplicateIds },
  activity: 'request unique ids',
  property: 'id uniqueness',
  example: GENERATE.body,
  create: () => ({ next: () => GENERATE, requestFor: ({ type }) => (type === 'generate' ? GENERATE : undefined) }),
};

function findWrongEchoes({ record }: RecordedRun): Finding[] {
  return mergeFindings(
    successes(record.operations).filter(({ input, output = null }) => canonicalJson(input) !== canonicalJson(output)),
    'wrong-answer',
    ({ input, output = null }) => `an echo of ${canonicalJson(input)} came back as ${canonicalJson(output)}`,
  );
}

function findDuplicateIds(testRun: RecordedRun): Finding[] {
  const owners = new Map<string, ClientOperation>();
  const repeated = successes(testRun.record.operations).filter((operation) => {
    const id = canonicalJson(operation.output ?? null);
    if (owners.has(id)) return true;
    owners.set(id, operation);
    return false;
  });
  return mergeFindings(repeated, 'duplicate-id', ({ output = null, node }) => {
    const id = canonicalJson(output);
    const from = [...new Set([owners.get(id)?.node ?? node, node])];
    return `the id ${id} was issued twice, by ${namesOf(testRun, from)}${from.length === 1 ? ' alone' : ''}`;
  });
}
