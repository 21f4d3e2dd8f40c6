/**
 * The definition of a tool: a single value that hosts, the CLI, the reference and the tests all read. A tool is
 * declarative metadata plus a short `run` function; adapters decide where it runs and how its result is displayed.
 */

import type * as z from 'zod';
import type { Answer } from '../../kernel/answer.ts';
import type { BriefResult } from '../../kernel/brief-result.ts';
import type { Budget } from '../../kernel/budget.ts';
import type {
  CallCache,
  CheckpointKeeper,
  CheckpointStore,
  PartsRunner,
  TextFiles,
  ThreadContext,
  Threads,
  TimeoutRunner,
} from '../../kernel/call-services.ts';
import type { FailureCode } from '../../kernel/failure.ts';
import type { IgnoredArgument, IsProvided } from '../../kernel/ignored-arguments.ts';
import type { InputRule } from '../../kernel/input-rules.ts';
import type { Programs } from '../../kernel/programs.ts';
import type { SimulatorContext } from '../../kernel/simulator-pool.ts';
import type { SuggestedCall } from '../../kernel/suggested-call.ts';
import type { TelemetrySources } from '../../kernel/telemetry.ts';
import type { Seed } from '../../kernel/units.ts';
import type { Answered, VerdictStatus, WithOptionalVerdict } from '../../kernel/verdict.ts';

/** Stores data that is too large for a tool result. */
export interface RunWriter {
  /** Stores named lists under an id derived from their content. Storing the same parts twice gives the same id. */
  save(run: RunContent): Promise<RunReference>;
}

export interface RunReader {
  /** One page of one part. Fails with `run/not_found`, `run/unknown_part` or `run/invalid_cursor`. */
  readPage(request: RunPageRequest): Promise<RunPage>;
  /** The metadata of a run, without its items. Fails with `run/not_found`. */
  describe(runId: string): Promise<RunDescription>;
}

