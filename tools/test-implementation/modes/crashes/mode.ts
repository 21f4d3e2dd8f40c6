/** The crash consistency of a plain command. */
import { type Argument, COMMON_ARGUMENTS, type TestMode } from '../../../testing/test-mode.ts';

const OPTIONS: readonly Argument[] = ['settings', 'seconds', 'crash_states', 'disk_model', 'keep', 'threads', 'seed'];

export const CRASH_MODE: TestMode = {
  subject: 'crash tests',
  describes: (document) =>
    'recover' in document || ('command' in document && !['server', 'client', 'roles'].some((key) => key in document)),
  arguments: [...COMMON_ARGUMENTS, ...OPTIONS, 'timeouts', 'shrink'],
  whyUnused: 'the test has no recovery check',
  refusal: {
    test: 'the crash test of a command',
    values: ({ include, faults, timeouts = {} }) => [
      ...(faults === undefined || faults.join() === 'power-loss' ? [] : ['faults other than power-loss']),
      ...include.filter((name) => name === 'history' || name === 'timeline_svg'),
      ...['failover', 'request'].filter((name) => name in timeouts).map((name) => `timeouts.${name}`),
    ],
    expected: OPTIONS,
    nextStep: 'Remove the argument.',
  },
};
