/** Checks what the log interpreter states about real clusters against the faults that were injected into them. */
import { beforeAll, describe, expect, test } from 'vitest';
import { asExport } from './as-export.ts';
import { type Check, checkLogs } from './log-scores.ts';
import { loadLogs, loadRecordings, RECORDING_SETS } from './recordings.ts';

const FORMS = { files: (logs: Record<string, string>) => logs, 'a CSV export': asExport };

describe.each(
  RECORDING_SETS.flatMap((set) => Object.entries(FORMS).map(([form, convert]) => ({ set, form, convert }))),
)('$set as $form', ({ set, convert }) => {
  let checks: readonly Check[] = [];
  beforeAll(() => {
    checks = loadRecordings(set).flatMap((recording) =>
      checkLogs(recording, convert(loadLogs(set, recording.id))).map((check) => ({ ...check, id: recording.id })),
    );
  });

  test.each<[Check['criterion'], number]>([
    ['node and kind', 0.9],
    ['also start and length', 0.8],
    ['bounds hold within 1 s', 0.9],
    ['loss flagged', 1],
    ['stated outage', 1],
    ['stated crash', 1],
    ['stated pause or partition', 1],
    ['stated leader', 1],
    ['stated split brain', 1],
    ['no finding without a fault', 1],
  ])('%s: a share of at least %d is right', (criterion, share) => {
    const all = checks.filter((check) => check.criterion === criterion);
    const misses = all.filter(({ passed }) => !passed);
    expect(1 - misses.length / all.length, JSON.stringify(misses)).toBeGreaterThanOrEqual(share);
  });
});

test('the checks reject the logs of a run in which other nodes failed', () => {
  const recording = loadRecordings('set1').find(({ id }) => id === 'etcd-faults');
  const renamed = JSON.parse(JSON.stringify(recording).replaceAll('"n0"', '"n9"'));
  const failed = checkLogs(renamed, loadLogs('set1', 'etcd-faults')).filter(({ passed }) => !passed);
  expect(failed.map(({ criterion }) => criterion)).toEqual(
    expect.arrayContaining(['node and kind', 'stated crash', 'stated leader', 'stated pause or partition']),
  );
});
