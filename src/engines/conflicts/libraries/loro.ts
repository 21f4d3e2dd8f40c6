/** Loro: Fugue sequences, and last-write-wins maps ordered by Lamport clock. */
import type * as Loro from 'loro-crdt';
import { documentsOf, fieldsOf, type Library } from './library.ts';

export const loro: Library = {
  packageName: 'loro-crdt',
  semantics: {
    text: 'text that one user types at one position is never interleaved',
    map: 'the concurrent value with the larger Lamport clock wins, with ties broken by peer id, and the other is lost',
  },
  load: async () => {
    const library = await import('loro-crdt');
    const isMap = (value: unknown): value is Loro.LoroMap => value instanceof library.LoroMap;
    return documentsOf((node) => {
      const document = new library.LoroDoc();
      document.setPeerId(BigInt(node + 1));
      return {
        text: document.getText('text'),
        fields: fieldsOf(document.getMap('map'), isMap, (map, name) => map.setContainer(name, new library.LoroMap())),
        snapshot: () => document.export({ mode: 'update' }),
        merge: (update) => document.import(update as Uint8Array),
      };
    });
  },
};
