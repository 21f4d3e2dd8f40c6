/** Yjs: YATA sequences, and maps that keep one of several concurrent values. */
import type * as Yjs from 'yjs';
import { documentsOf, fieldsOf, type Library } from './library.ts';

export const yjs: Library = {
  packageName: 'yjs',
  semantics: {
    text: 'text that one user types at one position is never interleaved',
    map: 'the concurrent value with the larger client id wins, and the other is lost',
  },
  load: async () => {
    const library = await import('yjs');
    const isMap = (value: unknown): value is Yjs.Map<unknown> => value instanceof library.Map;
    return documentsOf((node) => {
      const document = new library.Doc();
      document.clientID = node + 1;
      return {
        text: document.getText('text'),
        fields: fieldsOf(document.getMap('map'), isMap, (map, name) => map.set(name, new library.Map<unknown>())),
        snapshot: () => library.encodeStateAsUpdate(document),
        merge: (update) => library.applyUpdate(document, update as Uint8Array),
      };
    });
  },
};
