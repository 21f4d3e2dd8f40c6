/** Each row is a service on a real store that is correct only because of one guard. */
import { describe, expect, test } from 'vitest';
import { IS_FULL_SIZE } from '../../../scripts/testdata/test-size.ts';
import { scanIn } from '../testdata/project.ts';
import { GUARDS, type Guard, GuardProject, withSecondRecording } from './testdata/guard-project.ts';

const SCAN = { scan: 'requests.yaml' };
const isFirstOfStore = (row: Guard) => GUARDS.find(({ store }) => store === row.store) === row;

async function expectNewFinding(project: GuardProject, { difference }: Guard) {
  project.setGuard(false);
  const { verdict, summary, scan } = await scanIn(project.directory, { ...SCAN, since: 'HEAD' });
  expect(verdict, summary).toBe('violated');
  expect([...(scan.since?.differences ?? []).map(({ text }) => text), scan.remarks].join('\n')).toContain(difference);
}

describe.for(GUARDS.filter((row) => IS_FULL_SIZE || isFirstOfStore(row)).map((row) => [row.name, row] as const))(
  '%s',
  ([, row]) => {
    test('a plain script shows the harm only without the guard', async () => {
      const project = new GuardProject(row);
      expect([await project.force(true), await project.force(false)]).toEqual(['false', 'true']);
    });

    test('a scan holds with the guard, and names its removal', async () => {
      const project = new GuardProject(row);
      const { verdict, summary } = await scanIn(project.directory, SCAN);
      expect(verdict, summary).toBe('holds');
      await expectNewFinding(project, row);
    });

    test('a recording that never reaches its refusal holds only with the guard', async () => {
      const project = new GuardProject(withSecondRecording(row));
      const guarded = await scanIn(project.directory, SCAN);
      expect(guarded.verdict, guarded.summary).toBe('holds');
      project.setGuard(false);
      const { verdict, summary } = await scanIn(project.directory, { ...SCAN, since: 'HEAD' });
      expect(verdict, summary).toBe(row.lost ? 'unknown' : 'violated');
      if (row.lost) expect(summary).toContain(`list ${row.lost}`);
    });

    test('an accepted bug on the same route does not hide its removal', async () => {
      const project = new GuardProject(row, true);
      const { verdict, summary, scan } = await scanIn(project.directory, SCAN);
      expect(verdict, summary).toBe('violated');
      project.accept(scan.findings.map(({ id }) => id));
      await expectNewFinding(project, row);
    });
  },
);
