/**
 * A lock: it is acquired when free and released when held. Who releases it does not matter: many locks let anybody do
 * so.
 */
import type { Operation } from '../history.ts';
import { LOCK_WORDS } from '../meaning/words.ts';
import { changeAction, verbOf, verbTable, wholeOf } from './fit.ts';
import type { Action, Model, PlacedAction } from './model.ts';

const VERBS = verbTable({ acquire: LOCK_WORDS, release: ['release', 'unlock'] });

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
  return operation.outcome === 'failed' ? undefined : changeAction(verb, null, wholeOf(operation));
}

/** An acquisition goes with the release by the same process that follows it, and the other way round. */
function partnerOf(actions: readonly PlacedAction[], index: number): readonly number[] {
  const process = actions[index]?.operation.process;
  const own = actions.flatMap(({ operation }, other) => (operation.process === process ? [other] : []));
  const at = own.indexOf(index);
  const isAcquisition = actions[index]?.action.f === 'acquire';
  const partner = own[isAcquisition ? at + 1 : at - 1];
  if (partner === undefined) return [];
  return actions[partner]?.action.f === (isAcquisition ? 'release' : 'acquire') ? [partner] : [];
}
