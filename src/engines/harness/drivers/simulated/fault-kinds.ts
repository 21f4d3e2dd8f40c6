/** The fault kinds of a simulated search, their defaults, and the kind that a scenario step counts as. */

import { faultTargets } from '../../deployment.ts';
import type { FaultTable, SupportedKind } from '../../faults/fault-table.ts';
import { handlerOf, SERVICE_ONLY_FAULTS, supportedKinds } from '../../faults/fault-table.ts';
import { type FaultName, withoutSkipped } from '../../faults/kinds.ts';
import { type Action, type Step, sendsRequests } from '../../scenario.ts';
import type { TestPlan } from '../../test-plan.ts';
import type { Profile } from './profile.ts';

interface SimulatedFault {
  /** Whether the program claims to tolerate the fault, judging by its workload and by what it does without faults. */
  readonly isDefault: (profile: Profile, plan: TestPlan) => boolean;
}

const ALWAYS = { isDefault: () => true };
const ON_REQUEST = { isDefault: () => false };
/** A node that fails to sync or to read its files has a bug, so neither is a condition. */
const IF_STATEFUL: SimulatedFault = {
  isDefault: ({ writesFiles }, { bounds: { crashed } = {} }) => (crashed === undefined ? writesFiles : crashed !== 0),
};
const NO_DAMAGE = { unsupported: 'the simulation damages files only with the fault corrupt' };

/** The search has moves for each supported kind, in `strategies/moves.ts`. */
export const SIMULATED_FAULTS = {
  cut: ALWAYS,
  'one-way': ALWAYS,
  bridge: ALWAYS,
  succession: { isDefault: ({ leaderTypes }) => leaderTypes.length > 0 },
  loss: ALWAYS,
  delay: ALWAYS,
  duplicate: ALWAYS,
  pause: ALWAYS,
  kill: IF_STATEFUL,
  stop: ON_REQUEST,
  start: { isDefault: (_, plan) => faultTargets(plan, 'start').length > 0 },
  upgrade: { isDefault: (_, plan) => faultTargets(plan, 'upgrade').length > 0 },
  'power-loss': IF_STATEFUL,
  'clock-jump': {
    // A jump exceeds every bound on clocks. Local reads either rely on such a bound, or go stale without a jump.
    isDefault: ({ leaderTypes, readsLocally }, { workload, majorityFor, bounds: { skewMs, drift } = {} }) =>
      leaderTypes.length > 0 &&
      workload.needsMajority === true &&
      majorityFor === 'all' &&
      !readsLocally &&
      (skewMs ?? drift) === undefined,
  },
  'clock-skew': { isDefault: (_, { bounds }) => bounds?.skewMs !== 0 },
  'clock-drift': { isDefault: (_, { bounds }) => bounds?.drift !== 0 },
  'disk-error': ON_REQUEST,
  'disk-full': ON_REQUEST,
  ...SERVICE_ONLY_FAULTS,
  truncate: NO_DAMAGE,
  corrupt: ON_REQUEST,
  wipe: NO_DAMAGE,
  command: { unsupported: 'only a test file of servers can define a fault' },
} as const satisfies FaultTable<SimulatedFault>;

export type SimulatedFaultKind = SupportedKind<typeof SIMULATED_FAULTS>;
export const SIMULATED_FAULT_KINDS = supportedKinds(SIMULATED_FAULTS);

export interface FaultSelection {
  readonly kinds: readonly SimulatedFaultKind[];
  /** The only roles that tolerate a fault, judging by what they do without faults. */
  readonly tolerantRoles?: Readonly<Partial<Record<SimulatedFaultKind, readonly string[]>>>;
}

export function defaultFaults(plan: TestPlan, profile: Profile, skipped?: readonly FaultName[]): FaultSelection {
  const isDefault = (kind: SimulatedFaultKind): boolean =>
    handlerOf<SimulatedFault>(SIMULATED_FAULTS, kind).isDefault(profile, plan);
  const { writing } = profile.roles;
  const tolerantRoles = plan.bounds?.crashed === undefined ? { kill: writing, 'power-loss': writing } : {};
  return { kinds: withoutSkipped(SIMULATED_FAULT_KINDS.filter(isDefault), skipped), tolerantRoles };
}

/** The bounds on clocks that a search respects. */
export function clockBounds({ bounds }: TestPlan): { readonly skewMs: number; readonly drift: number } {
  return { skewMs: bounds?.skewMs ?? 100, drift: bounds?.drift ?? 0.01 };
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
  clock: ({ drift }) => (drift === undefined ? 'clock-skew' : 'clock-drift'),
  disk: ({ error = 'EIO' }) => (({ EIO: 'disk-error', ENOSPC: 'disk-full', corrupt: 'corrupt' }) as const)[error],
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

/** Whether the step sends a request or injects a fault, whatever the program does. */
export function isExercise(step: Step): boolean {
  return sendsRequests(step) || (step.optional !== true && step.do !== 'partition' && faultKindOf(step) !== undefined);
}

export function faultKindOf(step: Step): SimulatedFaultKind | undefined {
  return FAULT_OF_ACTION[step.do](step);
}
