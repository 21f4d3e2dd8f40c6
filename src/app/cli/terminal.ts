/** The CLI's only interface to its process, so that tests can supply a fake terminal. */
export interface Terminal {
  /** Standard output: results only. */
  readonly out: Output;
  /** Standard error: failures, progress and notices. */
  readonly err: Output;
  readonly stdin: Input;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** A monotonic clock. */
  readonly nowMs: () => number;
}

export interface Output {
  readonly write: (text: string) => void;
  readonly isTerminal: boolean;
  /** Columns, if known. */
  readonly columns: number | undefined;
}

export interface Input {
  readonly chunks: AsyncIterable<Uint8Array>;
  readonly isTerminal: boolean;
}
