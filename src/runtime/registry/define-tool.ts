/**
 * The shape of a tool: everything that hosts, the command line, the reference and the tests need to know about it, in
 * one value. A tool is a pure description plus a short `run`; where it runs and how it is shown is the adapters'
 * business.
 */

import type * as z from 'zod';
import type { BriefAnswer } from '../../kernel/brief-answer.ts';
import type { Budget } from '../../kernel/budget.ts';
import type { CheckpointStore, PartsRunner, TextFiles } from '../../kernel/call-services.ts';
import type { FailureCode } from '../../kernel/failure.ts';
import type { IgnoredArgument, IsGiven } from '../../kernel/ignored-arguments.ts';
import type { Programs } from '../../kernel/programs.ts';
import type { Seed } from '../../kernel/units.ts';
import type { WithOptionalVerdict } from '../../kernel/verdict.ts';

/** Stores results that are too large for an answer. */
export interface RunWriter {
  /** Stores named lists under an id derived from their content. Storing the same parts twice gives the same id. */
  save(run: RunContent): Promise<RunReference>;
}

export interface RunReader {
  /** One page of one part. Fails with `run/not_found`, `run/unknown_part` or `run/invalid_cursor`. */
  readPage(request: RunPageRequest): Promise<RunPage>;
  /** What a run holds, without its items. Fails with `run/not_found`. */
  describe(runId: string): Promise<RunDescription>;
}

export interface RunContent {
  /** Name of the tool whose answer overflowed. */
  readonly tool: string;
  /** The command that reproduces the run. */
  readonly reproduce: string;
  /** Lists by name, e.g. `{ 'read_quorums.minimal': [...] }`; items are JSON values. */
  readonly parts: Readonly<Record<string, readonly unknown[]>>;
}

export interface RunReference {
  readonly id: string;
  /** `quorate://runs/{id}` */
  readonly uri: string;
}

export interface RunPageRequest {
  readonly runId: string;
  readonly part: string;
  readonly cursor?: string | undefined;
  readonly limit: number;
}

export interface RunPage {
  readonly items: readonly unknown[];
  readonly total: number;
  readonly nextCursor?: string;
}

export interface RunDescription extends RunReference {
  readonly tool: string;
  readonly reproduce: string;
  readonly parts: readonly { readonly name: string; readonly items: number }[];
}

/** What a tool gets besides its input: its only access to time, randomness and storage. */
export interface ToolContext {
  /** Seeds everything random; from the input's `seed`, else 0. */
  readonly seed: Seed;
  readonly budget: Budget;
  /** Reports that `done` of `total` units of work are finished. Cheap enough to call often. */
  readonly progress: (done: number, total: number, message: string) => void;
  readonly signal: AbortSignal;
  /**
   * Shows the person a page (HTML of `src/render/diagrams`) beside the answer; the model never sees it. Absent where nobody
   * would: then there is nothing to draw.
   */
  readonly showPage?: ((html: string) => void) | undefined;
  readonly runs: RunWriter & RunReader;
  readonly checkpoints: CheckpointStore;
  /** For arguments that are paths. */
  readonly files: TextFiles;
  /** Refuses to start any unless the operator allowed it. */
  readonly programs: Programs;
  /** Milliseconds since the call began: for progress messages, never for an answer. */
  readonly elapsedMs: () => number;
  readonly inParts: PartsRunner;
}

/** The context for one part of a call. */
export type PartContext = Pick<ToolContext, 'budget'>;

/** The four hints of the protocol, all explicit. */
export interface ToolAnnotations {
  readonly readOnlyHint: boolean;
  readonly destructiveHint: boolean;
  readonly idempotentHint: boolean;
  readonly openWorldHint: boolean;
}

export interface ToolExample<Input> {
  /** One line that says what the arguments ask. */
  readonly title: string;
  readonly input: Input;
  /** The failure that this example shows, if any. */
  readonly fails?: FailureCode;
}

