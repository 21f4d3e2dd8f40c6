import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { TransactionReport } from './schema.ts';

const { resultOf } = toolCaller<TransactionReport>('plan_transaction');

const SAVE = { name: 'save', participant: 'postgres' };

test.each([
  ['invalidate cache', {}, 'type', 'pivot', 'outbox', 'saga'],
  ['write tuple', {}, 'type', 'retriable', 'saga', 'outbox'],
  ['send email', { isolation: true }, 'external_effect', false, 'outbox', '2pc'],
])(
  'the summary for %s with %j names %s, which overrides the guess',
  async (name, requirements, field, value, ...patterns) => {
    const guessed = await resultOf({ steps: [SAVE, { name, participant: 'crm' }], requirements });
    const specified = await resultOf({ steps: [SAVE, { name, participant: 'crm', [field]: value }], requirements });
    expect([guessed.pattern, specified.pattern]).toEqual(patterns);
    expect(guessed.summary).toMatch(new RegExp(`step field ${field}\\)|Set ${field} `));
    expect(specified.summary).not.toContain(`step field ${field})`);
  },
);

test.each([
  [{}, 0],
  [{ is_message: false }, 1],
])('an outbox that publishes with %j leaves %i isolation requirements unmet', async (fields, count) => {
  const steps = [SAVE, { name: 'publish article', participant: 'redis', ...fields }];
  const { unmet, summary } = await resultOf({ steps, requirements: { isolation: true } });
  expect(unmet).toHaveLength(count);
  expect(summary.includes('step field is_message')).toBe(count === 0);
});

test.each([
  [['atomic'], 'saga'],
  [['atomic', 'isolation'], '2pc'],
])('steps with a compensation and the requirements %j get %s', async (requirements, pattern) => {
  const steps = [{ name: 'reserve', compensation: 'release' }, 'charge'];
  expect((await resultOf({ steps, requirements })).pattern).toBe(pattern);
});

test.each([
  [{}, 'fits unless provision can be rejected'],
  [{ type: 'pivot' }, 'does not meet all requirements'],
])('a requested outbox with a later step %j %s', async (fields, sentence) => {
  const steps = [SAVE, { name: 'provision', ...fields }];
  expect((await resultOf({ steps, pattern: 'outbox' })).summary).toContain(sentence);
});

test('a step that mentions a participant is assigned to it, and the summary states the assignment', async () => {
  const { summary } = await resultOf({ steps: ['save', 'call keycloak'], participants: ['keycloak', 'postgres'] });
  expect(summary).toContain(
    '"save" runs on postgres and "call keycloak" runs on keycloak (override: step field participant)',
  );
});

test.each([
  [['save', 'upsert'], ['postgres', 'weaviate'], /^The pattern depends on whether upsert can be rejected/],
  [['refund', 'save'], ['stripe', 'postgres'], /^If refund calls another system/],
  [
    ['invalidate cache', 'save'],
    ['redis', 'postgres'],
    /reverses the steps: if invalidate cache writes to redis, run it only after save/,
  ],
  [['delete a', 'delete b', 'delete c'], ['mysql', 'box'], /steps that use one database belong in one local/],
])('untyped steps %j on %j get no inconsistent runs in the summary', async (steps, participants, expected) => {
  const { summary } = await resultOf({ steps, participants });
  expect(summary).toMatch(expected);
  expect(summary).not.toMatch(/\d ended inconsistent/);
});

test('untyped steps still report a step that is not idempotent', async () => {
  const { summary } = await resultOf({ steps: [SAVE, { name: 'grant', participant: 'crm', idempotent: false }] });
  expect(summary).toContain('Error in grant');
});

test.each([
  ['db2', true],
  ['IBM DB2', false],
  [{ name: 'ledger', system: 'db2' }, false],
])('XA support of the participant %j is unknown: %s', async (participant, isUnknown) => {
  const { summary } = await resultOf({ participants: ['mysql', participant], pattern: '2pc' });
  expect(summary.includes('which is not known')).toBe(isUnknown);
});

