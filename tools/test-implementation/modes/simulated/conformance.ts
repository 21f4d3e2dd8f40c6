/** Validates the steps that the nodes logged in one simulated run against a TLA+ specification. */
import type { Finding } from '../../../../src/engines/harness/checks/finding.ts';
import type {
  CheckConformance,
  Conformance,
  LoggedStep,
} from '../../../../src/engines/harness/drivers/simulated/logged-steps.ts';
import type { Specification } from '../../../../src/engines/tla/names/specification.ts';
import { parseStepLine, type TraceEvent } from '../../../../src/engines/tla/trace/events.ts';
import type { Line } from '../../../../src/engines/tla/trace/trace-search.ts';
import type { Rejection, RunOutcome } from '../../../../src/engines/tla/trace/trace-validator.ts';
import { stepBudget } from '../../../../src/kernel/budget.ts';
import { attempt, FailureError, fail } from '../../../../src/kernel/failure.ts';
import { locationOf } from '../../../check-specification/report.ts';
import { truncate } from '../../../check-specification/summary.ts';
import { conjunctText, reasonText, rejectWrongTypes } from '../../../check-specification/trace-report.ts';
import { type CompiledSpecification, compileSources, type SpecificationSources } from './specification-sources.ts';
import { unreadSteps } from './unread-steps.ts';

const LOG_NAME = 'the steps that the nodes logged';
/** A limit in steps keeps the verdict independent of the machine. */
const VALIDATION_STEPS_MAX = 5_000_000;
/** A validator keeps every value that it has seen, so it is replaced at this size. */
const VALIDATOR_BYTES_MAX = 48 * 1024 ** 2;
/** Bounds the counters of a program whose field names vary. */
const UNKNOWN_FIELDS_MAX = 8;
/** The simulator logs these actions itself, because a node cannot log its own crash. */
const FAULT_ACTIONS = { crash: 'Crash', restart: 'Restart' } as const;

/** The specification of this thread's last job. Compiling it takes longer than a batch of schedules. */
let cached: (CompiledSpecification & { readonly id: string }) | undefined;

export function conformanceCheck(sources: SpecificationSources): CheckConformance {
  return (steps, names) => {
    if (cached?.id !== sources.id || cached.validator.model.machine.store.meter.bytes > VALIDATOR_BYTES_MAX)
      cached = { ...compileSources(sources), id: sources.id };
    const specification = cached;
    const checked = attempt(() => check(specification, steps, names));
    if (checked.ok) return checked.value;
    const { failure } = checked;
    throw new FailureError(failure.path === 'trace' ? { ...failure, path: 'program' } : failure);
  };
}

interface Step {
  readonly event: TraceEvent;
  readonly logged: LoggedStep;
}

function check(
  specification: CompiledSpecification,
  all: readonly LoggedStep[],
  names: readonly string[],
): Conformance {
  const ignored = new Set<string>();
  const parsed = all.map((step, index) =>
    step.kind === 'line' ? parseStepLine(LOG_NAME, index + 1, step.text, ignored) : undefined,
  );
  const skipped = all.flatMap((step, index) => (step.kind === 'line' && parsed[index] === undefined ? step.text : []));
  return {
    ...validate(specification, stepsOf(specification, all, parsed, names), names),
    unknownFields: [...ignored].slice(0, UNKNOWN_FIELDS_MAX),
    unreadLines: unreadSteps(specification.validator, skipped),
  };
}

function validate(specification: CompiledSpecification, steps: readonly Step[], names: readonly string[]): Conformance {
  const count = steps.filter(({ logged }) => logged.kind === 'line').length;
  if (count === 0) return { steps: 0, actions: [] };
  const { validator } = specification;
  const log = { name: LOG_NAME, events: steps.map(({ event }) => event) };
  const outcome = validator.validate([log], stepBudget(VALIDATION_STEPS_MAX));
  const undecided = (limit: string): Conformance => ({ steps: count, actions: [], limit });
  if (outcome.kind === 'accepted') return { steps: count, actions: [...outcome.taken] };
  if (outcome.kind === 'limit') return undecided(outcome.limit.reason);
  if (outcome.kind === 'error') return failOnEvaluation(outcome, steps, names);
  if (outcome.kind !== 'property') {
    rejectUnknownNode(validator.model.specification, outcome, names);
    rejectWrongTypes(outcome);
  }
  if (outcome.kind === 'bound') return undecided('the bound on unlogged steps was reached');
  if (validator.model.machine.isSampled) return undecided('the specification uses a random operator');
  return { steps: count, actions: [], departure: findingOf(validator.model.specification.name, outcome, steps, names) };
}

