/** The service that fetches a period from the operator's telemetry stores, and keeps it as ordinary exports. */
import type { Progress } from './budget.ts';
import type { TextFiles } from './call-services.ts';

export interface TelemetrySources {
  nowMs(): number;
  /**
   * `choose` gets the kept fetches of the scope, newest first, and returns one of them or the request for a new one. Fails
   * with `source/empty_scope` or `source/unavailable` if no store gives anything.
   */
  open(
    scope: Scope,
    choose: (kept: readonly FetchManifest[]) => FetchManifest | FetchRequest,
    options: FetchOptions,
  ): Promise<KeptFetch>;
}

export interface Scope {
  readonly namespace?: string | undefined;
  readonly services?: readonly string[] | undefined;
}

/** Whole seconds. The end is excluded. */
export interface Window {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** The baseline lasts from `fromMs` to `sinceMs`. */
export interface FetchPeriod extends Window {
  readonly sinceMs: number;
}

export interface FetchRequest {
  readonly scope: Scope;
  readonly period: FetchPeriod;
  /** The period in the caller's words, by which a follow-up finds this fetch. */
  readonly asked: { readonly since?: string | undefined; readonly until?: string | undefined };
  /** Above the budget, a record belongs to the first stratum that it matches. The last one matches all. */
  readonly strata: readonly Stratum[];
  /** Matches each record whose level field has a known value. */
  readonly hasLevel: RecordCondition;
  /** Above the budget, the metrics with a lower rank are fetched first. */
  readonly rankMetric: (name: string) => number;
}

export interface FetchOptions {
  readonly limitMs: number;
  readonly signal: AbortSignal;
  readonly progress: Progress;
}

/** A kind of log record that is counted and sampled by itself. */
export interface Stratum {
  readonly name: string;
  /** Completes "1,234 …". */
  readonly description: string;
  /** Its share of the budget, relative to the other strata that do not fit. */
  readonly priority: number;
  readonly condition?: RecordCondition;
}

/** Values and words are constants of letters and digits, in each case that writers use. */
export type RecordCondition =
  | { readonly field: 'level' | 'status'; readonly values: readonly string[] }
  | { readonly words: readonly string[]; readonly wordParts?: readonly string[] };

export interface KeptFetch {
  readonly manifest: FetchManifest;
  /** The names of the exports, which `files` reads. */
  readonly paths: readonly string[];
  readonly files: TextFiles;
}

export const MANIFEST_FILE = 'quorate-fetch.json';

/** Users save this file with the exports, so later versions must read it. */
export interface FetchManifest extends Pick<FetchRequest, 'scope' | 'period' | 'asked'> {
  readonly version: 1;
  readonly fetchedMs: number;
  readonly stores: readonly StoreResult[];
}

export interface StoreResult {
  readonly name: string;
  readonly kind: string;
  /** What was fetched, such as `1,200 records`; an empty string if nothing was. */
  readonly fetched: string;
  readonly bytes: number;
  readonly requests: number;
  /** What is missing and why. Each completes "Not fetched from STORE: …". */
  readonly gaps: readonly string[];
  /** A sentence with the store's totals, if a sample was fetched. */
  readonly sample?: string | undefined;
  /** Sentences about what such a store cannot show. */
  readonly notes: readonly string[];
}

/** The name of a sample says what it stands for, also in a quotation and after a copy. */
export function sampleName(base: string, fetched: number, total: number, extension: string): string {
  return `${base}.sample-${fetched}-of-${total}.${extension}`;
}

const SAMPLE = /\.sample-([1-9]\d*)-of-([1-9]\d*)\.(?=[^\\/]*$)/;

/** The number of records for which each one in this file stands. */
export function weightOfFile(name: string): number {
  const [, fetched = 1, total = 1] = SAMPLE.exec(name) ?? [];
  return Number(total) / Number(fetched);
}

/** The name of the export that the file is a sample of, or else its own. */
export function wholeNameOf(name: string): string {
  const { index } = SAMPLE.exec(name) ?? {};
  return index === undefined ? name : name.slice(0, index) + name.slice(name.lastIndexOf('.'));
}

/** Ends the name of a sample if the store has counted the level of each record, so that it hides no error. */
export const LEVELED_SAMPLE = '.leveled.jsonl';

/** Marks the logs that begin late or end early because of a limit, and not because their process did. */
export const TRUNCATED_LOG = '.truncated.log';

export function isPartialFile(name: string): boolean {
  return SAMPLE.test(name) || name.endsWith(TRUNCATED_LOG);
}
