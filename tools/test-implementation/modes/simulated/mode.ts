/** Maelstrom nodes in deterministic simulation. Their test file is that of real nodes. */

import type { Argument, TestMode } from '../../../testing/test-mode.ts';
import { NODE_MODE } from '../nodes/mode.ts';

/** A test of nodes or servers with one of these is simulated or refused. */
export const NEEDS_SIMULATION: readonly Argument[] = ['invariants', 'spec', 'schedules', 'trace'];

export const SIMULATED_MODE: TestMode = {
  subject: 'simulated nodes',
  arguments: [
    ...NODE_MODE.arguments,
    ...NEEDS_SIMULATION,
    'spec_config',
    'unlogged_actions',
    'nodes_min',
    'builtin_invariants',
    'max_crashed',
    'clock_skew_ms',
    'clock_drift',
    'threads',
  ],
  whyUnused: 'the test is not simulated',
};
