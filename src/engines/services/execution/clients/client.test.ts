import { expect, test } from 'vitest';
import type { HttpRequest, HttpResponse, Testbed } from '../../../../kernel/services/testbed.ts';
import type { ClientRequest } from '../../model/service-plan.ts';
import { action, planWith } from '../../testdata/runs.ts';
import { Client } from './client.ts';

/** `undefined` in `replies` is a connection error. A command succeeds with the status 200. */
function clientOf(requests: readonly ClientRequest[], replies: (Partial<HttpResponse> | undefined)[]) {
  const sent: (HttpRequest | object)[] = [];
  const testbed: Partial<Testbed> = {
    wallMs: () => 500 + context.nowMs,
    calls: () => [],
    send: (_, request, onResponse) => {
      const reply = replies[sent.push(request) - 1];
      onResponse(reply && { status: 200, body: '', cookies: [], ...reply });
    },
    start: (_, command, onExit, variables) => {
      const { status = 200, body = '' } = replies[sent.push({ command, ...variables }) - 1]!;
      onExit({ reason: `exit ${status}`, code: status, isSuccess: status === 200, stdout: body, output: '' });
    },
  };
  const plan = planWith({ retry: { attempts: 4, statuses: [409, '5xx'] } });
  const context = { plan, testbed: testbed as Testbed, nowMs: 0, responses: [], attempts: [], processOf: () => 'A' };
  const client = new Client('A', requests, { variables: new Map(), cookies: new Map(), epochMs: 500 }, context);
  const points: string[] = [];
  const step = () => {
    const point = client.point();
    if (point === undefined) context.nowMs += 500;
    else points.push(`${point.name}: ${point.text}`.trim());
    point?.release('deliver', () => {});
  };
  const finish = () => {
    while (client.state !== 'done') step();
    return { ...context, client, sent, points };
  };
  return { client, step, finish };
}

const http = (...requests: Parameters<typeof action>[1][]) => action('A', ...requests).requests;

test('retries follow the policy, with backoff, and a failure ends the sequence', () => {
  const { attempts, responses, points } = clientOf(http({}, {}), [
    undefined,
    { status: 409 },
    { status: 500 },
    { status: 503 },
  ]).finish();
  expect(attempts).toMatchObject([
    { seq: 1, step: 1, attempt: 1, status: null, ok: false, error: 'connection', start_ms: 0 },
    { seq: 2, attempt: 2, status: 409, error: null, start_ms: 0 },
    { start_ms: 1_000, end_ms: 1_000 },
    { start_ms: 61_000 },
  ]);
  expect(responses).toMatchObject([{ seq: 1, ok: false, attempts: 4 }]);
  expect(points.slice(0, 3)).toEqual([
    'POST /pay: POST /pay',
    'to POST /pay: connection error',
    'POST /pay: POST /pay (attempt 2)',
  ]);
  expect(clientOf(http({}), [{ status: 499 }]).finish().responses).toMatchObject([{ ok: false, attempts: 1 }]);
  expect(clientOf(http({ status: 409 }), [{ status: 409 }]).finish().responses).toMatchObject([
    { ok: true, attempts: 1 },
  ]);
});

test('later requests use the saved fields and the latest cookies', () => {
  const requests = http(
    { save: { id: 'user.id' }, body: 'I am $ACTOR' },
    { path: '/$id', json: { id: '$id', text: 'n$id', n: 1 }, headers: { 'X-Id': '$id' }, expect: { id: '$id' } },
    { form: { to: '$ACTOR&' } },
  );
  const replies = [
    { body: '{"user":{"id":7}}', cookies: ['s=1; Path=/', 't=1'] },
    { body: '{"id":7}', cookies: ['s=2'] },
    {},
  ];
  const { sent, responses } = clientOf(requests, replies).finish();
  expect(sent).toEqual([
    { method: 'POST', path: '/pay', headers: {}, body: 'I am A' },
    {
      method: 'POST',
      path: '/7',
      headers: { 'content-type': 'application/json', cookie: 's=1; t=1', 'x-id': '7' },
      body: '{"id":7,"text":"n7","n":1}',
    },
    {
      method: 'POST',
      path: '/pay',
      headers: { 'content-type': 'application/x-www-form-urlencoded', cookie: 's=2; t=1' },
      body: 'to=A%26',
    },
  ]);
  expect(responses).toMatchObject([{ attempts: 1 }, { attempts: 1, request: { id: 7 }, body: { id: 7 } }, { seq: 3 }]);
});

test.each(['{}', '{"a":null}', '{"a":"text"}', '{"a":{}}'])('a field that %s lacks ends the sequence', (body) => {
  const { client, sent } = clientOf(http({ save: { n: 'a.length' } }, {}), [{ body }]).finish();
  expect([client.problem, sent.length]).toEqual(['the response to POST /pay had no field a.length to save', 1]);
});

test('a command is retried, and passes its output to the next', () => {
  const commands = [
    { command: 'make', save: { all: '.' } },
    { command: ['use', 'a b'], save: {} },
  ];
  const { sent, points } = clientOf(commands, [{ status: 1 }, { body: '5' }, {}]).finish();
  expect(sent.at(2)).toEqual({ command: ['use', 'a b'], ACTOR: 'A', all: 5 });
  expect([points[0], points[4]]).toEqual(['make: RUN make', "use 'a b': RUN use 'a b'"]);
});

test('a client can time out at once in each HTTP attempt but the last', () => {
  const { client, step, finish } = clientOf(http({ json: { query: 'mutation { pay }' } }), [{}, {}, {}, {}]);
  expect([client.canRetry, client.point()?.name]).toEqual([false, 'POST /pay (pay)']);
  for (step(); client.canRetry; step()) client.timeOut();
  const timeout = { error: 'timeout', start_ms: 0 };
  expect(finish().attempts).toMatchObject([timeout, timeout, timeout, { status: 200, start_ms: 0 }]);
});
