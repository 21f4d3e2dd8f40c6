/** Properties of Viewstamped Replication. An operation counts as committed once any replica has executed it. */
import {
  type ClusterView,
  checkedOnChanges,
  checkedOnSteps,
  firstViolation,
  type Monitor,
  type Property,
  type ViolationMessage,
} from '../property.ts';
import type { Request } from '../protocol.ts';
import { describeOperation } from './vr-describe.ts';
import { isPrimary, type VrConfig, type VrState } from './vr-state.ts';

type View = ClusterView<VrState>;

const SOURCE = 'liskov2012';

export function vrProperties(config: VrConfig): readonly Property<VrState>[] {
  return [
    {
      kind: 'always',
      name: 'committed operations survive',
      statement:
        'An operation committed at an op-number is the only one that any replica commits there, and is in the log of every later primary.',
      source: SOURCE,
      holds: ({ states }) => firstViolation(states, (state) => checkAgainstPeers(state, states, 0)),
      monitor: committedMonitor,
    },
    {
      kind: 'always',
      name: 'prefixes agree',
      statement: 'No two replicas commit different operations at the same op-number.',
      source: SOURCE,
      ...checkedOnChanges(createPrefixCheck, ({ commit }) => commit),
    },
    {
      kind: 'always',
      name: 'one order per view',
      statement:
        'Two replicas in normal status in the same view hold the same operation at each op-number, because one primary ordered them.',
      source: SOURCE,
      ...checkedOnChanges(() => (_, before, after, { states }) => {
        const isSameView = before !== undefined && before.status === 'normal' && before.view === after.view;
        return isSameView && before.log === after.log
          ? undefined
          : checkSameOrder(after, states, isSameView ? before.log.length : 0);
      }),
    },
    {
      kind: 'always',
      name: 'numbers only grow',
      statement:
        "A running replica's view and commit-number never decrease, and neither does its op-number within a view.",
      source: SOURCE,
      ...checkedOnSteps(checkMonotonic),
    },
    {
      kind: 'sometimes',
      name: 'an operation commits',
      statement: 'Some replica has executed an operation.',
      reached: ({ states }) => states.some(({ commit }) => commit > 0),
    },
    {
      kind: 'sometimes',
      name: 'a view change completes',
      statement: 'Some primary reaches normal status in a view after the first.',
      reached: ({ states }) => states.some((state) => state.view > 0 && isPrimary(state)),
    },
    {
      kind: 'eventually',
      name: 'replicas agree',
      statement:
        'All running replicas are in normal status in one view and have committed its whole log, unless more than f lost their state at the same time.',
      source: SOURCE,
      exceedsFaultTolerance: ({ states }) => hasTooManyRecovering(states, config),
      holds: (view) => checkConverged(view, config),
    },
  ];
}

const name = (node: number): string => `n${node + 1}`;

interface CommittedOperation {
  readonly operation: Request;
  readonly node: number;
  /** The view in which the operation was first committed. */
  readonly view: number;
}

function committedMonitor(): Monitor<VrState> {
  const record: CommittedOperation[] = [];
  return {
    changed: (node, before, after, { states }) => {
      const previousCommit = before?.commit ?? 0;
      for (let index = previousCommit; index < after.commit; index++) {
        const operation = after.log[index];
        if (operation === undefined)
          return `${name(node)} has committed op-number ${index + 1}, which is not in its log`;
        record[index] ??= { operation, node, view: after.view };
      }
      const startsView = isPrimary(after) && (before === undefined || !isPrimary(before) || before.view !== after.view);
      return (
        checkAgainstRecord(record, after, startsView ? undefined : previousCommit) ??
        checkAgainstPeers(after, states, previousCommit)
      );
    },
  };
}

/**
 * Checks the operations that `state` committed above `from` against other replicas' commits and later primaries' logs.
 */
function checkAgainstPeers(state: VrState, states: readonly VrState[], from: number): ViolationMessage {
  for (const other of states) {
    const end = isPrimary(other) && other.view > state.view ? state.commit : Math.min(state.commit, other.commit);
    for (let index = from; index < end; index++) {
      const operation = state.log[index];
      if (operation === undefined)
        return `${name(state.self)} has committed op-number ${index + 1}, which is not in its log`;
      const violation = checkHasOperation({ operation, node: state.self, view: state.view }, index, other);
      if (violation !== undefined) return violation;
    }
  }
  return undefined;
}

