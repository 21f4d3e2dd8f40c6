/** A web service or worker, with private stores and HTTP stubs. */
import { type Argument, COMMON_ARGUMENTS, type TestMode } from '../testing/test-mode.ts';

const FILE_KEYS = ['service', 'services', 'actions', 'postgres', 'mysql', 'stubs', 'never', 'finally'];

/** These have no effect on a scenario. */
export const SEARCH_ARGUMENTS: readonly Argument[] = [
  'faults',
  'seconds',
  'schedules',
  'threads',
  'depth',
  'shard',
  'restart',
];

export const SERVICE_MODE: TestMode = {
  subject: 'services',
  describes: (document) => FILE_KEYS.some((key) => key in document),
  arguments: [
    ...COMMON_ARGUMENTS,
    ...SEARCH_ARGUMENTS,
    'scenario',
    'runs',
    'trace',
    'strict',
    'reference',
    'update_serial',
    'upgrade_from',
    'since',
  ],
  whyUnused: 'the test has no service',
  refusal: {
    test: 'a service test',
    // These would add a check or change the program, so ignoring them could give a false `holds`.
    arguments: ['workload', 'consistency', 'invariants', 'spec', 'settings', 'availability'],
    values: ({ include }) => include.filter((name) => name === 'history' || name === 'coverage'),
    expected: [...SEARCH_ARGUMENTS, 'scenario'],
    nextStep:
      'Remove the argument. The test file has the requests under actions, the checks under never and finally, and variables under env.',
  },
};
