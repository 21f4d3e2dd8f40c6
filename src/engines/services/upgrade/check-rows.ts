/**
 * Runs the migration on generated rows. The first run has all edge rows. If it fails, the rows are made to satisfy the
 * new constraints. If that fails too, bisection finds the edge rows that cause it.
 */

import { FailureError } from '../../../kernel/failure.ts';
import { groupBy } from '../../../kernel/group-by.ts';
import { APPLY_FILES, type LockTrace } from '../../../kernel/services/migration.ts';
import { MIGRATION } from '../../../kernel/services/service-names.ts';
import { bareName, mentions } from '../../../kernel/services/sql/expressions.ts';
import { parentsOf, resolveTable } from '../model/catalog-identity.ts';
import {
  type BrokenWrite,
  type EdgeRow,
  type FilledTable,
  ORDINARY_ROWS,
  type RowRequest,
} from '../model/generated-rows.ts';
import { mentions as hasWord } from '../model/meaning.ts';
import {
  includesObject,
  type MigrationEffects,
  type Overwrite,
  type SchemaObject,
  type Tightening,
} from '../model/migration-effects.ts';
import type { Rollout } from '../model/rollout.ts';
import type { RolloutRun } from '../model/rollout-run.ts';
import type { UpgradePlan } from '../model/upgrade-plan.ts';
import { withGrowingWork } from '../oracles/lock-reports.ts';
import { REPEATED_MIGRATION } from '../plans/rollouts.ts';
import { ANY_TABLE, type DestructiveStatement, MigrationScope, statementsSentBy } from './migration-scope.ts';
import { breaksRule, castRules, edgeRowsOf, indexRules, ruleAgainst, tablesToFill } from './plan-rows.ts';
import { dependentsOf, triggersNaming, triggersOf } from './triggers.ts';

const RUNS_MAX = 24;

/** Deleted rows of a table, or overwritten values of a column. */
export interface Loss extends SchemaObject, Partial<Pick<Overwrite, 'example'>> {
  /** The statement that names it, if there is one. */
  readonly sql: string | undefined;
  /** The triggers that name it, unless a statement causes it directly. */
  readonly triggers: readonly string[];
}

export interface UntestedTable {
  readonly table: string;
  readonly cause: 'excluded' | 'no rows' | 'no values' | 'failure';
  /** The server's error, or the columns without values. */
  readonly detail: string;
}

export interface RowReport {
  readonly touched: readonly string[];
  readonly filled: readonly FilledTable[];
  /** The tables in which the migration tool keeps its own state. */
  readonly history: readonly string[];
  readonly losses: readonly Loss[];
  readonly brokenWrites: readonly BrokenWrite[];
  /** These changed no existing value, so their effect on production is unknown. */
  readonly untestedStatements: readonly DestructiveStatement[];
  readonly untestedTables: readonly UntestedTable[];
  /** The causes of failures that the catalog does not show. */
  readonly tightened: readonly Tightening[];
  readonly locks: LockTrace | undefined;
  readonly hasHiddenStatements: boolean;
}

export interface RowCheckInput {
  readonly plan: UpgradePlan;
  /** The SQL files of the migration, if it has any. */
  readonly scripts: readonly string[];
  /** The rollouts without generated rows, and their joined effects. */
  readonly runs: readonly RolloutRun[];
  readonly effects: MigrationEffects;
  readonly accepted: readonly string[];
  readonly run: (rollout: Rollout) => Promise<RolloutRun>;
}

export class RowCheck {
  private readonly input: RowCheckInput;
  private readonly scope: MigrationScope;
  private readonly passed: { readonly effects: MigrationEffects; readonly filled: readonly FilledTable[] }[] = [];
  private readonly brokenWrites: BrokenWrite[] = [];
  private readonly failed: RolloutRun[] = [];
  private readonly tightened: Tightening[] = [];
  private readonly untested: UntestedTable[] = [];

