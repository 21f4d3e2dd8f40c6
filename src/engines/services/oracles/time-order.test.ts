import { expect, test } from 'vitest';
import { statementOf } from '../../../runtime/services/stores/mongodb/commands.ts';
import { exchangeOf, statement } from '../testdata/runs.ts';
import { timeOrdersOf } from './time-order.ts';

const at = (ms: number) => `2030-01-01 00:00:00.00${ms}+00`;
const item = (source: string, row: Record<string, string>) => ({ source, resource: source, row });
const DELTA = {
  added: [item('mails', { sent: at(2) }), item('readers', { seen: at(3) })],
  removed: [item('readers', { seen: at(1) })],
};

test.each([
  ['select from mails, readers where mails.sent > readers.seen', true],
  [`select from mails where "mails"."sent" >= '${at(1)}'`, true],
  [{ find: 'mails', filter: { sent: { $gt: at(1) } } }, true],
  [`select from mails where sent > '${at(9)}'`, false],
  ['select from mails, readers where sent <> seen', false],
  ["select sent->>'seen' from mails, readers", false],
])('%s compares the two times: %s', (text, isCompared) => {
  const sent = typeof text === 'string' ? statement('A', text, 'mails') : exchangeOf('A', statementOf(text)!);
  const read = { ...sent, reads: ['mails', 'readers'] };
  const order = timeOrdersOf(DELTA, [read]).find(({ column }) => column === 'seen');
  expect(order).toEqual(
    isCompared ? { source: 'readers', column: 'seen', other: 'mails.sent', before: 0, after: 1 } : undefined,
  );
});
