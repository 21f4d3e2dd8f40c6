/** Renders the problems of a scan as JUnit XML: a finding is a failure, and an incomplete scan is an error. */
import { type JunitTest, renderJunit } from '../../../kernel/junit.ts';
import { INCOMPLETE, type Problem } from './problems.ts';

export function renderScanJunit(all: readonly Problem[], seconds: number): string {
  const problems = all.filter(({ level }) => level === 'error');
  const tests = problems.map(
    ({ id, kind, message }): JunitTest => ({
      name: id,
      // CI servers add up the durations of the test cases.
      seconds: seconds / problems.length,
      problem: { kind: kind === INCOMPLETE ? 'error' : 'failure', message: message.replaceAll('\n', ' | ') },
    }),
  );
  return renderJunit([
    { name: 'quorate scan', tests: tests.length > 0 ? tests : [{ name: 'no new finding', seconds }] },
  ]);
}
