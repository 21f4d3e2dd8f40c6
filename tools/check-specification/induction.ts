/** Checks an inductive invariant for `check_specification`, and builds the result. */

import { usesBuiltIn } from '../../src/engines/tla/check/formula-parts.ts';
import { checkInduction, type InductionOutcome } from '../../src/engines/tla/induction/check-induction.ts';
import type { Specification } from '../../src/engines/tla/names/specification.ts';
import type { Definition } from '../../src/engines/tla/syntax/syntax-tree.ts';
import { addToAnswer } from '../../src/kernel/answer.ts';
import { formatList, plural } from '../../src/kernel/format.ts';
import { SPECIFICATION_STATES_MAX } from '../../src/kernel/limits.ts';
import { summaryOf } from '../../src/kernel/render-answer.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import { holdsIfExercised, type Requirement, unknown, type Verdict, violated } from '../../src/kernel/verdict.ts';
import { constraintText, findingText, ignoredSource, RANDOM_OPERATORS, stopAnswer, withWarnings } from './answer.ts';
import { BYTES_PER_MB, type CheckResult, type SpecificationContext } from './context.ts';
import { limitFields } from './limit-fields.ts';
import { actionFields, assumptionsOf, findingFields, neverFiredOf, withPrinted } from './report.ts';
import type { SpecificationReport, SpecificationRequest } from './schema.ts';
import { quoteSource, sentence, truncate } from './summary.ts';

const SAMPLES_DEFAULT = 100_000;
/** Fewer distinct states say too little about an infinite space. */
const SAMPLED_STATES_MIN = 500;
/** More candidates take minutes to enumerate. */
const CANDIDATES_DEFAULT = 100_000_000;

type Failure = NonNullable<InductionOutcome['failure']>;

/** Throws a `LimitError` or a `ValueError` if the specification cannot be compiled, or gives no candidate states. */
export function reportInduction(
  specification: Specification,
  inductive: Definition,
  request: SpecificationRequest,
  { budget, progress }: SpecificationContext,
): CheckResult {
  const { seed, count: samples = SAMPLES_DEFAULT, max_states: statesMax } = request;
  const candidatesMax = statesMax === SPECIFICATION_STATES_MAX ? CANDIDATES_DEFAULT : statesMax;
  const settings = { seed, samples, candidatesMax, bytesMax: request.max_memory_mb * BYTES_PER_MB };
  const outcome = checkInduction(specification, inductive, settings, budget, (states) =>
    progress(states, candidatesMax, `${states} states satisfy the invariant`),
  );
  const { model, failure, stop, generated } = outcome;
  const name = truncate(inductive.name);
  const verdict =
    failure === undefined ? verdictWithoutFailure(name, outcome, seed) : verdictOfFailure(name, outcome, failure);
  const liveness = [...new Set(model.properties.temporal.map((each) => each.name))];
  const conditions = liveness.length === 0 ? [] : [`Liveness was not checked: ${truncate(formatList(liveness))}.`];
  const report: SpecificationReport = {
    ...addToAnswer(withWarnings(verdict, specification), {
      conditions,
      details: assumptionsOf({ ...model.specification, checked: { ...model.specification.checked, properties: [] } }),
      nextSteps: nextStepsOf(name, outcome),
    }),
    properties: propertiesOf(outcome, verdict, liveness),
    ...actionFields(model, generated),
    ...(verdict.verdict === 'holds' && { never_fired: neverFiredOf(model, generated) }),
    ...(failure && findingFieldsOf(failure)),
    ...(stop && limitFields(stop.limit)),
    evidence: [
      {
        kind: 'exploration',
        claim: summaryOf(verdict),
        method: 'every step from the states that satisfy the invariant, reachable or not',
        result: `${plural(outcome.states, 'state')} among the ${candidatesText(outcome)}`,
      },
    ],
    references: [],
  };
  const counterexample = failure && { model, finding: failure.finding };
  return { report: withPrinted(report, [...model.machine.printed.values()]), counterexample };
}