  constructor(input: RowCheckInput) {
    this.input = input;
    this.scope = new MigrationScope(input.scripts, input.effects);
    for (const run of input.runs) if (run.effects) this.scope.add(run);
  }

  async run(): Promise<RowReport> {
    const { scope } = this;
    const { plan, effects, accepted } = this.input;
    const all = [...effects.oldCatalog].flatMap(([table, { isView, root }]) => (isView || root ? [] : table));
    const isCommand = plan.migrations.some(({ command }) => command[0] !== APPLY_FILES);
    const history = isCommand ? await this.findHistory(all.filter((table) => scope.isTouched(table))) : [];
    const touched = all.filter((table) => !history.includes(table) && scope.isTouched(table));
    const waived = all.filter((table) => accepted.includes(`untested:${table}`));
    const excluded = [...waived, ...plan.untestedTables.flatMap((name) => resolveTable(all, name))];
    const altered = [...effects.oldCatalog.keys()].filter((name) => scope.isAltered(name));
    const affected = [
      ...touched,
      ...dependentsOf(effects.catalog, altered),
      ...altered.flatMap((table) => parentsOf(effects.oldCatalog, table)),
    ];
    const needed =
      (isCommand && touched.length > 0) || this.mayReachAnyTable(touched) ? all : tablesToFill(scope, affected);
    const tables = all.filter(
      (table) => needed.includes(table) && !history.includes(table) && !excluded.includes(table),
    );
    const edges = [...effects.oldCatalog].flatMap(([table, relation]) =>
      tables.includes(table) && (touched.includes(table) || scope.hasHiddenStatements)
        ? edgeRowsOf(scope, table, relation)
        : [],
    );
    const count =
      ORDINARY_ROWS + Math.max(0, ...[...groupBy(edges, ({ table }) => table).values()].map(({ length }) => length));
    const probed = tables.filter((table) => affected.includes(table));
    if (tables.length > 0) await this.explore({ tables, probed, count, edges, rules: [] });
    this.tightened.push(...scope.pairs.flatMap(indexRules));
    for (const table of touched) {
      if (waived.includes(table)) this.untested.push({ table, cause: 'excluded', detail: '' });
      if (!excluded.includes(table)) this.checkCoverage(table);
    }
    return this.report(touched, history);
  }

  /** A tool reads its history, or takes its lock, even when no migration is pending. Generated rows there would mislead it. */
  private async findHistory(touched: readonly string[]): Promise<string[]> {
    const { oldCatalog, compared } = this.input.effects;
    const related = [...oldCatalog.keys()].flatMap((table) =>
      parentsOf(oldCatalog, table).flatMap((parent) => [table, parent]),
    );
    const candidates = touched.filter(
      (table) =>
        !related.includes(table) &&
        !this.input.runs.some(({ data }) => data.has(table)) &&
        !this.scope.isAltered(table),
    );
    if (candidates.length === 0) return [];
    const idle = await this.input.run(REPEATED_MIGRATION).then(
      (run) => statementsSentBy('old', run),
      // The old version may lack the program.
      (error: unknown) => {
        if (error instanceof FailureError) return [];
        throw error;
      },
    );
    return candidates.filter((table) =>
      idle.some((each) => hasWord(each, bareName(table)) && each.verb === (compared.has(table) ? 'query' : 'insert')),
    );
  }

  /** Triggers, views and computed names lead to tables that no statement names. So does DROP TABLE in SQLite. */
  private mayReachAnyTable(touched: readonly string[]): boolean {
    const { effects, destructive, statements } = this.scope;
    const hasTriggers = touched.some((table) =>
      [effects.oldCatalog, effects.catalog].some((each) => triggersOf(each.get(table)).length > 0),
    );
    const isEmbedded = this.input.runs.some((run) => statementsSentBy(MIGRATION, run).some(({ isLocal }) => isLocal));
    return (
      isEmbedded ||
      destructive.some(({ table }) => table === ANY_TABLE || effects.oldCatalog.get(table)?.isView) ||
      (hasTriggers && statements.some(({ isSchemaChange }) => !isSchemaChange))
    );
  }

