/** The fault kinds of a simulated search, their defaults, and the kind that a scenario step counts as. */
import { canInject, FAULT_KINDS, type NodeFaultKind } from '../../faults/schedule.ts';
import type { TestPlan } from '../../test-plan.ts';
import { WORKLOADS } from '../../workloads/catalog.ts';
import type { Profile } from './profile.ts';
import type { Step } from './scenario.ts';

/** Real nodes cannot be subjected to these. */
export const SIMULATION_ONLY_FAULTS = ['power-loss', 'clock-jump'] as const;
export const SIMULATED_FAULT_KINDS = [...FAULT_KINDS, ...SIMULATION_ONLY_FAULTS] as const;
export type SimulatedFaultKind = (typeof SIMULATED_FAULT_KINDS)[number];

export interface FaultSelection {
  readonly kinds: readonly SimulatedFaultKind[];
  /** Whether messages without a term, such as forwarded requests, may be duplicated too. */
  readonly duplicatesAll: boolean;
}

export function isRealFault(kind: string): kind is NodeFaultKind {
  return (FAULT_KINDS as readonly string[]).includes(kind);
}

export function fitsCluster(kind: SimulatedFaultKind, nodes: number): boolean {
  return !isRealFault(kind) || canInject(kind, nodes);
}

/** The faults that the program claims to tolerate, judging by its workload and by what it does without faults. */
export function defaultFaults(plan: TestPlan, profile: Profile): FaultSelection {
  const hasLeader = profile.leaderTypes.length > 0;
  // Leases depend on clocks, and `majorityFor` is how a program declares them.
  const ignoresClocks = WORKLOADS[plan.workload].needsMajority && plan.majorityFor === 'all';
  const conditional: [SimulatedFaultKind, boolean][] = [
    ['succession', hasLeader],
    ['duplicate', profile.epochField !== undefined],
    ['kill', profile.isDurable],
    ['power-loss', profile.isDurable && profile.syncsDisk],
    ['clock-jump', hasLeader && ignoresClocks],
  ];
  const kinds: SimulatedFaultKind[] = ['cut', 'one-way', 'bridge', 'loss', 'delay', 'pause'];
  return { kinds: [...kinds, ...conditional.flatMap(([kind, isOn]) => (isOn ? [kind] : []))], duplicatesAll: false };
}

export function faultKindOf({
  do: action,
  groups,
  copy,
  power_loss: isPowerLoss,
}: Step): SimulatedFaultKind | undefined {
  switch (action) {
    case 'partition':
      if (groups === undefined) return 'one-way';
      return new Set(groups.flat()).size < groups.flat().length ? 'bridge' : 'cut';
    case 'drop':
      return 'loss';
    case 'hold':
    case 'delay':
      return copy === true ? 'duplicate' : 'delay';
    case 'duplicate':
    case 'pause':
      return action;
    case 'crash':
      return isPowerLoss === true ? 'power-loss' : 'kill';
    case 'elect':
    case 'timeout':
      return 'clock-jump';
    default:
      return undefined;
  }
}
