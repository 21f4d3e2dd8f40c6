/** A store with the telemetry of the namespace `shop`, beside that of `shop-staging`. */
import type { FetchPeriod } from '../../src/kernel/telemetry.ts';
import type { Handler, SeenRequest } from '../../src/runtime/sources/testdata/test-server.ts';

export interface RunningStore {
  /** Absent for a stand-in. */
  readonly url?: string;
  /** Answers as the store does. */
  readonly handler: Handler;
  /** Its entry in the sources file, if it is reached at this URL. */
  readonly configAt: (url: string) => object;
  /** The settings that select a tenant without the data. */
  readonly wrongTenantAt: (url: string) => object;
  /** Whether a request reads a page, and not a count or a name. */
  readonly isPage: (request: SeenRequest) => boolean;
  /** What a whole fetch has by the store's own count, such as `1,200 records`. */
  readonly count: string;
  /** A complete export by file name, taken with the store's own means. */
  readonly exports: Readonly<Record<string, string>>;
}

export interface StoreContext {
  readonly stack: AsyncDisposableStack;
  readonly folder: string;
  readonly period: FetchPeriod;
}

export type StartStore = (context: StoreContext) => Promise<RunningStore>;
