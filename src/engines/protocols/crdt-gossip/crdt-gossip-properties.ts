/** Properties of CRDTs: strong eventual consistency, convergence, and no lost or double-counted increments. */
import type { NodeIndex } from '../../../kernel/units.ts';
import {
  type ClusterView,
  checkedOnChanges,
  firstViolation,
  type Property,
  type ViolationMessage,
} from '../property.ts';
import { type Clock, dominates, NO_CLOCK } from '../vector-clock.ts';
import { type CrdtConfig, type CrdtState, describeValue, valueAt } from './crdt-gossip-state.ts';
import { areSameValues, type Payload } from './data-types.ts';

const SOURCE = 'shapiro2011';

export function crdtProperties({ dataType }: CrdtConfig): readonly Property<CrdtState>[] {
  const isCounter = dataType === 'g_counter' || dataType === 'pn_counter';
  return [
    {
      kind: 'always',
      name: 'strong eventual consistency',
      statement: 'Two replicas that have delivered the same updates have the same values.',
      source: SOURCE,
      ...checkedOnChanges(
        () =>
          (_, before, after, { states }) =>
            before?.payloads === after.payloads && before.clock === after.clock && before.pending === after.pending
              ? undefined
              : checkSameUpdatesSameValues(after, states),
      ),
    },
    ...(isCounter ? [countedOnce, incrementsCounted] : []),
    {
      kind: 'sometimes',
      name: 'replicas differ',
      statement: 'Two replicas each have an update that the other lacks.',
      reached: ({ states }) =>
        states.some(({ clock }) =>
          states.some((other) => !dominates(clock, other.clock) && !dominates(other.clock, clock)),
        ),
    },
    {
      kind: 'eventually',
      name: 'replicas converge',
      statement: 'All replicas have delivered all updates of all replicas, and have the same values.',
      source: SOURCE,
      holds: checkConvergence,
    },
  ];
}

/** Skips replicas with pending operations, because those may or may not have been applied. */
function checkSameUpdatesSameValues(state: CrdtState, states: readonly CrdtState[]): ViolationMessage {
  if (state.pending.length > 0) return undefined;
  return firstViolation(states, (other) => {
    if (other === state || other.pending.length > 0) return undefined;
    if (!dominates(state.clock, other.clock) || !dominates(other.clock, state.clock)) return undefined;
    const violation = describeDifference(state, other);
    return violation && `with the same updates, ${violation}`;
  });
}

/** The message names the lower-numbered node first. */
function describeDifference(a: CrdtState, b: CrdtState): ViolationMessage {
  if (a.self > b.self) return describeDifference(b, a);
  const keys = Math.max(a.payloads.length, b.payloads.length);
  for (let key = 0; key < keys; key++) {
    if (a.payloads[key] === b.payloads[key]) continue;
    const mine = valueAt(a, key);
    const theirs = valueAt(b, key);
    if (!areSameValues(mine, theirs))
      return `key ${key} is ${describeValue(mine)} on n${a.self + 1} but ${describeValue(theirs)} on n${b.self + 1}`;
  }
  return undefined;
}

const countedOnce: Property<CrdtState> = {
  kind: 'always',
  name: 'increments are counted once',
  statement: 'No replica counts more increments or decrements from another replica than that replica made.',
  source: SOURCE,
  ...checkedOnChanges(
    () =>
      (_, before, after, { states }) =>
        before?.payloads === after.payloads ? undefined : checkOvercount(after, states),
  ),
};

function checkOvercount(state: CrdtState, states: readonly CrdtState[]): ViolationMessage {
  for (let key = 0; key < state.payloads.length; key++)
    for (const origin of states) {
      const counted = countsOf(state.payloads[key]);
      const actual = countsOf(origin.payloads[key]);
      for (const direction of ['up', 'down'] as const)
        if ((counted[direction][origin.self] ?? 0) > (actual[direction][origin.self] ?? 0))
          return `n${state.self + 1} counts ${counted[direction][origin.self]} ${direction} from n${origin.self + 1} for key ${key}, but n${origin.self + 1} made only ${actual[direction][origin.self] ?? 0}`;
    }
  return undefined;
}

const incrementsCounted: Property<CrdtState> = {
  kind: 'eventually',
  name: 'acknowledged increments are counted',
  statement: 'Every replica counts at least all acknowledged increments and decrements.',
  source: SOURCE,
  holds: ({ states, up, answered }) => {
    const minimums = sumAcknowledged(answered);
    return firstViolation(states, (state) => (up[state.self] === true ? checkUndercount(state, minimums) : undefined));
  },
};

interface AcknowledgedSum {
  readonly key: number;
  readonly node: NodeIndex;
  readonly direction: 'up' | 'down';
  sum: number;
}

/** Sums acknowledged updates by key, node and direction. A request counts once, even if it got several responses. */
function sumAcknowledged(answered: ClusterView<CrdtState>['answered']): AcknowledgedSum[] {
  const sums: AcknowledgedSum[] = [];
  const seen = new Set<string>();
  for (const { request, response, node } of answered) {
    const { client, number, command } = request;
    const isUpdate = command.kind === 'increment' || command.kind === 'decrement';
    if (!isUpdate || response.status !== 'ok' || seen.has(`${client}/${number}`)) continue;
    seen.add(`${client}/${number}`);
    const key = command.key ?? 0;
    const direction = command.kind === 'increment' ? 'up' : 'down';
    const sum = sums.find((each) => each.key === key && each.node === node && each.direction === direction);
    if (sum === undefined) sums.push({ key, node, direction, sum: command.value ?? 1 });
    else sum.sum += command.value ?? 1;
  }
  return sums;
}

function checkUndercount({ self, payloads }: CrdtState, minimums: readonly AcknowledgedSum[]): ViolationMessage {
  for (const { key, node, direction, sum } of minimums) {
    const counted = countsOf(payloads[key])[direction][node] ?? 0;
    if (counted < sum)
      return `n${self + 1} counts ${counted} ${direction} from n${node + 1} for key ${key}, but ${sum} were acknowledged`;
  }
  return undefined;
}

const NO_COUNTS: { readonly up: Clock; readonly down: Clock } = { up: NO_CLOCK, down: NO_CLOCK };

function countsOf(payload: Payload | undefined): { readonly up: Clock; readonly down: Clock } {
  return payload?.kind === 'counter' ? payload : NO_COUNTS;
}

function checkConvergence({ states, up }: ClusterView<CrdtState>): ViolationMessage {
  const running = states.filter(({ self }) => up[self] === true);
  const first = running[0];
  for (const state of running) {
    for (const { self, clock } of states) {
      const delivered = state.clock[self] ?? 0;
      const issued = clock[self] ?? 0;
      if (delivered < issued) return `n${state.self + 1} has ${delivered} of the ${issued} updates of n${self + 1}`;
    }
    const violation = first === undefined ? undefined : describeDifference(first, state);
    if (violation !== undefined) return violation;
  }
  return undefined;
}
