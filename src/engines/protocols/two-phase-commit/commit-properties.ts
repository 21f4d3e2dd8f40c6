/**
 * The five properties of atomic commitment (Bernstein, Hadzilacos, Goodman 1987, section 7.2; Babaoglu, Toueg 1993).
 */
import {
  type AlwaysProperty,
  checkedOnChanges,
  firstViolation,
  type Monitor,
  type Property,
  type ViolationMessage,
} from '../property.ts';
import { type CommitConfig, type CommitState, isSame, nameOf, type TransactionId } from './commit-types.ts';

export const AC1 = 'AC1 agreement';
const AC2 = 'AC2 no reversal';
export const AC3 = 'AC3 commit needs every yes';
const AC4 = 'AC4 all yes can commit';
export const AC5 = 'AC5 every participant eventually decides';

export function commitProperties(_config: CommitConfig): readonly Property<CommitState>[] {
  return [agreement, noReversal, commitRequiresAllYes, canCommit, allParticipantsDecide];
}

interface Decision {
  readonly id: TransactionId;
  readonly noVoter: number;
  readonly phase: 'committed' | 'aborted';
}

const NONE: readonly never[] = [];

const decisionsOf = (state: CommitState): readonly Decision[] => newDecisions(undefined, state);

/** The decisions that are new in `after`. A transaction's index changes only when earlier ones are discarded. */
function newDecisions(before: CommitState | undefined, after: CommitState): readonly Decision[] {
  const { transactions } = after;
  if (before?.transactions === transactions) return NONE;
  const old: readonly unknown[] = before?.transactions ?? NONE;
  let decided: Decision[] | undefined;
  for (let index = 0; index < transactions.length; index++) {
    const transaction = transactions[index];
    if (transaction === undefined || (transaction.phase !== 'committed' && transaction.phase !== 'aborted')) continue;
    if (old[index] === transaction || old.includes(transaction, index)) continue;
    const { id, noVoter, phase } = transaction;
    decided ??= [];
    decided.push({ id, noVoter, phase });
  }
  return decided ?? NONE;
}

function nodeName(state: CommitState): string {
  return state.role === 'coordinator' ? 'the coordinator' : `n${state.self + 1}`;
}

const agreement: AlwaysProperty<CommitState> = {
  kind: 'always',
  name: AC1,
  statement: 'No two processes decide differently about a transaction.',
  holds: ({ states }) =>
    firstViolation(states, (state) =>
      firstViolation(decisionsOf(state), ({ id, phase }) => {
        const other = phase === 'committed' ? states.find((each) => hasAborted(each, id)) : undefined;
        return other && describeDisagreement(id, nodeName(state), nodeName(other));
      }),
    ),
  monitor: () => {
    const first = new Map<string, { readonly phase: string; readonly node: string }>();
    return {
      changed: (_node, before, after) =>
        firstViolation(newDecisions(before, after), ({ id, phase }) => {
          const node = nodeName(after);
          const earlier = first.get(nameOf(id)) ?? { phase, node };
          first.set(nameOf(id), earlier);
          if (earlier.phase === phase) return undefined;
          return phase === 'committed'
            ? describeDisagreement(id, node, earlier.node)
            : describeDisagreement(id, earlier.node, node);
        }),
    };
  },
};

function hasAborted(state: CommitState, id: TransactionId): boolean {
  return decisionsOf(state).some((decision) => decision.phase === 'aborted' && isSame(decision.id, id));
}

function describeDisagreement(id: TransactionId, committed: string, aborted: string): string {
  return `${committed} committed ${nameOf(id)}, ${aborted} aborted it`;
}

const noReversal: AlwaysProperty<CommitState> = {
  kind: 'always',
  name: AC2,
  statement: 'A process does not reverse its decision.',
  step: checkNoReversal,
  monitor: (): Monitor<CommitState> => {
    const decided = new Map<string, string>();
    return {
      changed: (node, before, after): ViolationMessage => {
        for (const { id, phase } of newDecisions(before, after)) {
          const key = `${node} ${nameOf(id)}`;
          const earlier = decided.get(key);
          if (earlier !== undefined && earlier !== phase)
            return `${nodeName(after)} has ${phase} ${nameOf(id)}, which it had ${earlier}`;
          decided.set(key, phase);
        }
        return undefined;
      },
    };
  },
};

function checkNoReversal(_node: number, before: CommitState, after: CommitState): ViolationMessage {
  if (before.transactions === after.transactions) return undefined;
  for (const { id, phase } of decisionsOf(after)) {
    const name = nameOf(id);
    const earlier = decisionsOf(before).find((decision) => isSame(decision.id, id));
    if (earlier !== undefined && earlier.phase !== phase)
      return `${nodeName(after)} has ${phase} ${name}, which it had ${earlier.phase}`;
  }
  return undefined;
}

const commitRequiresAllYes: AlwaysProperty<CommitState> = {
  kind: 'always',
  name: AC3,
  statement: 'A transaction commits only if every participant votes yes.',
  ...checkedOnChanges(() => (_node, before, after) => {
    const invalid = newDecisions(before, after).find(({ phase, noVoter }) => phase === 'committed' && noVoter > 0);
    return invalid && `${nodeName(after)} committed ${nameOf(invalid.id)}, although n${invalid.noVoter} votes no`;
  }),
};

const canCommit: Property<CommitState> = {
  kind: 'sometimes',
  name: AC4,
  statement: 'A transaction commits at some participant when all vote yes.',
  reached: ({ states }) =>
    states.some(
      ({ role, transactions }) => role === 'participant' && transactions.some((each) => each.phase === 'committed'),
    ),
};

const allParticipantsDecide: Property<CommitState> = {
  kind: 'eventually',
  name: AC5,
  statement: 'Once failures are repaired, every running participant decides each transaction.',
  holds: ({ states, up }) => {
    const blocked = states.flatMap((state, node) => {
      if (state.role !== 'participant' || up[node] !== true) return [];
      return state.transactions.flatMap(({ id, phase, rounds }) => {
        if (phase === 'committed' || phase === 'aborted') return [];
        const seconds = (rounds * state.config.retryMs) / 1000;
        return [`n${node + 1} has waited ${seconds} s for the decision on ${nameOf(id)} in phase ${phase}`];
      });
    });
    return blocked.length === 0 ? undefined : blocked.join('; ');
  },
};
