import { expect, test } from 'vitest';
import type { Violation } from '../model/violation.ts';
import { markReads } from '../oracles/serial-reads.ts';
import { deviation, planWith, runWith, statement } from '../testdata/runs.ts';
import { isAmong, raceOf } from './race-identity.ts';

/** Both requests find the tag `old`, and insert the tag `new`. `serialTag` is the old one in the serial run. */
function raceWith(serialTag: string) {
  const reads = (actor: string, old: string, inserted: string) => [
    statement(actor, 'select old', 'tags', { reply: old }),
    statement(actor, 'select new', 'tags', { reply: inserted }),
  ];
  const insert = (actor: string) => statement(actor, 'insert', 'tags');
  const own = 'old 2027-01-04 10:00:01';
  const violation = { kind: 'state', when: 'serial', differences: [{ source: 'tags', resource: 'tags', fields: [] }] };
  const run = runWith([...reads('A', own, ''), deviation('switch'), ...reads('B', own, ''), insert('B'), insert('A')], {
    violation: violation as unknown as Violation,
  });
  const serial = runWith(reads('B', serialTag, 'new'), { schedule: { order: ['A', 'B'], deviations: [] } });
  markReads(run, [serial], planWith());
  return raceOf(run);
}

test('a race stays the same if a restart has repeated the setup at another time', () => {
  const known = [raceWith('old 2027-01-04 10:00:01')];
  expect(isAmong(raceWith('old 2027-01-04 10:01:01'), known)).toBe(true);
  expect(isAmong(raceWith('renamed 2027-01-04 10:00:01'), known)).toBe(false);
});
