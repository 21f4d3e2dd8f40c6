/** Resolves the names in logged events against the specification, and rejects those that it does not have. */
import { closestName } from '../../../kernel/closest-name.ts';
import { plural } from '../../../kernel/format.ts';
import type { Definition, Variable } from '../syntax/syntax-tree.ts';
import { argumentsOf } from './action-calls.ts';
import { failOnLine, isObject, type LoggedFields, type TraceEvent, type TraceLog } from './events.ts';
import type { Expectation } from './explain-step.ts';
import { parsePath } from './key-text.ts';
import type { Observation } from './match-value.ts';
import type { Line } from './trace-search.ts';

type Reject = (problem: string, received: string, expected?: string, nextStep?: string) => never;

export function resolveEvents(
  { name, events }: TraceLog,
  actions: readonly Definition[],
  variables: readonly Variable[],
): readonly Line[] {
  const names = variables.map((each) => each.name);
  return events.map((event) => {
    const reject: Reject = (...details) => failOnLine(name, event.line, ...details);
    const resolve = (): Expectation => expectationOf(event.reparse?.() ?? event, actions, names, reject);
    const expected = resolve();
    return event.reparse === undefined ? { log: name, event, expected } : lazyLine(name, event, resolve);
  });
}

/** Resolves the event at each use, so that a long line does not keep its parsed values. */
function lazyLine(log: string, event: TraceEvent, resolve: () => Expectation): Line {
  return {
    log,
    event,
    get expected() {
      return resolve();
    },
  };
}

function expectationOf(
  { action, args = [], state: fields = {} }: TraceEvent,
  actions: readonly Definition[],
  variables: readonly string[],
  reject: Reject,
): Expectation {
  const state = observationsOf(fields, variables, 'a variable of the specification', reject);
  if (action === undefined) {
    if (Object.keys(args).length > 0) reject('the line has "args" but no "action"', JSON.stringify(args));
    if (state.length === 0)
      reject('the line has neither "action" nor "state"', 'a line that says nothing about its step');
    return { action, args: [], state };
  }
  const candidates = actions.filter(({ name }) => name === action);
  const definition = candidates.find((each, index) => index === candidates.length - 1 || acceptsArguments(each, args));
  if (definition === undefined) {
    const names = [...new Set(actions.map(({ name }) => name))];
    const advice =
      suggestion(action, names) ?? 'To log a state without a step, such as the initial state, omit "action".';
    return reject(`"${action}" is not an action of the next-state relation`, action, oneOf(names), advice);
  }
  const parameters = argumentsOf(definition).map(({ name }) => name);
  if (isObject(args))
    return { action, args: observationsOf(args, parameters, `an argument of ${action}`, reject), state };
  if (args.length > parameters.length)
    reject(
      `${action} has ${plural(parameters.length, 'argument')}`,
      JSON.stringify(args),
      `[${parameters.join(', ')}]`,
    );
  const positional = args.map((logged, index) => ({ field: parameters[index] as string, index, path: [], logged }));
  return { action, args: positional, state };
}

function acceptsArguments(action: Definition, args: NonNullable<TraceEvent['args']>): boolean {
  const parameters = argumentsOf(action);
  if (!isObject(args)) return args.length <= parameters.length;
  return Object.keys(args).every((field) => parameters.some(({ name }) => name === parsePath(field)?.name));
}

function observationsOf(fields: LoggedFields, names: readonly string[], role: string, reject: Reject): Observation[] {
  return Object.entries(fields).map(([field, logged]) => {
    const { name, path } =
      parsePath(field) ?? reject(`"${field}" is not a name or a path`, field, 'e.g. "term" or "log[n1][2].term"');
    const index = names.indexOf(name);
    if (index < 0) reject(`"${name}" is not ${role}`, field, oneOf(names), suggestion(name, names));
    return { field, name, index, path, logged };
  });
}

export function oneOf(names: readonly string[]): string {
  return names.length === 0 ? 'none' : `one of ${names.join(', ')}`;
}

export function suggestion(name: string, names: readonly string[]): string | undefined {
  const closest = closestName(name, names);
  return closest === undefined ? undefined : `Did you mean "${closest}"?`;
}
