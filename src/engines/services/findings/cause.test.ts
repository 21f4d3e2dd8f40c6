import { expect, test } from 'vitest';
import type { RaceError } from '../model/violation.ts';
import { applyScanEvent, emptyProgress } from '../scan/scan-record.ts';
import { deviation, planWith, runWith, statement } from '../testdata/runs.ts';
import { causeOf } from './cause.ts';

function lostUpdate(route: string, read: number, write: number, column: string) {
  const at = (line: number) => ({ source: { file: 'baskets.py', line } });
  const events = [
    statement('A', 'select', 'baskets', at(read)),
    deviation('switch'),
    ...['B', 'A'].map((actor) => statement(actor, 'update', 'baskets', at(write))),
  ];
  const fields = [{ name: column, got: 1, serial: 2 }];
  const differences = [{ source: 'baskets', resource: 'baskets', got: {}, serial: {}, fields }];
  const run = runWith(events, { violation: { kind: 'state', when: 'serial', differences } });
  return causeOf(run, planWith(), { A: [route], B: [route] });
}

test.each([
  { read: 1, write: 5, findings: 1 },
  { read: 2, write: 5, findings: 2 },
  { read: 1, write: 6, findings: 2 },
])('a second route that reads at line $read and writes at $write gives $findings', ({ read, write, findings }) => {
  const progress = emptyProgress<boolean>('', ['/add twice', '/pay twice']);
  for (const [index, cause] of [lostUpdate('/add', 1, 5, 'total'), lostUpdate('/pay', read, write, 'status')].entries())
    applyScanEvent(progress, { type: 'violation', index, cause, details: true });
  expect(progress.findings).toHaveLength(findings);
});

const failure = (code: number): RaceError => ({ code, actor: 'A', request: 'POST /pay', isRepaired: false });
const DEADLOCK: RaceError = { code: 'deadlock', actor: 'A', store: 'db' };

test.each([
  { errors: [DEADLOCK, failure(200)], details: ['/pay deadlock'] },
  { errors: [DEADLOCK, failure(500)], details: ['/pay 500', '/pay deadlock'] },
  { errors: [failure(400), failure(500)], details: ['/pay 500'] },
  { errors: [failure(400)], details: ['/pay 400'] },
])('a status below 500 changes no released id: $details', ({ errors, details }) => {
  const run = runWith([], { violation: { kind: 'error', when: 'serial', errors } });
  expect(causeOf(run, planWith(), { A: ['/pay'] }).symptom.details).toEqual(details);
});
