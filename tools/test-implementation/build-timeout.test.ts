import { expect, test } from 'vitest';
import { BuildTimeout, NotSimulatable } from '../../src/kernel/sandbox.ts';
import { NO_PROGRAMS } from '../../src/runtime/programs/no-programs.ts';
import { toolCaller } from '../testdata/tool-caller.ts';

test.each([
  [new BuildTimeout('go build took more than 120 s'), 'Repeat the call'],
  [new NotSimulatable('it uses cgo'), 'real processes'],
])('the next step after %s', async (error, advice) => {
  const programs = { ...NO_PROGRAMS, openSimulator: () => Promise.reject(error), close: () => {} };
  const { failureOf } = toolCaller('test_implementation', { programs });
  expect(await failureOf({ program: ['.'], mode: 'simulated' })).toMatchObject({
    code: 'program/not_simulatable',
    nextStep: expect.stringContaining(advice),
  });
});
