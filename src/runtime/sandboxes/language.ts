/** The interface that each simulated language implements. */
import type { Sandbox } from '../../kernel/sandbox.ts';

/** The user's command, and the setting in which it would run as a real process. */
export interface Launch {
  /** The first word is the absolute path of an existing file or directory, which need not be executable. */
  readonly command: readonly string[];
  readonly directory: string;
  /** The environment of a simulated process. `TMPDIR` is `SIMULATED_TMPDIR`. */
  readonly environment: Readonly<Record<string, string>>;
  /** A real, empty directory for build output, which is removed at the end of the call. */
  readonly scratchDirectory: string;
  /** Whether only programs inside `allowedDirectory` may run. Sources outside it must not be built or run as the entry point. */
  readonly isConfined: boolean;
  /** Defaults to `directory`. */
  readonly allowedDirectory?: string;
  /** Stops a build. */
  readonly signal?: AbortSignal | undefined;
}

export interface Build {
  /** `JavaScript`, `TypeScript`, `Go` or `Python`. */
  readonly language: string;
  /** See `SimulatorPool.assumptions`. */
  readonly assumptions: readonly string[];
  /**
   * Set if a real process could keep working during a step that never ends. Such a step is then not a hang of the node:
   * it throws `NotSimulatable` with this clause.
   */
  readonly endlessStepClause?: string;
}

export interface Language<LanguageBuild extends Build = Build> {
  /**
   * Runs once per call. Returns undefined if the command is not in this language, and throws `NotSimulatable` if it is but
   * cannot be simulated. The build is sent to the simulator threads as a structured clone.
   */
  prepare(launch: Launch): Promise<LanguageBuild | undefined>;
  /** Runs once in each simulator thread. Steps are called from a macrotask, never from a promise callback. */
  load(build: LanguageBuild): Promise<Sandbox>;
}