export interface RunContent {
  /** Name of the tool whose result overflowed. */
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

/** A tool's only access to time, randomness and storage. */
export interface ToolContext {
  /** Seed for all randomness: the input's `seed`, or 0. */
  readonly seed: Seed;
  readonly budget: Budget;
  /** True if an input rule makes the verdict `unknown`, so that the summary must not claim one. */
  readonly isUndecided?: boolean;
  /** Reports that `done` of `total` units of work are finished. Cheap enough to call often. */
  readonly progress: (done: number, total: number, message: string) => void;
  /** Prints a line on standard error, also if that is redirected. Absent outside the command line. */
  readonly notice?: ((text: string) => void) | undefined;
  /** The files to which the command line writes the result. They are not part of the code under test. */
  readonly outputPaths?: readonly string[] | undefined;
  readonly signal: AbortSignal;
  /**
   * Makes Ctrl-C abort `signal` instead of terminating the process, for a phase that waits for other threads and can
   * report a partial result. Absent outside the command line.
   */
  readonly abortOnInterrupt?: (() => void) | undefined;
  /**
   * Displays an HTML page (from `src/render/diagrams`) to the user next to the result; the model never sees it. Absent
   * if the client cannot display pages, in which case the tool should skip rendering.
   */
  readonly showPage?: ((html: string) => void) | undefined;
  readonly runs: RunWriter & RunReader;
  readonly checkpoints: CheckpointStore;
  /** Present on a server. */
  readonly checkpointKeeper?: CheckpointKeeper | undefined;
  /**
   * Registers a function that returns the result so far, for a call that has to answer while the tool continues. Absent
   * if the caller waits for the end. `status` is a sentence with the elapsed time and the progress.
   */
  readonly offerPartialResult?:
    | ((report: (status: Answer['outcome']) => { readonly answer: Answer }) => void)
    | undefined;
  /** File access for path arguments. */
  readonly files: TextFiles;
  /** Absent unless the operator has configured telemetry stores. */
  readonly sources?: TelemetrySources | undefined;
  /** Absent if the process serves only one call. */
  readonly cache?: CallCache | undefined;
  /** Trades more garbage collection for about 100 MB per thread. Absent unless the call has the process to itself. */
  readonly keepHeapSmall?: (() => void) | undefined;
  readonly runWithTimeout?: TimeoutRunner;
  /** Starts programs, if the operator has allowed it. */
  readonly programs: Programs;
  /** The names of the arguments that the caller sent, as opposed to defaults from the schema. */
  readonly providedArguments?: readonly string[];
  /** The caller's own call with some arguments replaced, for `next_calls`. Empty if that field cannot hold them. */
  readonly repeatCall?: (purpose: string, change: Readonly<Record<string, unknown>>) => SuggestedCall[];
  /** True if only the brief result is returned, so that the tool can skip the details. */
  readonly isBrief?: boolean;
  /** Milliseconds since the call started. Use it in progress messages only, never in a result. */
  readonly elapsedMs: () => number;
  readonly inParts: PartsRunner;
  readonly threads: Threads;
}

/** The context for one part of a call. */
export type PartContext = Pick<ToolContext, 'budget'>;

/** The MCP tool hints. The protocol defines the optional ones only for a tool that is not read-only. */
export interface ToolAnnotations {
  readonly readOnlyHint: boolean;
  readonly destructiveHint?: boolean;
  readonly idempotentHint?: boolean;
  readonly openWorldHint: boolean;
}

export interface ToolExample<Input> {
  /** A one-line description of the example. */
  readonly title: string;
  readonly input: Input;
  /** The expected failure code, if the example demonstrates a failure. */
  readonly fails?: FailureCode;
}

/** The structured result of a tool: a JSON object that satisfies its output schema. */
export type ToolResult = Readonly<Record<string, unknown>>;

export interface DiagramField {
  /** The result field that contains the diagram. */
  readonly field: string;
  /** Returns the input modified to request the diagram. */
  readonly requestDiagram: (input: Readonly<Record<string, unknown>>) => Readonly<Record<string, unknown>>;
  /** Renders the diagram as an HTML page (see `src/render/diagrams`). */
  readonly renderPage: (diagram: unknown, report: { readonly answer: Answer }) => string;
  /** For charts: renders them as one SVG. The tool's `include` then accepts `page_html` and `charts_svg`. */
  readonly renderSvg?: (diagram: unknown, report: { readonly answer: Answer }) => string;
}

/** The pictures of a result by field, including `page_html`, or a clause that says why it has none. */
export type Drawing = { readonly pictures: Readonly<Record<string, string>> } | { readonly omittedBecause: string };

/**
 * A result may have this function as `draw`, for pictures that quote its answer. The registry calls it only if a picture
 * is wanted, and after the input rules have had their effect on the answer and the verdict.
 */
export type Draw = (final: { readonly answer: Answer; readonly verdict?: VerdictStatus | undefined }) => Drawing;

/** The argument of {@link defineTool}. */
interface ToolOptions<Input extends z.ZodObject, Output extends z.ZodObject> {
  /** `verb_noun`; the tool is defined in `tools/verb-noun/tool.ts`. */
  readonly name: string;
  readonly title: string;
  /** One sentence: what the tool determines, and its cost or limits. */
  readonly description: string;
  /** Completes "Use when …". */
  readonly useWhen: string;
  /** Completes "Not for …". */
  readonly notFor: string;
  readonly input: Input;
  readonly output: Output;
  /** Defaults to {@link READ_ONLY}. */
  readonly annotations?: ToolAnnotations;
  /** The tool is served only if the operator allows starting programs. */
  readonly startsPrograms?: true;
  /** The argument that reaches the operator's telemetry stores. It is listed only if there are any. */
  readonly sourcesArgument?: string;
  /** An exhausted budget makes the tool save a checkpoint, so the server gives a canceled call time for that. */
  readonly savesCheckpoints?: true;
  /** A result describes the bytes that the tool has read, so text that is appended to a file does not restart a job. */
  readonly readsGrowingFiles?: true;
  /** The files or folders that a call reads in full. Without a `time_limit_ms`, the limit grows with their size. */
  readonly filesToRead?: (input: z.output<Input>) => readonly string[];
  /** A typical call takes seconds, so the server schedules it in the long lane. */
  readonly isLongRunning?: true;
  /** The tool can display an HTML page: its diagram field, a page that `run` passes to `showPage`, or one from {@link Draw}. */
  readonly showsPage?: true;
  readonly diagram?: DiagramField;
  /** Executed by the contract test and printed in the reference; the first is quoted in messages about bad input. */
  readonly examples: readonly ToolExample<z.input<Input>>[];
  /** The names that `?` lists for each argument, and the values of the required result fields in such a listing. */
  readonly choices?: {
    readonly names: Readonly<Record<string, () => readonly string[]>>;
    readonly emptyFields?: ToolResult;
  };
  /** Numeric arguments that are clamped to their range, with a note, instead of being rejected. */
  readonly clampedArguments?: readonly string[];
  /** Replaces the names and values of other programs with the tool's own, before the arguments are validated. */
  readonly translateArguments?: (args: Readonly<Record<string, unknown>>) => Record<string, unknown>;
  /** Adjustments that apply to the validated input before `run`. */
  readonly inputRules?: readonly InputRule<z.output<Input>>[];
  /** The required result fields, for a request that an input rule declines. They describe no computation. */
  readonly declinedFields?: (input: z.output<Input>) => Partial<z.input<Output>> & { readonly draw?: Draw };
  readonly run: (input: z.output<Input>, context: ToolContext) => Promise<ResultBody<Output>> | ResultBody<Output>;
  /** The arguments that have no effect for this input. The summary names any of them that the caller sent. */
  readonly ignored?: (input: z.output<Input>, isProvided: IsProvided) => readonly IgnoredArgument[];
  /**
   * Selects the tool-specific fields of a brief result; default all. It may omit nested fields but must not add any.
   * The answer itself marks the notes that a brief result omits; `textBytes` is the size of the rest of its text.
   */
  readonly brief?: (
    result: BriefSource<z.output<Output>>,
    input: z.output<Input>,
    textBytes: number,
  ) => BriefFields<z.output<Output>>;
  /**
   * The paths that `brief` keeps with all their required fields, which define the brief schema. A path passes through
   * lists, and `?` marks a field that `brief` may omit: `['warnings', 'findings.kind', 'policy?']`.
   */
  readonly briefKeeps?: readonly string[];
  /** The list that holds the answer. In an oversized result, it is shortened last while it takes at most half. */
  readonly mainList?: string;
  /** Returns true for an input whose result is the brief one in every format, such as a query for a few lines. */
  readonly isAlwaysBrief?: (input: z.output<Input>) => boolean;
  /**
   * Computes one part for `context.inParts`. Input and output are JSON, and the result must not depend on the thread.
   */
  readonly part?: (part: unknown, context: PartContext) => unknown;
  /** Creates the message handler of a thread from `context.threads`. */
  readonly thread?: (context: ThreadContext) => (message: unknown) => unknown;
  /** Runs one job of a pool from `context.programs.openSimulator`, in a simulator thread. */
  readonly simulate?: (job: unknown, context: SimulatorContext) => unknown;
}

export interface ToolDefinition<Input extends z.ZodObject = z.ZodObject, Output extends z.ZodObject = z.ZodObject>
  extends ToolOptions<Input, Output> {
  readonly annotations: ToolAnnotations;
}

/** The result that `run` returns; the `reproduce` command is added later, and the answer is rendered. */
export type ResultBody<Output extends z.ZodObject> = WithKernelVerdict<Omit<z.input<Output>, 'reproduce'>>;

type AnswerField = 'summary' | 'assumptions' | 'next_steps';

/** A result without its text, which `brief` neither reads nor selects. */
export type BriefSource<Result> = Omit<Result, AnswerField>;
export type BriefFields<Result> = BriefResult<BriefSource<Result>> & { readonly [Field in AnswerField]?: never };

/** Ensures that a result's `verdict` was constructed by `src/kernel/verdict.ts`. */
type WithKernelVerdict<Body> = 'verdict' extends keyof Body ? WithOptionalVerdict<Body> : Answered<Body>;

/**
 * Annotations for tools that only compute from their arguments or read stored results: they have no visible side
 * effects and use no network. Repeated calls return the same result, unless a call hits its time limit, which the
 * result then reports.
 */
export const READ_ONLY: ToolAnnotations = { readOnlyHint: true, openWorldHint: false };

/** Infers the types of input and output. */
export function defineTool<Input extends z.ZodObject, Output extends z.ZodObject>(
  options: ToolOptions<Input, Output>,
): ToolDefinition<Input, Output> {
  return { annotations: READ_ONLY, ...options };
}

/** The tool description shown to the model. */
export function describeTool(tool: Pick<ToolDefinition, 'description' | 'useWhen' | 'notFor'>): string {
  return `${tool.description} Use when ${tool.useWhen}. Not for ${tool.notFor}.`;
}