/**
 * Checks commits above `from` against the record. For a primary that starts a view (`from` undefined), checks the whole
 * log.
 */
function checkAgainstRecord(
  record: readonly CommittedOperation[],
  state: VrState,
  from: number | undefined,
): ViolationMessage {
  const end = from === undefined ? record.length : state.commit;
  for (let index = from ?? 0; index < end; index++) {
    const recorded = record[index];
    if (recorded === undefined || (index >= state.commit && recorded.view >= state.view)) continue;
    const violation = checkHasOperation(recorded, index, state);
    if (violation !== undefined) return violation;
  }
  return undefined;
}

function checkHasOperation(
  { operation, node, view }: CommittedOperation,
  index: number,
  state: VrState,
): ViolationMessage {
  const own = state.log[index];
  return own !== undefined && isSame(operation, own)
    ? undefined
    : `op-number ${index + 1} was committed as ${describeOperation(operation)} by ${name(node)} in view ${view}, but ${name(state.self)} has ${own === undefined ? 'nothing' : describeOperation(own)} there in view ${state.view}`;
}

function isSame(a: Request, b: Request): boolean {
  return a === b || (a.client === b.client && a.number === b.number);
}

function createPrefixCheck(): NonNullable<Monitor<VrState>['changed']> {
  const first: { readonly operation: Request; readonly node: number }[] = [];
  return (node, before, after) => {
    for (let index = before?.commit ?? 0; index < after.commit; index++) {
      const operation = after.log[index];
      if (operation === undefined) continue;
      const earliest = first[index] ?? { operation, node };
      first[index] = earliest;
      if (!isSame(earliest.operation, operation))
        return describeConflict(index, earliest.node, earliest.operation, node, operation);
    }
    return undefined;
  };
}

/** Checks only the entries above `from`; the earlier ones were already compared. */
function checkSameOrder(state: VrState, states: readonly VrState[], from: number): ViolationMessage {
  if (state.status !== 'normal') return undefined;
  for (const other of states) {
    if (other.self === state.self || other.status !== 'normal' || other.view !== state.view) continue;
    for (let index = from; index < Math.min(other.log.length, state.log.length); index++) {
      const theirs = other.log[index];
      const own = state.log[index];
      if (theirs !== undefined && own !== undefined && !isSame(theirs, own))
        return `${describeConflict(index, other.self, theirs, state.self, own)} in view ${state.view}`;
    }
  }
  return undefined;
}

function describeConflict(index: number, a: number, left: Request, b: number, right: Request): string {
  return `${name(a)} has ${describeOperation(left)} at op-number ${index + 1}, but ${name(b)} has ${describeOperation(right)}`;
}

function checkMonotonic(node: number, before: VrState, after: VrState): ViolationMessage {
  if (after.view < before.view) return `${name(node)} went from view ${before.view} back to ${after.view}`;
  if (after.commit < before.commit)
    return `${name(node)} went from commit-number ${before.commit} back to ${after.commit}`;
  const isSameView = before.status === 'normal' && after.status === 'normal' && before.view === after.view;
  return isSameView && after.log.length < before.log.length
    ? `${name(node)} went from op-number ${before.log.length} back to ${after.log.length} in view ${after.view}`
    : undefined;
}

/**
 * If more than f replicas lose their state, recovery blocks forever instead of risking the loss of committed
 * operations.
 */
function hasTooManyRecovering(states: readonly VrState[], { nodes, quorum }: VrConfig): boolean {
  return states.filter(({ status }) => status === 'recovering').length > nodes - quorum;
}

function checkConverged({ states, up }: View, config: VrConfig): ViolationMessage {
  if (hasTooManyRecovering(states, config)) return undefined;
  const running = states.filter(({ self }) => up[self] === true);
  const primary = running.find(isPrimary);
  if (primary === undefined) return 'no replica is a primary';
  const other = running.find(({ status, view }) => status !== 'normal' || view !== primary.view);
  if (other !== undefined)
    return `${name(other.self)} has status ${other.status} in view ${other.view}, but ${name(primary.self)} is primary of view ${primary.view}`;
  const behind = running.find(({ commit }) => commit < primary.log.length);
  return behind === undefined
    ? undefined
    : `${name(behind.self)} has committed ${behind.commit} of the ${primary.log.length} operations of ${name(primary.self)}`;
}
