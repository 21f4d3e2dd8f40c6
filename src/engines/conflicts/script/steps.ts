/**
 * A script: what happened at which node, step by step, as a person would write it down.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { synonymsOf } from '../named-choice.ts';

export interface Step {
  /** As the script labels it, else `e` and its number. */
  readonly id: string;
  readonly node: string;
  readonly action: Action;
  readonly value?: Json;
  readonly key?: string;
  readonly index?: number;
  readonly count?: number;
  /** For a merge, whose state is merged in; for a message, the other end. */
  readonly peer?: string;
  readonly message?: string;
  readonly timestampMs?: number;
}

export type Argument = 'value' | 'key' | 'index' | 'count' | 'peer' | 'message';

/** What each action takes, in the order in which it is written between parentheses. */
export const ACTIONS = {
  send: ['message', 'peer'],
  receive: ['message', 'peer'],
  local: [],
  merge: ['peer'],
  sync: [],
  add: ['value'],
  remove: ['value'],
  increment: ['value'],
  decrement: ['value'],
  write: ['value'],
  set: ['key', 'value'],
  unset: ['key'],
  insert: ['index', 'value'],
  delete: ['index', 'count'],
} as const satisfies Readonly<Record<string, readonly Argument[]>>;

export type Action = keyof typeof ACTIONS;

/** What else people call them. */
const SYNONYMS = synonymsOf<Action>({
  local: 'event internal',
  receive: 'recv',
  merge: 'pull',
  increment: 'inc incr',
  decrement: 'dec decr',
  write: 'assign',
  set: 'put update',
});

const NAMES = new Map<string, Action>([
  ...SYNONYMS,
  ...Object.keys(ACTIONS).map((action) => [action, action as Action] as const),
]);

/** The action meant by a verb in any form ("adds", "Merges"), if it is known. */
export function actionNamed(verb: string): Action | undefined {
  const word = verb.toLowerCase();
  return NAMES.get(word) ?? NAMES.get(word.replace(/s$/, '')) ?? NAMES.get(word.replace(/es$/, ''));
}
