/** The sentences of a result about its fault model: the faults that a violation needs, and those that a search left out. */

import { majorityWaiver } from '../../../../src/engines/harness/checks/minority-responses.ts';
import { faultTargets } from '../../../../src/engines/harness/deployment.ts';
import { largestMinority } from '../../../../src/engines/harness/drivers/simulated/crash-budget.ts';
import {
  clockBounds,
  faultKindOf,
  SIMULATED_FAULT_KINDS,
  type SimulatedFaultKind,
} from '../../../../src/engines/harness/drivers/simulated/fault-kinds.ts';
import { raftInvariantNames } from '../../../../src/engines/harness/drivers/simulated/raft-invariants.ts';
import { tookEffect } from '../../../../src/engines/harness/drivers/simulated/tally.ts';
import { canInject, preferredFaultName } from '../../../../src/engines/harness/faults/kinds.ts';
import type { Additions } from '../../../../src/kernel/answer.ts';
import { formatDuration } from '../../../../src/kernel/duration.ts';
import { formatList, formatNumber, plural } from '../../../../src/kernel/format.ts';
import { arg, type Text, text } from '../../../../src/kernel/text.ts';
import type { SimulationOutcome } from './outcome.ts';

/** A correct design may exclude a fault of the shrunk scenario. Each sentence names the option that says so. */
export function waiverNotes({ run, faults, simulator: { profile, plan } }: SimulationOutcome): Text[] {
  const { crashedMax, findings, steps } = run;
  const isBuiltIn = findings.every(({ invariant = '' }) => raftInvariantNames(profile).includes(invariant));
  const onInvariants = when(isBuiltIn, text`If the protocol is not Raft, pass ${arg('builtin_invariants', false)}.`);
  if (faults === undefined) return onInvariants;
  const nodes = run.plan.nodes.length;
  const used = new Set(steps.filter(tookEffect).map(({ step }) => faultKindOf(step)));
  const hasDefault = (kind: SimulatedFaultKind): boolean => used.has(kind) && !plan.expects.everyFault;
  const { crashed, skewMs, drift } = plan.bounds ?? {};
  const exceedsMinority = nodes > 2 && crashedMax > largestMinority(nodes);
  const isStalled = steps.some(({ stall }) => stall !== undefined);
  const isVolatile = !profile.isDurable && crashed === undefined && (hasDefault('kill') || hasDefault('power-loss'));
  return [
    ...onInvariants,
    ...when(
      exceedsMinority && crashed === undefined,
      text`The scenario crashes ${crashedMax} of ${nodes} nodes. If the design tolerates only a minority, pass ${arg('max_crashed', 'minority')}.`,
    ),
    ...when(
      isVolatile,
      text`A restarted node does not read the files that it wrote. If it need not survive a crash, pass ${arg('skip_faults', 'kill')}.`,
    ),
    ...when(
      !isVolatile && !profile.syncsDisk && hasDefault('power-loss'),
      text`The program never syncs its files. If it need not survive a power loss, pass ${arg('skip_faults', 'power-loss')}.`,
    ),
    ...when(
      hasDefault('duplicate'),
      text`The scenario duplicates a message. If the transport never does, pass ${arg('skip_faults', 'duplicate')}.`,
    ),
    ...when(
      used.has('clock-skew') && skewMs === undefined,
      text`The scenario offsets a wall clock. If the design assumes a smaller skew, set ${arg('clock_skew_ms')} to its bound.`,
    ),
    ...when(
      used.has('clock-drift') && drift === undefined,
      text`The scenario lets a clock drift. If the design assumes less drift, set ${arg('clock_drift')} to its bound.`,
    ),
    ...when(
      hasDefault('clock-jump') && findings.some(({ kind }) => kind === 'answered-alone'),
      text`The scenario moves a clock ahead. If reads rely on leases, pass ${arg('majority_for', 'writes')}.`,
    ),
    ...when(
      isStalled && crashed === undefined && crashedMax > 0 && !exceedsMinority,
      text`If a restarted node needs its peers to recover, pass ${arg('max_crashed', 'minority')}.`,
    ),
    ...when(
      isStalled,
      text`If the design needs more than a majority of the nodes, pass ${arg('expect_failover', false)}.`,
    ),
  ];
}

export function minorityWarnings({ tally: { minorityReads = 0, minorityWrites = 0 } }: SimulationOutcome): Text[] {
  const counts = [
    ...when(minorityWrites > 0, plural(minorityWrites, 'write')),
    ...when(minorityReads > 0, plural(minorityReads, 'read')),
  ];
  return when(
    counts.length > 0,
    text`Warning: ${formatList(counts)} succeeded before reaching a majority, although no history showed harm: ${majorityWaiver(minorityWrites > 0)}.`,
  );
}

/** The limits of a passing search. */
export function reachNotes({ faults, tally, simulator: { plan, profile } }: SimulationOutcome): Additions {
  if (faults === undefined) return {};
  const unselected = SIMULATED_FAULT_KINDS.filter(
    (kind) => !faults.kinds.includes(kind) && canInject(kind, plan.nodes.length) && faultTargets(plan, kind).length > 0,
  );
  const crashedRoles = faults.tolerantRoles?.kill;
  const spared = (plan.roles ?? []).filter(
    ({ name, isFaultTarget }) => isFaultTarget && profile.writesFiles && crashedRoles?.includes(name) === false,
  );
  const details = [
    `The longest schedule had ${plural(tally.longest ?? 0, 'successful request')}, and the longest quiet period was ${spellOutDuration(tally.longestQuietMs ?? 0)}.`,
  ];
  const conditions = [
    ...when(unselected.length > 0, `Faults not used: ${unselected.map(preferredFaultName).join(', ')}.`),
    ...when(
      crashedRoles !== undefined && !profile.writesFiles,
      text`No node was crashed, because the program keeps no state on disk. If it recovers from its peers, pass ${arg('max_crashed', 'minority')}.`,
    ),
    ...spared.map(({ name }) => `The role ${name} was not crashed, because it keeps no state on disk.`),
  ];
  return { conditions, details };
}

export function clockAssumptions({ run, faults, tally }: SimulationOutcome): string[] {
  if (run.findings.length > 0) return [];
  const [hasSkew, hasDrift] = [tally['clock-skew'] !== undefined, tally['clock-drift'] !== undefined];
  if (!hasSkew && !hasDrift) return when(tally['clock-jump'] === undefined, 'All clocks agree.');
  const { skewMs, drift } = clockBounds(run.plan);
  return when(
    faults !== undefined,
    `Clock offsets differ by at most ${formatNumber(hasSkew ? skewMs : 0)} ms, and clocks drift by at most ${formatNumber(hasDrift ? 100 * drift : 0)}%.`,
  );
}

export function spellOutDuration(ms: number): string {
  if (ms < 120_000) return plural(Math.round(ms / 1_000), 'second');
  return formatDuration(ms, {
    units: ['hours', 'minutes'],
    countMin: 1,
    formatCount: (count, unit) => (unit === 'hours' ? count.toFixed(1) : Math.round(count)),
  });
}

function when<Item extends Text>(isTrue: boolean, item: Item): Item[] {
  return isTrue ? [item] : [];
}
