/** Workloads that need no history checker: echo and unique ids. */
import type { Value } from '../../histories/history.ts';
import type { Request, Workload } from './workload.ts';

export const echo: Workload = {
  activity: 'send echo requests',
  property: 'echo correctness',
  example: { type: 'echo', echo: 'hello' },
  needsMajority: false,
  hasTopology: false,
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
  activity: 'request unique ids',
  property: 'id uniqueness',
  example: GENERATE.body,
  needsMajority: false,
  hasTopology: false,
  create: () => ({ next: () => GENERATE, requestFor: ({ type }) => (type === 'generate' ? GENERATE : undefined) }),
};
