import { expect, test } from 'vitest';
import { applyScanEvent, emptyProgress } from '../scan/scan-record.ts';
import { deviation, planWith, runWith, statement } from '../testdata/runs.ts';
import { causeOf } from './cause.ts';

function lostUpdate(route: string, line: number, column: string) {
  const events = [
    statement('A', 'select', 'baskets', { source: { file: 'baskets.py', line } }),
    deviation('switch'),
    ...['B', 'A'].map((actor) => statement(actor, 'update', 'baskets')),
  ];
  const fields = [{ name: column, got: 1, serial: 2 }];
  const differences = [{ source: 'baskets', resource: 'baskets', got: {}, serial: {}, fields }];
  const run = runWith(events, { violation: { kind: 'state', when: 'serial', differences } });
  return causeOf(run, planWith(), { A: [route], B: [route] });
}

test.each([
  { line: 1, column: 'total', findings: 1 },
  { line: 2, column: 'total', findings: 2 },
  { line: 1, column: 'status', findings: 2 },
])('a second route that reads at line $line and loses $column gives $findings', ({ line, column, findings }) => {
  const progress = emptyProgress<boolean>('', ['/add twice', '/pay twice']);
  for (const [index, cause] of [lostUpdate('/add', 1, 'total'), lostUpdate('/pay', line, column)].entries())
    applyScanEvent(progress, { type: 'violation', index, cause, details: true });
  expect(progress.findings).toHaveLength(findings);
});
