/**
 * An arm of an evaluation: the tools on their own, or a model with more or less help.
 */
import type { EvalCase } from '../cases/eval-case.ts';
import type { Effort } from '../effort.ts';
import type { MadeCall } from '../grading/grade-trajectory.ts';

/** A step towards an answer: a tool call, or text of the model. */
export type Step = MadeCall | { readonly said: string };

export interface Arm {
  readonly name: string;
  /**
   * Everything besides the question that its answers depend on: results stored under another identity are not from
   * this arm.
   */
  readonly identity: unknown;
  /** False where an answer costs nothing. */
  readonly isPaid: boolean;
  readonly answer: (each: EvalCase, circumstances: Circumstances) => Promise<ArmAnswer>;
}

export interface Circumstances {
  /** The folder with the files of the case. */
  readonly directory: string;
  readonly signal: AbortSignal;
}

export interface ArmAnswer {
  /** By field; absent if there is no answer. */
  readonly answer?: Readonly<Record<string, unknown>>;
  /** Why there is no answer to a question that it covers. */
  readonly failure?: string;
  /** Whether the connection is to blame, and not the arm. */
  readonly isInfrastructure?: boolean;
  /** Why the arm does not claim to answer this. */
  readonly notCovered?: string;
  readonly steps: readonly Step[];
  readonly tokens?: { readonly input: number; readonly output: number };
  readonly costUsd?: number;
  /** Noted by who answered, where the steps are not known. */
  readonly effort?: Effort;
}
