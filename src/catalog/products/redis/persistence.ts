/** The simulated nodes persist every write, whereas Redis has appendonly=no and only periodic snapshots by default. */

import type { SimulationModel } from '../replication.ts';

export const REDIS_PERSISTENCE = {
  unpersistedRestart: true,
  slowLeaderDisk: true,
} as const satisfies Partial<SimulationModel>;
