/**
 * No model at all: makes the calls listed in the case and reads the answer from their results. Every question that it
 * covers must be answered correctly.
 */
import { join } from 'node:path';
import { renderFailure } from '../../../kernel/failure.ts';
import type { ToolExecutor } from '../../../runtime/runs/tool-executor.ts';
import type { DirectCall, Place } from '../cases/case-schema.ts';
import type { EvalCase } from '../cases/eval-case.ts';
import { findInAnswer } from '../grading/find-in-answer.ts';
import type { MadeCall } from '../grading/grade-trajectory.ts';
import type { Arm, ArmAnswer, Circumstances } from './arm.ts';

/** `version` is that of the tools, since another version may answer differently. */
export function createOfflineArm(executor: ToolExecutor, version: string): Arm {
  return {
    name: 'offline',
    identity: { offline: version },
    isPaid: false,
    answer: (each, circumstances) => answerByCalls(executor, each, circumstances),
  };
}

async function answerByCalls(
  executor: ToolExecutor,
  { calls, files, notCovered }: EvalCase,
  { directory, signal }: Circumstances,
): Promise<ArmAnswer> {
  if (notCovered !== undefined) return { notCovered, steps: [] };
  const made: MadeCall[] = [];
  const answer: Record<string, unknown> = {};
  // Trials of programs mostly wait, so the calls run side by side; the executor says how many at once.
  const outcomes = await Promise.all(
    calls.map((call) => executor.call(call.tool, withPaths(call.input, Object.keys(files), directory), { signal })),
  );
  for (const [index, outcome] of outcomes.entries()) {
    const call = calls[index] as DirectCall;
    // A failure can be the right answer, so it is searched too.
    const output = outcome.ok ? outcome.value : { failure: outcome.failure };
    made.push({ tool: call.tool, input: call.input, output });
    if (!outcome.ok && !expectsFailure(call)) return { failure: renderFailure(outcome.failure), steps: made };
    for (const [field, place] of Object.entries(call.finds)) answer[field] = merge(answer[field], find(output, place));
  }
  return { answer, steps: made };
}

/** Replaces the names of files in the question by their paths. */
function withPaths(input: DirectCall['input'], files: readonly string[], directory: string): DirectCall['input'] {
  const locate = (value: unknown): unknown => (files.includes(String(value)) ? join(directory, String(value)) : value);
  const { path, paths, program } = input;
  return {
    ...input,
    ...(path === undefined ? {} : { path: locate(path) as string }),
    ...(Array.isArray(paths) ? { paths: paths.map(locate) as string[] } : {}),
    ...(Array.isArray(program) ? { program: program.map(locate) as string[] } : {}),
  };
}

function expectsFailure({ finds }: DirectCall): boolean {
  const places = Object.values(finds).flatMap((place) => (typeof place === 'string' ? [place] : Object.values(place)));
  return places.some((place) => place.startsWith('failure'));
}

function find(output: unknown, place: Place): unknown {
  if (typeof place === 'string') return findInAnswer(output, place);
  return Object.fromEntries(Object.entries(place).map(([key, each]) => [key, findInAnswer(output, each)]));
}

/** Maps and lists may combine the results of several calls; a call that finds nothing changes nothing. */
function merge(before: unknown, found: unknown): unknown {
  if (found === undefined) return before;
  if (Array.isArray(before) && Array.isArray(found)) return [...(before as unknown[]), ...(found as unknown[])];
  const areMaps = [before, found].every((each) => typeof each === 'object' && each !== null && !Array.isArray(each));
  return areMaps ? { ...(before as object), ...(found as object) } : found;
}
