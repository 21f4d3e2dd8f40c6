/** The calls that follow up on a simulation. */

import type { ToolContext } from '../../src/runtime/registry/define-tool.ts';
import type { NextCall } from '../../src/runtime/schemas/common-fields.ts';
import type { Findings } from './findings.ts';
import type { SimulationToolRequest } from './schema.ts';

const RUNS_WITH_FAULTS = 100;

/** A call about the caller's cluster repeats all arguments, so that it simulates the same deployment. */
export function simulationNextCalls(
  findings: Findings,
  { replay }: SimulationToolRequest,
  repeatCall: ToolContext['repeatCall'],
): NextCall[] {
  const { protocol, variant, given } = findings.prepared.request;
  const trigger: NextCall[] =
    variant === undefined || findings.example !== undefined
      ? []
      : [{ purpose: 'Trigger the bug', tool: 'run_simulation', arguments: { protocol, variant } }];
  // A token fixes the whole run, and the given states would make the call too long.
  if (replay !== undefined || given !== undefined || !ranWithoutFaults(findings)) return trigger;
  const subject = findings.product === undefined ? { protocol, system: undefined } : {};
  const change = { ...subject, scenario: 'swarm', runs: RUNS_WITH_FAULTS, include: undefined };
  return [...trigger, ...((repeatCall?.('Add faults', change) ?? []) as NextCall[])];
}

export function ranWithoutFaults({ runs, prepared: { request } }: Findings): boolean {
  return runs.length > 0 && request.scenario === 'none' && request.faults.length === 0;
}
