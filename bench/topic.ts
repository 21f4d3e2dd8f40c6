/** A benchmark topic. Its results are ratios to a peer measured in the same run; absolute times are only context. */
export interface Topic {
  readonly name: string;
  /** A one-line description of the comparison. */
  readonly compares: string;
  /** Accepted options, e.g. `seeds` for `--seeds=1000`. */
  readonly options?: readonly string[];
  readonly run: (note: (line: string) => void, options: Options) => Promise<Comparison>;
}

/** Option values by name. */
export type Options = ReadonlyMap<string, string>;

export interface Comparison {
  readonly rows: readonly Row[];
  /** Set if the rows have different peers, so that a median would be meaningless. */
  readonly hasNoMedian?: true;
  /** Versions, repetitions and other conditions of the measurement. */
  readonly context: Readonly<Record<string, string>>;
  readonly checks: readonly Check[];
}

/** One row of results, in wall time. */
export interface Row extends Measured {
  readonly name: string;
  /** User and system time, including child processes, if measured. */
  readonly cpu?: Measured;
}

export interface Measured {
  readonly oursMs: number;
  readonly peerMs: number;
  /** Speedup or slowdown, as stated in the topic's `compares`. */
  readonly ratio: number;
}

/** A performance target, and whether this run met it. */
export interface Check {
  readonly claim: string;
  readonly measured: string;
  readonly holds: boolean;
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = Math.floor(sorted.length / 2);
  const upper = sorted[middle] ?? Number.NaN;
  return sorted.length % 2 === 1 ? upper : ((sorted[middle - 1] ?? Number.NaN) + upper) / 2;
}
