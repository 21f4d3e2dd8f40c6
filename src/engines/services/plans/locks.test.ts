import { expect, test } from 'vitest';
import type { Exchange } from '../model/schedule.ts';
import { usageOf } from '../recording/usage.ts';
import { statement } from '../testdata/runs.ts';
import { planCases } from './cases.ts';

/** Three requests read the team. Two write a table each, and the third is refused. */
function casesOf(hasLock: boolean): string[] {
  const locked = hasLock ? ['teams'] : [];
  const access = (writes: string[]) => ({ writes, isRead: writes.length === 0, hasEffect: writes.length > 0 });
  const steps = [['teams'], ['jobs'], []].map((tables, index) => {
    const work: Exchange[] = [
      statement('A', `select from teams${hasLock ? ' for update' : ''}`, 'teams', {
        ...access(locked),
        reads: ['teams'],
      }),
      ...tables.map((table) => statement('A', `update ${table}`, table)),
      statement('A', 'commit', '', { ...access([...locked, ...tables]), reads: [], verb: 'commit' }),
    ];
    const request = { method: 'POST', path: `/p${index}`, headers: {}, save: {} };
    return { number: index + 1, request, status: 200, cookies: [], jobs: [], delta: { added: [], removed: [] }, work };
  });
  const options = { names: new Map(), usage: usageOf(steps), faultyStubs: [], hasWorkers: false, hasKills: false };
  return planCases(steps, options).map(({ name }) => name);
}

test('a row lock changes no case', () => {
  expect(casesOf(true)).toEqual(casesOf(false));
  expect(casesOf(true)).toContain('POST /p0 and POST /p2');
});
