import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { PAGE_HTML_FIELD } from '../../src/runtime/registry/result-page.ts';
import { briefTestResult } from '../testing/brief-result.ts';
import { TEST_ANNOTATIONS } from '../testing/context.ts';
import { handleTestService } from './handler.ts';
import { serviceRequestSchema, serviceResultSchema } from './schema.ts';

export const testService = defineTool({
  name: 'test_service',
  title: 'Test a service for races and faults',
  description:
    'Runs an unchanged web service or worker on private databases and API stubs, and searches race conditions, lost responses, crashes and rolling upgrades. ' +
    'Start with try; repeat an unfinished call.',
  useWhen: 'a payment or webhook handler, idempotency key, outbox, job queue, cache, lock or migration changed',
  notFor: 'cluster nodes (test_implementation)',
  input: serviceRequestSchema,
  output: serviceResultSchema,
  briefKeeps: [
    'reason_codes',
    'scan',
    'trial',
    'verified',
    'findings?.kind',
    'findings?.text',
    'conflict?',
    'steps?',
    'scenario?',
  ],
  annotations: TEST_ANNOTATIONS,
  isLongRunning: true,
  startsPrograms: true,
  showsPage: true,
  diagram: PAGE_HTML_FIELD,
  examples: [
    {
      title: 'A test file, when the operator has not allowed running programs',
      input: { file: 'quorate.yaml' },
      fails: 'program/not_allowed',
    },
  ],
  run: handleTestService,
  brief: (result) => {
    const { reason_codes, scan, trial, verified, conflict, steps, rows, exception } = result;
    return scan || trial || verified
      ? { reason_codes, scan, trial, verified, conflict, steps, rows, exception }
      : briefTestResult(result as Parameters<typeof briefTestResult>[0]);
  },
});
