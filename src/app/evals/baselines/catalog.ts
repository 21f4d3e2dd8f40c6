/**
 * The baseline of each family that has one.
 */
import type { Baseline } from './baseline.ts';
import { crashedOperationsBaseline } from './crashed-operations.ts';
import { etcdRecoveryBaseline } from './etcd-recovery.ts';
import { fencingSpecificationBaseline } from './fencing-specification.ts';
import { gridRacksBaseline } from './grid-racks.ts';
import { layeredIncidentBaseline } from './layered-incident.ts';
import { nestedQuorumsBaseline } from './nested-quorums.ts';
import { nodeProgramBaseline } from './node-program.ts';
import { programSettingsBaseline } from './program-settings.ts';
import { queueSpecificationBaseline } from './queue-specification.ts';
import { raftRulesBaseline } from './raft-rules.ts';
import { raftScenarioBaseline } from './raft-scenario.ts';
import { registerTransactionsBaseline } from './register-transactions.ts';

export const BASELINES: Readonly<Record<string, Baseline>> = {
  'crashed-operations': crashedOperationsBaseline,
  'etcd-recovery': etcdRecoveryBaseline,
  'fencing-specification': fencingSpecificationBaseline,
  'grid-racks': gridRacksBaseline,
  'layered-incident': layeredIncidentBaseline,
  'nested-quorums': nestedQuorumsBaseline,
  'node-program': nodeProgramBaseline,
  'program-settings': programSettingsBaseline,
  'queue-specification': queueSpecificationBaseline,
  'raft-rules': raftRulesBaseline,
  'raft-scenario': raftScenarioBaseline,
  'register-transactions': registerTransactionsBaseline,
};
