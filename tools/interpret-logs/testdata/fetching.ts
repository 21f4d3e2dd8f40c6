/** Calls the tool with a sources file, on a period that has just ended. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FetchPeriod } from '../../../src/kernel/telemetry.ts';
import { createSources } from '../../../src/runtime/sources/telemetry-sources.ts';
import { createLogFolders } from './log-folders.ts';

const THREADS = { script: new URL('../../../src/app/bin/quorate.ts', import.meta.url).href, fileRoots: [] };

const untilMs = 60_000 * Math.floor(Date.now() / 60_000);
export const PERIOD: FetchPeriod = { fromMs: untilMs - 24 * 60_000, sinceMs: untilMs - 6 * 60_000, untilMs };

export function timesOf(period: FetchPeriod): { since: string; until: string } {
  return { since: new Date(period.sinceMs).toISOString(), until: new Date(period.untilMs).toISOString() };
}

export const SHOP = { scope: { namespace: 'shop' }, ...timesOf(PERIOD) };

export function lokiAt({ url }: { readonly url: string }, settings: object = {}): object {
  return { kind: 'loki', url, headers: { 'X-Scope-OrgID': 'team' }, ...settings };
}

export function createFetching() {
  const folders = createLogFolders();
  return {
    ...folders,
    /** `stores` is the content of the file, or its entries. */
    withStores: (stores: object | string) => {
      const folder = mkdtempSync(join(folders.root, 'state-'));
      const file = join(folder, 'sources.yaml');
      writeFileSync(file, typeof stores === 'string' ? stores : JSON.stringify({ sources: stores }));
      return {
        folder,
        file,
        call: (args: object = SHOP, saveFolder?: string) =>
          folders.call(args, { threads: THREADS, sources: createSources({ file, stateDirectory: folder, saveFolder }) }),
      };
    },
  };
}
