import { expect, test } from 'vitest';
import { applyScanEvent, emptyProgress } from '../../../src/engines/services/scan/scan-record.ts';
import { planWith } from '../../../src/engines/services/testdata/runs.ts';
import { reportScan, type ScanReport } from './report.ts';
import type { SavedFinding } from './save-finding.ts';
import type { ScanResult } from './scan-result.ts';

function report(fields: Partial<ScanResult>): ScanReport {
  const empty = { plan: planWith(), steps: [], notReplayed: [], ignored: [], only: undefined, shard: undefined };
  return reportScan({ ...empty, ...fields }, [], []);
}

test('the code of an undecided case survives a checkpoint', () => {
  const progress = emptyProgress<SavedFinding>('', ['POST /pay twice']);
  applyScanEvent(progress, { type: 'undecided', index: 0, reason: { code: 'search/unfinished', message: 'A hung' } });
  const obstacle = { code: 'search/stopped', message: 'The scan was interrupted.' } as const;
  expect(report({ progress: JSON.parse(JSON.stringify(progress)), obstacle })).toMatchObject({
    reason_codes: ['search/stopped', 'scan/undecided', 'search/unfinished'],
    scan: { undecided: ['POST /pay twice: A hung [search/unfinished]'] },
  });
});

test('a checkpoint without codes keeps its undecided cases', () => {
  const undecided = ['POST /pay twice: A hung'];
  expect(report({ progress: { ...emptyProgress('', []), undecided }, notReplayed: ['GET /'] })).toMatchObject({
    verdict: 'unknown',
    reason_codes: ['scan/not_replayed', 'scan/undecided', 'scan/no_case'],
    scan: { undecided },
  });
});

test('a scan that stops during the search of the base shows the violation', () => {
  const symptom = { kind: 'race', operations: ['POST /pay'], details: [] } as const;
  const baseline = [{ symptom, index: 0, pending: { subject: 'orders', text: 'B ran before the commit of A.' } }];
  const obstacle = { code: 'search/stopped', message: 'The scan was interrupted.' } as const;
  const progress = { ...emptyProgress<SavedFinding>('', ['POST /pay twice']), baseline };
  const { verdict, answer, scan } = report({ progress, obstacle, revision: 'main' });
  expect([verdict, scan.since?.not_compared.length]).toEqual(['unknown', 1]);
  expect(JSON.stringify(answer)).toContain('B ran before the commit of A.');
});
