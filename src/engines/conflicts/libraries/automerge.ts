/** Automerge: RGA sequences, and maps that expose one of several concurrent values and keep the others as conflicts. */

import type * as Automerge from '@automerge/automerge';
import type { Json } from '../../../kernel/canonical-json.ts';
import { fail } from '../../../kernel/failure.ts';
import { arg, text } from '../../../kernel/text.ts';
import type { NumberedStep, Replica } from '../script/replica.ts';
import { type Fields, type Library, updateFields, valuesAt } from './library.ts';

interface Shared {
  text: string;
  list: string[];
  counter: Automerge.Counter;
  map: Record<string, unknown>;
}

export const automerge: Library = {
  packageName: '@automerge/automerge',
  semantics: {
    text: 'text that two users type backward at the same position is interleaved',
    map: 'one concurrent value wins, and getConflicts returns the others, unless their parent object was replaced',
  },
  load: async () => {
    const library = await import('@automerge/automerge');
    return {
      text: (node) =>
        replicaOf(library, node, {
          update: (shared, { action, index = 0, count = 1, value }) => {
            const isInsert = action === 'insert';
            library.splice(shared, ['text'], index, isInsert ? 0 : count, isInsert ? (value as string) : '');
          },
          read: ({ text }) => text,
        }),
      list: (node) => replicaOf(library, node, { update: updateList, read: ({ list }) => list.join('') }),
      counter: (node) =>
        replicaOf(library, node, {
          update: updateCounter,
          read: ({ counter }) => counter.value,
        }),
      map: (node, paths) =>
        replicaOf(library, node, {
          update: ({ map }, step) => updateFields(fieldsOf(map), step),
          read: ({ map }) => valuesAt(fieldsOf(map), paths),
        }),
    };
  },
};

/** Keeps the total of the longest script within the exact range of a JavaScript number. */
const AMOUNT_MAX = 1e12;

function updateCounter({ counter }: Shared, { action, value = 1 }: NumberedStep): void {
  const amount = Number(value);
  if (!Number.isInteger(amount) || amount > AMOUNT_MAX) {
    fail('input/invalid', {
      message: 'an Automerge counter takes only integer amounts',
      path: 'operations',
      received: String(amount),
      expected: `an integer of at most ${AMOUNT_MAX}`,
      nextStep: text`Use a smaller unit, such as cents, or ${arg('data_type', 'pn_counter')}.`,
    });
  }
  counter.increment(action === 'increment' ? amount : -amount);
}

function updateList({ list }: Shared, { action, index = 0, count = 1, value, isAssignment }: NumberedStep): void {
  if (action === 'delete') {
    if (isAssignment !== true) list.splice(index, count);
  } else if (isAssignment === true && index < list.length) list[index] = value as string;
  else list.splice(index, 0, ...Array.from(value as string));
}

interface DocumentAdapter {
  readonly update: (shared: Shared, step: NumberedStep) => void;
  readonly read: (shared: Shared) => Json;
}

/** Changes are timestamped by default, so a fixed time keeps the common initial change identical on all replicas. */
const FIXED_TIME = { time: 0 };

function replicaOf(library: typeof Automerge, node: number, { update, read }: DocumentAdapter): Replica {
  const actorOf = (number: number): string => number.toString(16).padStart(8, '0');
  const initial = library.change(library.init<Shared>({ actor: actorOf(0) }), FIXED_TIME, (shared) => {
    shared.text = '';
    shared.list = [];
    shared.counter = new library.Counter(0);
    shared.map = {};
  });
  let document = library.clone(initial, { actor: actorOf(node + 1) });
  return {
    update: (step) => {
      document = library.change(document, FIXED_TIME, (shared) => update(shared, step));
    },
    snapshot: () => library.clone(document),
    merge: (other) => {
      document = library.merge(document, other as Automerge.Doc<Shared>);
    },
    read: () => read(document),
  };
}

function fieldsOf(object: Record<string, unknown>): Fields {
  const inner = (name: string): Fields | undefined => {
    const value = object[name];
    return typeof value === 'object' && value !== null && !Array.isArray(value)
      ? fieldsOf(value as Record<string, unknown>)
      : undefined;
  };
  return {
    get: (name) => (object[name] === undefined ? undefined : (JSON.parse(JSON.stringify(object[name])) as Json)),
    set: (name, value) => {
      object[name] = value;
    },
    remove: (name) => {
      delete object[name];
    },
    inner,
    create: (name) => {
      object[name] = {};
      return fieldsOf(object[name] as Record<string, unknown>);
    },
  };
}
