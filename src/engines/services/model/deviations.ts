/** The ways in which a schedule can deviate from the default, and the faults that enable them. */

import { type FaultTable, handlerOf, NEEDS_SIMULATED_DISK } from '../../harness/faults/fault-table.ts';
import type { FaultKind } from '../../harness/faults/kinds.ts';
import type { Deviation, DeviationKind, Message } from './schedule.ts';
import { isWebhook } from './service-plan.ts';

const isRoundTrip = ({ role }: Message): boolean => role === 'round-trip';
const isRemote = (message: Message): boolean => isRoundTrip(message) && !message.isLocal;

export function isWebhookRequest({ role, actor }: Message): boolean {
  return role === 'request' && isWebhook(actor);
}

export function movesWebhook({ kind, actor, first = [] }: Deviation): boolean {
  return kind === 'early-webhook' || [actor, ...first].some(isWebhook);
}

export function isOutage(kind: DeviationKind | undefined): boolean {
  return kind === 'outage' || kind === 'outage-after-effect';
}

export function losesResponse(kind: DeviationKind | undefined): boolean {
  return kind === 'lose-response' || kind === 'outage-after-effect';
}

/** The points at which each kind can happen. */
export const APPLIES_TO: Readonly<Record<DeviationKind, (message: Message) => boolean>> = {
  switch: ({ role }) => role !== 'response',
  split: ({ canDeferCommit }) => canDeferCommit === true,
  'split-batch': ({ splitPoints = [] }) => splitPoints.length > 0,
  'late-reply': isRemote,
  'early-webhook': ({ verb }) => verb === 'call',
  outcome: ({ verb }) => verb === 'call',
  overtake: isRoundTrip,
  'lose-response': ({ role, isLocal }) => role !== 'request' && !isLocal,
  'lose-request': isRemote,
  error: ({ canFail }) => canFail,
  'error-after-effect': ({ verb, isRead }) => verb === 'call' && !isRead,
  'saved-error': ({ canSaveError }) => canSaveError === true,
  pause: isRoundTrip,
  outage: isRemote,
  'outage-after-effect': (message) => isRemote(message) && !message.isRead,
  late: (message) => (isRemote(message) && !message.isRead) || isWebhookRequest(message),
  'client-timeout': isRoundTrip,
  evict: isRoundTrip,
  lag: isRoundTrip,
  stop: isRoundTrip,
  failover: isRoundTrip,
  kill: ({ role }) => role !== 'request',
};

const NO_PEERS = { unsupported: 'replicas talk only to their stores, and loss and outage cut those connections' };
const NO_DISK = { unsupported: 'the stores keep their data' };
const FIXED_PROCESSES = { unsupported: 'a process is only stopped, killed and restarted' };

export const SERVICE_FAULTS: FaultTable<{ readonly deviations: readonly DeviationKind[]; readonly isOptIn?: true }> = {
  loss: { deviations: ['lose-response', 'lose-request'] },
  error: { deviations: ['error'] },
  'error-after-effect': { deviations: ['error-after-effect', 'saved-error'] },
  outage: { deviations: ['outage'] },
  delay: { deviations: ['late'] },
  duplicate: { deviations: ['client-timeout'] },
  pause: { deviations: ['pause'] },
  kill: { deviations: ['kill'] },
  evict: { deviations: ['evict'], isOptIn: true },
  lag: { deviations: ['lag'], isOptIn: true },
  stop: { deviations: ['stop'], isOptIn: true },
  failover: { deviations: ['failover'], isOptIn: true },
  'clock-jump': { unsupported: 'the clock jumps with the fault pause, and whenever all actors are idle' },
  'clock-skew': { unsupported: 'the processes of a service share one clock' },
  'clock-drift': { unsupported: 'the processes of a service share one clock' },
  'disk-error': NEEDS_SIMULATED_DISK,
  'disk-full': NEEDS_SIMULATED_DISK,
  cut: NO_PEERS,
  'one-way': NO_PEERS,
  bridge: NO_PEERS,
  succession: NO_PEERS,
  'power-loss': NO_DISK,
  truncate: NO_DISK,
  corrupt: NO_DISK,
  wipe: NO_DISK,
  start: FIXED_PROCESSES,
  upgrade: FIXED_PROCESSES,
  command: FIXED_PROCESSES,
};

/** An outage after the effect loses a response too, so it needs both faults. */
export function deviationsOf(faults: readonly FaultKind[]): DeviationKind[] {
  const kinds = faults.flatMap((fault) => handlerOf(SERVICE_FAULTS, fault).deviations);
  return faults.includes('loss') && faults.includes('outage') ? [...kinds, 'outage-after-effect'] : kinds;
}
