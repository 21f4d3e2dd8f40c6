/** Writes a state graph as JSON or DOT, and its covering behaviors as JSON. */
import type { Search } from '../check/search.ts';
import type { Machine } from '../compile/machine.ts';
import { jsonState, jsonValue, objectOf } from '../export/export-behavior.ts';
import { renderValue } from '../values/render-value.ts';
import type { ValueStore } from '../values/value-store.ts';
import { type Call, failOnSize, type StateGraph, transitionsOf } from './state-graph.ts';
import { transitionCover } from './transition-cover.ts';

const TEXT_MB_MAX = 64;

export function graphJson(search: Search, graph: StateGraph): string {
  const { machine, specification } = search.model;
  const counted = sizeGuard(search);
  const states = Array.from({ length: search.table.count }, (_, id) =>
    counted(`{"id":${id},"initial":${id < search.initialStates},"state":${jsonState(machine, search.stateOf(id))}}`),
  );
  const transitions = transitionsOf(graph).map(({ from, to, call }) =>
    counted(`{${callFields(machine.store, call)}"from":${from},"to":${to}}`),
  );
  return `{"source":"${specification.name}.tla","states":[\n${states.join(',\n')}\n],"transitions":[\n${transitions.join(',\n')}\n]}\n`;
}

/** Initial states are filled, as in TLC's dump. */
export function graphDot(search: Search, graph: StateGraph): string {
  const { machine, specification } = search.model;
  const counted = sizeGuard(search);
  const states = Array.from({ length: search.table.count }, (_, id) =>
    counted(
      `${id} [label=${JSON.stringify(stateText(machine, search.stateOf(id)))}${id < search.initialStates ? ',style=filled' : ''}];`,
    ),
  );
  const transitions = transitionsOf(graph).map(({ from, to, call }) =>
    counted(`${from} -> ${to} [label=${JSON.stringify(callText(machine.store, call))}];`),
  );
  return [`digraph "${specification.name}" {`, 'node [shape=box];', ...states, ...transitions, '}\n'].join('\n');
}

/** One line of JSON per behavior, with the `steps` of `exportBehavior`. */
export function coverJson(search: Search, graph: StateGraph): { readonly behaviors: string[]; readonly steps: number } {
  const { machine } = search.model;
  const counted = sizeGuard(search);
  let steps = 0;
  const behaviors = Array.from(transitionCover(graph), (path) => {
    steps += path.length - 1;
    const items = path.map(({ to, call }) =>
      counted(`{${callFields(machine.store, call)}"state":${jsonState(machine, search.stateOf(to))}}`),
    );
    return `{"steps":[${items.join(',')}]}\n`;
  });
  return { behaviors, steps };
}

/** A state as TLC prints it. */
export function stateText({ store, variables }: Machine, state: Int32Array, lengthMax?: number): string {
  const bullet = variables.length > 1 ? '/\\ ' : '';
  return variables
    .map(({ name }, position) => `${bullet}${name} = ${renderValue(store, state[position] as number, lengthMax)}`)
    .join('\n');
}

export function callText(store: ValueStore, call: Call | undefined): string {
  if (call === undefined) return 'initial state';
  const values = call.arguments.map(({ value }) => renderValue(store, value));
  return values.length === 0 ? call.action : `${call.action}(${values.join(', ')})`;
}

export function argumentsJson(store: ValueStore, call: Call): string {
  return objectOf(call.arguments.map(({ name, value }) => [name, jsonValue(store, value)]));
}

function callFields(store: ValueStore, call: Call | undefined): string {
  return call === undefined ? '' : `"action":${JSON.stringify(call.action)},"args":${argumentsJson(store, call)},`;
}

/** Returns an identity function that fails once its arguments exceed the size limit in total. */
function sizeGuard(search: Search): (text: string) => string {
  let length = 0;
  return (text) => {
    length += text.length;
    return length > TEXT_MB_MAX * 2 ** 20 ? failOnSize(search, `${TEXT_MB_MAX} MB of text`) : text;
  };
}
