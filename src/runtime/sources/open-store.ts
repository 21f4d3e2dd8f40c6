/** Connects to one store for one task, and ends its requests with the task. */

import { accessOf } from './access.ts';
import { Connection, type OpenStore } from './connection.ts';
import { openElasticsearch } from './elasticsearch.ts';
import { openJaeger } from './jaeger.ts';
import { openKubernetes } from './kubernetes.ts';
import { openLoki } from './loki.ts';
import { openPrometheus } from './prometheus.ts';
import type { ConfigOf, SourceConfig } from './sources-schema.ts';
import { asStoreError, type Store, StoreError } from './store.ts';
import { openVictoriaLogs } from './victorialogs.ts';

const STORES: { readonly [Kind in SourceConfig['kind']]: OpenStore<ConfigOf<Kind>> } = {
  kubernetes: openKubernetes,
  prometheus: openPrometheus,
  elasticsearch: openElasticsearch,
  opensearch: openElasticsearch,
  loki: openLoki,
  victorialogs: openVictoriaLogs,
  jaeger: openJaeger,
};

export function isLogStore({ kind }: SourceConfig): boolean {
  return kind !== 'kubernetes' && kind !== 'prometheus' && kind !== 'jaeger';
}

export interface StoreOptions {
  readonly limitMs: number;
  readonly signal?: AbortSignal;
  readonly onBytes?: (bytes: number) => void;
}

export interface StoreOutcome<Value> extends Pick<Connection, 'bytes' | 'requests'> {
  readonly value?: Value;
  readonly error?: StoreError;
}

export async function useStore<Value>(
  config: SourceConfig,
  options: StoreOptions,
  use: (store: Store) => Promise<Value>,
): Promise<StoreOutcome<Value>> {
  const limitMs = Math.min(options.limitMs, 1000 * config.max_seconds);
  const ended = new AbortController();
  const end = (reason: string): void =>
    ended.abort(
      StoreError.ofLimit(reason, 'Check that the store answers. For a slow one, raise time_limit_ms and max_seconds.'),
    );
  const timer = setTimeout(end, limitMs, `the time limit of ${Number((limitMs / 1000).toPrecision(2))} s was reached`);
  const cancel = (): void => end('the call was canceled');
  options.signal?.addEventListener('abort', cancel);
  const deadlineMs = performance.now() + limitMs;
  const { signal } = ended;
  let http: Connection | undefined;
  const usage = () => ({ bytes: http?.bytes ?? 0, requests: http?.requests ?? 0 });
  try {
    const onBytes = (): void => options.onBytes?.(usage().bytes);
    const limits = { bytesMax: 1e6 * config.max_megabytes, deadlineMs, signal, onBytes };
    http = new Connection(await accessOf(config, signal), limits);
    const value = await use((STORES[config.kind] as OpenStore<SourceConfig>)(config, http));
    return { value, ...usage() };
  } catch (error) {
    return { error: asStoreError(error), ...usage() };
  } finally {
    clearTimeout(timer);
    options.signal?.removeEventListener('abort', cancel);
    end('the fetch has ended');
    await http?.access.dispatcher.destroy();
  }
}
