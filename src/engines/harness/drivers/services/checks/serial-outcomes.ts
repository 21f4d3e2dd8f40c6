/** The check of a test that has none: an interleaving must end in the same state as some serial order of the actions. */
import { canonicalJson, type Json } from '../../../../../kernel/canonical-json.ts';
import { itemAt } from '../../../../../kernel/invariant.ts';
import type { Row, Testbed } from '../../../../../kernel/testbed.ts';
import { maskTimesAndTokens } from '../masks.ts';
import type { Outcome, Violation } from '../schedule.ts';
import type { ServicePlan } from '../service-plan.ts';
import { storeViews } from './store-views.ts';

const SUCCESSES = 'successful request';
const DIFFERENCES_MAX = 5;

export async function readOutcome(plan: ServicePlan, testbed: Testbed, responses: readonly Row[]): Promise<Outcome> {
  const stubIds = Object.keys(plan.testbed.stubs).map((stub) => new RegExp(`${stub}_\\d+`, 'g'));
  const mask = (value: Json | undefined): string =>
    maskTimesAndTokens(
      stubIds.reduce(
        (text, id) => text.replace(id, '?'),
        typeof value === 'string' ? value : canonicalJson(value ?? null),
      ),
    );
  const tables = Object.entries(await testbed.tables()).map(([name, { rows, generated }]) => {
    const cell = (column: string, value: Json): string =>
      generated.includes(column) && value !== null ? '?' : mask(value);
    return [
      name,
      rows.map((row) =>
        Object.fromEntries(Object.entries(row).map(([column, value]) => [column, cell(column, value)])),
      ),
    ];
  });
  const views = await testbed.views();
  const expiringKeys: Record<string, string> = {};
  for (const [name, { entry }] of storeViews(plan.testbed)) {
    const persistent: Record<string, string>[] = [];
    for (const { [entry.key]: key, [entry.value]: value, [entry.ttl]: ttl } of views[name] ?? []) {
      if (ttl === null) persistent.push({ key: mask(key), value: mask(unordered(value)) });
      else expiringKeys[mask(key)] = mask(value);
    }
    tables.push([`quorate.${name}`, persistent]);
  }
  const representativeOf = (name: Json | undefined): string => {
    const identity = plan.actions.find(({ actor }) => actor === name)?.identity;
    return plan.actions
      .filter((action) => action.identity === identity)
      .map(({ actor }) => actor)
      .join(' or ');
  };
  return {
    tables: {
      ...Object.fromEntries(tables),
      'quorate.calls': testbed
        .calls()
        .filter(({ replayed, method }) => !replayed && method !== 'GET')
        .map(({ stub, method, path }) => ({ call: mask(`${stub} ${method} ${path}`).replaceAll(/\b\d+\b/g, '?') })),
      [SUCCESSES]: responses.filter(({ ok }) => ok).map(({ actor }) => ({ actor: representativeOf(actor) })),
    },
    expiringKeys,
  };
}

/** The order of a list is as incidental as the serial numbers of rows. */
function unordered(value: Json | undefined): Json | undefined {
  return Array.isArray(value) ? value.map((item) => maskTimesAndTokens(canonicalJson(item))).sort() : value;
}

export class SerialOutcomes {
  /** The columns that differed between two runs of one order, as `table.column`. */
  readonly unstable = new Set<string>();
  /** The expiring keys that had a value that no serial order gives them. Only the user knows whether that is a bug. */
  readonly doubtfulKeys = new Set<string>();
  compared = 0;
  /** The interleavings in which the service refused a request, which no serial order can match. */
  refusals = 0;
  private readonly outcomes: readonly Outcome[];
  private readonly unstableKeys: readonly string[];

  /** `repeated` has a second run of the first orders. */
  constructor(outcomes: readonly Outcome[], repeated: readonly Outcome[]) {
    this.outcomes = outcomes;
    const pairs = repeated.map((second, index) => [itemAt(outcomes, index), second] as const);
    for (const [first, second] of pairs) {
      for (const [table, rows] of Object.entries(first.tables)) {
        for (const column of Object.keys(rows[0] ?? {})) {
          const valuesIn = ({ tables }: Outcome): string =>
            String(tables[table]?.map((row) => JSON.stringify(row[column])).sort());
          if (valuesIn(first) !== valuesIn(second)) this.unstable.add(`${table}.${column}`);
        }
      }
    }
    this.unstableKeys = pairs.flatMap(([a, b]) =>
      Object.keys(a.expiringKeys).filter((key) => a.expiringKeys[key] !== b.expiringKeys[key]),
    );
  }

  judge(outcome: Outcome): Violation | undefined {
    const lines = this.linesOf(outcome);
    const differences = this.outcomes
      .map((serial) => this.linesOf(serial))
      .map((serial) => ({ extra: subtract(lines, serial), missing: subtract(serial, lines) }))
      .sort((a, b) => a.extra.length + a.missing.length - b.extra.length - b.missing.length);
    const hasSuccess = (list: readonly string[]): boolean => list.some((line) => line.startsWith(SUCCESSES));
    const comparable = differences.filter(({ extra }) => !hasSuccess(extra));
    if (comparable.length > 0 && comparable.every(({ missing }) => hasSuccess(missing))) {
      this.refusals += 1;
      return undefined;
    }
    this.compared += 1;
    for (const [key, value] of Object.entries(outcome.expiringKeys)) {
      const known = this.outcomes.flatMap(({ expiringKeys }) => expiringKeys[key] ?? []);
      if (known.length > 0 && !known.includes(value) && !this.unstableKeys.includes(key)) this.doubtfulKeys.add(key);
    }
    const { extra, missing } = itemAt(differences, 0);
    const rows = [
      ...extra.slice(0, DIFFERENCES_MAX).map((line) => `only in this run: ${line}`),
      ...missing.slice(0, DIFFERENCES_MAX).map((line) => `only in the closest serial order: ${line}`),
    ];
    return rows.length === 0 ? undefined : { check: 'The final state matches no serial order', when: 'serial', rows };
  }

  private linesOf({ tables }: Outcome): string[] {
    return Object.entries(tables).flatMap(([table, rows]) =>
      rows.map(
        (row) =>
          `${table} ${JSON.stringify(
            row,
            Object.keys(row).filter((column) => !this.unstable.has(`${table}.${column}`)),
          )}`,
      ),
    );
  }
}

/** The difference of two multisets. */
export function subtract(lines: readonly string[], others: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const line of others) counts.set(line, (counts.get(line) ?? 0) + 1);
  return lines.filter((line) => {
    const count = counts.get(line) ?? 0;
    counts.set(line, count - 1);
    return count <= 0;
  });
}
