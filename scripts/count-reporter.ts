/**
 * Ends a test run with the tests that failed or passed only on a retry, which may hide a race, and then with the
 * counts. `.ci/run` collects the retried tests by their prefix.
 */
import type { Reporter, TestModule } from 'vitest/node';

export class CountReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly unknown[]): void {
    const tests = modules.flatMap((module) => [...module.children.allTests()]);
    const count = (state: string): number => tests.filter((test) => test.result().state === state).length;
    const suites = modules.flatMap((module) => [module, ...module.children.allSuites()]);
    const failedSuites = suites.filter((suite) => suite.errors().length > 0).length;
    const failed = count('failed') + failedSuites + unhandledErrors.length;
    for (const test of tests) {
      const { flaky = false, retryCount = 0 } = test.diagnostic() ?? {};
      const name = `${test.module.relativeModuleId} > ${test.fullName}`;
      if (test.result().state === 'failed') process.stdout.write(`\nfailed: ${name}`);
      if (flaky) process.stdout.write(`\npassed only on a retry: ${name} (attempt ${retryCount + 1})`);
    }
    const skipped = count('skipped') === 0 ? '' : `\n${count('skipped')} skipped`;
    process.stdout.write(`${skipped}\n${count('passed')} passed, ${failed} failed\n`);
  }
}

// Vitest loads a reporter by its default export.
// biome-ignore lint/style/noDefaultExport: required by vitest
export default CountReporter;
