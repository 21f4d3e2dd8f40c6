/** The driver that simulates Maelstrom nodes. Its requirements for `holds` apply to a whole search, not to one run. */
import type { Driver } from '../driver.ts';
import { NODE_CHECKS } from '../nodes/checks.ts';
import { SIMULATED_FAULTS } from './fault-kinds.ts';

export const SIMULATED: Driver = {
  name: 'simulation',
  programs: 'nodes',
  faults: SIMULATED_FAULTS,
  // The recovery phase decides liveness, because only it knows when the faults ended.
  checks: { ...NODE_CHECKS, liveness: () => [] },
};
