/** Handles `test_service`: runs the service mode of `test_implementation`, with a quick search by default. */
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { requireServers } from '../test-implementation/modes/servers/load-test-file.ts';
import { runServiceTest } from '../test-implementation/modes/services/service-test.ts';
import type { TestContext } from '../test-implementation/real-test.ts';
import { type TestReport, testRequestSchema } from '../test-implementation/schema.ts';
import type { ScanReport } from './scan/report.ts';
import type { ServiceRequest } from './schema.ts';

const INLINE_DOCUMENT = /\n|^\s*(?:\{.*:|\w+: )/;

export async function handleTestService(input: ServiceRequest, context: TestContext): Promise<TestReport | ScanReport> {
  const { scan, ...test } = input;
  const { file } = test;
  if (INLINE_DOCUMENT.test(file)) failOnInlineTest(file);
  const source = await requireServers(context.programs).readTestFile({ file });
  if (scan) return (await import('./scan/run-scan.ts')).runScan(source, input, context);
  const hasDepth = 'depth' in Object(source.document);
  const request = testRequestSchema.parse({ ...test, depth: input.depth ?? (hasDepth ? undefined : 'quick') });
  return runServiceTest(source, request, context);
}

/** An inline test would let a caller without write access choose the commands and their environment. */
function failOnInlineTest(text: string): never {
  return fail('input/invalid', {
    message: 'a test must be in a file',
    path: 'file',
    received: renderReceived(text),
    expected: 'a path',
    nextStep: 'Write this text to quorate.yaml, and pass "file":"quorate.yaml".',
  });
}
