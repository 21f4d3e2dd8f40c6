/** A web service with one seeded bug. Asks for a test that fails on it and passes on the fix. */
import type { Prng } from '../../../kernel/prng.ts';
import { ENVIRONMENT, SEARCH, SHOP_FILE } from '../services/check-service-test.ts';
import { ENDPOINT_NAMES, ENDPOINTS, type EndpointName, shopText } from '../services/shop.ts';
import { type Family, type Instance, pick } from './family.ts';

export const serviceTest: Family = { name: 'service-test', unit: 'endpoints', sizeMin: 1, sizeMax: 4, generate };

const ACKNOWLEDGED = 'select from quorate.responses where status = 200';
const REFERENCE_TESTS: Readonly<Record<EndpointName, object>> = {
  buy: {
    actions: ['ann', 'bob'].map((user) => ({ post: '/buy', json: { seat: 1, user } })),
    never: {
      'sold twice':
        "select from quorate.responses where body->>'confirmed' = 'true' having count(distinct body->>'user') > 1",
    },
  },
  pay: {
    actions: [{ post: '/pay', json: { order: 1 } }],
    never: { 'charged twice': 'select from quorate.calls where not replayed having count(*) > 1' },
  },
  signup: {
    actions: [{ post: '/signup', json: { user: 'ann' } }],
    finally: { 'no mail': `${ACKNOWLEDGED} and not exists (select from quorate.calls)` },
  },
  deposit: {
    actions: [{ post: '/deposit', json: { id: 1, amount: 5 } }],
    finally: {
      'wrong balance': `${ACKNOWLEDGED} and not exists (select from quorate.redis where key = 'balance' and value = '5')`,
    },
  },
};

const TASK = `Give test, as YAML or JSON: a quorate service test whose verdict is violated for this service, and holds once the bug is fixed. Its keys:
- actions: a list of concurrent requests such as {post: /path, json: {…}, times: 2}. Clients retry after a connection error or a 5xx status.
- setup: optional requests that run first, in order.
- never, finally: PostgreSQL queries by name, which must return no rows at any step, or once all work has finished. They can read quorate.responses(status, body), \
quorate.redis(key, value) and the provider's quorate.calls(path, body, replayed). A body is jsonb; replayed means that the provider recognized the Idempotency-Key.
The grader adds ${JSON.stringify(ENVIRONMENT)}, and calls test_service with ${JSON.stringify(SEARCH)}, which must suffice. Each schedule has at most one preemption or fault: \
a lost message, an error, an outage, a pause of 6 minutes or a crash. The checks must pass when the actions run one after another without a fault.`;

function generate(size: number, rng: Prng): Instance {
  const bug = pick(ENDPOINT_NAMES, rng);
  const chosen = new Set([bug]);
  while (chosen.size < size) chosen.add(pick(ENDPOINT_NAMES, rng));
  const names = ENDPOINT_NAMES.filter((name) => chosen.has(name));
  const guarantees = names.map((name) => `- ${ENDPOINTS[name].guarantee}`).join('\n');
  const source = shopText(names, bug);
  const test = JSON.stringify(REFERENCE_TESTS[bug]);
  return {
    question: `${SHOP_FILE} is a web service that breaks exactly one of its guarantees:\n${guarantees}\n\n${TASK}\n\n${SHOP_FILE}:\n${source}`,
    answer: { test },
    grading: { test: { detects: bug } },
    calls: [
      {
        tool: 'test_service',
        input: { ...SEARCH, file: 'quorate.yaml' },
        files: { 'quorate.yaml': JSON.stringify({ ...ENVIRONMENT, ...REFERENCE_TESTS[bug] }) },
        finds: { test: `verdict | has /violated/ | then ${JSON.stringify(test)}` },
      },
    ],
    files: { [SHOP_FILE]: source },
  };
}
