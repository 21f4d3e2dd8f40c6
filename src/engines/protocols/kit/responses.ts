/** Steps that respond to a client and leave the state unchanged. */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { Output, Request, Response } from '../protocol.ts';
import { respond } from './steps.ts';

interface ResponseStep<State> {
  readonly state: State;
  readonly outputs: readonly Output<never, never>[];
}

export function replyWith<State>(
  state: State,
  request: Pick<Request, 'client' | 'number'>,
  response: Response,
): ResponseStep<State> {
  return { state, outputs: [respond(request, response)] };
}

export function rejectRequest<State>(state: State, request: Request, reason: string): ResponseStep<State> {
  return replyWith(state, request, { status: 'failed', reason });
}

/** Redirects the client to node `to`. The response has no target if `to` is null or this node. */
export function redirect<State extends { readonly self: NodeIndex }>(
  state: State,
  request: Request,
  to: NodeIndex | null,
): ResponseStep<State> {
  return replyWith(
    state,
    request,
    to === null || to === state.self ? { status: 'redirect' } : { status: 'redirect', to },
  );
}
