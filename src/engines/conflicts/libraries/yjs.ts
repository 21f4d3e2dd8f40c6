/**
 * Yjs: sequences by YATA, and maps in which one of concurrent values stays.
 */
import type * as Yjs from 'yjs';
import { documentsOf, fieldsOf, type Library } from './library.ts';

export const yjs: Library = {
  packageName: 'yjs',
  decides: {
    text: 'text that one person types in one place stays together',
    map: 'the concurrent value of the larger client id wins; the other is lost',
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
