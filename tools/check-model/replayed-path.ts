/** Replays a model checker counterexample in the simulator and extracts its trace, explanation and diagram. */

import type { Check } from '../../src/engines/model-checker/check.ts';
import type { Finding } from '../../src/engines/model-checker/explore/explorer.ts';
import { explainViolation } from '../../src/engines/simulator/explanation.ts';
import { type PreparedSimulation, prepare } from '../../src/engines/simulator/prepare.ts';
import { replayToken } from '../../src/engines/simulator/replay-token.ts';
import { run } from '../../src/engines/simulator/run/run.ts';
import { US_PER_MS } from '../../src/engines/simulator/run/schedule.ts';
import type { Trace, TraceEvent } from '../../src/engines/simulator/trace.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { renderRunSequence } from '../../src/render/diagrams/run-sequence.ts';
import { replayOf } from './replay.ts';

export interface ReplayedPath {
  readonly prepared: PreparedSimulation;
  readonly trace: Trace;
  /** For `run_simulation {"replay": …}`. */
  readonly token: string;
  /** The violation message. */
  readonly values: string;
  /** The steps that explain the violation. Undefined if the simulator has no monitor for the property. */
  readonly decisive: readonly string[] | undefined;
  /** Mermaid. */
  readonly diagram: string;
}

const TRACE_EVENTS_MAX = 20_000;
/** Far above the length of any replayed path. */
const STEPS_MAX = 1_000_000;

/** Returns undefined if the subject is not a protocol. */
export function replayedPath(check: Check, finding: Finding): ReplayedPath | undefined {
  const request = replayOf(check, finding);
  if (request === undefined) return undefined;
  const prepared = prepare(request);
  const { trace: recorded } = run(prepared.optionsOf(request.seed, stepBudget(STEPS_MAX), TRACE_EVENTS_MAX));
  if (recorded === undefined) return undefined;
  const recordedViolation = recorded.events.find((event) => isViolation(event) && event.property === finding.property);
  const violation =
    recordedViolation !== undefined && isViolation(recordedViolation)
      ? recordedViolation
      : violationAtEnd(recorded, finding);
  const trace = recordedViolation === undefined ? { ...recorded, events: [...recorded.events, violation] } : recorded;
  return {
    prepared,
    trace,
    token: replayToken(request),
    values: violation.text,
    decisive: recordedViolation === undefined ? undefined : decisiveSteps(trace, violation),
    diagram: renderRunSequence(trace),
  };
}

type ViolationEvent = TraceEvent & { readonly kind: 'violation' };

function isViolation(event: TraceEvent): event is ViolationEvent {
  return event.kind === 'violation';
}

/** For a property without a monitor, places the violation at the last step, one tick before the end. */
function violationAtEnd({ endUs }: Trace, { property, message }: Finding): ViolationEvent {
  return { kind: 'violation', atUs: endUs - US_PER_MS, property, text: message };
}

function decisiveSteps(trace: Trace, violation: ViolationEvent): readonly string[] {
  const steps = explainViolation(trace, violation)?.steps ?? [];
  return steps.map(({ atUs, text }) => `${atUs / US_PER_MS}. ${text}`);
}
