/** What a store implements, and what it gets for one fetch. */
import type { Dispatcher } from 'undici';
import type { FetchRequest, Window } from '../../kernel/telemetry.ts';

export interface Store {
  /** Writes nothing if the store has nothing for the scope. What it wrote before it throws is kept. */
  fetch(job: Job): Promise<void>;
  scopes(window: Window): Promise<Scopes>;
  /** Tries the further requests of a fetch, for `quorate doctor`. Returns each problem with its repair. */
  check?(scopes: Scopes): Promise<readonly StoreError[]>;
}

export interface Access {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly dispatcher: Dispatcher;
  /** Each form in which a reply could repeat the credential. */
  readonly secrets: readonly string[];
  /** The namespace of a kubeconfig's context. */
  readonly namespace?: string | undefined;
}

export interface Scopes {
  readonly namespaces: readonly string[];
  readonly services: readonly string[];
}

export interface Job extends FetchRequest {
  /** `nameOf` gets the name of the store. `content` is what the file has, such as `[120, 'record']`. */
  readonly write: (
    nameOf: (store: string) => string,
    lines: readonly string[],
    content: readonly [number, string],
  ) => Promise<void>;
  /** See `StoreResult`. */
  readonly gap: (what: string) => void;
  readonly note: (sentence: string) => void;
  readonly sampled: (sentence: string) => void;
  /** Resolves when the log stores have finished, and says whether one of them had records. */
  readonly hasLogs: () => Promise<boolean>;
}

/** A failure of one store. Its message is a clause. */
export class StoreError extends Error {
  readonly repair: string;
  readonly status: number | undefined;
  /** The budget of bytes or time has ended, and the store has not failed. */
  readonly isLimit: boolean = false;

  static ofLimit(reason: string, repair: string): StoreError {
    return Object.assign(new StoreError(reason, repair), { isLimit: true });
  }

  constructor(reason: string, repair: string, status?: number) {
    super(reason);
    this.repair = repair;
    this.status = status;
  }
}

/** A reply of another form makes the code that reads it throw, and that must cost only this store. */
export function asStoreError(error: unknown): StoreError {
  if (error instanceof StoreError) return error;
  if (!(error instanceof TypeError || error instanceof SyntaxError || error instanceof RangeError)) throw error;
  return unexpectedReply();
}

export function unexpectedReply(): StoreError {
  return new StoreError(
    'the reply is not in the form of this kind of store',
    'Check kind, and that url is the base address of the API and not a login page.',
  );
}

export function listOf(names: string | readonly string[] | undefined, defaults: string): readonly string[] {
  return names === undefined ? defaults.split(' ') : [names].flat();
}

export function isoOf(ms: number): string {
  return new Date(ms).toISOString();
}

/** The time of day, for a sentence that already has the date. */
export function clockOf(ms: number): string {
  return isoOf(ms).slice(11, 19);
}

/** Divides a window at whole seconds, newest part first. */
export function splitWindow({ fromMs, untilMs }: Window, parts: number): Window[] {
  const edgeAt = (at: number): number => untilMs - 1000 * Math.round((at * (untilMs - fromMs)) / parts / 1000);
  return Array.from({ length: parts }, (_, at) => ({ fromMs: edgeAt(at + 1), untilMs: edgeAt(at) })).filter(
    (part) => part.fromMs < part.untilMs,
  );
}

/** A collector may deliver this late, and chance leaves gaps in which fewer seconds with data were due. */
const EARLY_END = { ms: 120_000, seconds: 10 };

/** Returns the last timestamp if data arrived regularly and then stopped well before the end of the window. */
export function earlyEndOf({ fromMs, untilMs }: Window, timesMs: Iterable<number>): number | undefined {
  const seconds = new Set(Iterator.from(timesMs).map((ms) => Math.floor(ms / 1000)));
  const lastMs = seconds.values().reduce((latest, second) => Math.max(latest, 1000 * second), fromMs);
  const due = Math.min(seconds.size, (seconds.size * (untilMs - lastMs)) / (lastMs - fromMs));
  return untilMs - lastMs > EARLY_END.ms && due >= EARLY_END.seconds ? lastMs : undefined;
}

/** A store whose collector has stopped still answers, and its silence must not pass for a quiet time. */
export function reportEarlyEnd({ period, gap }: Job, timesMs: Iterable<number>): void {
  const lastMs = earlyEndOf(period, timesMs);
  if (lastMs !== undefined) gap(`the time after ${clockOf(lastMs)} (it has nothing newer for this scope)`);
}

export function sumOf(values: readonly number[]): number {
  return values.reduce((sum, each) => sum + each, 0);
}

const NAMED_MAX = 5;

export function someOf(all: readonly string[], max = NAMED_MAX): string {
  const names = [...new Set(all)];
  const shown = names.slice(0, max).map((name) => name.slice(0, 80));
  return `${shown.join(', ')}${names.length > max ? ` and ${names.length - max} more` : ''}`;
}
