/** The answer of `check_specification` in words: verdict, what broke and how, or what is wrong with the text. */
import { defined } from '../../kernel/defined.ts';
import { SPECIFICATION_MEMORY_MB_MAX, SPECIFICATION_STATES_MAX } from '../../kernel/limits.ts';
import { unknown, withNotes } from '../../kernel/verdict.ts';
import type { CheckOutcome, Finding, SpecificationCheck } from '../check/check-specification.ts';
import type { SearchLimits } from '../check/search.ts';
import type { TraceStep } from '../check/trace.ts';
import type { Machine } from '../compile/machine.ts';
import type { Specification } from '../names/specification.ts';
import type { Problem } from '../syntax/problem.ts';
import { type Place, positionOf } from '../syntax/source.ts';
import type { SpecificationReport } from './schema.ts';
import { QUOTED_MAX, quoted, sentence, verdictOf, warningNotes, warningText } from './summary.ts';

const ERRORS_MAX = 20;

const NOTHING_EXERCISED = { basis: 'exhaustive', exercised: {} } as const;
const NOTHING_CLAIMED = { evidence: [], assumptions: [], references: [] };

export function reportOnProblems(problems: readonly Problem[]): SpecificationReport {
  const [first] = problems;
  const where =
    first === undefined ? '' : sentence(` The first is in line ${positionOf(first.at).line}: ${first.message}`);
  const count = problems.length === 1 ? 'an error' : `${problems.length} errors`;
  return {
    ...unknown({ ...NOTHING_EXERCISED, summary: `The specification has ${count}, so nothing was checked.${where}` }),
    errors: problems.slice(0, ERRORS_MAX).map(errorOf),
    ...NOTHING_CLAIMED,
    next_steps: ['Correct these places, then call again; parse_only=true only reads the text.'],
  };
}

function errorOf({ at, message, expected, nextStep }: Problem): NonNullable<SpecificationReport['errors']>[number] {
  return { ...placeOf(at), message, line_text: lineText(at), ...defined({ expected, next_step: nextStep }) };
}

function placeOf(at: Place): { module: string; line: number; column: number } {
  return { module: at.source.name, ...positionOf(at) };
}

/** The line with a caret below the place. */
function lineText(at: Place): string {
  const { line, column } = positionOf(at);
  const text = (at.source.text.split('\n')[line - 1] ?? '').slice(0, Math.max(QUOTED_MAX, column));
  return `${text}\n${' '.repeat(column - 1)}^`;
}

export function reportOnReading({
  name,
  variables,
  definitions,
  checked,
  warnings,
}: Specification): SpecificationReport {
  const behavior = checked.behavior === undefined ? 'no behavior to check' : 'a behavior to check';
  const summary = `${name} can be read: ${variables.length} variables, ${definitions.size} definitions, ${behavior}.`;
  return {
    ...withNotes(unknown({ ...NOTHING_EXERCISED, summary }), warningNotes(warnings)),
    stopped_by: 'only reading was asked for',
    ...NOTHING_CLAIMED,
    assumptions: warnings.map(warningText),
    next_steps: ['Call again without parse_only to check it.'],
  };
}

export interface Continuing {
  readonly checkpoint?: string;
  /** Why the check started again, or has no checkpoint. */
  readonly notes: readonly string[];
}

export function reportOf(
  specification: Specification,
  check: SpecificationCheck,
  outcome: CheckOutcome,
  { checkpoint, notes }: Continuing,
): SpecificationReport {
  const { counts, finding, reason, neverFired } = outcome;
  const verdict = verdictOf(specification, outcome);
  const { distinct, generated, depth, waiting } = counts;
  const isExplored = waiting === 0 && distinct > 0;
  return {
    ...withNotes(verdict, [...warningNotes(specification.warnings), ...notes]),
    states: { distinct, generated, depth, waiting },
    properties: outcome.properties.map((each) => ({ ...each })),
    ...(finding === undefined &&
      isExplored && {
        never_fired: neverFired.map(({ name, at }) => ({ action: name, ...placeOf(at) })),
      }),
    ...defined({
      stopped_by: reason,
      checkpoint,
      counterexample: finding === undefined ? undefined : counterexampleOf(finding),
      errors: finding?.kind === 'error' && finding.at !== undefined ? errorsOf(finding, finding.at) : undefined,
    }),
    evidence: [
      {
        kind: 'exploration',
        claim: verdict.verdict === 'holds' ? 'Everything that was asked for holds.' : verdict.summary,
        method: 'breadth-first exploration of every state, compared whole',
        result: `${distinct} distinct states, ${generated} generated, depth ${depth}${isExplored ? '' : `, ${waiting} not explored`}`,
      },
    ],
    assumptions: [
      ...assumptionsOf(specification),
      ...(outcome.isSampled
        ? ['Random operators gave one value in each state: what other values lead to was not checked.']
        : []),
    ],
    references: [],
    next_steps: [...notes, ...adviceOn(specification, check, outcome, checkpoint)],
  };
}

