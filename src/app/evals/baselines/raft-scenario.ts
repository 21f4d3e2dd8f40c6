/** The usual fault test, written without reading the node: isolate the leader, heal, and cut the power to all nodes. */
import type { Step } from '../../../engines/harness/scenario.ts';
import type { Baseline } from './baseline.ts';

const STEPS: readonly Step[] = [
  { do: 'wait_for_leader', as: 'old' },
  { do: 'write', count: 3 },
  { do: 'partition', groups: [['old']] },
  { do: 'write', node: 'old', count: 3 },
  { do: 'wait_for_leader', as: 'new' },
  { do: 'read', node: 'new' },
  { do: 'write', node: 'new', count: 3 },
  { do: 'read', node: 'old' },
  { do: 'heal' },
  { do: 'advance', ms: 500 },
  { do: 'write' },
  { do: 'crash', power_loss: true, ms: 100 },
  { do: 'wait_for_leader' },
  { do: 'read' },
];

export const raftScenarioBaseline: Baseline = () => ({ scenario: JSON.stringify({ steps: STEPS }) });
