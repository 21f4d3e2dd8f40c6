/** Prints the pass and fail counts as the last line of a test run, for CI. */
import type { Reporter, TestModule } from 'vitest/node';

export class CountReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly unknown[]): void {
    const tests = modules.flatMap((module) => [...module.children.allTests()]);
    const count = (state: string): number => tests.filter((test) => test.result().state === state).length;
    const suites = modules.flatMap((module) => [module, ...module.children.allSuites()]);
    const failedSuites = suites.filter((suite) => suite.errors().length > 0).length;
    const failed = count('failed') + failedSuites + unhandledErrors.length;
    const skipped = count('skipped') === 0 ? '' : `\n${count('skipped')} skipped`;
    process.stdout.write(`${skipped}\n${count('passed')} passed, ${failed} failed\n`);
  }
}

// Vitest loads a reporter by its default export.
// biome-ignore lint/style/noDefaultExport: required by vitest
export default CountReporter;
