/**
 * Messages as a table of their kinds, and what is done with each kind as another one.
 */

/**
 * One type for each kind, told apart by `kind`: `MessagesOf<{ ask: object; vote: { term: number } }>` is
 * `{ readonly kind: 'ask' } | { readonly kind: 'vote'; readonly term: number }`.
 */
export type MessagesOf<Members extends object> = {
  [Kind in keyof Members]: { readonly kind: Kind } & Readonly<Members[Kind]>;
}[keyof Members];

type OfKind<Message, Kind> = Message & { readonly kind: Kind };

/** Picks by the kind of a message; `more` is what else the answer needs. */
export function byKind<Message extends { readonly kind: string }, Answer, More extends readonly unknown[] = []>(
  answers: { readonly [Kind in Message['kind']]: (message: OfKind<Message, Kind>, ...more: More) => Answer },
): (message: Message, ...more: More) => Answer {
  const known: Readonly<Record<string, unknown>> = answers;
  return (message, ...more) => (known[message.kind] as (message: Message, ...more: More) => Answer)(message, ...more);
}
