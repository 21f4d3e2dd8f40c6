/** Selects the requests that race with the migration, and the preemptions of each race. */

import type { LockTrace } from '../../../kernel/services/migration.ts';
import { MIGRATION } from '../../../kernel/services/service-names.ts';
import { isOpaque, resourcesOf, unqualified } from '../model/conflicts.ts';
import { Counter } from '../model/counter.ts';
import { mentions, onlyEndsTransaction } from '../model/meaning.ts';
import { type Exchange, labelOf, type ServiceRun, type ServiceSchedule, workOf } from '../model/schedule.ts';
import type { UpgradePlan } from '../model/upgrade-plan.ts';
import { branchesOf, type Space } from '../search/branching.ts';

/** The first iterations of a loop, such as a backfill, stand for the others. */
const ITERATIONS_MAX = 2;

/** The statements that change data or the schema, or would do so if the tables had other rows. */
export function writesOf(work: readonly Exchange[]): Exchange[] {
  // A commit only repeats the writes of its transaction, except in an embedded store.
  return work.filter(
    (each) => !each.isRead && (each.isLocal || !onlyEndsTransaction(each)) && (each.hasEffect || each.writes?.length),
  );
}

/** Whether the statement uses one of the tables or keys. A change of the schema has their names only in its words. */
export function touches(statement: Exchange, names: readonly string[]): boolean {
  return names.some((name) =>
    isOpaque(statement) ? mentions(statement, name) : resourcesOf(statement).includes(name),
  );
}

/**
 * The migration changes and checks no row of the tables that the `work` uses, and takes at most one lock on them. A statement of a
 * request then runs entirely before or after it, and a deadlock would need a second lock.
 */
export function isPlainSchemaChange(trace: LockTrace | undefined, work: readonly Exchange[]): boolean {
  if (trace === undefined || trace.unobserved.length > 0 || work.some(({ routines }) => routines)) return false;
  const used = new Set(work.flatMap(resourcesOf).map(unqualified));
  const isUsed = (name: string): boolean => used.has(unqualified(name));
  const locks = new Set<string>();
  for (const { isQuery, rowSources = [], transaction, locks: held, work: scanned } of trace.statements) {
    const usesRows = [...scanned.keys(), ...rowSources].some(isUsed);
    // A mere read gives no request a conflict.
    if (usesRows && !isQuery) return false;
    for (const [table, mode] of held) if (isUsed(table)) locks.add(`${transaction} ${table} ${mode}`);
  }
  return locks.size <= 1;
}

export function usesDataOf(work: readonly Exchange[], migration: readonly Exchange[]): boolean {
  return work.some((statement) => migration.some((write) => mayConflict(statement, write)));
}

/**
 * Returns one index for each sequence of statements, or in a quick test, enough of them to have each kind of access.
 * `requests` has the round trips of each request and its jobs.
 */
export function racingRequests(
  requests: readonly (readonly Exchange[])[],
  migration: readonly Exchange[],
  depth: UpgradePlan['depth'],
): number[] {
  const writes = writesOf(migration);
  const featuresOf = (work: readonly Exchange[]): Set<string> => {
    if (depth === 'quick') return new Set(accessesOf(work, writes).values());
    const conflicts = work.some((statement) => writes.some(({ target }) => target === statement.target));
    return new Set(conflicts ? [work.map(labelOf).join()] : []);
  };
  const covered = new Set<string>();
  // A later request meets more data, so it goes first, and stands for equal ones.
  return requests
    .map((work, index) => ({ index, features: featuresOf(work) }))
    .reverse()
    .sort((a, b) => b.features.size - a.features.size)
    .flatMap(({ index, features }) => {
      const { size } = covered;
      for (const feature of features) covered.add(feature);
      return covered.size > size ? index : [];
    });
}

/** The command of each statement that may conflict, and the tables that it locks after those of its transaction. */
function accessesOf(work: readonly Exchange[], writes: readonly Exchange[]): Map<Exchange, string> {
  const accesses = new Map<Exchange, string>();
  const held = new Map<number | undefined, string[]>();
  for (const statement of work) {
    const { connection, verb, isInTransaction } = statement;
    const earlier = held.get(connection) ?? [];
    const tables = resourcesOf(statement).filter((name) =>
      writes.some((write) => mayConflict({ ...statement, reads: [name], writes: [] }, write)),
    );
    const locked = [...new Set([...earlier, ...tables])];
    if (writes.some((write) => mayConflict(statement, write)))
      accesses.set(statement, `${verb} ${tables.at(0)} ${locked.join()}`);
    held.set(connection, isInTransaction ? locked : []);
  }
  return accesses;
}

/** The schedules that hold one side of a serial run between two of its statements, while the other side runs. */
export function preemptionsOf(serial: ServiceRun, space: Space, depth: UpgradePlan['depth']): ServiceSchedule[] {
  const work = workOf(serial);
  const writes = writesOf(work.filter(({ actor }) => actor === MIGRATION));
  const shared = work.filter((each) => each.actor !== MIGRATION && writes.some((write) => mayConflict(each, write)));
  const relevant = work.filter((each) =>
    each.actor === MIGRATION
      ? shared.some((statement) => mayConflict(statement, each)) || (depth === 'full' && writes.includes(each))
      : depth === 'full' || shared.includes(each),
  );
  const iterations = new Counter();
  const accesses = depth === 'quick' ? accessesOf(shared, writes) : undefined;
  return branchesOf(serial, space, 1)
    .filter(({ exchange, deviation: { kind, actor, first: [rival] = [] } }) => {
      if (!relevant.includes(exchange) || ![actor, rival].includes(MIGRATION)) return false;
      if (kind !== 'switch') return kind === 'split-batch';
      const isFirst = relevant.find((each) => each.actor === actor) === exchange;
      const access = accesses?.get(exchange);
      return (
        !isFirst && iterations.add(`${actor} ${rival} ${access ?? labelOf(exchange)}`) <= (access ? 1 : ITERATIONS_MAX)
      );
    })
    .map(({ deviation }) => ({ ...serial.schedule, deviations: [deviation] }));
}

/** A script, a stored function or a batch may use any table. */
function mayConflict(statement: Exchange, migration: Exchange): boolean {
  const isUnknown = isOpaque(statement) || migration.isBatch === true || migration.routines !== undefined;
  return statement.target === migration.target && (isUnknown || touches(migration, resourcesOf(statement)));
}
