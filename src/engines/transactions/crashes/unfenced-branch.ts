/**
 * Try-confirm-cancel with branches that have no fence table: such a branch knows whether it was ever tried, but treats
 * each request as the first of its kind. Every cancel releases, every confirm uses, and a try reserves even after its
 * cancel.
 */
import type { Input } from '../../protocols/protocol.ts';
import type { BranchState, TccMessage } from '../../protocols/try-confirm-cancel/tcc-types.ts';
import { tryConfirmCancel } from '../../protocols/try-confirm-cancel/try-confirm-cancel.ts';

/** `hasFence` by branch. */
export function partlyFenced(hasFence: readonly boolean[]): typeof tryConfirmCancel {
  return {
    ...tryConfirmCancel,
    initial: (config, self, durable, incarnation) => {
      const own = hasFence[self] === false ? { ...config, fencesFirst: false, suspends: false } : config;
      return tryConfirmCancel.initial(own, self, durable, incarnation);
    },
    step: (state, input) => {
      const isUnfenced = state.role === 'branch' && hasFence[state.self] === false;
      return tryConfirmCancel.step(isUnfenced ? forgetful(state, input) : state, input);
    },
  };
}

function forgetful(state: BranchState, input: Input<TccMessage>): BranchState {
  if (input.kind !== 'message') return state;
  if (input.message.kind === 'try') return { ...state, rows: [] };
  return { ...state, rows: state.rows.map((row) => ({ ...row, status: 'tried' })) };
}
