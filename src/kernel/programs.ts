/**
 * Programs that the operator allowed to be started, and the clock that they run by.
 */
export interface Programs {
  /** A clock that never goes back. */
  nowMs(): number;
  /** When the command or the call began. */
  readonly calledMs: number;
  /** When the caller stops waiting for an answer; absent if it waits indefinitely. */
  readonly deadlineMs?: number | undefined;
  /** How many times faster than usual this clock runs. */
  readonly clockSpeed: number;
  /** Calls `act` once, unless the returned function is called before. */
  after(delayMs: number, act: () => void): () => void;
  /**
   * Starts a command in a group of processes of its own, which ends with this process at the latest. Its temporary files
   * go into the folder, if one is given. `clockSpeed` makes time pass faster for it.
   */
  start(
    command: readonly string[],
    listener: ProgramListener,
    temporaryFolder?: string,
    clockSpeed?: number,
  ): RunningProgram;
  /** A port on which nothing listens. */
  freePort(): Promise<number>;
  /** An empty folder, which is removed at the end. */
  folder(name: string): string;
  /** Passes on connections to a port of a program, as long as `isOpen` says so of the program that opened them. */
  relay(
    toPort: number,
    isOpen: (from: () => RunningProgram | undefined) => boolean,
    latencyMs: () => number,
  ): Promise<Relay>;
}

export interface Relay {
  readonly port: number;
  /** Asks anew which connections are open: the others fall silent, and end when they could go on. */
  refresh(): void;
  /** From now on, what the program says is passed on only in the first so many pieces, and the rest when there may be more. */
  keepAnswersAfter(pieces: number): void;
  /** With all that was kept back; new ones pass everything on. */
  endConnections(): void;
  /** Connections that programs have opened to it. */
  readonly accepted: number;
  /** Connections that fell silent, or were opened in vain. */
  readonly silenced: number;
  /** Ends its connections, and takes no more. */
  close(): void;
}

export interface ProgramListener {
  /** A line of its standard output. */
  readonly line: (text: string) => void;
  /** A line of its standard error. */
  readonly log: (text: string) => void;
  /** Called once, for example with `exit code 1` or `cannot be started: no such file`. */
  readonly ended: (how: string) => void;
}

export interface RunningProgram {
  /** Writes a line to its standard input. */
  write(line: string): void;
  /** Stops all its processes where they are, until `resume`. */
  pause(): void;
  resume(): void;
  kill(): void;
}
