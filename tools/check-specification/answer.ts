/** The verdict and the answer of an exhaustive search, and the sentences that the other modes share with it. */

import type { CheckOutcome, Stop } from '../../src/engines/tla/check/check-specification.ts';
import type { Finding } from '../../src/engines/tla/check/finding.ts';
import type { Specification } from '../../src/engines/tla/names/specification.ts';
import { positionOf } from '../../src/engines/tla/syntax/source.ts';
import { type Answer, addToAnswer } from '../../src/kernel/answer.ts';
import { formatList } from '../../src/kernel/format.ts';
import { arg, text } from '../../src/kernel/text.ts';
import {
  type Exercised,
  holdsIfExercised,
  type Requirement,
  type UnusedInput,
  unknown,
  type Verdict,
  violated,
} from '../../src/kernel/verdict.ts';
import type { SpecificationRequest } from './schema.ts';
import { quoteSource, sentence, truncate, WARNINGS_MAX, warningNotes, warningText } from './summary.ts';

export const RANDOM_OPERATORS = 'Random operators chose one value each time. Other values were not checked.';
export const NO_PROPERTY = {
  missing: 'No invariant or property was given and deadlock checking is off, so no state was checked',
  remedy: text`add a property to check, e.g. ${arg('invariants', ['TypeOK'])}`,
};

export function withWarnings(verdict: Verdict, { warnings }: Specification): Verdict {
  return addToAnswer(verdict, { conditions: warningNotes(warnings), details: warnings.map(warningText) });
}

export function verdictOf(specification: Specification, outcome: CheckOutcome, request: SpecificationRequest): Verdict {
  const { finding, stop, isComplete, isSampled, requirements } = outcome;
  const evidence = {
    basis: outcome.hasReadLog ? 'observed' : isSampled ? 'sampled' : 'exhaustive',
    exercised: exercisedBy(outcome),
  } as const;
  const states = statesOf(outcome);
  if (finding !== undefined) {
    const extent = isComplete ? `The model has ${states}.` : `Until then, ${states} had been reached.`;
    const facts = specification.checked.behavior === undefined ? [] : [extent];
    return (finding.kind === 'error' ? unknown : violated)({
      ...evidence,
      outcome: sentence(findingText(finding)),
      facts,
    });
  }
  if (stop !== undefined) {
    const reached = `${states} ${outcome.counts.distinct === 1 ? 'was' : 'were'} reached`;
    const bound = request.depth_first === true ? '' : boundOf(specification, outcome);
    return unknown({ ...evidence, ...stopAnswer(stop, `${reached}, and no violation was found so far${bound}.`) });
  }
  return holdsIfExercised({
    ...evidence,
    outcome: holdsText(specification, outcome),
    facts: [witnessNote(outcome)],
    conditions: [
      uncheckedNote(outcome),
      isSampled ? RANDOM_OPERATORS : undefined,
      idleNote(outcome),
      ...reductionNotes(specification.checked),
    ],
    requires: [...requirements, hasPropertyRequirement(outcome, request)],
    unused: ignoredSource(specification),
  });
}

/**
 * A TLC configuration with CHECK_DEADLOCK FALSE and no property is an established way to count states and find
 * evaluation errors (acp/ACP_SB_TLC in tlaplus/Examples), so it gets TLC's verdict. With tool arguments, it is probably
 * an oversight.
 */
function hasPropertyRequirement({ hasSomethingToCheck }: CheckOutcome, request: SpecificationRequest): Requirement {
  return { ...NO_PROPERTY, isMet: hasSomethingToCheck || request.check_deadlock !== false };
}

/** `extent` says how far the check got. */
export function stopAnswer({ limit, subject, at, largest }: Stop, extent?: string): Answer {
  const during = subject === undefined ? '' : ` while evaluating ${truncate(subject)}`;
  const location =
    at === undefined ? '' : ` (${at.source.name}, line ${positionOf(at).line}, column ${positionOf(at).column})`;
  const growth = largest && `The variable ${largest.name} holds a value of size ${largest.size}.`;
  return { outcome: `Undecided: ${limit.reason}${during}${location}.`, facts: [growth, extent] };
}

function exercisedBy({ counts, properties, assumptions }: CheckOutcome): Exercised {
  return {
    states: counts.distinct,
    properties: properties.filter(({ status }) => status !== 'unknown').length,
    ...(assumptions > 0 && { assumptions }),
  };
}

function statesOf({ counts: { distinct } }: CheckOutcome): string {
  return distinct === 1 ? '1 distinct state' : `${distinct} distinct states`;
}