function errorsOf({ text = '', advice, others = [] }: Finding, at: Place): NonNullable<SpecificationReport['errors']> {
  const all = [{ message: text, advice, at }, ...others].slice(0, ERRORS_MAX);
  return all.map(({ message, advice: nextStep, at: place = at }) =>
    errorOf({ at: place, message, ...defined({ nextStep }) }),
  );
}

function counterexampleOf(finding: Finding): NonNullable<SpecificationReport['counterexample']> {
  const { kind, property, text, at, values = {}, trace, backTo } = finding;
  const isFor = Object.keys(values).length > 0 ? { for: { ...values } } : {};
  return {
    kind,
    ...defined({ property, message: text, loop_from: backTo }),
    ...(at === undefined ? {} : { broken: { text: quoted(at), ...isFor, ...placeOf(at) } }),
    steps: trace.map(stepOf),
  };
}

function stepOf({ action, arguments: bound, changes, alias }: TraceStep, index: number) {
  const hasArguments = Object.keys(bound).length > 0;
  return {
    action: action ?? (index === 0 ? 'initial state' : 'nothing changes'),
    ...(hasArguments ? { with: { ...bound } } : {}),
    changes: { ...changes },
    ...defined({ alias }),
  };
}

function assumptionsOf({ checked, notes, warnings }: Specification): string[] {
  const { constraints, symmetry, view, properties } = checked;
  return [
    ...warnings.map(warningText),
    ...notes.map(({ at, message }) => `Line ${positionOf(at).line}: ${message}.`),
    ...(constraints.length > 0
      ? [`States outside ${constraints.map(({ name }) => name).join(', ')} were not explored further.`]
      : []),
    ...(symmetry === undefined ? [] : [`${symmetry.name} names a true symmetry of the specification.`]),
    ...(view === undefined ? [] : ['States with the same view behave alike.']),
    ...(constraints.length > 0 && properties.length > 0
      ? ['Liveness is checked only on behaviors that stay within the constraints.']
      : []),
  ];
}

/** What to do next: bound what grows without end, look at actions that never happen, ask for a property. */
function adviceOn(
  { checked, variables }: Specification,
  { search, limits }: SpecificationCheck,
  { verdict, counts, finding, neverFired, properties, reason }: CheckOutcome,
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
      'Nothing obliges a step to be taken, so any may be put off forever. Demand it: "fair process" in PlusCal, or Spec == … /\\ WF_vars(Next).',
    );
  if (reason !== undefined && counts.distinct > 0) {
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
  if (checkpoint !== undefined) steps.push(goingOn(checkpoint, reason, limits));
  else if (reason?.startsWith('time limit') === true)
    steps.push('Or give it more time: time_limit_ms=45000, or `quorate spec FILE`, which may take an hour.');
  if (neverFired.length > 0 && steps.length === 0 && verdict === 'holds')
    steps.push(`Find out why ${neverFired.map(({ name }) => name).join(', ')} can never happen.`);
  if (verdict === 'holds' && properties.length === 0 && checked.behavior !== undefined)
    steps.push('Name what must hold: invariants=["TypeOK"].');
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

function goingOn(checkpoint: string, reason: string | undefined, { statesMax, bytesMax }: SearchLimits): string {
  const isOfStates = reason?.endsWith('states were reached') === true;
  const isOfMemory = reason?.endsWith('MB were used') === true;
  const more = {
    ...(isOfStates && { max_states: Math.min(10 * statesMax, SPECIFICATION_STATES_MAX) }),
    ...(isOfMemory && { max_memory_mb: Math.min(Math.round((2 * bytesMax) / 2 ** 20), SPECIFICATION_MEMORY_MB_MAX) }),
    time_limit_ms: 45_000,
  };
  const call = `check_specification ${JSON.stringify({ continue: checkpoint, ...more })}`;
  return `Or go on from here: ${call}; or for up to an hour, \`quorate spec FILE --continue CHECKPOINT\`.`;
}