/** The structured answer of a tool: a JSON object that satisfies its output schema. */
export type ToolAnswer = Readonly<Record<string, unknown>>;

export interface DrawnField {
  /** The field of the answer that holds the drawing. */
  readonly field: string;
  /** The arguments with which the tool fills it. */
  readonly asked: (input: Readonly<Record<string, unknown>>) => Readonly<Record<string, unknown>>;
  /** The drawing as a page: HTML of `src/render/diagrams`. */
  readonly pageOf: (drawing: unknown) => string;
}

/** A tool as it is written down. */
interface ToolDraft<Input extends z.ZodObject, Output extends z.ZodObject> {
  /** `verb_noun`; the file is `verb-noun.ts`. */
  readonly name: string;
  readonly title: string;
  /** One sentence: what it decides, and what it costs or where it stops. */
  readonly description: string;
  /** Completes "Use when …". */
  readonly useWhen: string;
  /** Completes "Not for …". */
  readonly notFor: string;
  readonly input: Input;
  readonly output: Output;
  /** By default {@link READ_ONLY}. */
  readonly annotations?: ToolAnnotations;
  /** Served only where the operator allows programs to be started. */
  readonly startsPrograms?: true;
  /** A usual call computes for seconds: a server lets no quick call wait for it. */
  readonly takesLong?: true;
  /** The person may see a page beside its answer: what is `drawn`, or what `run` itself passes to `showPage`. */
  readonly showsPage?: true;
  readonly drawn?: DrawnField;
  /** Executed by the contract test and printed in the reference; the first is quoted in messages about bad input. */
  readonly examples: readonly ToolExample<z.input<Input>>[];
  readonly run: (input: z.output<Input>, context: ToolContext) => Promise<AnswerBody<Output>> | AnswerBody<Output>;
  /** The arguments that this input leaves without effect. The summary names those that the caller sent. */
  readonly ignored?: (input: z.output<Input>, isGiven: IsGiven) => readonly IgnoredArgument[];
  /**
   * The fields that a brief answer keeps besides summary, verdict, assumptions, ids of references and next steps, or in
   * place of them. It may drop parts of fields but add nothing. By default, all of the tool's own fields.
   */
  readonly brief?: (answer: z.output<Output>, input: z.output<Input>) => BriefAnswer<z.output<Output>>;
  /** Does one part of the work, for `context.inParts`: from JSON to JSON, with the same result in any thread. */
  readonly part?: (part: unknown, context: PartContext) => unknown;
}

export interface ToolDefinition<Input extends z.ZodObject = z.ZodObject, Output extends z.ZodObject = z.ZodObject>
  extends ToolDraft<Input, Output> {
  readonly annotations: ToolAnnotations;
}

/** The tool's own answer; the command that repeats the call is added later. */
export type AnswerBody<Output extends z.ZodObject> = WithKernelVerdict<Omit<z.input<Output>, 'reproduce'>>;

/** An answer can only get its `verdict` from `src/kernel/verdict.ts`. */
type WithKernelVerdict<Body> = 'verdict' extends keyof Body ? WithOptionalVerdict<Body> : Body;

/**
 * For tools that only compute from their arguments, or read stored results of such computations: they change nothing
 * that a user could notice, and contact nothing. A repeated call gives the same answer, unless the time limit ended one
 * of them, which its answer then says.
 */
export const READ_ONLY: ToolAnnotations = {
  readOnlyHint: true,
  destructiveHint: false,
  idempotentHint: true,
  openWorldHint: false,
};

/** Infers the types of input and output. */
export function defineTool<Input extends z.ZodObject, Output extends z.ZodObject>(
  draft: ToolDraft<Input, Output>,
): ToolDefinition<Input, Output> {
  return { annotations: READ_ONLY, ...draft };
}

/** The description that a model reads. */
export function describeTool(tool: ToolDefinition): string {
  return `${tool.description} Use when ${tool.useWhen}. Not for ${tool.notFor}.`;
}
