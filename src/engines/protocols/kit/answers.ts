/**
 * Steps that change nothing and answer a client.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { Output, Request, Response } from '../protocol.ts';
import { respond } from './steps.ts';

interface Answer<State> {
  readonly state: State;
  readonly outputs: readonly Output<never, never>[];
}

export function tell<State>(
  state: State,
  request: Pick<Request, 'client' | 'number'>,
  response: Response,
): Answer<State> {
  return { state, outputs: [respond(request, response)] };
}

export function refuse<State>(state: State, request: Request, reason: string): Answer<State> {
  return tell(state, request, { status: 'failed', reason });
}

/** To whoever serves it; null or the node itself where that is not known. */
export function redirect<State extends { readonly self: NodeIndex }>(
  state: State,
  request: Request,
  to: NodeIndex | null,
): Answer<State> {
  return tell(state, request, to === null || to === state.self ? { status: 'redirect' } : { status: 'redirect', to });
}
