/**
 * Results in an append-only file, one JSON object per line. The key of each covers everything that it depends on, so
 * the file is a cache, and an interrupted run resumes where it stopped.
 */
import { appendFileSync, existsSync, readFileSync, truncateSync } from 'node:fs';
import * as z from 'zod';
import { fail } from '../../kernel/failure.ts';
import { isNewer, newerFormat } from '../../kernel/newer-format.ts';
import { writing } from '../../runtime/runs/write-failure.ts';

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
  case: z.string(),
  topic: z.string(),
  /** Of generated questions, their family; of others, the topic. */
  family: z.string().optional(),
  repeat: z.int().min(1),
  /** `error`: the request failed, or nobody could judge the answer, so the question does not count. */
  outcome: z.enum(['passed', 'failed', 'not_covered', 'error']),
  fields: z.array(fieldGradeSchema),
  /** Deviations from the expected calls; they do not make an answer wrong. */
  trajectory_faults: z.array(z.string()),
  /** Numbers of the answer that no tool returned. */
  numbers_without_source: z.array(z.number()),
  answer: z.unknown().optional(),
  /** Why there is no answer. */
  because: z.string().optional(),
  /** The steps that led to the answer; long tool answers are cut. */
  steps: z.array(
    z.union([
      z.object({ tool: z.string(), input: z.unknown(), answer: z.string(), characters: z.int() }),
      z.object({ said: z.string() }),
    ]),
  ),
  tokens: z.object({ input: z.number(), output: z.number() }).optional(),
  cost_usd: z.number().optional(),
  /** As noted by who answered, where the steps are not known. */
  effort: z.object({ written: z.number(), read: z.number(), calls: z.number(), seconds: z.number() }).optional(),
  ms: z.number(),
});

export type EvalResult = z.output<typeof resultSchema>;

export interface ResultStore {
  /** An answer, checked or not. Failed requests are stored for the reader, but asked again. */
  readonly find: (key: string) => EvalResult | undefined;
  readonly add: (result: EvalResult) => void;
}

/** In memory if there is no path. */
export function openResultStore(path?: string): ResultStore {
  const results = new Map<string, EvalResult>();
  if (path !== undefined && existsSync(path)) {
    for (const result of readResults(path)) results.set(result.key, result);
    // New lines must not follow half a line.
    writing(path, () => truncateSync(path, readFileSync(path).lastIndexOf('\n') + 1));
  }
  return {
    find: (key) => {
      const result = results.get(key);
      const isAnswered = result?.outcome !== 'error' || result.fields.some(({ unchecked }) => unchecked);
      return isAnswered ? result : undefined;
    },
    add: (result) => {
      results.set(result.key, result);
      if (path !== undefined)
        writing(path, () => appendFileSync(path, `${JSON.stringify({ ...result, format: FORMAT })}\n`));
    },
  };
}

/**
 * The last result of each question. The last line may have been cut off when the program stopped; any other unreadable
 * line is damage, and is reported.
 */
export function readResults(path: string): EvalResult[] {
  const lines = readLines(path);
  const last = lines.pop() ?? '';
  const results = new Map<string, EvalResult>();
  for (const [index, line] of lines.entries()) {
    const value = parseLine(line);
    const { format } = Object(value) as { readonly format?: unknown };
    if (isNewer(format, FORMAT)) {
      fail('eval/unreadable_results', newerFormat('the file of results', path, format, FORMAT));
    }
    const parsed = resultSchema.safeParse(value);
    if (parsed.success) results.set(parsed.data.key, parsed.data);
    else refuse(path, `line ${index + 1}: ${line.slice(0, 80)}`);
  }
  // A foreign file is not mistaken for one of ours that was cut off.
  if (!LINE_START.startsWith(last.slice(0, LINE_START.length))) refuse(path, last.slice(0, 80));
  return [...results.values()];
}

const LINE_START = '{"key":"';

function readLines(path: string): string[] {
  try {
    return readFileSync(path, 'utf8').split('\n');
  } catch (error) {
    return refuse(path, error instanceof Error ? error.message : String(error));
  }
}

function parseLine(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

function refuse(path: string, received: string): never {
  return fail('eval/unreadable_results', {
    message: 'no evaluation results can be read from this file',
    path,
    received,
    expected: 'JSON lines as quorate eval --results FILE writes them',
    nextStep: 'Name another file, or delete this one to start over.',
  });
}