  private async explore(all: RowRequest): Promise<void> {
    const { scope } = this;
    if (await this.succeeds(all)) return;
    this.tightened.push(...scope.pairs.flatMap((pair) => castRules(scope, pair)));
    const rules = [...scope.effects.tightened, ...this.tightened];
    const edges = all.edges.filter((edge) => !rules.some((rule) => breaksRule(edge, rule)));
    if (rules.length > 0 && (await this.succeeds({ ...all, rules, edges }))) return;
    if (edges.length > 0 && (await this.succeeds({ ...all, rules, edges: [] })))
      return this.bisect({ ...all, rules }, [...groupBy(edges, ({ kind }) => kind).values()].flat());
    const touched = all.tables.filter((table) => scope.isTouched(table));
    const { error, sql } = this.lastFailure();
    const named = [error, sql].map((text) => touched.filter((table) => mentions(text, table)));
    this.giveUp([...named, touched].find(({ length }) => length > 0) ?? all.tables);
  }

  /** The migration fails on these edge rows together. */
  private async bisect(request: RowRequest, edges: readonly EdgeRow[]): Promise<void> {
    const [first] = edges;
    const relation = this.scope.effects.oldCatalog.get(first?.table ?? '');
    if (first && relation && edges.length === 1) return void this.tightened.push(ruleAgainst(first, relation));
    const failing: (readonly EdgeRow[])[] = [];
    if (this.passed.length + this.failed.length < RUNS_MAX)
      for (const half of [edges.slice(0, edges.length >> 1), edges.slice(edges.length >> 1)])
        if (!(await this.succeeds({ ...request, edges: half }))) failing.push(half);
    if (failing.length === 0) this.giveUp(edges.map(({ table }) => table));
    for (const half of failing) await this.bisect(request, half);
  }

  private async succeeds(request: RowRequest): Promise<boolean> {
    const rows = this.passed.length === 0 ? request : { ...request, probed: [] };
    const { effects: first } = this.input;
    const observesLocks = first.locks !== undefined && this.passed.length === 0;
    const run = await this.input.run({ prefix: [], steps: [{ kind: 'migrate-rows', rows, observesLocks }] });
    const { effects, filled = [] } = run;
    // A tool whose history was not recognized may take the generated rows for applied migrations.
    const hasAltered = ({ oldCatalog, catalog }: MigrationEffects): boolean =>
      JSON.stringify([...oldCatalog]) !== JSON.stringify([...catalog]);
    if (
      effects === undefined ||
      (this.scope.statements.some(({ isAlteration }) => isAlteration) && hasAltered(first) && !hasAltered(effects))
    ) {
      this.failed.push(run);
      return false;
    }
    this.scope.add(run);
    this.brokenWrites.push(...(run.brokenWrites ?? []));
    this.passed.push({ effects, filled });
    return true;
  }

  private lastFailure(): { readonly error: string; readonly sql: string } {
    const run = this.failed.at(-1);
    const { reply, template = '' } = (run && statementsSentBy(MIGRATION, run).find(({ isError }) => isError)) ?? {};
    const lines = run?.abort?.output.trim().split('\n') ?? ['it skipped its schema changes'];
    return { error: reply ?? lines.findLast((line) => /error/i.test(line)) ?? lines.at(-1) ?? '', sql: template };
  }

  private giveUp(tables: readonly string[]): void {
    for (const table of tables) this.untested.push({ table, cause: 'failure', detail: this.lastFailure().error });
  }

