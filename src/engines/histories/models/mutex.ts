/** A lock that can be acquired when free and released when held. Any process may release it, as many locks allow. */
import type { Operation } from '../history.ts';
import { LOCK_FUNCTIONS } from '../interpretation/function-names.ts';
import { othersWhere, updateAction, verbOf, verbTable, wholeObjectOf } from './actions.ts';
import type { Action, ActionEntry, Model } from './model.ts';

const VERBS = verbTable({ acquire: LOCK_FUNCTIONS, release: ['release', 'unlock'] });

export function mutexModel(): Model {
  return {
    name: 'mutex',
    initial: null,
    interpret,
    step: (state, { f }) => {
      if (f === 'acquire') return state === null ? 'held' : undefined;
      return state === null ? undefined : null;
    },
    describe: ({ f }) => (f === 'acquire' ? 'acquired the lock' : 'released the lock'),
    describeState: (state) => (state === null ? 'free' : 'held'),
    dependents: partnerOf,
  };
}

function interpret(operation: Operation): Action | undefined {
  const verb = verbOf('mutex', VERBS, operation);
  return operation.outcome === 'failed' ? undefined : updateAction(verb, null, wholeObjectOf(operation));
}

/** Pairs an acquire with the next release by the same process, and vice versa. */
function partnerOf(actions: readonly ActionEntry[], index: number): readonly number[] {
  const process = actions[index]?.operation.process;
  const own = othersWhere(actions, index, ({ operation }) => operation.process === process);
  const isAcquisition = actions[index]?.action.f === 'acquire';
  const partner = isAcquisition ? own.find((other) => other > index) : own.findLast((other) => other < index);
  if (partner === undefined) return [];
  return actions[partner]?.action.f === (isAcquisition ? 'release' : 'acquire') ? [partner] : [];
}