function verdictOfFailure(name: string, outcome: InductionOutcome, { obligation, finding }: Failure): Verdict {
  const { kind, property = '', trace, at, text: message = '' } = finding;
  const { action = 'Next', arguments: bound = {} } = trace[1] ?? {};
  const values = Object.entries(bound).map(([parameter, value]) => `${parameter} = ${value}`);
  const step = truncate(values.length === 0 ? action : `${action}(${values.join(', ')})`);
  const conjunct = at === undefined ? '' : quoteSource(at);
  const describe = (): string => {
    if (obligation === 'base') return sentence(findingText(finding));
    if (kind === 'error')
      return `The specification cannot be evaluated in a candidate state of ${name}: ${sentence(message)}`;
    if (kind === 'assertion')
      return `An assertion fails in a step from a state that satisfies ${name}: ${sentence(message)}`;
    if (obligation === 'step')
      return `${name} is not inductive: from a state that satisfies it, ${step} makes ${conjunct} false.`;
    const how =
      kind === 'step' ? `${step} from a state that satisfies it violates` : 'a state that satisfies it violates';
    return `${name} does not imply ${truncate(property)}: ${how} ${conjunct}.`;
  };
  const isInductive = obligation === 'implication' && kind !== 'error' && kind !== 'assertion' && isProven(outcome);
  return (kind === 'error' ? unknown : violated)({
    ...basisOf(outcome),
    outcome: describe(),
    conditions: [
      obligation === 'base' ? undefined : 'That state may be unreachable.',
      isInductive ? `${name} itself is inductive.` : undefined,
    ],
  });
}

function verdictWithoutFailure(name: string, outcome: InductionOutcome, seed: number): Verdict {
  const { model, states, initialStates, completed, stop, generated } = outcome;
  const { checked } = model.specification;
  const basis = basisOf(outcome);
  if (stop !== undefined && (completed === undefined || stop.limit.kind === 'interrupt')) {
    const extent = `No counterexample to induction was found in ${plural(states, 'state')}.`;
    return unknown({
      ...basis,
      ...(states === 0 ? stopAnswer(stop) : stopAnswer({ ...stop, at: undefined, subject: undefined }, extent)),
    });
  }
  const implied = impliedText(outcome);
  const within = constraintText(checked);
  const why = stop === undefined ? 'are too many to enumerate' : `were not all enumerated (${stop.limit.reason})`;
  const answer =
    completed === 'enumeration'
      ? {
          outcome: `${name} is inductive${implied}${within}: it holds initially, and after every step from the ${plural(states, 'state')} that satisfy it.`,
          conditions: model.machine.isSampled ? [RANDOM_OPERATORS] : [],
        }
      : {
          outcome: `${name} is inductive${implied} on a sample of ${plural(states, 'state')} that satisfy it${within} (seed ${seed}).`,
          conditions: [`This is not a proof: the ${candidatesText(outcome)} ${why}.`],
        };
  const initial = {
    isMet: initialStates > 0,
    missing: 'The specification has no initial state within its constraints',
    remedy: 'define Spec, or Init and Next, and check the values of the constants',
  };
  const step = {
    isMet: initialStates === 0 || generated.some((count) => count > 0),
    missing: `No action is enabled in the ${plural(states, 'checked state')} of ${name}`,
    remedy: 'check the guards of the actions',
  };
  return holdsIfExercised({
    ...basis,
    ...answer,
    requires: [initial, step, sampleRequirement(outcome), statelessRequirement(outcome)],
    unused: ignoredSource(model.specification),
  });
}

function sampleRequirement({ candidates, states }: InductionOutcome): Requirement {
  return {
    isMet: Number.isFinite(candidates) || states >= SAMPLED_STATES_MIN,
    missing: `Sampling found no counterexample, but only ${plural(states, 'state')} that satisfy the invariant, in an infinite space`,
    remedy: text`bound every variable, as in x \\in 0 .. 9 or Len(queue) <= 3, or raise ${arg('count')}`,
  };
}

