/**
 * Try-confirm-cancel with branches that have no fence table. Such a branch records whether it received a try, but
 * treats each request as the first of its kind: every cancel releases, every confirm consumes, and a try reserves even
 * after its cancel.
 */
import type { Input } from '../../protocols/protocol.ts';
import type { BranchState, TccMessage } from '../../protocols/try-confirm-cancel/tcc-types.ts';
import { tryConfirmCancel } from '../../protocols/try-confirm-cancel/try-confirm-cancel.ts';

/** `hasFence` is indexed by branch. */
export function partlyFenced(hasFence: readonly boolean[]): typeof tryConfirmCancel {
  return {
    ...tryConfirmCancel,
    initial: (config, self, durable, incarnation) => {
      const branchConfig = hasFence[self] === false ? { ...config, fencesFirst: false, suspends: false } : config;
      return tryConfirmCancel.initial(branchConfig, self, durable, incarnation);
    },
    step: (state, input) => {
      const isUnfenced = state.role === 'branch' && hasFence[state.self] === false;
      return tryConfirmCancel.step(isUnfenced ? withoutFence(state, input) : state, input);
    },
  };
}

function withoutFence(state: BranchState, input: Input<TccMessage>): BranchState {
  if (input.kind !== 'message') return state;
  if (input.message.kind === 'try') return { ...state, rows: [] };
  return { ...state, rows: state.rows.map((row) => ({ ...row, status: 'tried' })) };
}
