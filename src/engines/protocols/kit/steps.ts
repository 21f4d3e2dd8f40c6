/** Constructors for the steps and outputs that all protocols use. */
import type { Milliseconds, NodeIndex } from '../../../kernel/units.ts';
import { type Input, NO_OUTPUTS, type Output, type Request, type Response } from '../protocol.ts';

/** A step without outputs. If `state` is also the same object as before, the step is a no-op. */
export function unchanged<State>(state: State): { readonly state: State; readonly outputs: readonly never[] } {
  return { state, outputs: NO_OUTPUTS };
}

export function send<Message>(to: NodeIndex, message: Message): Output<Message, never> {
  return { kind: 'send', to, message };
}

interface ClusterNode {
  readonly config: { readonly nodes: number };
  readonly self: NodeIndex;
}

/** Appends a send to every other node to `outputs`. */
export function sendToOthers<Message, Durable>(
  { config, self }: ClusterNode,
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

interface Tagged {
  readonly kind: string;
}

/** One handler per message kind, or a single handler for all messages. */
type MessageHandlers<State, Message extends Tagged, Next> =
  | ((state: State, from: NodeIndex, message: Message) => Next)
  | {
      readonly [Kind in Message['kind']]?: (
        state: State,
        from: NodeIndex,
        message: Extract<Message, { readonly kind: Kind }>,
      ) => Next;
    };

/** A node's handlers for each kind of input. Inputs without a handler are ignored. */
export interface Handlers<State, Message extends Tagged, Next> {
  readonly messages: MessageHandlers<State, Message, Next>;
  readonly timers?: Readonly<Record<string, (state: State) => Next>> | ((state: State, timer: string) => Next);
  readonly request?: (state: State, request: Request, clockMs: Milliseconds) => Next;
  readonly choice?: (state: State, name: string, chosen: number) => Next;
}

export function createStep<State extends object, Message extends Tagged, Next>({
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
      : (state, from, message) => byKind[message.kind]?.(state, from, message) ?? ignore(state);
  const onTimer =
    typeof timers === 'function' ? timers : (state: State, timer: string) => timers[timer]?.(state) ?? ignore(state);
  const ignore = (state: State): Next => unchanged(state) as Next;
  return (state, input) => {
    switch (input.kind) {
      case 'message':
        return onMessage(state, input.from, input.message);
      case 'timer':
        return onTimer(state, input.timer);
      case 'request':
        return request?.(state, input.request, input.clockMs) ?? ignore(state);
      case 'choice':
        return choice?.(state, input.name, input.chosen) ?? ignore(state);
    }
  };
}
