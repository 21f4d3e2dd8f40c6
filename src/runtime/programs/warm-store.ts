/** Implements `WarmStore`. The watchdog of each entry's programs ends them with this thread. */
import type { WarmEntry, WarmStore } from '../../kernel/programs.ts';
import type { ProgramScope } from '../files/find-program.ts';
import { createPrograms } from './programs.ts';

export interface OwnedWarmStore extends WarmStore {
  isEmpty(): boolean;
  clear(): Promise<void>;
}

export function createWarmStore(scope: ProgramScope): OwnedWarmStore {
  let kept: { readonly key: string; readonly entry: WarmEntry } | undefined;
  let closing: Promise<void> | undefined;
  const take = async <Entry extends WarmEntry>(key?: string): Promise<Entry | undefined> => {
    const previous = kept;
    kept = undefined;
    if (previous !== undefined && previous.key === key) return previous.entry as Entry;
    closing = previous?.entry.close() ?? closing;
    await closing;
    return undefined;
  };
  return {
    createPrograms: () => createPrograms(scope),
    take,
    keep: (key, entry) => {
      void kept?.entry.close();
      kept = { key, entry };
    },
    isEmpty: () => kept === undefined,
    clear: async () => void (await take()),
  };
}
