/**
 * A counterexample as a swimlane diagram, with one lane per process and one per remaining state variable. Only values
 * that change along the path are shown. Protocol nodes use the simulator's one-line descriptions, because their full
 * states are long.
 */

import type { Check } from '../../src/engines/model-checker/check.ts';
import type { Finding } from '../../src/engines/model-checker/explore/explorer.ts';
import { describeSteps, pathOf } from '../../src/engines/model-checker/explore/path.ts';
import { isRecord } from '../../src/engines/model-checker/expressions/values.ts';
import type { StateDescription } from '../../src/engines/model-checker/transition-system.ts';
import { US_PER_MS } from '../../src/engines/simulator/run/schedule.ts';
import type { Trace } from '../../src/engines/simulator/trace.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { DiagramLane, DiagramSteps } from '../../src/render/diagrams/step-lanes.ts';
import { replayedPath } from './replayed-path.ts';

const VALUE_LENGTH_MAX = 200;
/** The checker's own bookkeeping: client progress and fault budgets. */
const HIDDEN_FIELDS = new Set(['environment']);

export function counterexampleLanes(check: Check, finding: Finding): DiagramSteps {
  const { system, title } = check.subject;
  const path = pathOf(system, [...finding.actions, ...(finding.loop ?? [])], false);
  const trace = replayedPath(check, finding)?.trace;
  const states = lanesOf(path.map(({ words }) => system.describeState(words, 0)));
  const lanes = trace === undefined ? states : [...nodeLanes(trace, path.length), ...states.filter(isInFlight)];
  const laneOf = (name: string | undefined): number | undefined => {
    const lane = lanes.findIndex((each) => each.name === name);
    return lane === -1 ? undefined : lane;
  };
  const steps = describeSteps(system, path).map(({ text, process, from }) => ({
    text,
    ...defined({ by: laneOf(process), from: laneOf(from) }),
  }));
  return {
    title: `${title}: ${steps.length} steps to a violation`,
    violation: `${finding.property} is violated: ${finding.message}`,
    property: finding.property,
    lanes,
    steps: [{ text: 'initial state' }, ...steps],
    ...(finding.loop === undefined ? {} : { backTo: finding.actions.length }),
  };
}

/** Step 3 happens at 3 ms. */
function nodeLanes({ names, events }: Trace, states: number): readonly DiagramLane[] {
  return names.map((name, node) => {
    const descriptions: (readonly string[])[] = [];
    let current: readonly string[] = [];
    for (let step = 0; step < states; step++) {
      for (const event of events) {
        if (!('node' in event) || event.node !== node || Math.floor(event.atUs / US_PER_MS) !== step) continue;
        if (event.kind === 'state') current = [event.role, ...event.state.split(', ')];
        else if (event.kind === 'down') current = ['down'];
      }
      descriptions.push(current);
    }
    return { name, states: descriptions };
  });
}

const isInFlight = ({ name }: DiagramLane): boolean => name === IN_FLIGHT;
const IN_FLIGHT = 'in flight';

/** A value with its path in the state: `log.entries`. */
type Leaf = readonly [path: string, text: string];

function lanesOf(states: readonly StateDescription[]): readonly DiagramLane[] {
  const parts = states.map(partsOf);
  const names = [...new Set(parts.flatMap((part) => [...part.keys()]))];
  return names.map((name) => {
    const leaves = parts.map((part) => leavesOf('', part.get(name)));
    const first = new Map(leaves[0]);
    const changing = new Set(leaves.flat().flatMap(([path, text]) => (first.get(path) === text ? [] : [path])));
    return {
      name,
      states: leaves.map((each) =>
        each.filter(([path]) => changing.has(path)).map(([path, text]) => (path === '' ? text : `${path}: ${text}`)),
      ),
    };
  });
}

/** Splits a state by process, and by variable for the parts that belong to no process. */
function partsOf(state: StateDescription): ReadonlyMap<string, unknown> {
  const parts = Object.entries(state).flatMap(([field, value]): [string, unknown][] => {
    if (HIDDEN_FIELDS.has(field)) return [];
    if (Array.isArray(value) && value.length > 0 && value.every(isNamed))
      return value.map(({ name, ...rest }) => [name, rest]);
    return [field === 'messages' ? [IN_FLIGHT, messagesOf(value)] : [field, value]];
  });
  return new Map(parts);
}

function isNamed(value: unknown): value is { readonly name: string } {
  return isRecord(value) && typeof value.name === 'string';
}

/** `RequestVote term 1 (n1 → n2)` */
function messagesOf(value: unknown): unknown {
  if (!Array.isArray(value)) return value;
  const texts = value.map((each: unknown) =>
    isRecord(each) && 'message' in each
      ? `${String(each.message)} (${String(each.from)} → ${String(each.to)})`
      : JSON.stringify(each),
  );
  return texts.length === 0 ? 'none' : texts.join('; ');
}

function leavesOf(path: string, value: unknown): readonly Leaf[] {
  if (isRecord(value))
    return Object.entries(value).flatMap(([name, field]) => leavesOf(path === '' ? name : `${path}.${name}`, field));
  const text = typeof value === 'string' ? value : (JSON.stringify(value) ?? 'absent');
  return [[path, text.slice(0, VALUE_LENGTH_MAX)]];
}
