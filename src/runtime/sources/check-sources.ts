/** Tests each store for `quorate doctor`, with the requests that list its scopes. */
import { useStore } from './open-store.ts';
import type { SourcesConfig } from './sources-schema.ts';
import { StoreError, someOf } from './store.ts';

export interface SourceCheck {
  readonly name: string;
  readonly kind: string;
  /** What the store has. */
  readonly found: string;
  readonly problems: readonly Pick<StoreError, 'message' | 'repair'>[];
}

const LIMIT_MS = 10_000;
const WINDOW_MS = 3_600_000;

export function checkSources({ sources }: SourcesConfig): Promise<SourceCheck[]> {
  const untilMs = 1000 * Math.ceil(Date.now() / 1000);
  const checks = Object.entries(sources).map(async ([name, source]) => {
    const { value, error } = await useStore(source, { limitMs: LIMIT_MS }, async (store) => {
      const scopes = await store.scopes({ fromMs: untilMs - WINDOW_MS, untilMs });
      const lists = Object.entries(scopes).flatMap(([kind, names]: [string, readonly string[]]) =>
        names.length === 0 ? [] : [`${kind} ${someOf([...new Set(names)].sort())}`],
      );
      const empty = new StoreError(
        'it answers, but has no namespace or service in the last hour',
        'Check the tenant in headers, and selector. If your collector uses other names, give them in fields.',
      );
      return {
        found: lists.join('; '),
        problems: lists.length === 0 ? [empty] : ((await store.check?.(scopes)) ?? []),
      };
    });
    return { name, kind: source.kind, ...(value ?? { found: '', problems: [error as StoreError] }) };
  });
  return Promise.all(checks);
}
