/** Suggests the next steps in a `check_specification` result. */

import type { CheckOutcome, SpecificationCheck, Stop } from '../../src/engines/tla/check/check-specification.ts';
import type { Machine } from '../../src/engines/tla/compile/machine.ts';
import type { Specification } from '../../src/engines/tla/names/specification.ts';
import { positionOf } from '../../src/engines/tla/syntax/source.ts';
import { SPECIFICATION_MEMORY_MB_MAX, SPECIFICATION_STATES_MAX, TIME_LIMIT_MS_LONG } from '../../src/kernel/limits.ts';
import { arg, command, type Text, text } from '../../src/kernel/text.ts';
import type { NextCall } from '../../src/runtime/schemas/common-fields.ts';

export const DEADLOCK_ADVICE = text`If termination is expected, set ${arg('check_deadlock', false)}.`;

export function nextStepsFor(
  { checked, variables }: Specification,
  { search }: SpecificationCheck,
  { verdict, counts, finding, neverFired, properties, stop, isComplete, hasReadLog }: CheckOutcome,
  checkpoint: string | undefined,
): readonly Text[] {
  const { machine, actions } = search.model;
  const steps: Text[] = repeatedAssignmentAdvice(machine.repeated, finding?.kind === 'deadlock' ? actions : neverFired);
  if (finding?.kind === 'deadlock') {
    const undecided = properties.filter(({ status }) => status === 'unknown').map(({ name }) => name);
    steps.push(DEADLOCK_ADVICE);
    if (undecided.length > 0) steps.push(`Then ${undecided.join(', ')} can be decided too.`);
  }
  if (finding?.kind === 'temporal' && search.model.behavior?.assumed.length === 0)
    steps.push(
      'Without fairness, a behavior can stutter forever, so add it: "fair process" in PlusCal, or Spec == … /\\ WF_vars(Next).',
    );
  if (stop !== undefined && !isComplete && stop.subject === undefined && stop.largest === undefined) {
    const { position, values } = search.mostVaried();
    const name = variables[position]?.name ?? '';
    steps.push(
      text`${name} has the most distinct values, ${values}: bound it with smaller constants, or with ${arg('constraints')}, e.g. on ${name}.`,
    );
    if (neverFired.length > 0 && counts.waiting > 0)
      steps.push(`${neverFired.map((each) => each.name).join(', ')} never fired in the states explored so far.`);
  }
  if (stop !== undefined) steps.push(...nextStepsForLimit(stop, checkpoint !== undefined));
  if (neverFired.length > 0 && steps.length === 0 && verdict === 'holds' && !hasReadLog)
    steps.push(`Find out why ${neverFired.map(({ name }) => name).join(', ')} is never enabled.`);
  if (verdict === 'holds' && properties.length + checked.possible.length === 0 && checked.behavior !== undefined)
    steps.push(text`Add a property to check: ${arg('invariants', ['TypeOK'])}.`);
  return steps;
}

export function nextStepsForLimit({ limit, at, largest }: Stop, canResume = false): Text[] {
  const steps: Text[] = [];
  if (largest !== undefined)
    steps.push(`Bound the size of ${largest.name} with a guard in the actions that enlarge it, or with constraints.`);
  else if (at !== undefined)
    steps.push(
      `Make the expression on line ${positionOf(at).line} of ${at.source.name} cheaper, e.g. with smaller sets.`,
    );
  if (canResume)
    steps.push(text`A search can run for an hour with ${command('quorate spec FILE --continue CHECKPOINT')}.`);
  else if (limit.kind === 'memory') steps.push(text`Or raise ${arg('max_memory_mb')}.`);
  else if (limit.kind === 'time') steps.push(text`Or raise ${arg('time_limit_ms')}.`);
  return steps;
}

/** Advice for actions that are rarely or never enabled because they assign a variable twice. */
function repeatedAssignmentAdvice(repeated: Machine['repeated'], actions: CheckOutcome['neverFired']): string[] {
  const advice = actions.flatMap(({ name, at }) => {
    const second = repeated.find(
      (each) => each.at.source === at.source && each.at.start >= at.start && each.at.end <= at.end,
    );
    if (second === undefined) return [];
    const { variable, at: span } = second;
    const { line } = positionOf(span);
    return [
      `${name} assigns ${variable}' twice, so it is enabled only if both values are equal. The second is on line ${line}.`,
      `Keep one assignment: [${variable} EXCEPT ![a] = …, ![b] = …] updates several elements, and [n \\in S |-> …] all of them.`,
    ];
  });
  return [...new Set(advice)];
}

export function resumeCall(
  checkpoint: string,
  { limit }: Stop,
  { search, limits }: SpecificationCheck,
  timeLimitMs: number,
): NextCall {
  const more = {
    ...(limit.kind === 'states' && {
      max_states: Math.min(Math.max(10 * limits.statesMax, 2 * search.table.count), SPECIFICATION_STATES_MAX),
    }),
    ...(limit.kind === 'memory' && {
      max_memory_mb: Math.min(Math.round((2 * limits.bytesMax) / 2 ** 20), SPECIFICATION_MEMORY_MB_MAX),
    }),
    time_limit_ms: Math.max(2 * timeLimitMs, TIME_LIMIT_MS_LONG),
  };
  return {
    purpose: 'Resume from the checkpoint',
    tool: 'check_specification',
    arguments: { continue: checkpoint, ...more },
  };
}
