/** Handles `test_service`: runs the service mode of `test_implementation`, with a quick search by default. */
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { formatList } from '../../src/kernel/format.ts';
import { withNotes } from '../../src/kernel/verdict.ts';
import type { TestContext } from '../testing/context.ts';
import { requireServers } from '../testing/context.ts';
import { type TestReport, testRequestSchema } from '../testing/schema.ts';
import { withEnvironment } from './file/load-environment.ts';
import { withMailLogin } from './mail-login.ts';
import type { ScanReport } from './scan/report.ts';
import type { ServiceRequest } from './schema.ts';
import { runServiceTest, upgradeSource } from './service-test.ts';
import type { TrialReport } from './trial/run-trials.ts';

const INLINE_DOCUMENT = /\n|^\s*(?:\{.*:|\w+: )/;

export async function handleTestService(
  input: ServiceRequest,
  context: TestContext,
): Promise<TestReport | ScanReport | TrialReport> {
  const { scan, only: _, try: isTrial, ...test } = input;
  const { file } = test;
  if (INLINE_DOCUMENT.test(file)) failOnInlineTest(file);
  if (isTrial) {
    const unused = (context.providedArguments ?? []).filter(
      (name) => !['file', 'try', 'response_format'].includes(name),
    );
    const report = await (await import('./trial/run-trials.ts')).runTrials(file, context);
    return withNotes(report, unused.length === 0 ? [] : [`${formatList(unused)} had no effect on the trial.`]);
  }
  const servers = requireServers(context.programs);
  const source = await servers.readTestFile({ file });
  if (scan && upgradeSource(source, input) === undefined) {
    const { runScan } = await import('./scan/run-scan.ts');
    return withMailLogin(await withEnvironment(source, servers), (each) => runScan(each, input, context));
  }
  const hasDepth = 'depth' in Object(source.document);
  const request = testRequestSchema.parse({ ...test, depth: input.depth ?? (hasDepth ? undefined : 'quick') });
  return runServiceTest(source, { ...request, scan }, context);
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
