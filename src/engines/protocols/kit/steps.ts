/**
 * Steps and outputs in a word each, as every protocol makes them.
 */
import type { Milliseconds, NodeIndex } from '../../../kernel/units.ts';
import { type Input, NO_OUTPUTS, type Output, type Request, type Response } from '../protocol.ts';

/** Nothing is said; where the state is the same object too, nothing happened. */
export function unchanged<State>(state: State): { readonly state: State; readonly outputs: readonly never[] } {
  return { state, outputs: NO_OUTPUTS };
}

export function send<Message>(to: NodeIndex, message: Message): Output<Message, never> {
  return { kind: 'send', to, message };
}

interface Member {
  readonly config: { readonly nodes: number };
  readonly self: NodeIndex;
}

/** Adds the message to every other node. */
export function sendToOthers<Message, Durable>(
  { config, self }: Member,
  message: Message,
  outputs: Output<Message, Durable>[],
): void {
  for (let to = 0; to < config.nodes; to++) if (to !== self) outputs.push({ kind: 'send', to, message });
}

export function setTimer(timer: string, minMs: Milliseconds, maxMs: Milliseconds = minMs): Output<never, never> {
  return { kind: 'set_timer', timer, minMs, maxMs };
}

export function cancelTimer(timer: string): Output<never, never> {
  return { kind: 'cancel_timer', timer };
}

export function respond(
  { client, number }: Pick<Request, 'client' | 'number'>,
  response: Response,
): Output<never, never> {
  return { kind: 'respond', client, number, response };
}

interface Named {
  readonly kind: string;
}

/** By the kind of message, or one for all. */
type MessageHandlers<State, Message extends Named, Next> =
  | ((state: State, from: NodeIndex, message: Message) => Next)
  | {
      readonly [Kind in Message['kind']]?: (
        state: State,
        from: NodeIndex,
        message: Extract<Message, { readonly kind: Kind }>,
      ) => Next;
    };

/** What a node does with each kind of input; where nothing is said, nothing happens. */
export interface Handlers<State, Message extends Named, Next> {
  readonly messages: MessageHandlers<State, Message, Next>;
  readonly timers?: Readonly<Record<string, (state: State) => Next>> | ((state: State, timer: string) => Next);
  readonly request?: (state: State, request: Request, clockMs: Milliseconds) => Next;
  readonly choice?: (state: State, name: string, chosen: number) => Next;
}

export function stepBy<State extends object, Message extends Named, Next>({
  messages,
  timers = {},
  request,
  choice,
}: Handlers<State, Message, Next>): (state: State, input: Input<Message>) => Next {
  type OnMessage = (state: State, from: NodeIndex, message: Message) => Next;
  const byKind = messages as Readonly<Record<string, OnMessage | undefined>>;
  const onMessage: OnMessage =
    typeof messages === 'function'
      ? messages
      : (state, from, message) => byKind[message.kind]?.(state, from, message) ?? same(state);
  const onTimer =
    typeof timers === 'function' ? timers : (state: State, timer: string) => timers[timer]?.(state) ?? same(state);
  const same = (state: State): Next => unchanged(state) as Next;
  return (state, input) => {
    switch (input.kind) {
      case 'message':
        return onMessage(state, input.from, input.message);
      case 'timer':
        return onTimer(state, input.timer);
      case 'request':
        return request?.(state, input.request, input.clockMs) ?? same(state);
      case 'choice':
        return choice?.(state, input.name, input.chosen) ?? same(state);
    }
  };
}
