/**
 * Results as JUnit XML for CI servers: a suite for each arm and topic, a test for each answer.
 */
import { groupBy } from '../../../kernel/group-by.ts';
import { type JunitTest, renderJunit } from '../../../kernel/junit.ts';
import type { EvalResult } from '../result-store.ts';

export function renderJunitReport(results: readonly EvalResult[]): string {
  const suites = groupBy(results, ({ arm, topic }) => `${arm}.${topic}`);
  return renderJunit([...suites].map(([name, suiteResults]) => ({ name, tests: suiteResults.map(testOf) })));
}

const KINDS = { failed: 'failure', error: 'error', not_covered: 'skipped' } as const;

function testOf({ case: id, repeat, ms, outcome, fields, because }: EvalResult): JunitTest {
  const mismatches = fields.flatMap(({ field, why }) => (why === undefined ? [] : [`${field}: ${why}`]));
  return {
    name: `${id} #${repeat}`,
    seconds: ms / 1000,
    problem: outcome === 'passed' ? undefined : { kind: KINDS[outcome], message: because ?? mismatches.join('; ') },
  };
}
