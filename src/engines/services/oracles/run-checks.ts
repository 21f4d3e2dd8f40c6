/** Evaluates the checks of a test file. A check that cannot run is an error in the input, never a violation. */

import { fail } from '../../../kernel/failure.ts';
import { hasNoColumns, withAllColumns } from '../../../kernel/services/sql/check-query.ts';
import type { Observations, Row, ServiceCommand, TestbedData } from '../../../kernel/services/testbed.ts';
import type { UserModule } from '../../../kernel/user-module.ts';
import type { ServiceRun } from '../model/schedule.ts';
import type { Check } from '../model/service-plan.ts';
import { storeViews } from '../model/store-views.ts';
import type { CheckViolation } from '../model/violation.ts';
import { readsView } from './check-inputs.ts';
import { withLazyTables } from './lazy-tables.ts';

const ROWS_MAX = 10;
const ITERATIONS_MAX = 100_000_000;
/** The columns that a report shows. */
const KEY_COLUMNS = {
  calls: ['actor', 'method', 'path', 'key', 'replayed', 'body'],
  events: ['seq', 'stub', 'type'],
  responses: ['actor', 'path', 'status', 'body'],
  attempts: ['actor', 'path', 'attempt', 'status', 'body'],
};

export async function findViolation(
  checks: readonly Check[],
  testbed: TestbedData,
  { responses, attempts }: Pick<ServiceRun, 'responses' | 'attempts'>,
): Promise<CheckViolation | undefined> {
  const queried = storeViews(testbed.spec).flatMap(([view]) =>
    checks.some((check) => readsView(check, view)) ? view : [],
  );
  const views = await testbed.views(checks.every((check) => 'sql' in check) ? queried : undefined);
  const observations = { calls: testbed.calls(), responses, attempts, ...views };
  for (const check of checks) {
    const rows = await offendingRows(check, testbed, observations);
    if (rows !== undefined)
      return { kind: 'check', check: check.name, when: check.when, rows: rows.slice(0, ROWS_MAX) };
  }
  return undefined;
}

function offendingRows(check: Check, testbed: TestbedData, observations: Observations): Promise<string[] | undefined> {
  if ('sql' in check) return runQuery(check, testbed, observations);
  return 'command' in check
    ? runCommand(check, testbed, observations)
    : withLazyTables(testbed, (tables) => runModule(check, tables, observations));
}

async function runQuery(
  check: Check & { readonly sql: string },
  testbed: TestbedData,
  observations: Observations,
): Promise<string[] | undefined> {
  const rows = await testbed.query(check.sql, observations);
  const shown = new Map<string, readonly string[]>(Object.entries(KEY_COLUMNS));
  for (const [name, view] of storeViews(testbed.spec)) shown.set(name, view.shown);
  if (typeof rows === 'string')
    failCheck(check, rows, check.sql, `one query over your tables, quorate.${[...shown.keys()].join(', quorate.')}`);
  if (rows.length === 0) return undefined;
  if (!hasNoColumns(check)) return rows.map((row) => JSON.stringify(row));
  // A query without columns has no values to show, so the report has its whole rows, or else the rows that it aggregates.
  const views = [...shown.keys()].filter((view) => readsView(check, view));
  const widened = withAllColumns(check);
  const whole = widened && (await testbed.query(widened, observations));
  if (typeof whole === 'object')
    return whole.map((row) => JSON.stringify(views.includes('calls') ? { ...row, headers: undefined } : row));
  return views.flatMap((view) =>
    (observations[view] ?? []).map(
      (row) =>
        `quorate.${view}: ${JSON.stringify(Object.fromEntries((shown.get(view) ?? []).map((name) => [name, row[name]])))}`,
    ),
  );
}

/** A crashed script also exits with 1, so a violation needs a message on standard output. */
async function runCommand(
  check: Check & { readonly command: ServiceCommand },
  testbed: TestbedData,
  observations: Observations,
): Promise<string[] | undefined> {
  const { isSuccess, code, reason, stdout, output } = await testbed.runCheck(check.command, observations);
  const lines = stdout.split('\n').filter((line) => line.trim() !== '');
  if (!isSuccess && (lines.length === 0 || code !== 1))
    failCheck(
      check,
      `it ended with ${reason}`,
      output.slice(-1_000),
      'a command that prints one line per violation, and otherwise prints nothing and exits with 0',
    );
  return lines.length > 0 ? lines : undefined;
}

function runModule(
  check: Check & { readonly module: UserModule },
  tables: Readonly<Record<string, readonly Row[]>>,
  observations: Observations,
): string[] | undefined {
  const { module } = check;
  const expected = `export default ({ tables, ${Object.keys(observations).join(', ')} }) => a message, the offending rows, or undefined`;
  let result: unknown;
  try {
    result = module.guarded(ITERATIONS_MAX, () => {
      const exports: unknown = module.evaluate();
      const run = typeof exports === 'function' ? exports : (exports as { default?: unknown }).default;
      if (typeof run !== 'function') throw new TypeError('the default export is not a function');
      return run({ tables, ...structuredClone(observations) });
    });
  } catch (error) {
    if ((error as Error | undefined)?.name === 'AssertionError') return [(error as Error).message];
    failCheck(check, `it threw in ${module.placeOf(error) ?? 'its module'}`, String(error), expected);
  }
  if (result === undefined || result === null) return undefined;
  if (typeof result === 'string') return [result];
  if (Array.isArray(result)) return result.length === 0 ? undefined : result.map((row) => JSON.stringify(row));
  if (result instanceof Promise) result.catch(() => {});
  return failCheck(
    check,
    'it returned another kind of value',
    result instanceof Promise ? 'a promise' : typeof result,
    expected,
  );
}

function failCheck({ name, when }: Check, problem: string, received: string, expected: string): never {
  return fail('input/invalid', {
    message: `the check "${name}" cannot run: ${problem}`,
    path: `field ${when}.${name}`,
    received,
    expected,
    nextStep: 'For example: never: { charged twice: select from quorate.calls where not replayed having count(*) > 1 }',
  });
}
