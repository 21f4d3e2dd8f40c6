/** Chooses the real-time driver of a request, and rejects the workloads and faults that a driver does not support. */
import type { Driver } from '../../src/engines/harness/drivers/driver.ts';
import { NODES } from '../../src/engines/harness/drivers/nodes/driver.ts';
import { SERVERS } from '../../src/engines/harness/drivers/servers/driver.ts';
import { whyUnsupported } from '../../src/engines/harness/faults/fault-table.ts';
import type { FaultKind } from '../../src/engines/harness/faults/kinds.ts';
import { FAULT_KINDS, preferredFaultName, resolveFaultName } from '../../src/engines/harness/faults/kinds.ts';
import { workloadNames } from '../../src/engines/harness/workloads/catalog.ts';
import type { Workload } from '../../src/engines/harness/workloads/workload.ts';
import { fail } from '../../src/kernel/failure.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { TestRequest } from './schema.ts';

export function driverOf({ program }: TestRequest): Driver {
  return program === undefined ? SERVERS : NODES;
}

export function requestedFaults({ faults = [] }: TestRequest): FaultKind[] {
  return [...new Set(faults.map(resolveFaultName))];
}

export function rejectUnsupportedFaults(
  driver: Pick<Driver, 'name' | 'faults'>,
  kinds: readonly FaultKind[],
  path: 'faults' | 'replay',
): void {
  for (const kind of kinds) {
    const reason = whyUnsupported(driver.faults, kind);
    if (reason === undefined) continue;
    const supported = FAULT_KINDS.filter((each) => each !== 'command' && !whyUnsupported(driver.faults, each));
    fail('input/conflict', {
      message: `the fault ${preferredFaultName(kind)} is not supported with ${driver.name}: ${reason}`,
      path,
      received: preferredFaultName(kind),
      expected: formatList(supported.map(preferredFaultName), 'or'),
      nextStep: 'Remove this fault.',
    });
  }
}

export function rejectUnsupportedWorkload({ programs }: Driver, { name, runsOn }: Workload): void {
  if (runsOn.includes(programs)) return;
  fail('input/conflict', {
    message: `the workload ${name} ${programs === 'nodes' ? 'applies only to servers' : 'needs Maelstrom nodes'}`,
    path: 'workload',
    received: name,
    expected: `for ${programs}: ${workloadNames((each) => each.runsOn.includes(programs)).join(', ')}`,
    nextStep: 'Choose one of these workloads.',
  });
}

export function rejectConsistency({ name, check, isModule }: Workload, { consistency }: TestRequest): void {
  if (consistency === undefined || (check.history !== undefined && !isModule)) return;
  fail('input/conflict', {
    message: `${name} has no consistency model`,
    path: 'consistency',
    received: consistency,
    expected: `one of the workloads ${workloadNames((each) => each.check.history !== undefined).join(', ')}`,
    nextStep: 'Remove this argument.',
  });
}
