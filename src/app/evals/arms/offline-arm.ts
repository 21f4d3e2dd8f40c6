/**
 * The arm without a model: makes the calls listed in the case and extracts the answer from their results. It must
 * answer every question that it covers correctly.
 */
import { join } from 'node:path';
import { renderFailure } from '../../../kernel/failure.ts';
import type { ToolExecutor } from '../../../runtime/threads/tool-executor.ts';
import type { DirectCall, Selector } from '../cases/case-schema.ts';
import type { EvalCase } from '../cases/eval-case.ts';
import { writeCaseFile } from '../cases/write-case-file.ts';
import type { RecordedCall } from '../grading/grade-trajectory.ts';
import { selectValue } from '../grading/selector.ts';
import { lacksPrerequisite } from '../services/check-service-test.ts';
import type { Arm, ArmAnswer, ArmContext } from './arm.ts';

/** `version` is the version of the tools, since another version may give different results. */
export function createOfflineArm(executor: ToolExecutor, version: string): Arm {
  return {
    name: 'offline',
    identity: { offline: version },
    isPaid: false,
    recordsCalls: true,
    answer: (each, context) => answerByCalls(executor, each, context),
  };
}

async function answerByCalls(
  executor: ToolExecutor,
  { calls, files, notCovered }: EvalCase,
  { directory, signal }: ArmContext,
): Promise<ArmAnswer> {
  if (notCovered !== undefined) return { notCovered, steps: [] };
  const toolCalls: RecordedCall[] = [];
  const answer: Record<string, unknown> = {};
  const callFiles = calls.flatMap((call) => Object.entries(call.files ?? {}));
  for (const [name, text] of callFiles) writeCaseFile(join(directory, name), text);
  const names = [...Object.keys(files), ...callFiles.map(([name]) => name)];
  // Test runs of programs mostly wait, so the calls run concurrently, up to the executor's limit.
  const outcomes = await Promise.all(
    calls.map((call) => executor.call(call.tool, withPaths(call.input, names, directory), { signal })),
  );
  for (const [index, outcome] of outcomes.entries()) {
    const call = calls[index] as DirectCall;
    // A failure can be the expected answer, so selectors apply to it too.
    const output = outcome.ok ? outcome.value : { failure: outcome.failure };
    toolCalls.push({ tool: call.tool, input: call.input, output });
    if (!outcome.ok && call.tool === 'test_service' && lacksPrerequisite(outcome.failure))
      return { notCovered: outcome.failure.message, steps: toolCalls };
    if (!outcome.ok && outcome.failure.code === 'library/not_installed')
      return { missing: outcome.failure.message, steps: toolCalls };
    if (!outcome.ok && !expectsFailure(call)) return { failure: renderFailure(outcome.failure), steps: toolCalls };
    for (const [field, selector] of Object.entries(call.finds))
      answer[field] = merge(answer[field], find(output, selector));
  }
  return { answer, steps: toolCalls };
}

/** Replaces the names of files in the question by their paths. */
export function withPaths(
  input: DirectCall['input'],
  files: readonly string[],
  directory: string,
): DirectCall['input'] {
  const locate = (value: unknown): unknown => (files.includes(String(value)) ? join(directory, String(value)) : value);
  const { file, path, paths, program } = input;
  return {
    ...input,
    ...(file === undefined ? {} : { file: locate(file) as string }),
    ...(path === undefined ? {} : { path: locate(path) as string }),
    ...(Array.isArray(paths) ? { paths: paths.map(locate) as string[] } : {}),
    ...(Array.isArray(program) ? { program: program.map(locate) as string[] } : {}),
  };
}

export function expectsFailure({ finds }: DirectCall): boolean {
  const selectors = Object.values(finds).flatMap((selector) =>
    typeof selector === 'string' ? [selector] : Object.values(selector),
  );
  return selectors.some((selector) => selector.startsWith('failure'));
}

function find(output: unknown, selector: Selector): unknown {
  if (typeof selector === 'string') return selectValue(output, selector);
  return Object.fromEntries(Object.entries(selector).map(([key, each]) => [key, selectValue(output, each)]));
}

/** Merges maps and lists across calls. A call that finds nothing leaves the value unchanged. */
function merge(before: unknown, extracted: unknown): unknown {
  if (extracted === undefined) return before;
  if (Array.isArray(before) && Array.isArray(extracted)) return [...(before as unknown[]), ...(extracted as unknown[])];
  const areMaps = [before, extracted].every(
    (each) => typeof each === 'object' && each !== null && !Array.isArray(each),
  );
  return areMaps ? { ...(before as object), ...(extracted as object) } : extracted;
}
