/** Formats the shrunk counterexample for the result. */

import type { Counterexample } from '../../src/engines/simulator/counterexample.ts';
import { explainViolation } from '../../src/engines/simulator/explanation.ts';
import { describeFault } from '../../src/engines/simulator/faults/describe-fault.ts';
import type { PreparedSimulation } from '../../src/engines/simulator/prepare.ts';
import { replayToken } from '../../src/engines/simulator/replay-token.ts';
import { plural } from '../../src/kernel/format.ts';
import type { SimulationReport } from './schema.ts';

export function counterexampleFields(
  { request, violation, trace, before, after, isMinimal }: Counterexample,
  { names }: PreparedSimulation,
): NonNullable<SimulationReport['counterexample']> {
  const sizes = ({ faults, operations }: Counterexample['before']): string =>
    `${plural(faults, 'fault')} and ${plural(operations, 'operation')}`;
  const violationEvent = {
    property: violation.property,
    text: violation.text,
    atUs: (violation.atMs ?? trace.endUs / 1000) * 1000,
  };
  return {
    property: violation.property,
    seed: request.seed,
    values: violation.text,
    explanation: explainViolation(trace, violationEvent)?.steps.map(({ text }) => text) ?? [],
    faults: request.faults.map((fault) => describeFault(fault, names)),
    reduced:
      request.schedule === undefined
        ? `from ${sizes(before)} to ${sizes(after)}`
        : `not shrunk: a schedule of ${plural(request.schedule.length, 'step')}`,
    minimal: isMinimal,
    replay: replayToken(request),
  };
}
