/**
 * Stores results in an append-only JSON Lines file. Each key covers everything that the result depends on, so the file
 * acts as a cache and an interrupted run resumes where it stopped.
 */
import { appendFileSync, existsSync, readFileSync, truncateSync } from 'node:fs';
import * as z from 'zod';
import { fail } from '../../kernel/failure.ts';
import { isNewer, newerFormatFailure } from '../../kernel/newer-format.ts';
import { withWriteErrors } from '../../runtime/files/write-failure.ts';

/** Written into every line; lines without it have format 1. */
const FORMAT = 1;

const fieldGradeSchema = z.object({
  field: z.string(),
  passed: z.boolean(),
  why: z.string().optional(),
  unchecked: z.literal(true).optional(),
  ignored: z.array(z.string()).readonly().optional(),
});

const resultSchema = z.object({
  key: z.string(),
  arm: z.string(),
  /** The id of the model, if quorate called one. Older files lack it. */
  model: z.string().optional(),
  case: z.string(),
  topic: z.string(),
  /** The family of a generated question, or else the topic. */
  family: z.string().optional(),
  repeat: z.int().min(1),
  /** `error` means that the request failed or the answer could not be checked, so the question does not count. */
  outcome: z.enum(['passed', 'failed', 'not_covered', 'error']),
  fields: z.array(fieldGradeSchema),
  /** Deviations from the expected calls; they make an answer wrong only if the case grades its calls. */
  trajectory_faults: z.array(z.string()),
  /** Numbers in the answer that no tool returned. */
  numbers_without_source: z.array(z.number()),
  answer: z.unknown().optional(),
  /** The reason why there is no answer. */
  because: z.string().optional(),
  /** The steps that led to the answer. Long tool results are truncated. */
  steps: z.array(
    z.union([
      z.object({ tool: z.string(), input: z.unknown(), answer: z.string(), characters: z.int() }),
      z.object({ said: z.string() }),
    ]),
  ),
  tokens: z.object({ input: z.number(), output: z.number() }).optional(),
  cost_usd: z.number().optional(),
  /** Self-reported effort, for arms whose steps are not recorded. */
  effort: z.object({ written: z.number(), read: z.number(), calls: z.number(), seconds: z.number() }).optional(),
  ms: z.number(),
});

export type EvalResult = z.output<typeof resultSchema>;

/** The name that tells the models of one arm apart, such as `model+tools@claude-haiku-5-5`. */
export function armWithModel({ arm, model }: Pick<EvalResult, 'arm' | 'model'>): string {
  return model === undefined || arm.endsWith(`@${model}`) ? arm : `${arm}@${model}`;
}

export interface ResultStore {
  /**
   * Returns a stored answer, checked or not. Failed requests are stored for inspection but not returned, so they are
   * retried.
   */
  readonly find: (key: string) => EvalResult | undefined;
  readonly add: (result: EvalResult) => void;
}

/** In memory if there is no path. */
export function openResultStore(path?: string): ResultStore {
  const results = new Map<string, EvalResult>();
  if (path !== undefined && existsSync(path)) {
    for (const result of readResults(path)) results.set(result.key, result);
    // Drop a partial last line before appending.
    withWriteErrors(path, () => truncateSync(path, readFileSync(path).lastIndexOf('\n') + 1));
  }
  return {
    find: (key) => {
      const result = results.get(key);
      const isAnswered =
        result?.outcome !== 'error' ||
        (result.answer !== undefined && result.fields.some(({ unchecked }) => unchecked));
      return isAnswered ? result : undefined;
    },
    add: (result) => {
      results.set(result.key, result);
      if (path !== undefined)
        withWriteErrors(path, () => appendFileSync(path, `${JSON.stringify({ ...result, format: FORMAT })}\n`));
    },
  };
}

/**
 * The latest result for each key. The last line may be truncated by an interrupted write; any other invalid line is
 * reported as corruption.
 */
export function readResults(path: string): EvalResult[] {
  const lines = readLines(path);
  const last = lines.pop() ?? '';
  const results = new Map<string, EvalResult>();
  for (const [index, line] of lines.entries()) {
    const value = parseLine(line);
    const { format } = Object(value) as { readonly format?: unknown };
    if (isNewer(format, FORMAT)) {
      fail('eval/unreadable_results', newerFormatFailure('the results file', path, format, FORMAT));
    }
    const parsed = resultSchema.safeParse(value);
    if (parsed.success) results.set(parsed.data.key, parsed.data);
    else failUnreadable(path, `line ${index + 1}: ${line.slice(0, 80)}`);
  }
  // Do not mistake an unrelated file for a truncated results file.
  if (!LINE_START.startsWith(last.slice(0, LINE_START.length))) failUnreadable(path, last.slice(0, 80));
  return [...results.values()];
}

const LINE_START = '{"key":"';

function readLines(path: string): string[] {
  try {
    return readFileSync(path, 'utf8').split('\n');
  } catch (error) {
    return failUnreadable(path, error instanceof Error ? error.message : String(error));
  }
}

function parseLine(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

function failUnreadable(path: string, received: string): never {
  return fail('eval/unreadable_results', {
    message: 'no evaluation results can be read from this file',
    path,
    received,
    expected: 'JSON Lines written by quorate eval --results FILE',
    nextStep: 'Use another file, or delete this one to start over.',
  });
}