  private checkCoverage(table: string): void {
    const { scope, passed, untested } = this;
    const pair = scope.pairs.find((each) => each.table === table);
    if (pair === undefined || passed.length === 0) return;
    const compared = [scope, ...passed].flatMap(({ effects }) => effects.compared.get(table) ?? []);
    const error = passed[0]?.filled.find((each) => each.table === table)?.error;
    const empty = pair.old.columns.filter(({ name: column, isGenerated }) => {
      if (isGenerated || !pair.columns.has(column) || compared.includes(column)) return false;
      if (includesObject(scope.effects.replaced, { table, column })) return true;
      // Without ids, only values can show that a column was dropped and added again.
      const mayBeReplaced =
        pair.old.id === undefined &&
        scope.statementsAbout({ table, column }).some(({ mayReplaceColumns }) => mayReplaceColumns);
      return (
        mayBeReplaced || pair.columns.get(column)?.type !== pair.old.columns.find(({ name }) => name === column)?.type
      );
    });
    if (error !== undefined && compared.length === 0) untested.push({ table, cause: 'no rows', detail: error });
    else if (empty.length > 0)
      untested.push({ table, cause: 'no values', detail: empty.map(({ name }) => name).join(', ') });
  }

  private report(touched: readonly string[], history: readonly string[]): RowReport {
    const { scope, passed } = this;
    const all = [scope, ...passed].map(({ effects }) => effects);
    const observed: Omit<Loss, 'sql' | 'triggers'>[] = all.flatMap(({ deleted, overwritten }) => [
      ...deleted.map((table) => ({ table })),
      ...overwritten.filter((each) => !history.includes(each.table)),
    ]);
    const isTested = (each: DestructiveStatement): boolean => {
      const isSole = !scope.destructive.some((other) => other.sql !== each.sql && includesObject([other], each));
      const isExtension = isSole && all.some(({ extended }) => includesObject(extended, each));
      return (
        isExtension || history.includes(each.table) || scope.exercised.has(each.sql) || includesObject(observed, each)
      );
    };
    const { filled = this.failed[0]?.filled ?? [], effects } = passed[0] ?? {};
    const [small, large] = [scope.effects.locks, effects?.locks];
    const grown = filled.flatMap(({ table, generated }) => (generated >= ORDINARY_ROWS ? table : []));
    return {
      touched,
      history,
      filled,
      losses: distinct(observed).map((each) => ({ ...each, ...this.causeOf(each) })),
      brokenWrites: this.brokenWrites,
      untestedStatements: distinct([...scope.destructive, ...scope.filteredCopies()].filter((each) => !isTested(each))),
      untestedTables: distinct(this.untested),
      tightened: this.tightened.filter(
        (each, index) => !this.tightened.some((other, at) => covers(other, each, at < index)),
      ),
      locks: small &&
        large && {
          statements: withGrowingWork(small.statements, large.statements, grown),
          unobserved: [...new Set([...small.unobserved, ...large.unobserved])],
        },
      hasHiddenStatements: scope.hasHiddenStatements,
    };
  }

  private causeOf(loss: SchemaObject): Pick<Loss, 'sql' | 'triggers'> {
    const { scope } = this;
    const direct = scope.destructive.find((each) => includesObject([each], loss));
    if (direct) return { sql: direct.sql, triggers: [] };
    const [only, other] = scope.statementsAbout(loss);
    const mayFire = scope.hasHiddenStatements || scope.statements.some(({ isSchemaChange }) => !isSchemaChange);
    const triggers = mayFire ? triggersNaming(loss, [scope.effects.oldCatalog, scope.effects.catalog]) : [];
    return { sql: other ? undefined : only?.sql, triggers };
  }
}

/** Duplicates in several columns are also duplicates in each of them. */
function covers(rule: Tightening, other: Tightening, isEarlier: boolean): boolean {
  if (rule.query === other.query) return isEarlier;
  const areUnique = rule.kind === 'unique' && other.kind === 'unique' && rule.table === other.table;
  return areUnique && rule.columns.every((name) => other.columns.includes(name));
}

function distinct<Item extends SchemaObject>(items: readonly Item[]): Item[] {
  return [...groupBy(items, ({ table, column }) => `${table} ${column}`).values()].flatMap((group) =>
    group.slice(0, 1),
  );
}