test.each(['broadcast withdrawal', 'dispatch payout', 'delete account', 'change email', 'sync ledger'])(
  'the name %s does not decide the pattern, and no field reports an error',
  async (name) => {
    const steps = [SAVE, { name, participant: 'partner' }, { name: 'record', participant: 'postgres' }];
    const { pattern_condition: condition, lint } = await resultOf({ steps, response_format: 'brief' });
    expect(condition).toContain(`only if ${name} or record can be rejected`);
    expect(lint.map(({ rule }) => rule)).toEqual(['type-not-stated', 'missing-timeout']);
  },
);

test('a typed step decides the pattern', async () => {
  const report = await resultOf({ steps: [SAVE, { name: 'charge', type: 'pivot' }] });
  expect(report.pattern_condition).toBeUndefined();
  expect(report.lint[0]?.rule).toBe('missing-compensation');
});

test.each([undefined, 'outbox'])('a message before a database write moves after it (pattern %s)', async (pattern) => {
  const report = await resultOf({ steps: ['announce', 'save'], participants: ['kafka', 'postgres'], pattern });
  expect(report.pattern).toBe('outbox');
  expect(report.plan.map(({ step, participant }) => `${step} ${participant}`)).toEqual([
    'save postgres',
    'announce kafka',
  ]);
});

test.each([
  [['save', 'transmit', 'record ack'], false],
  [['receive records', 'save'], false],
  [['save', 'delete message'], false],
  [['receive message', 'save', 'delete message'], true],
  [['consume message', 'save', 'ack'], true],
])('the first and last of %j are delivery steps: %s', async (steps, isDelivery) => {
  expect((await resultOf({ steps })).plan).toHaveLength(isDelivery ? 1 : steps.length);
});

test.each([
  [['save', 'publish event'], ['kafka', 'mysql'], 'save: mysql, publish event: kafka'],
  [['save', 'enqueue job'], ['redis', 'mysql'], 'save: mysql, enqueue job: redis'],
  [['save', 'enqueue job', 'commit transaction'], ['mysql', 'redis'], 'save: mysql, enqueue job: redis'],
  [['consume order', 'charge', 'commit offset'], ['kafka', 'stripe'], 'charge: stripe'],
  [['consume order', 'save', 'produce record', 'ack'], ['kafka', 'mysql'], 'save: mysql, produce record: kafka'],
  [[{ name: 'handle order', participant: 'in' }, SAVE], [{ name: 'in', system: 'sqs' }], 'save: postgres'],
  [[{ name: 'take', delivery: true }, SAVE], [], 'save: postgres'],
  [
    [{ name: 'receive message', participant: 'postgres', delivery: false }, SAVE],
    [],
    'receive message: postgres, save: postgres',
  ],
])('%j on %j is planned as %s', async (steps, participants, expected) => {
  const { plan, summary } = await resultOf({ steps, participants });
  expect(plan.map(({ step, participant }) => `${step}: ${participant}`).join(', ')).toBe(expected);
  expect(summary).not.toContain('Not checked');
});

test.each([
  [{ steps: [SAVE, 'provision'] }, true],
  [{ steps: [SAVE, 'provision'], pattern: 'outbox' }, true],
  [{ participants: ['postgres', 'mysql'] }, true],
  [{ participants: ['crm', 'billing'], requirements: ['isolation'] }, true],
  [{ steps: [SAVE, { name: 'provision', type: 'retriable' }] }, false],
])('each field for %j marks the pattern as undecided: %s', async (request, isUndecided) => {
  const report = await resultOf(request);
  const rows = [...report.plan, ...report.crash_matrix];
  expect(new Set(rows.map(({ condition }) => condition !== undefined))).toEqual(new Set([isUndecided]));
  expect(report.gives_up.startsWith('If ')).toBe(isUndecided);
  expect(report.definitions[0]?.warnings.includes(report.pattern_condition ?? '')).toBe(isUndecided);
  expect(report.unmet).toEqual([]);
});

test('an undecided result names the steps that are assumed never to be rejected', async () => {
  const { summary } = await resultOf({ steps: [SAVE, 'provision', 'notify bank'] });
  expect(summary).toContain('"notify bank" cannot be rejected (override: step field type)');
});

test.each(['no lost events', 'data consistency'])('the requirement "%s" leaves an ordinary saga', async (phrase) => {
  const steps = [{ name: 'reserve', compensation: 'release' }, 'charge'];
  expect((await resultOf({ steps, requirements: [phrase] })).pattern).toBe('saga');
});
