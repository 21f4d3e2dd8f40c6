/** Helpers for declaring message unions and dispatching on the message kind. */

/**
 * Builds a union discriminated by `kind`: `MessagesOf<{ ask: object; vote: { term: number } }>` is `{ readonly kind:
 * 'ask' } | { readonly kind: 'vote'; readonly term: number }`.
 */
export type MessagesOf<Fields extends object> = {
  [Kind in keyof Fields]: { readonly kind: Kind } & Readonly<Fields[Kind]>;
}[keyof Fields];

type OfKind<Message, Kind> = Message & { readonly kind: Kind };

/** Dispatches on the message kind and passes any extra arguments to the handler. */
export function byKind<Message extends { readonly kind: string }, Result, Args extends readonly unknown[] = []>(
  handlers: { readonly [Kind in Message['kind']]: (message: OfKind<Message, Kind>, ...args: Args) => Result },
): (message: Message, ...args: Args) => Result {
  const table: Readonly<Record<string, unknown>> = handlers;
  return (message, ...args) => (table[message.kind] as (message: Message, ...args: Args) => Result)(message, ...args);
}
