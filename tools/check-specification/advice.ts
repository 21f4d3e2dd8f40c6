/** The next steps in an answer of `check_specification`. */

import type { CheckOutcome, SpecificationCheck, Stop } from '../../src/engines/tla/check/check-specification.ts';
import type { SearchLimits } from '../../src/engines/tla/check/search.ts';
import type { Machine } from '../../src/engines/tla/compile/machine.ts';
import type { Specification } from '../../src/engines/tla/names/specification.ts';
import { positionOf } from '../../src/engines/tla/syntax/source.ts';
import { SPECIFICATION_MEMORY_MB_MAX, SPECIFICATION_STATES_MAX } from '../../src/kernel/limits.ts';

export function adviceOn(
  { checked, variables }: Specification,
  { search, limits }: SpecificationCheck,
  { verdict, counts, finding, neverFired, properties, stop, isWhole }: CheckOutcome,
  checkpoint: string | undefined,
): readonly string[] {
  const { machine, actions } = search.model;
  const steps = secondValues(machine.repeated, finding?.kind === 'deadlock' ? actions : neverFired);
  if (finding?.kind === 'deadlock') {
    const open = properties.filter(({ status }) => status === 'unknown').map(({ name }) => name);
    const rest = open.length === 0 ? '' : ` Then ${open.join(', ')} can be decided too.`;
    steps.push(`If behaviours may end, set check_deadlock=false, or --no-deadlock on the command line.${rest}`);
  }
  if (finding?.kind === 'temporal' && search.model.behavior?.assumed.length === 0)
    steps.push(
      'Without fairness, a behavior can stutter forever. Add it: "fair process" in PlusCal, or Spec == … /\\ WF_vars(Next).',
    );
  if (stop !== undefined && !isWhole && stop.subject === undefined && stop.largest === undefined) {
    const { position, values } = search.mostVaried();
    const name = variables[position]?.name ?? '';
    steps.push(
      `${name} has taken the most values, ${values}: bound it with smaller constants, or with constraints, e.g. on ${name}.`,
    );
    if (neverFired.length > 0 && counts.waiting > 0)
      steps.push(
        `Nothing is known of what follows ${neverFired.map((each) => each.name).join(', ')}: not reached so far.`,
      );
  }
  if (stop !== undefined) steps.push(...adviceOnLimit(stop, checkpoint && goingOn(checkpoint, stop, limits)));
  if (neverFired.length > 0 && steps.length === 0 && verdict === 'holds')
    steps.push(`Find out why ${neverFired.map(({ name }) => name).join(', ')} can never happen.`);
  if (verdict === 'holds' && properties.length === 0 && checked.behavior !== undefined)
    steps.push('Name what must hold: invariants=["TypeOK"].');
  return steps;
}

export function adviceOnLimit({ limit, at, largest }: Stop, continuing?: string): string[] {
  const steps: string[] = [];
  if (largest !== undefined)
    steps.push(`Bound the size of ${largest.name} with a guard in the actions that enlarge it, or with constraints.`);
  else if (at !== undefined)
    steps.push(
      `Make the expression in line ${positionOf(at).line} of ${at.source.name} cheaper, e.g. with smaller sets.`,
    );
  if (continuing !== undefined) steps.push(continuing);
  else if (limit.kind === 'memory') steps.push('Or raise max_memory_mb, --max-memory-mb on the command line.');
  else if (limit.reason.startsWith('time limit'))
    steps.push('Or give it more time: time_limit_ms=45000, or `quorate spec FILE`, which may take an hour.');
  return steps;
}

/** Actions that are possible too seldom, or never, because they give a variable two values. */
function secondValues(repeated: Machine['repeated'], actions: CheckOutcome['neverFired']): string[] {
  const told = actions.flatMap(({ name, at }) => {
    const second = repeated.find(
      (each) => each.at.source === at.source && each.at.start >= at.start && each.at.end <= at.end,
    );
    if (second === undefined) return [];
    const { variable, at: place } = second;
    const { line } = positionOf(place);
    return [
      `${name} can only happen where two values of ${variable}' are equal: line ${line} gives the second. Keep one; several elements change at once in [${variable} EXCEPT ![a] = …, ![b] = …], all of them in [n \\in S |-> …].`,
    ];
  });
  return [...new Set(told)];
}

function goingOn(checkpoint: string, { limit }: Stop, { statesMax, bytesMax }: SearchLimits): string {
  const more = {
    ...(limit.kind === 'states' && { max_states: Math.min(10 * statesMax, SPECIFICATION_STATES_MAX) }),
    ...(limit.kind === 'memory' && {
      max_memory_mb: Math.min(Math.round((2 * bytesMax) / 2 ** 20), SPECIFICATION_MEMORY_MB_MAX),
    }),
    time_limit_ms: 45_000,
  };
  const call = `check_specification ${JSON.stringify({ continue: checkpoint, ...more })}`;
  return `Or go on from here: ${call}; or for up to an hour, \`quorate spec FILE --continue CHECKPOINT\`.`;
}
