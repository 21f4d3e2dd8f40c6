/** The verdict of `check_specification` and its summary. */

import type { CheckOutcome, Stop } from '../../src/engines/tla/check/check-specification.ts';
import type { Finding } from '../../src/engines/tla/check/finding.ts';
import type { Specification } from '../../src/engines/tla/names/specification.ts';
import type { Problem } from '../../src/engines/tla/syntax/problem.ts';
import { positionOf, type Span, textAt } from '../../src/engines/tla/syntax/source.ts';
import { formatList } from '../../src/kernel/format.ts';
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

export const QUOTED_MAX = 300;
const WARNINGS_MAX = 3;

export function verdictOf(specification: Specification, outcome: CheckOutcome, request: SpecificationRequest): Verdict {
  const { finding, stop, isComplete, isSampled, requirements } = outcome;
  const evidence = {
    basis: outcome.hasReadLog ? 'observed' : isSampled ? 'sampled' : 'exhaustive',
    exercised: exercisedBy(outcome),
  } as const;
  const states = statesOf(outcome);
  if (finding !== undefined) {
    const extent = isComplete ? ` The model has ${states}.` : ` Until then, ${states} had been reached.`;
    const summary = `${sentence(findingText(finding))}${specification.checked.behavior === undefined ? '' : extent}`;
    return (finding.kind === 'error' ? unknown : violated)({ ...evidence, summary });
  }
  if (stop !== undefined) {
    const reached = `${states} ${outcome.counts.distinct === 1 ? 'was' : 'were'} reached`;
    const summary = `${stopText(stop)} ${reached}, and no violation was found so far${request.depth_first === true ? '' : boundOf(specification, outcome)}.`;
    return unknown({ ...evidence, summary });
  }
  const summary = `${holdsText(specification, outcome)}${witnessNote(outcome)}${idleNote(outcome)}`;
  return holdsIfExercised({
    ...evidence,
    summary,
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
  return {
    isMet: hasSomethingToCheck || request.check_deadlock !== false,
    missing: 'No invariant or property was given and deadlock checking is off, so no state was checked',
    remedy: 'add a property to check, e.g. invariants=["TypeOK"]',
  };
}

export function stopText({ limit, subject, at, largest }: Stop): string {
  const during = subject === undefined ? '' : ` while evaluating ${truncate(subject)}`;
  const location =
    at === undefined ? '' : ` (${at.source.name}, line ${positionOf(at).line}, column ${positionOf(at).column})`;
  const growth = largest === undefined ? '' : ` The variable ${largest.name} holds a value of size ${largest.size}.`;
  return `Undecided: ${limit.reason}${during}${location}.${growth}`;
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
  const sampling = isSampled ? ' Random operators chose one value each time; other values were not checked.' : '';
  if (checked.behavior === undefined)
    return `The assumptions of ${name} hold; it has no behavior to explore.${sampling}`;
  const within = constraintText(checked);
  const states = statesOf(outcome);
  if (outcome.isExited) {
    const undecided = properties.filter(({ status }) => status === 'unknown').map((each) => each.name);
    const rest = undecided.length === 0 ? '' : ` Not checked: ${formatList(undecided)}.`;
    return `${name} accepts the log${postconditionText(checked)}. TLCSet("exit", TRUE) ended the search after ${states}, without a violation.${rest}${sampling}`;
  }
  if (!outcome.hasSomethingToCheck)
    return `Only the absence of evaluation errors was checked in the ${states} of ${name}${within}: the configuration names no property and turns deadlock checking off.${sampling}`;
  const [only, second] = properties;
  if (only === undefined) {
    const absent = checked.checkDeadlock ? 'no deadlock' : 'no failing assertion';
    return `${name} has ${states}${within} and ${absent}${postconditionText(checked)}.${sampling}`;
  }
  const subject = second === undefined ? `${truncate(only.name)} holds` : `All ${properties.length} properties hold`;
  return `${subject} in every ${isSampled ? 'sampled ' : ''}behavior of ${name}${within}: ${states}.${sampling}`;
}

export function constraintText({ constraints, actionConstraints }: Specification['checked']): string {
  const names = [...constraints, ...actionConstraints].map(({ name }) => name);
  return names.length === 0 ? '' : ` within the constraint ${names.join(', ')}`;
}

function postconditionText({ postconditions, possible }: Specification['checked']): string {
  const names = formatList(postconditions.map(({ name }) => name));
  if (postconditions.length > 1) return `; the postconditions ${names} hold`;
  if (postconditions.length === 1) return `; the postcondition ${names} holds`;
  return possible.length === 0 ? '; no property was specified' : '';
}

function witnessNote({ witnesses }: CheckOutcome): string {
  if (witnesses.length === 0) return '';
  return ` ${formatList(witnesses.map(({ name }) => name))} ${witnesses.length === 1 ? 'is' : 'are'} reachable.`;
}

/** A model that stays in its initial states is a common way to test operators, and a common sign of a wrong guard. */
function idleNote({ counts, neverFired }: CheckOutcome): string {
  if (counts.depth > 1 || neverFired.length === 0) return '';
  return ` Only initial states were checked: ${formatList(neverFired.map(({ name }) => name))} never fired.`;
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

/** The ignored input that could change the verdict. Every summary goes on to quote the warnings, harmless or not. */
export function ignoredSource({ warnings }: Specification): readonly UnusedInput[] {
  return warnings
    .flatMap(({ at, remedy }) =>
      remedy === undefined
        ? []
        : [{ what: `Input at ${at.source.name}, line ${positionOf(at).line} was ignored`, remedy }],
    )
    .slice(0, WARNINGS_MAX);
}

/** The first few warnings, as sentences for the summary. */
export function warningNotes(warnings: readonly Problem[]): readonly string[] {
  const more = warnings.length - WARNINGS_MAX;
  return [
    ...warnings.slice(0, WARNINGS_MAX).map(warningText),
    ...(more > 0 ? [`${more} more ${more === 1 ? 'warning is' : 'warnings are'} listed under assumptions.`] : []),
  ];
}

export function warningText({ at, message }: Problem): string {
  return `Warning: ${message} (${at.source.name}, line ${positionOf(at).line}).`;
}

/** Adds a period unless the text already ends a sentence, as an assertion message may. */
export function sentence(text: string): string {
  return /[.!?]$/.test(text) ? text : `${text}.`;
}

export function quoteSource(at: Span): string {
  return truncate(textAt(at));
}

export function truncate(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  return line.length <= QUOTED_MAX ? line : `${line.slice(0, QUOTED_MAX)}…`;
}
