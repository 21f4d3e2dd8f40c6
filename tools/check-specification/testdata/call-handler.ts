/** Calls the handler of `check_specification` with a frozen clock, and without files. */
import { stepBudget } from '../../../src/kernel/budget.ts';
import { createMemoryCheckpointStore } from '../../../src/runtime/store/checkpoint-store.ts';
import { createTextFiles } from '../../../src/runtime/files/text-files.ts';
import type { SpecificationContext } from '../context.ts';
import { handleCheckSpecification } from '../handler.ts';
import { type SpecificationReport, specificationRequestSchema } from '../schema.ts';

const checkpoints = createMemoryCheckpointStore();

export function callHandler(request: object, context: Partial<SpecificationContext> = {}): Promise<SpecificationReport> {
  return handleCheckSpecification(specificationRequestSchema.parse(request), {
    budget: stepBudget(1e9),
    progress: () => undefined,
    elapsedMs: () => 0,
    files: createTextFiles([]),
    checkpoints,
    ...context,
  });
}

export function definitions(...lines: readonly string[]): string {
  return ['EXTENDS Integers, Sequences, FiniteSets, TLC, TLCExt', ...lines].join('\n');
}
