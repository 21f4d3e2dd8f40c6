/** An arm of an evaluation: the tools alone, or a model with a given set of tools. */
import type { EvalCase } from '../cases/eval-case.ts';
import type { Effort } from '../effort.ts';
import type { RecordedCall } from '../grading/grade-trajectory.ts';

/** A step toward an answer: a tool call, or text from the model. */
export type Step = RecordedCall | { readonly said: string };

export interface Arm {
  readonly name: string;
  /** Everything besides the question that the answers depend on. Stored results are reused only if this matches. */
  readonly identity: unknown;
  /** Whether answering can cost money, so that the spending limit applies. */
  readonly isPaid: boolean;
  /** The id of the model that answers, if quorate calls one. */
  readonly model?: string;
  /** Whether the model is priced at 0. */
  readonly isFree?: boolean;
  /** Whether the steps contain the arm's calls of quorate's tools. Only then are they compared with the expected calls. */
  readonly recordsCalls: boolean;
  readonly answer: (evalCase: EvalCase, context: ArmContext) => Promise<ArmAnswer>;
}

export interface ArmContext {
  /** The folder with the files of the case. */
  readonly directory: string;
  readonly signal: AbortSignal;
}

export interface ArmAnswer {
  /** Keyed by field; absent if there is no answer. */
  readonly answer?: Readonly<Record<string, unknown>>;
  /** The reason why a covered question has no answer. */
  readonly failure?: string;
  /** Whether the failure was caused by infrastructure, such as the connection, rather than by the arm. */
  readonly isInfrastructure?: boolean;
  /** The reason why the arm does not cover this question. */
  readonly notCovered?: string;
  /** The reason why nothing can be graded, such as a missing optional library. */
  readonly missing?: string;
  readonly steps: readonly Step[];
  readonly tokens?: { readonly input: number; readonly output: number };
  readonly costUsd?: number;
  /** Self-reported effort, for arms whose steps are not recorded. */
  readonly effort?: Effort;
}
