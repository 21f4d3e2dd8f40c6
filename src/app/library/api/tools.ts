/**
 * The input and output types of the tools. The build replaces this file with types for every tool, generated from the
 * schemas (`scripts/build/tool-types.ts`); the library's own source needs only these.
 */
import type * as z from 'zod';
import type { quorumReportSchema, quorumRequestSchema } from '../../../../tools/analyze-quorum/schema.ts';
import type { historyReportSchema, historyRequestSchema } from '../../../../tools/check-history/schema.ts';
import type {
  specificationRequestSchema,
  specificationResultSchema,
} from '../../../../tools/check-specification/schema.ts';
import type { testRequestSchema, testResultSchema } from '../../../../tools/testing/schema.ts';

interface Tool<Input, Output> {
  input: z.input<Input>;
  output: z.output<Output>;
}

export interface Tools {
  analyze_quorum: Tool<typeof quorumRequestSchema, typeof quorumReportSchema>;
  check_history: Tool<typeof historyRequestSchema, typeof historyReportSchema>;
  check_specification: Tool<typeof specificationRequestSchema, typeof specificationResultSchema>;
  test_implementation: Tool<typeof testRequestSchema, typeof testResultSchema>;
}
