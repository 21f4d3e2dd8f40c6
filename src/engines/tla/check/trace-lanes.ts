/**
 * A trace told by lanes: one for each process, one for each variable that belongs to none.
 *
 * TLA+ knows no processes. Most specifications have variables that are functions on the same set, such as [Node -> …],
 * and actions that are bound to an element of it: those elements are taken for the processes. The one whose values a step
 * changes takes it; another one that the action is bound to, itself or in a message, is where it comes from.
 */
import type { Machine } from '../compile/machine.ts';
import { domainOf, isFunction, valueAt } from '../values/functions.ts';
import { partAt } from '../values/order.ts';
import { renderValue } from '../values/render-value.ts';
import { FIRST_REFERENCE, KIND, NO_VALUE, type ValueStore } from '../values/value-store.ts';
import type { TraceStep } from './trace.ts';

export interface TraceLanes {
  readonly lanes: readonly {
    readonly name: string;
    /** By state of the trace: each variable with its value. */
    readonly states: readonly (readonly string[])[];
  }[];
  /** By state: the lanes of who took the step to it and of where it came from. */
  readonly steps: readonly { readonly by?: number; readonly from?: number }[];
}

const PROCESSES_MAX = 24;
const VALUE_LENGTH_MAX = 60;

export function lanesOf({ store, variables }: Machine, trace: readonly TraceStep[]): TraceLanes {
  const domains = variables.map((_, position) => commonDomain(store, trace, position));
  const domain = domainOfProcesses(store, domains, trace);
  const processes =
    domain === undefined ? [] : Array.from({ length: store.sizeOf(domain) }, (_, index) => store.item(domain, index));
  const own = variables.flatMap((_, position) =>
    domain !== undefined && domains[position] === domain ? [position] : [],
  );
  const text = (value: number): string => renderValue(store, value, VALUE_LENGTH_MAX);
  const shared = variables.flatMap(({ name }, position) =>
    own.includes(position) ? [] : [{ name, states: trace.map(({ state }) => [text(state[position] as number)]) }],
  );
  const localTo = (process: number) =>
    trace.map(({ state }) =>
      own.map((position) => `${variables[position]?.name} ${text(valueAt(store, state[position] as number, process))}`),
    );
  return {
    lanes: [...processes.map((process) => ({ name: text(process), states: localTo(process) })), ...shared],
    steps: trace.map(({ state, values }, index) => {
      const before = trace[index - 1]?.state;
      if (before === undefined) return {};
      const isChanged = (process: number): boolean =>
        own.some(
          (position) =>
            valueAt(store, state[position] as number, process) !== valueAt(store, before[position] as number, process),
        );
      return takingPart(store, processes, processes.filter(isChanged), values);
    }),
  };
}

function takingPart(
  store: ValueStore,
  processes: readonly number[],
  changed: readonly number[],
  values: readonly number[],
): TraceLanes['steps'][number] {
  const process = changed.find((each) => values.includes(each)) ?? changed[0];
  const said = values.flatMap((value) =>
    isFunction(store, value) ? Array.from({ length: store.sizeOf(value) }, (_, at) => partAt(store, value, at)) : [],
  );
  // A number may be a term as well as a process.
  const named = [...values, ...said].filter((value) => value >= FIRST_REFERENCE && processes.includes(value));
  const by = process ?? named[0];
  const from = named.find((value) => value !== by);
  return {
    ...(by === undefined ? {} : { by: processes.indexOf(by) }),
    ...(by === undefined || from === undefined ? {} : { from: processes.indexOf(from) }),
  };
}

/** On what a variable is a function in every state of the trace. */
function commonDomain(store: ValueStore, trace: readonly TraceStep[], position: number): number | undefined {
  const domains = new Set(
    trace.map(({ state }) => {
      const value = state[position] as number;
      return isFunction(store, value) ? domainOf(store, value) : NO_VALUE;
    }),
  );
  const [domain = NO_VALUE] = domains;
  return domains.size === 1 && domain !== NO_VALUE && store.isKind(domain, KIND.set) ? domain : undefined;
}

/** That of most variables, among those with an element that some action is bound to. */
function domainOfProcesses(
  store: ValueStore,
  domains: readonly (number | undefined)[],
  trace: readonly TraceStep[],
): number | undefined {
  const bound = new Set(trace.flatMap(({ values }) => values));
  const count = (domain: number): number => domains.filter((each) => each === domain).length;
  const named = domains.filter((domain) => {
    const size = domain === undefined ? 0 : store.sizeOf(domain);
    if (domain === undefined || size > PROCESSES_MAX) return false;
    return Array.from({ length: size }, (_, index) => store.item(domain, index)).some((each) => bound.has(each));
  }) as number[];
  return named.toSorted((a, b) => count(b) - count(a))[0];
}
