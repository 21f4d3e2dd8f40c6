/** Validates the runs of the argument `trace`, and builds the result of `check_specification` from their outcomes. */

import type { Specification } from '../../src/engines/tla/names/specification.ts';
import { failOnLine } from '../../src/engines/tla/trace/events.ts';
import type { FalseConjunct, Reason } from '../../src/engines/tla/trace/explain-step.ts';
import type { Line } from '../../src/engines/tla/trace/trace-search.ts';
import { type Rejection, type RunOutcome, TraceValidator } from '../../src/engines/tla/trace/trace-validator.ts';
import { UnusedLogInput } from '../../src/engines/tla/trace/unused-log-input.ts';
import { unusedOnTrace } from '../../src/engines/tla/trace/unused-settings.ts';
import { type Answer, addToAnswer } from '../../src/kernel/answer.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import type { TextFiles } from '../../src/kernel/call-services.ts';
import { defined } from '../../src/kernel/defined.ts';
import { formatList, plural } from '../../src/kernel/format.ts';
import { summaryOf } from '../../src/kernel/render-answer.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import {
  holdsIfExercised,
  type UnusedInput,
  unknown,
  unusedInputNotes,
  type Verdict,
  violated,
} from '../../src/kernel/verdict.ts';
import { ignoredSource, withWarnings } from './answer.ts';
import { limitFields } from './limit-fields.ts';
import { errorOf, locationOf } from './report.ts';
import type { SpecificationReport, SpecificationRequest } from './schema.ts';
import { sentence, truncate } from './summary.ts';
import { runsOf } from './trace-runs.ts';

type Departure = NonNullable<SpecificationReport['departure']>;

interface Run {
  readonly name: string;
  readonly processes: number;
  readonly outcome: RunOutcome;
  /** Whether its logs have unused input that could change the outcome. */
  readonly isIncomplete: boolean;
}

/** The bound if only the unlogged actions are given. */
export const UNLOGGED_STEPS = 10;
const LISTED_MAX = 5;

export function validateTraces(
  specification: Specification,
  request: SpecificationRequest,
  files: TextFiles,
  budget: Budget,
): SpecificationReport {
  const { unlogged_actions: unloggedActions, max_states: statesMax } = request;
  const unloggedStepsMax = request.max_unlogged_steps ?? (unloggedActions === undefined ? 0 : UNLOGGED_STEPS);
  const options = { unloggedActions, unloggedStepsMax, statesMax, bytesMax: request.max_memory_mb * 2 ** 20 };
  const validator = new TraceValidator(specification, options, budget);
  const unusedInLogs = new UnusedLogInput(specification, validator.actions);
  const runs = runsOf(request.trace ?? [], files).map(({ name, read }): Run => {
    const logs = read();
    const outcome = validator.validate(logs, budget);
    if ('blocked' in outcome) rejectWrongTypes(outcome);
    const isIncomplete = !unusedInLogs.addRun(logs);
    return { name, processes: logs.length, outcome, isIncomplete };
  });
  const failed =
    runs.find(({ outcome }) => statusOf(outcome) === 'violated') ??
    runs.find(({ outcome }) => outcome.kind !== 'accepted');
  const taken = new Set(runs.flatMap(({ outcome }) => (outcome.kind === 'accepted' ? [...outcome.taken] : [])));
  const unused = [
    ...unusedInLogs.entries,
    ...unusedOnTrace(validator.model, specification.checked, budget, options.bytesMax),
  ];
  const verdict =
    failed === undefined
      ? verdictOfAcceptance(validator, runs, [...unused, ...ignoredSource(specification)])
      : addToAnswer(verdictOfFailure(validator, runs, failed, unloggedStepsMax), unusedInputNotes(unused), {
          nextSteps: nextSteps(failed, unloggedStepsMax),
        });
  const logging =
    unloggedStepsMax === 0
      ? 'Every step of the specification has a line in the log.'
      : `At most ${plural(unloggedStepsMax, 'unlogged step')} precede each line.`;
  return {
    ...withWarnings(addToAnswer(verdict, { details: [logging] }), specification),
    ...(failed !== undefined && detailsOf(failed.outcome)),
    runs: runs.map(({ name, outcome, isIncomplete }) => ({
      name,
      status: isIncomplete && outcome.kind === 'accepted' ? 'unknown' : statusOf(outcome),
      lines: outcome.lines,
      matched: outcome.matched,
    })),
    ...(runs.some(({ outcome }) => outcome.kind === 'accepted') && {
      never_fired: validator.actionsOutside(taken).map(({ name, at }) => ({ action: name, ...locationOf(at) })),
    }),
    evidence: [
      {
        kind: 'exploration',
        claim: summaryOf(verdict),
        method: 'depth-first search for a behavior that matches each run',
        result: `${plural(total(runs, 'states'), 'state')} explored`,
      },
    ],
    references: [],
  };
}

