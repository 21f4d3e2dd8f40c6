import { expect, test } from 'vitest';
import { briefCounterexample } from './brief.ts';

function shorten(actions: readonly string[], loopFrom?: number) {
  const steps = ['initial state', ...actions].map((action, index) => ({ action, changes: { x: String(index) } }));
  return briefCounterexample({ kind: 'temporal', steps, loop_from: loopFrom });
}

const repeated = (count: number, ...actions: string[]): string[] => Array.from({ length: count }, () => actions).flat();

test('a short path is kept in full, and a longer one keeps every action', () => {
  expect(shorten(repeated(11, 'Next')).steps?.[5]).toEqual({ action: 'Next', changes: { x: '5' } });
  expect(shorten(repeated(30, 'Next')).steps?.slice(1, -1)).toEqual(Array(29).fill({ action: 'Next' }));
});

test('repetitions of an action are merged', () => {
  expect(shorten(repeated(400, 'Next')).steps).toEqual([
    { action: 'initial state', changes: { x: '0' } },
    { action: 'Next', times: 399 },
    { action: 'Next', changes: { x: '400' } },
  ]);
});

test('the middle of a long path is omitted, and every step is accounted for', () => {
  const { steps = [] } = shorten(repeated(200, 'Send', 'Send', 'Receive'));
  expect(steps).toHaveLength(43);
  expect(steps[21]?.action).toBe('(omitted)');
  expect(steps.reduce((sum, { times = 1 }) => sum + times, 0)).toBe(601);
});

test('loop_from still points to the step where the loop starts', () => {
  const { steps = [], loop_from: loopFrom = 0 } = shorten(
    [...repeated(99, 'Up'), 'Turn', ...repeated(99, 'Down')],
    100,
  );
  expect(steps.map(({ action }) => action)).toEqual(['initial state', 'Up', 'Turn', 'Down', 'Down']);
  expect(steps[loopFrom]?.action).toBe('Turn');
});
