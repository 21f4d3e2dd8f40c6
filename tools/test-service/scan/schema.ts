/** The field `scan` of the result of `test_service`. */
import * as z from 'zod';
import { FINDING_KINDS } from '../../../src/engines/services/findings/cause.ts';
import { testResultSchema } from '../../testing/schema.ts';

const lines = z.array(z.string());

const finding = z.object({
  id: z.string().describe('List it under scan.accepted in the test file to accept the finding.'),
  kind: z.enum(FINDING_KINDS).describe('The class of the finding.'),
  text: z.string().describe('The violation and its cause.'),
  requests: lines.describe('The cases that have this cause.'),
  conflict: testResultSchema.shape.conflict,
  rows: lines.describe('The differences from a serial order, or the errors.'),
  exception: testResultSchema.shape.exception,
  test_file: z.string().optional().describe('The saved test; absent if it could not be written.'),
  scenario_file: z.string().optional().describe('Its failing schedule.'),
  secrets: lines.describe('The environment variables from which that test reads recorded secrets.'),
});

export const scanSchema = z.object({
  findings: z.array(finding).describe('The new findings, the most severe first.'),
  accepted: lines.describe('The accepted findings that occurred.'),
  not_replayed: lines.describe('The requests that did not behave as recorded.'),
  undecided: lines.describe('The cases without a result.'),
  ignored: lines.describe('The skipped requests and cases, and the outcomes that count as harmless.'),
});

export type ScanFinding = z.output<typeof finding>;
export type ScanDetails = z.output<typeof scanSchema>;
