import { expect, test } from 'vitest';
import type { Routine } from '../../testdata/memory-testbed.ts';
import { passes, resultOf, steps } from '../../testdata/programs.ts';
import { search } from '../../testdata/search-in-memory.ts';

const service = { actions: [steps(['push', 'n']), steps(['push', 'm'])], finally: passes };

test.each([1, 0])('a replica that loses the race for a migration and exits with %i starts again', async (code) => {
  function* migrate(): Routine {
    if (yield ['get', 'table']) return 200;
    yield ['sleep', 1];
    return (yield ['claim', 'table']) ? code : 200;
  }
  const record = await search({ ...service, background: migrate, workers: { w: steps() } });
  expect(resultOf(record)).toBe('holds');
  expect(record.testbeds[0]?.starts).toHaveLength(4);
});

test('a process that crashes twice is reported', async () => {
  let starts = 0;
  function* crash(): Routine {
    starts += 1;
    yield ['get', 'table'];
    return 500;
  }
  await expect(search({ ...service, workers: { w: crash } })).rejects.toMatchObject({
    failure: {
      message: 'the worker w ended at startup with exit code 1',
      nextStep: expect.stringContaining('its output'),
    },
  });
  expect(starts).toBe(2);
});
