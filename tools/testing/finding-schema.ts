/** A finding of a scan or an upgrade. */

import * as z from 'zod';
import { FINDING_KINDS } from '../../src/engines/services/findings/cause.ts';
import { ANOMALIES } from '../../src/engines/services/findings/conflict.ts';

const lines = z.array(z.string());

const conflictStatement = z.object({
  step: z.int().min(0).max(Number.MAX_SAFE_INTEGER).describe('Its number in `steps`.'),
  text: z.string().describe('The statement and its reply.'),
  source: z.string().optional().describe('The file and line that sent it.'),
});

const findingStep = z.object({
  step: conflictStatement.shape.step.describe('Its number in the run.'),
  actor: z.string().describe('The action or worker.'),
  target: z.string().optional().describe('The store or stub. Absent for a request, a response or a fault.'),
  text: z.string().describe('The whole statement.'),
  reply: z.string().optional().describe('Its reply.'),
  part: z.string().optional().describe('Its part in the conflict.'),
  source: conflictStatement.shape.source,
  stack: lines.optional().describe('That line with its callers, the innermost first.'),
});

export type FindingStep = z.output<typeof findingStep>;

export const findingSchema = z.object({
  id: z.string().describe('List it under scan.accepted in the test file to accept the finding.'),
  kind: z.enum(FINDING_KINDS).describe('The class of the finding.'),
  harm: z.string().optional().describe('What the clients got, and the damaged data.'),
  text: z.string().describe('The violation and its cause.'),
  requests: lines.describe('The cases that have this cause.'),
  conflict: z
    .object({
      anomaly: z.enum(ANOMALIES).optional().describe('Present if the steps show its whole pattern.'),
      text: z.string().describe('The conflict in one sentence.'),
      statements: z.array(conflictStatement).describe('The two statements.'),
      write: conflictStatement.optional().describe('The write that followed a stale read.'),
    })
    .optional()
    .describe("The conflict that best explains a service's violation."),
  steps: z.array(findingStep).optional().describe('The steps that explain it; only with include: [history].'),
  rows: lines.describe('The differences from a serial order, or the errors.'),
  exception: z.string().optional().describe('An exception that the service logged.'),
  test_file: z.string().optional().describe('The saved test; absent if it could not be written.'),
  write_error: z.string().optional().describe('Why it could not be written.'),
  scenario_file: z.string().optional().describe('Its failing schedule.'),
  secrets: lines.describe('The environment variables from which that test reads recorded secrets.'),
  kept: lines.describe('The headers and opaque values of the recording that remain in that test.'),
  reduced: z.boolean().describe('Whether that test has only what the failure needs.'),
});
