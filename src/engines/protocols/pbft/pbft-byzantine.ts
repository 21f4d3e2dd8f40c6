/**
 * Byzantine behaviors. A Byzantine replica runs the correct protocol internally and corrupts its outputs:
 * - equivocate: as primary, it assigns one sequence number to two requests, one for even-indexed and one for
 * odd-indexed replicas. As backup, it votes for whichever request each replica prepares.
 * - lie: it votes for the null request instead of the real one and sends wrong results to clients. As primary, it
 * proposes an earlier request instead of the new one.
 * - withhold: it sends nothing to odd-indexed replicas or to clients.
 *
 * Every behavior omits its prepared requests from VIEW-CHANGE messages. None forges signatures: statements about other
 * replicas are relayed unchanged.
 */
import { send } from '../kit/steps.ts';
import type { Input, Request } from '../protocol.ts';
import {
  digestOf,
  type MessageOf,
  NULL_DIGEST,
  type PbftMessage,
  type PbftOutput,
  type PbftState,
} from './pbft-state.ts';

/** Records the last two distinct requests that the replica has seen, to use for equivocation. */
export function recordDecoys(state: PbftState, input: Input<PbftMessage>): PbftState {
  const request = requestIn(input);
  const digest = digestOf(request);
  if (request === null || state.decoys.some((each) => digestOf(each) === digest)) return state;
  return { ...state, decoys: [...state.decoys.slice(-1), request] };
}

function requestIn(input: Input<PbftMessage>): Request | null {
  if (input.kind === 'request') return input.request;
  if (input.kind !== 'message') return null;
  return input.message.kind === 'request' || input.message.kind === 'pre_prepare' ? input.message.request : null;
}

/** Turns an honest replica's outputs for `input` into Byzantine outputs. */
export function corrupt(
  state: PbftState,
  input: Input<PbftMessage>,
  honest: readonly PbftOutput[],
): readonly PbftOutput[] {
  const outputs = honest.flatMap((output) => corruptOne(state, output));
  return state.config.behavior === 'equivocate' ? [...outputs, ...echoVotes(state, input)] : outputs;
}

function corruptOne(state: PbftState, output: PbftOutput): PbftOutput[] {
  const { behavior } = state.config;
  if (output.kind === 'respond') return corruptResponse(state, output);
  if (output.kind !== 'send' || output.to === state.self) return [output];
  if (behavior === 'withhold' && output.to % 2 === 1) return [];
  const message = corruptMessage(state, output.to, output.message);
  return message === undefined ? [] : [send(output.to, message)];
}

function corruptResponse({ config }: PbftState, output: PbftOutput & { readonly kind: 'respond' }): PbftOutput[] {
  if (config.behavior === 'withhold') return [];
  return config.behavior === 'lie' ? [{ ...output, response: { status: 'ok', value: -1 } }] : [output];
}

function corruptMessage(state: PbftState, to: number, message: PbftMessage): PbftMessage | undefined {
  const { behavior } = state.config;
  switch (message.kind) {
    case 'view_change':
      return { kind: 'view_change', change: { ...message.change, prepared: [] } };
    case 'pre_prepare':
      return behavior === 'withhold' ? message : withOtherRequest(state, to, message);
    case 'prepare':
    case 'commit':
      if (behavior === 'equivocate') return undefined;
      return behavior === 'lie' ? { ...message, digest: NULL_DIGEST } : message;
    default:
      return message;
  }
}

/**
 * Substitutes another real request at the same sequence number. An equivocator without another request sends nothing.
 */
function withOtherRequest(
  { config, decoys }: PbftState,
  to: number,
  message: MessageOf<'pre_prepare'>,
): PbftMessage | undefined {
  if (config.behavior === 'equivocate' && to % 2 === 0) return message;
  const request = decoys.find((each) => digestOf(each) !== message.digest);
  if (request === undefined) return config.behavior === 'equivocate' ? undefined : message;
  return { ...message, digest: digestOf(request), request };
}

/** Replies to a prepare with a matching prepare and commit. */
function echoVotes({ self }: PbftState, input: Input<PbftMessage>): PbftOutput[] {
  if (input.kind !== 'message' || input.message.kind !== 'prepare' || input.from === self) return [];
  const { view, seq, digest } = input.message;
  const to = input.from;
  return [send(to, { kind: 'prepare', view, seq, digest }), send(to, { kind: 'commit', view, seq, digest })];
}