/** An unknown field or a value of the wrong type is a bug in the logging code, not a departure of the system. */
export function rejectWrongTypes({ blocked }: Rejection): void {
  for (const { line, reason } of blocked) {
    if (reason === undefined || reason.kind === 'conjunct') continue;
    const { field, logged } = reason.observation;
    if (reason.existingFields !== undefined && reason.possible.length === 0)
      failOnLine(
        line.log,
        line.event.line,
        `${field} has an unknown record field`,
        field,
        `one of the fields ${reason.existingFields.join(', ')}`,
      );
    if (!reason.hasWrongType) continue;
    const expected = `the JSON form of a value such as ${reason.possible[0]}`;
    failOnLine(line.log, line.event.line, `${field} has the wrong type`, JSON.stringify(logged), expected);
  }
}

function statusOf({ kind }: RunOutcome): Verdict['verdict'] {
  if (kind === 'accepted') return 'holds';
  return kind === 'rejected' || kind === 'property' ? 'violated' : 'unknown';
}

function total(runs: readonly Run[], count: 'matched' | 'states'): number {
  return runs.reduce((sum, { outcome }) => sum + outcome[count], 0);
}

function evidenceOf(runs: readonly Run[]): Pick<Verdict, 'basis' | 'exercised'> {
  return {
    basis: 'observed',
    exercised: { runs: runs.length, lines: total(runs, 'matched'), states: total(runs, 'states') },
  };
}

function verdictOfFailure({ model }: TraceValidator, runs: readonly Run[], failed: Run, bound: number): Verdict {
  const { name } = model.specification;
  const accepted = runs.filter(({ outcome }) => outcome.kind === 'accepted').length;
  const answer = failureAnswer(name, failed, bound);
  const facts = [
    runs.length === 1 ? undefined : `Accepted runs: ${accepted} of ${runs.length}.`,
    ...(answer.facts ?? []),
  ];
  // A random operator takes one value here, and the system may have taken another.
  if (model.machine.isSampled && statusOf(failed.outcome) === 'violated')
    return unknown({
      ...evidenceOf(runs),
      outcome: `Undecided: ${name} uses a random operator, and only one of its values was tried.`,
      facts: [answer.outcome, ...facts],
    });
  return (statusOf(failed.outcome) === 'violated' ? violated : unknown)({ ...evidenceOf(runs), ...answer, facts });
}

function verdictOfAcceptance({ model }: TraceValidator, runs: readonly Run[], unused: readonly UnusedInput[]): Verdict {
  const { name } = model.specification;
  const lines = total(runs, 'matched');
  const processes = runs[0]?.processes ?? 1;
  const single = processes === 1 ? 'The trace' : `An interleaving of the ${processes} logs`;
  const subject = runs.length === 1 ? `${single} is a behavior` : `All ${runs.length} runs are behaviors`;
  const unlogged = runs.reduce(
    (sum, { outcome }) => sum + (outcome.kind === 'accepted' ? outcome.unloggedSteps : 0),
    0,
  );
  const size = `${plural(lines, 'line')}${unlogged === 0 ? '' : ` and ${plural(unlogged, 'unlogged step')}`}`;
  const { invariants, steps } = model.properties;
  const checked = [...new Set([...invariants, ...steps].map((each) => each.name))];
  const properties = checked.length === 0 ? '' : `No step violates ${truncate(formatList(checked, 'or'))}.`;
  return holdsIfExercised({
    ...evidenceOf(runs),
    outcome: `${subject} of ${name}: ${size}.`,
    facts: [properties],
    requires: [{ isMet: lines > 0, missing: 'No line was matched', remedy: text`pass a log in ${arg('trace')}` }],
    unused,
  });
}

