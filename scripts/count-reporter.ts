/** Ends a test run with the slow files of the fast project, the skipped and failed tests, and the counts. */
import type { Reporter, TestModule } from 'vitest/node';

/** Only reported, because durations depend on the load of the machine. */
const SLOW_FILE_MS = 3_000;

export class CountReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly unknown[]): void {
    const tests = modules.flatMap((module) => [...module.children.allTests()]);
    const linesOf = (state: string): string[] =>
      tests
        .filter((test) => test.result().state === state)
        .map((test) => `${state}: ${test.module.relativeModuleId} > ${test.fullName}`);
    const [passed, skipped, failed] = [linesOf('passed'), linesOf('skipped'), linesOf('failed')];
    const suites = modules.flatMap((module) => [module, ...module.children.allSuites()]);
    const failures =
      failed.length + suites.filter((suite) => suite.errors().length > 0).length + unhandledErrors.length;
    const fast = modules.filter(({ project }) => project.name === 'fast');
    const slow = fast.filter((module) => module.diagnostic().duration > SLOW_FILE_MS);
    const lines = [
      ...slow.map(
        (module) => `slow: ${module.relativeModuleId} (${Math.round(module.diagnostic().duration / 1000)} s)`,
      ),
      // A name filter or an early stop skips most tests.
      ...(failures > 0 || modules[0]?.project.config.testNamePattern ? [] : skipped),
      ...(fast.length === modules.length ? ['not run: *.long.test.ts and *.realtime.test.ts (npm run test:long)'] : []),
      ...failed,
      `${passed.length} passed, ${failures} failed, ${skipped.length} skipped`,
    ];
    process.stdout.write(`\n${lines.join('\n')}\n`);
  }
}

// Vitest loads a reporter by its default export.
// biome-ignore lint/style/noDefaultExport: required by vitest
export default CountReporter;
