/** Holds a call to a stub as a round trip, even after its sender has closed the connection, and applies its fate. */
import type { Fate, OnReply, Reply, RoundTrip, Statement } from '../../../kernel/services/statement.ts';
import type { HttpRequest } from '../../../kernel/services/testbed.ts';
import type { Activity } from '../host/activity.ts';
import { errorResponse, type StubAnswer, type StubResponse } from './messages.ts';
import { STRIPE_FAILURES } from './stripe/failures.ts';

export const UNAVAILABLE = errorResponse(503, 'injected by quorate');
export const BAD_GATEWAY = errorResponse(502, 'injected by quorate');

/** The idempotency key of each held response whose call is still in progress at Stripe. */
const keysInUse = new WeakMap<RoundTrip, string>();

/** One stub, as one actor reaches it. */
export interface StubEndpoint {
  readonly actor: string;
  readonly stub: string;
  readonly isStripe: boolean;
  readonly activity: Activity;
  /** A call is in this set until its release. */
  readonly held: Set<RoundTrip>;
  readonly connectionOf: (socket: object) => number;
  readonly answer: (
    request: HttpRequest,
    caller: string,
    outcome: string | undefined,
    savedError?: StubResponse,
  ) => Promise<StubAnswer>;
}

interface Sender {
  readonly socket: { destroy(): void };
  readonly respond: (response: StubResponse) => void;
  readonly injectedError?: StubResponse;
  readonly isFromClient?: true;
}

export function holdCall(endpoint: StubEndpoint, request: HttpRequest, sender: Sender): void {
  const { actor, stub, held, isStripe } = endpoint;
  const { socket, injectedError, isFromClient } = sender;
  const common = { ...describeCall(request, stub), actor, target: stub, connection: endpoint.connectionOf(socket) };
  const { template, isRead } = common;
  const key = isStripe && request.method === 'POST' ? request.headers['idempotency-key'] : undefined;
  const finish = (fate: Fate, response: StubResponse): void =>
    fate === 'lose-response' || fate === 'lose-request' ? socket.destroy() : sender.respond(response);
  const holdResponse = (response: StubResponse, isInProgress: boolean): void => {
    const text = `response to ${template}`;
    const release: RoundTrip['release'] = (fate, onReply) => {
      held.delete(trip);
      onReply(replyOf(response, false));
      finish(fate, response);
    };
    const trip = { ...common, template: text, text, isRead: true, writes: [], canFail: false, release };
    held.add(trip);
    if (key && isInProgress) keysInUse.set(trip, key);
  };
  const execute = async (fate: Fate, onReply: OnReply, caller: string, outcome: string | undefined): Promise<void> => {
    const error = errorOf(fate, isStripe, injectedError);
    const isKeyInUse = key && [...held].some((trip) => trip.target === stub && keysInUse.get(trip) === key);
    const answer: StubAnswer =
      fate === 'error' || isKeyInUse
        ? { response: error ?? STRIPE_FAILURES.keyInUse, isRecorded: false }
        : await endpoint.answer(request, caller, outcome, fate === 'saved-error' ? error : undefined);
    const { response: actual, isRecorded, isSaved = false, ...effects } = answer;
    const response = error ?? actual;
    onReply({ ...replyOf(response, isRecorded && !isRead), ...effects });
    if (fate === 'hold-response' || fate === 'defer-commit') holdResponse(response, isSaved && fate === 'defer-commit');
    else finish(fate, response);
  };
  const call: RoundTrip = {
    ...common,
    ...(key && !isFromClient && { canDeferCommit: true, canSaveError: true }),
    ...(isFromClient && { isFromClient }),
    release: (fate, onReply, caller, _callee, outcome) => {
      held.delete(call);
      if (fate === 'lose-request') socket.destroy();
      else endpoint.activity.track(execute(fate, onReply, caller ?? actor, outcome));
    },
  };
  held.add(call);
}

function errorOf(fate: Fate, isStripe: boolean, own: StubResponse | undefined): StubResponse | undefined {
  if (fate === 'error') return own ?? (isStripe ? STRIPE_FAILURES.unavailable : UNAVAILABLE);
  if (fate === 'error-after-effect') return own ?? (isStripe ? STRIPE_FAILURES.badGateway : BAD_GATEWAY);
  return fate === 'saved-error' ? STRIPE_FAILURES.saved : undefined;
}

/** `resource` stands for the whole state of the recipient. */
export function describeCall({ method, path, headers, body }: HttpRequest, resource: string): Statement {
  const key = headers['idempotency-key'];
  const isRead = method === 'GET';
  return {
    template: `${method} ${path.replace(/\?.*/, '')}`.trim(),
    text: [method, path, key && `(key ${key})`, body].filter(Boolean).join(' '),
    isRead,
    reads: [resource],
    writes: isRead ? [] : [resource],
    verb: 'call',
    canFail: true,
  };
}

export function replyOf({ status, body }: Pick<StubResponse, 'status' | 'body'>, hasEffect: boolean): Reply {
  return {
    text: `${status} ${body}`,
    isTransient: false,
    isError: status >= 400,
    isDeadlock: false,
    hasEffect,
    isInTransaction: false,
  };
}