function failureAnswer(specification: string, { name, outcome }: Run, bound: number): Answer {
  const progress = `${outcome.matched} of ${plural(outcome.lines, 'line')} matched`;
  switch (outcome.kind) {
    case 'rejected':
    case 'bound': {
      const opening =
        outcome.kind === 'bound'
          ? `Undecided: the bound of ${plural(bound, 'unlogged step')} was reached, with ${progress}`
          : `The trace is not a behavior of ${specification}: ${progress}`;
      const [first, ...others] = outcome.blocked
        .slice(0, LISTED_MAX)
        .map(({ line, reason }) => `${placeOf(line)}: ${reasonText(line.event.action, reason)}`);
      const choice = outcome.lastChoice === undefined ? [] : [`The last choice was at ${placeOf(outcome.lastChoice)}.`];
      return {
        outcome: `${opening}${first === undefined ? '' : `. At ${first}`}.`,
        facts: [...others.map((reason) => `At ${reason}.`), ...choice],
      };
    }
    case 'property': {
      const place = outcome.line === undefined ? `before the first line of ${name}` : `at ${placeOf(outcome.line)}`;
      return {
        outcome: `The trace is a behavior of ${specification}, but ${truncate(outcome.property)} is violated ${place}.`,
      };
    }
    case 'error':
      return {
        outcome: sentence(
          `The specification cannot be evaluated for ${outcome.line === undefined ? name : placeOf(outcome.line)}: ${outcome.error.message}`,
        ),
      };
    case 'limit':
      return { outcome: `Undecided: ${outcome.limit.reason} in ${name}, with ${progress}.` };
    case 'accepted':
      return { outcome: '' };
  }
}

function placeOf({ log, event }: Line): string {
  return `${log}, line ${event.line}`;
}

export function conjunctText({ at, text, values }: FalseConjunct): string {
  const equations = Object.entries(values).map(([name, value]) => `${name} = ${value}`);
  const { module, line } = locationOf(at);
  return `${truncate(text)} (${module}, line ${line}) is false${equations.length === 0 ? '' : `. Its values are ${truncate(equations.join(', '))}`}`;
}

export function reasonText(action: string | undefined, reason: Reason | undefined): string {
  if (reason === undefined) return `the next-state relation does not call ${action ?? 'any action'} in this state`;
  if (reason.kind === 'conjunct')
    return `${action === undefined ? 'no action is enabled' : `${action} is not enabled`}, because ${conjunctText(reason)}`;
  const { field, logged } = reason.observation;
  const allowed =
    reason.possible.length === 0 ? 'has no such element' : `allows ${truncate(formatList(reason.possible, 'or'))}`;
  const subject =
    reason.kind === 'argument' ? `the argument ${field} of ${action}` : `${field} after ${action ?? 'the step'}`;
  return `${subject} is logged as ${truncate(JSON.stringify(logged))}, but the specification ${allowed}`;
}

export function reasonFields(reason: Reason | undefined): Pick<Departure['lines'][number], 'conjunct' | 'mismatch'> {
  if (reason === undefined) return {};
  if (reason.kind === 'conjunct')
    return { conjunct: { text: truncate(reason.text), values: { ...reason.values }, ...locationOf(reason.at) } };
  const { field, logged } = reason.observation;
  return { mismatch: { field, logged: truncate(JSON.stringify(logged)), possible: reason.possible } };
}

function detailsOf(
  outcome: RunOutcome,
): Pick<SpecificationReport, 'departure' | 'errors' | 'stopped_by' | 'limit_kind'> {
  const entry = (line: Line | undefined, reason: Reason | undefined): Departure['lines'][number] => ({
    ...defined({ file: line?.log, line: line?.event.line, action: line?.event.action }),
    ...reasonFields(reason),
  });
  switch (outcome.kind) {
    case 'rejected':
    case 'bound': {
      const { blocked, state, lastChoice } = outcome;
      const choice = lastChoice && { file: lastChoice.log, line: lastChoice.event.line };
      return {
        departure: {
          lines: blocked.map(({ line, reason }) => entry(line, reason)),
          state,
          ...defined({ last_choice: choice }),
        },
        ...(outcome.kind === 'bound' && { stopped_by: 'max_unlogged_steps was reached' }),
      };
    }
    case 'property':
      return {
        departure: { property: outcome.property, lines: [entry(outcome.line, outcome.reason)], state: outcome.state },
      };
    case 'error': {
      const { at, message, advice } = outcome.error;
      return { errors: at === undefined ? [] : [errorOf({ at, message, ...defined({ nextStep: advice }) })] };
    }
    case 'limit':
      return limitFields(outcome.limit);
    case 'accepted':
      return {};
  }
}

function nextSteps({ outcome, processes }: Run, bound: number): Text[] {
  if (outcome.kind === 'bound')
    return [
      text`Raise the bound with ${arg('max_unlogged_steps', 2 * bound)}, or name fewer actions in ${arg('unlogged_actions')}.`,
    ];
  if (outcome.kind === 'limit')
    return ['Log more arguments or state, so that fewer behaviors match each line, or raise the limit.'];
  if (outcome.kind !== 'rejected') return [];
  return [
    ...(bound === 0 ? [text`If the program does not log some actions, name them in ${arg('unlogged_actions')}.`] : []),
    ...(processes > 1
      ? ['The files were read as the processes of one run. For separate runs, pass their folder.']
      : []),
  ];
}