function isProven(outcome: InductionOutcome): boolean {
  return outcome.completed === 'enumeration' && !outcome.model.machine.isSampled && statelessRequirement(outcome).isMet;
}

/** The level and the registers are not variables, so a candidate state does not cover their other values. */
function statelessRequirement({ model: { behavior, properties } }: InductionOutcome): Requirement {
  const parts = [...properties.invariants, ...properties.steps].map(({ part }) => part);
  return {
    isMet: !usesBuiltIn(behavior === undefined ? parts : [...parts, behavior.next], /^TLCGet$/),
    missing: 'An action or a property reads TLCGet, whose values were not varied',
    remedy: 'keep the value in a variable',
  };
}

function impliedText({ model: { properties } }: InductionOutcome): string {
  const [inductive, ...invariants] = properties.invariants;
  const names = new Set([...invariants, ...properties.steps].map(({ name }) => name));
  const texts = [...names]
    .filter((name) => name !== inductive?.name)
    .map((name) => (properties.temporal.some((each) => each.name === name) ? `the safety part of ${name}` : name));
  return texts.length === 0 ? '' : ` and implies ${truncate(formatList(texts))}`;
}

function basisOf({ model, states, initialStates, generated, completed, candidates }: InductionOutcome) {
  const isExhaustive = (completed === 'enumeration' || candidates === 0) && !model.machine.isSampled;
  const steps = generated.reduce((sum, count) => sum + count, 0);
  return {
    basis: isExhaustive ? 'exhaustive' : 'sampled',
    exercised: { initial_states: initialStates, states, steps },
  } as const;
}

function candidatesText({ candidates }: InductionOutcome): string {
  if (candidates === Number.POSITIVE_INFINITY) return 'candidate states';
  return candidates > 1e9 ? `${candidates.toExponential(0)} candidate states` : plural(candidates, 'candidate state');
}

/** A counterexample that starts in an arbitrary state refutes the induction, and says nothing about the other properties. */
function propertiesOf(
  outcome: InductionOutcome,
  { verdict }: Verdict,
  liveness: readonly string[],
): NonNullable<SpecificationReport['properties']> {
  const { model, failure } = outcome;
  const { invariants, properties } = model.specification.checked;
  const names = [...new Set([...invariants, ...properties].map(({ name }) => name))];
  const violatedName = failure?.obligation === 'implication' ? undefined : failure?.finding.property;
  const isInductive = failure?.obligation === 'implication' && isProven(outcome);
  return names
    .filter((name) => !liveness.includes(name))
    .map((name, index) => {
      const holds = verdict === 'holds' || (isInductive && index === 0);
      return { name, status: name === violatedName ? 'violated' : holds ? 'holds' : 'unknown' };
    });
}

function findingFieldsOf({ obligation, finding }: Failure): ReturnType<typeof findingFields> {
  const fields = findingFields(finding);
  if (obligation === 'base') return fields;
  const steps = fields.counterexample.steps.map((step, index) =>
    index === 0 ? { ...step, action: 'candidate state' } : step,
  );
  return { ...fields, counterexample: { ...fields.counterexample, steps } };
}

function nextStepsOf(name: string, { failure, completed, stop }: InductionOutcome): Text[] {
  if (failure !== undefined)
    return failure.obligation === 'base'
      ? []
      : [
          `If the candidate state is unreachable, add a conjunct to ${name} that excludes it. Otherwise the specification has a bug.`,
        ];
  if (completed === 'enumeration') return [];
  const limit = stop?.limit.kind === 'memory' ? 'max_memory_mb' : 'time_limit_ms';
  const smaller = 'To check every state, use smaller constants and finite sets';
  return [stop === undefined ? `${smaller}.` : text`${smaller}, or raise ${arg(limit)}.`];
}
