import { expect, test } from 'vitest';
import type { TrialOperation } from '../clients.ts';
import { findUnavailability } from './progress.ts';

const asked = { process: 'c1', node: 0, f: 'read', key: 1, input: null, startMs: 0 };
const answered: TrialOperation = { ...asked, outcome: 'ok', output: 2, endMs: 1 };
const refused: TrialOperation = { ...asked, outcome: 'failed', endMs: 1, isRefused: true };
const underWay: TrialOperation = { ...asked, outcome: 'open' };
const overdue: TrialOperation = { ...underWay, error: 'no answer within 1000 ms' };

test.each([
  ['what was under way at the end', [answered, refused, underWay], []],
  [
    'what got no answer',
    [answered, underWay, overdue],
    ['only 1 of 2 requests succeeded, first not read: no answer within 1000 ms'],
  ],
])('of the requests that must all succeed, %s', (_, operations, texts) => {
  const record = {
    operations,
    faults: [],
    missteps: [],
    oddAnswers: [],
    log: [],
    lastAnswers: [],
    messages: 0,
    peerTraffic: 0,
    startMs: 0,
  };
  expect(findUnavailability({ record }, 1).map(({ text }) => text)).toEqual(texts);
});
