/** Tool calls with the results that a release returned, reduced to their facts. */

import { fileURLToPath } from 'node:url';
import { confinedTo } from '../../src/runtime/files/find-program.ts';
import { createPrograms } from '../../src/runtime/programs/programs.ts';
import { createMemoryRunStore } from '../../src/runtime/store/memory-run-store.ts';
import { createInProcessExecutor } from '../../src/runtime/threads/in-process-executor.ts';
import { registry } from '../../tools/index.ts';
import { type Fact, factChanges, factsOf } from './facts.ts';

type Fields = Readonly<Record<string, unknown>>;

export interface RecordedCall {
  readonly call: string;
  /** `run_id: previous` names the run that the preceding call stored. */
  readonly with: Fields;
  /** Restricts the record to these fields, for a call whose other fields depend on timing. */
  readonly only?: readonly string[];
  /** The recorded facts, or the failure code if the call is rejected. */
  readonly gives?: Fact;
}

const PROGRAMS = fileURLToPath(new URL('c8bd43fd/testdata', import.meta.url));

const runs = createMemoryRunStore();
let previousRunId: string | undefined;

/** Returns the full result, or `{ code }` for an error. */
async function resultOf({ call, with: input }: RecordedCall): Promise<Fields> {
  const programs = createPrograms(confinedTo(PROGRAMS));
  // The clock is frozen, so that results do not depend on the speed of the machine.
  const executor = createInProcessExecutor({ registry, runs, programs, nowMs: () => 0 });
  const outcome = await executor.call(call, input.run_id === 'previous' ? { ...input, run_id: previousRunId } : input);
  await executor.close();
  if (!outcome.ok) return { code: outcome.failure.code };
  previousRunId = (outcome.value.run as { readonly id: string } | undefined)?.id ?? previousRunId;
  return outcome.value;
}

export async function recordCall(recorded: RecordedCall): Promise<RecordedCall> {
  const fields = Object.entries(await resultOf(recorded)).filter(([name]) => recorded.only?.includes(name) ?? true);
  return { ...recorded, gives: factsOf(Object.fromEntries(fields)) ?? {} };
}

export async function callChanges(recorded: RecordedCall): Promise<string[]> {
  return factChanges(
    recorded.gives ?? {},
    await resultOf(recorded),
    `${recorded.call} ${JSON.stringify(recorded.with)}`,
  );
}
