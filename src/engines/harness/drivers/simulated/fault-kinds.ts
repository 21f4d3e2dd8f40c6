/** The fault kinds of a simulated search, their defaults, and the kind that a scenario step counts as. */

import { faultTargets } from '../../deployment.ts';
import type { FaultTable, SupportedKind } from '../../faults/fault-table.ts';
import { handlerOf, supportedKinds } from '../../faults/fault-table.ts';
import type { Action, Step } from '../../scenario.ts';
import type { TestPlan } from '../../test-plan.ts';
import type { Profile } from './profile.ts';

interface SimulatedFault {
  /** Whether the program claims to tolerate the fault, judging by its workload and by what it does without faults. */
  readonly isDefault: (profile: Profile, plan: TestPlan) => boolean;
}

const ALWAYS = { isDefault: () => true };
const NO_DAMAGE = { unsupported: 'simulated disks are not damaged' };

/** The search has moves for each supported kind, in `strategies/strategies.ts`. */
export const SIMULATED_FAULTS = {
  cut: ALWAYS,
  'one-way': ALWAYS,
  bridge: ALWAYS,
  succession: { isDefault: ({ leaderTypes }) => leaderTypes.length > 0 },
  loss: ALWAYS,
  delay: ALWAYS,
  duplicate: { isDefault: ({ epochField }) => epochField !== undefined },
  pause: ALWAYS,
  kill: { isDefault: ({ isDurable }) => isDurable },
  stop: { isDefault: () => false },
  start: { isDefault: (_, plan) => faultTargets(plan, 'start').length > 0 },
  upgrade: { isDefault: (_, plan) => faultTargets(plan, 'upgrade').length > 0 },
  'power-loss': { isDefault: ({ isDurable, syncsDisk }) => isDurable && syncsDisk },
  'clock-jump': {
    // Leases depend on clocks, and `majorityFor` is how a program declares them.
    isDefault: ({ leaderTypes }, { workload, majorityFor }) =>
      leaderTypes.length > 0 && workload.needsMajority === true && majorityFor === 'all',
  },
  error: { unsupported: 'only a service test has proxies that can answer with an error' },
  truncate: NO_DAMAGE,
  corrupt: NO_DAMAGE,
  wipe: NO_DAMAGE,
  command: { unsupported: 'only a test file of servers can define a fault' },
} as const satisfies FaultTable<SimulatedFault>;

export type SimulatedFaultKind = SupportedKind<typeof SIMULATED_FAULTS>;
export const SIMULATED_FAULT_KINDS = supportedKinds(SIMULATED_FAULTS);

export interface FaultSelection {
  readonly kinds: readonly SimulatedFaultKind[];
  /** Whether messages without a term, such as forwarded requests, may be duplicated too. */
  readonly duplicatesAll: boolean;
  /** The only roles that tolerate a fault, judging by what they do without faults. */
  readonly tolerantRoles?: Readonly<Partial<Record<SimulatedFaultKind, readonly string[]>>>;
}

export function defaultFaults(plan: TestPlan, profile: Profile): FaultSelection {
  const isDefault = (kind: SimulatedFaultKind): boolean =>
    handlerOf<SimulatedFault>(SIMULATED_FAULTS, kind).isDefault(profile, plan);
  const { durable, syncing } = profile.roles;
  const tolerantRoles = { kill: durable, 'power-loss': durable.filter((role) => syncing.includes(role)) };
  return { kinds: SIMULATED_FAULT_KINDS.filter(isDefault), duplicatesAll: false, tolerantRoles };
}

const NO_FAULT = (): undefined => undefined;

const FAULT_OF_ACTION: Readonly<Record<Action, (step: Step) => SimulatedFaultKind | undefined>> = {
  partition: ({ groups }) => {
    if (groups === undefined) return 'one-way';
    return new Set(groups.flat()).size < groups.flat().length ? 'bridge' : 'cut';
  },
  drop: () => 'loss',
  hold: ({ copy }) => (copy === true ? 'duplicate' : 'delay'),
  delay: () => 'delay',
  duplicate: () => 'duplicate',
  pause: () => 'pause',
  crash: ({ power_loss: isPowerLoss }) => (isPowerLoss === true ? 'power-loss' : 'kill'),
  stop: () => 'stop',
  start: () => 'start',
  upgrade: () => 'upgrade',
  elect: () => 'clock-jump',
  timeout: () => 'clock-jump',
  wait_for_leader: NO_FAULT,
  wait_for_message: NO_FAULT,
  write: NO_FAULT,
  read: NO_FAULT,
  cas: NO_FAULT,
  request: NO_FAULT,
  load: NO_FAULT,
  heal: NO_FAULT,
  release: NO_FAULT,
  restart: NO_FAULT,
  resume: NO_FAULT,
  advance: NO_FAULT,
  expect_progress: NO_FAULT,
};

export function faultKindOf(step: Step): SimulatedFaultKind | undefined {
  return FAULT_OF_ACTION[step.do](step);
}
