/**
 * Byzantine behaviors. A Byzantine node runs the correct protocol internally and corrupts its outputs:
 * - equivocate: as leader, it proposes one value to nodes whose index parity differs from its own, and another value to
 * the rest. As acceptor, it echoes each node's acceptance back to that node, and sends the next leader an early report
 * of the minority value.
 * - lie: it misreports the value that it accepted, proposes a value that is not allowed, and sends wrong results to
 * clients and learners.
 * - withhold: it sends nothing to odd-indexed nodes or to clients.
 *
 * Every behavior hides its commit proofs. None forges signatures: statements about other nodes are relayed unchanged.
 */
import { send } from '../kit/steps.ts';
import type { Input } from '../protocol.ts';
import {
  type FabMessage,
  type FabOutput,
  type FabState,
  leaderOf,
  type Proposal,
  type Report,
} from './fab-paxos-state.ts';

/** Records the first two distinct values that the node sees, to use for equivocation. */
export function recordDecoys(state: FabState, input: Input<FabMessage>): FabState {
  const value = valueIn(input);
  if (value === undefined || state.decoys.length === 2 || state.decoys.includes(value)) return state;
  return { ...state, decoys: [...state.decoys, value] };
}

function valueIn(input: Input<FabMessage>): number | undefined {
  if (input.kind === 'request') return input.request.command.value;
  if (input.kind !== 'message') return undefined;
  return input.message.kind === 'propose' ? input.message.proposal.value : undefined;
}

/**
 * Turns a correct node's outputs for `input` into Byzantine outputs. `previousDecoys` are the decoys from before this
 * step.
 */
export function corrupt(
  state: FabState,
  previousDecoys: readonly number[],
  input: Input<FabMessage>,
  honest: readonly FabOutput[],
): readonly FabOutput[] {
  const outputs = honest.flatMap((output) => corruptOne(state, output));
  if (state.config.behavior !== 'equivocate') return outputs;
  if (previousDecoys.length === 1 && state.decoys.length === 2) outputs.push(...lateProposals(state));
  return [...outputs, ...echoAcceptance(state, input), ...earlyReport(state, input)];
}

function corruptOne(state: FabState, output: FabOutput): FabOutput[] {
  const { behavior } = state.config;
  if (output.kind === 'respond') {
    if (behavior === 'withhold') return [];
    return behavior === 'lie' ? [{ ...output, response: { status: 'ok', value: -1 } }] : [output];
  }
  if (output.kind !== 'send' || output.to === state.self) return [output];
  if (behavior === 'withhold' && output.to % 2 === 1) return [];
  const message = corruptMessage(state, output.to, output.message);
  return message === undefined ? [] : [send(output.to, message)];
}

function corruptMessage(state: FabState, to: number, message: FabMessage): FabMessage | undefined {
  const { behavior } = state.config;
  switch (message.kind) {
    case 'commit_proof':
      return undefined;
    case 'report':
      return { kind: 'report', report: falseReport(state, message.report) };
    case 'propose':
      return falseProposal(state, to, message.proposal);
    case 'accepted':
      if (behavior === 'equivocate') return undefined;
      return behavior === 'lie' ? { ...message, value: otherThan(state, message.value) ?? message.value } : message;
    case 'learned':
      return behavior === 'lie' ? { kind: 'learned', value: -1 } : message;
    case 'pull':
      return message;
  }
}

function falseReport(state: FabState, report: Report): Report {
  const { behavior } = state.config;
  if (behavior === 'withhold') return { ...report, acceptedView: -1, accepted: null, proof: null };
  const other = report.accepted === null ? undefined : otherThan(state, report.accepted);
  if (other === undefined) return { ...report, proof: null };
  const acceptedView = behavior === 'lie' ? report.view - 1 : report.acceptedView;
  return { ...report, acceptedView, accepted: other, proof: null };
}

/** An equivocator that has no second value yet sends nothing to the nodes that should get the second value. */
function falseProposal(state: FabState, to: number, proposal: Proposal): FabMessage | undefined {
  const { behavior } = state.config;
  const isHonest = behavior === 'withhold' || (behavior === 'equivocate' && to % 2 !== state.self % 2);
  if (isHonest) return { kind: 'propose', proposal };
  const value = otherThan(state, proposal.value);
  if (value === undefined) return behavior === 'equivocate' ? undefined : { kind: 'propose', proposal };
  return { kind: 'propose', proposal: { ...proposal, value } };
}

/** Proposes the second value to the nodes that were skipped while only one value was available. */
function lateProposals({ config, self, view, proposal, decoys }: FabState): FabOutput[] {
  const value = decoys.find((each) => each !== proposal?.value);
  if (proposal?.view !== view || value === undefined) return [];
  const message: FabMessage = { kind: 'propose', proposal: { ...proposal, value } };
  const skipped = Array.from({ length: config.nodes }, (_, to) => to).filter(
    (to) => to % 2 === self % 2 && to !== self,
  );
  return skipped.map((to) => send(to, message));
}

function otherThan({ decoys }: FabState, value: number): number | undefined {
  return decoys.find((each) => each !== value);
}

/** Echoes an acceptance back to its sender. */
function echoAcceptance({ self }: FabState, input: Input<FabMessage>): FabOutput[] {
  if (input.kind !== 'message' || input.message.kind !== 'accepted' || input.from === self) return [];
  return [send(input.from, input.message)];
}

/** Reports to the next leader early, so that this report arrives first. */
function earlyReport(state: FabState, input: Input<FabMessage>): FabOutput[] {
  const { config, self, acceptedView, accepted } = state;
  if (input.kind !== 'message' || input.from === self || accepted === null) return [];
  const { message } = input;
  const view =
    message.kind === 'accepted' ? message.view + 1 : message.kind === 'report' ? message.report.view + 1 : -1;
  const to = leaderOf(config, view);
  if (view <= acceptedView || to === self) return [];
  const report = falseReport(state, { node: self, view, acceptedView, accepted, proof: null });
  return [send(to, { kind: 'report', report })];
}
