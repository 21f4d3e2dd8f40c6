/** Reads the final state of a run, for a test without checks. */
import type { ResponseRow, Row, TableChanges, Testbed } from '../../../kernel/testbed.ts';
import type { ServicePlan } from '../plans/service-plan.ts';
import type { Outcome } from '../schedule.ts';
import { readEntries } from './store-views.ts';

export async function readOutcome(
  plan: ServicePlan,
  testbed: Testbed,
  responses: readonly ResponseRow[],
): Promise<Outcome> {
  const calls: Row[] = testbed
    .calls()
    .filter(({ replayed, method }) => !replayed && method !== 'GET')
    .map(({ stub, method, path }) => ({ call: `${stub} ${method} ${path.replaceAll(/\b\d+\b/g, '?')}` }));
  const table: TableChanges = { rows: calls, removed: [], generated: [] };
  return {
    tables: { ...(await testbed.changes()), 'quorate.calls': table },
    entries: await readEntries(testbed),
    successes: Object.fromEntries(
      plan.actions.map(({ actor }) => [actor, responses.filter((each) => each.actor === actor && each.ok).length]),
    ),
    wallMs: testbed.wallMs(),
  };
}