function stepsOf(
  specification: CompiledSpecification,
  all: readonly LoggedStep[],
  parsed: readonly (TraceEvent | undefined)[],
  names: readonly string[],
): Step[] {
  const isLoggedByNodes = (action: string): boolean => parsed.some((event) => event?.action === action);
  const eventOf = (step: LoggedStep, index: number): Omit<TraceEvent, 'line'> | undefined => {
    if (step.kind === 'line') return parsed[index] && { ...parsed[index], isOptional: step.isUncertain };
    const action = FAULT_ACTIONS[step.kind];
    if (!specification.nodeActions.has(action) || isLoggedByNodes(action)) return undefined;
    const name = names[step.node] ?? '';
    // A specification may describe only some of the roles.
    return specification.validator.model.specification.internOrder.includes(name)
      ? { action, args: [name] }
      : undefined;
  };
  const steps: Step[] = [];
  for (const [index, logged] of all.entries()) {
    const event = eventOf(logged, index);
    if (event !== undefined) steps.push({ logged, event: { ...event, line: steps.length + 1 } });
  }
  return steps;
}

/** A specification that names its nodes differently is misconfigured, which is no departure of the program. */
function rejectUnknownNode(
  { name, internOrder }: Specification,
  { blocked }: Rejection,
  names: readonly string[],
): void {
  const reason = blocked[0]?.reason;
  if (reason === undefined || reason.kind === 'conjunct') return;
  const { logged, path } = reason.observation;
  const node = names.find((each) => (each === logged || path.includes(each)) && !internOrder.includes(each));
  if (node === undefined) return;
  fail('input/conflict', {
    message: `a logged step names the node ${node}, which is not a value of ${name}`,
    path: 'spec',
    received: node,
    expected: `a constant for the nodes, e.g. Node = {${names.join(', ')}}`,
    nextStep: 'Use these names in the configuration of the specification.',
  });
}

function findingOf(name: string, outcome: RunOutcome, steps: readonly Step[], names: readonly string[]): Finding {
  const blocked = 'blocked' in outcome ? outcome.blocked[0] : undefined;
  const line = 'line' in outcome ? outcome.line : blocked?.line;
  const { logged } = steps[(line?.event.line ?? 1) - 1] as Step;
  const place = { atMs: logged.atUs / 1_000, nodes: [logged.node], others: 0 };
  const step = describeLine(line, steps, names);
  if (outcome.kind === 'property') {
    const { property, reason } = outcome;
    const text = `${step}, which violates ${truncate(property)} of ${name}: ${conjunctText(reason)}`;
    return { ...place, kind: 'invariant-violated', invariant: property, text };
  }
  const text = `${step}, which ${name} does not allow: ${reasonText(line?.event.action, blocked?.reason)}`;
  return { ...place, kind: 'departs-from-specification', text };
}

function describeLine(line: Line | undefined, steps: readonly Step[], names: readonly string[]): string {
  const logged = line && steps[line.event.line - 1]?.logged;
  if (logged === undefined) return 'the nodes started';
  const node = names[logged.node];
  if (logged.kind === 'line') return `${node} logged ${truncate(logged.text)}`;
  return `${node} ${logged.kind === 'crash' ? 'crashed' : 'restarted'}`;
}

function failOnEvaluation(
  { error, line }: Extract<RunOutcome, { kind: 'error' }>,
  steps: readonly Step[],
  names: readonly string[],
): never {
  const location = error.at && locationOf(error.at);
  const place = location === undefined ? '' : ` (${location.module}, line ${location.line})`;
  return fail('input/invalid', {
    message: `${describeLine(line, steps, names)}, and the specification cannot be evaluated: ${error.message}${place}`,
    path: 'spec',
    nextStep: error.advice ?? 'Correct the specification, or the code that logs the step.',
  });
}