function holdsText({ name, checked }: Specification, outcome: CheckOutcome): string {
  const { properties, isSampled } = outcome;
  if (checked.behavior === undefined) return `The assumptions of ${name} hold. It has no behavior to explore.`;
  const within = constraintText(checked);
  const states = statesOf(outcome);
  if (outcome.isExited)
    return `${name} accepts the log${postconditionText(checked)}: TLCSet("exit", TRUE) ended the search after ${states}, without a violation.`;
  if (!outcome.hasSomethingToCheck)
    return `Only the absence of evaluation errors was checked in the ${states} of ${name}${within}: the configuration names no property and turns deadlock checking off.`;
  const [only, second] = properties;
  if (only === undefined) {
    const absent = checked.checkDeadlock ? 'no deadlock' : 'no failing assertion';
    return `${name} has ${states}${within} and ${absent}${postconditionText(checked)}.`;
  }
  const subject = second === undefined ? `${truncate(only.name)} holds` : `All ${properties.length} properties hold`;
  return `${subject} in every ${isSampled ? 'sampled ' : ''}behavior of ${name}${within}: ${states}.`;
}

export function constraintText({ constraints, actionConstraints }: Specification['checked']): string {
  const names = [...constraints, ...actionConstraints].map(({ name }) => name);
  return names.length === 0 ? '' : ` within the constraint ${names.join(', ')}`;
}

function postconditionText({ postconditions, possible }: Specification['checked']): string {
  const names = formatList(postconditions.map(({ name }) => name));
  if (postconditions.length > 1) return `. The postconditions ${names} hold`;
  if (postconditions.length === 1) return `. The postcondition ${names} holds`;
  return possible.length === 0 ? '. No property was specified' : '';
}

function uncheckedNote({ isExited, properties }: CheckOutcome): string {
  const undecided = properties.filter(({ status }) => status === 'unknown').map(({ name }) => name);
  return isExited && undecided.length > 0 ? `Not checked: ${formatList(undecided)}.` : '';
}

/** An invalid symmetry or view can hide a violation. */
export function reductionNotes({ symmetry, view }: Specification['checked']): (string | undefined)[] {
  return [
    symmetry && `This assumes that ${symmetry.name} is a valid symmetry of the specification.`,
    view && 'This assumes that states with the same view are equivalent.',
  ];
}

function witnessNote({ witnesses }: CheckOutcome): string {
  if (witnesses.length === 0) return '';
  return `${formatList(witnesses.map(({ name }) => name))} ${witnesses.length === 1 ? 'is' : 'are'} reachable.`;
}

/** A model that stays in its initial states is a common way to test operators, and a common sign of a wrong guard. */
function idleNote({ counts, neverFired }: CheckOutcome): string {
  if (counts.depth > 1 || neverFired.length === 0) return '';
  return `Only initial states were checked: ${formatList(neverFired.map(({ name }) => name))} never fired.`;
}

/** An unfinished search is breadth-first, so it has checked every state up to the last complete level. */
function boundOf({ checked }: Specification, { counts, isComplete }: CheckOutcome): string {
  const steps = counts.depth - 1;
  if (checked.invariants.length === 0 || isComplete || steps < 1) return '';
  return `: no behavior of ${steps === 1 ? 'one step' : `up to ${steps} steps`} violates an invariant`;
}

export function findingText({ kind, property, subject, text, at, trace, backTo, isInStep }: Finding): string {
  const taken = Math.max(0, trace.length - 1);
  const steps = taken === 0 ? 'in an initial state' : `after ${taken === 1 ? 'one step' : `${taken} steps`}`;
  const location = isInStep === true ? `in step ${trace.length}` : steps;
  switch (kind) {
    case 'invariant':
      return `The invariant ${property} is violated ${steps}`;
    case 'step':
      return `The last of ${trace.length - 1} steps violates ${property}`;
    case 'initial':
      return `An initial state violates ${property}`;
    case 'deadlock':
      return `Deadlock ${steps}: no action is enabled`;
    case 'assertion':
      return `An assertion fails ${location}: ${text}`;
    case 'temporal':
      return backTo === trace.length - 1
        ? `${property} is violated: the behavior can stutter forever ${steps}`
        : `${property} is violated: from step ${backTo} on, the behavior can repeat forever`;
    case 'assumption':
      return `The assumption ${property ?? (at === undefined ? '' : quoteSource(at))} is false`;
    case 'postcondition':
      return `The postcondition ${property} is false`;
    case 'possible':
      return `The _POSSIBLE predicate ${property} is unreachable: no state or step of the model satisfies it`;
    case 'error':
      return subject === undefined
        ? `The specification cannot be evaluated ${location}: ${text}`
        : `${subject} cannot be evaluated: ${text}`;
  }
}

/** The ignored input that could change the verdict. Every summary also quotes the warnings, harmless or not. */
export function ignoredSource({ warnings }: Specification): readonly UnusedInput[] {
  return warnings
    .flatMap(({ at, remedy }) =>
      remedy === undefined
        ? []
        : [{ what: `Input at ${at.source.name}, line ${positionOf(at).line} was ignored`, remedy }],
    )
    .slice(0, WARNINGS_MAX);
}
