/**
 * Records how the requests of a case were refused or stopped, as plain JSON for a checkpoint and a cache. Statements,
 * tables and keys appear only as hashes.
 */

import { fingerprint } from '../../../kernel/canonical-json.ts';
import { resourcesOf, unqualified } from '../model/conflicts.ts';
import { maskTimesAndTokens, maskValues } from '../model/masks.ts';
import { clausesOf, isLockingRead, isQuery, onlyEndsTransaction } from '../model/meaning.ts';
import { type Exchange, exchangesOf, type ServiceRun, workOf } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import type { Intervention } from './guard.ts';

const KEY_LENGTH = 8;

/** A statement of a request. `undone` is a write that was rolled back. */
interface PathStep {
  readonly name: string;
  readonly data: readonly string[];
  readonly result: 'read' | 'written' | 'rejected' | 'undone';
}

export interface RequestPath {
  readonly operation: string;
  readonly status: Exchange['status'];
  readonly steps: readonly PathStep[];
}

export interface CaseEvidence {
  /** The two requests of each serial order. */
  readonly orders: Readonly<Record<string, readonly RequestPath[]>>;
  /** The data on which the store has stopped a request, in any schedule. */
  readonly stops: Readonly<Record<Intervention, readonly string[]>>;
  /** The data that a second copy of a request reads and changes further, so that more copies may reach a limit. */
  readonly accumulated: readonly string[];
}

export const NO_EVIDENCE: CaseEvidence = { orders: {}, stops: { wait: [], reject: [], undo: [] }, accumulated: [] };

export function dataKeyOf(name: string): string {
  return fingerprint(maskValues(unqualified(name))).slice(0, KEY_LENGTH);
}

/** `operations` are those of the case, by actor. */
export function withRun(
  evidence: CaseEvidence,
  run: ServiceRun,
  { actions, prelude = [] }: ServicePlan,
  operations: Readonly<Record<string, readonly string[]>>,
): CaseEvidence {
  const work = workOf(run).filter(({ actor }) => actions.some((each) => each.actor === actor));
  const results = resultsOf(work);
  const having = (wanted: PathStep['result']): Exchange[] => work.filter((each) => results.get(each) === wanted);
  const add = (known: readonly string[], exchanges: readonly Exchange[]): string[] => [
    ...new Set([...known, ...exchanges.flatMap(dataOf)]),
  ];
  const stops = {
    wait: add(
      evidence.stops.wait,
      work.filter(({ wasBlocked }) => wasBlocked),
    ),
    reject: add(evidence.stops.reject, having('rejected')),
    undo: add(evidence.stops.undo, having('undone')),
  };
  const { order, deviations, isShared } = run.schedule;
  if (deviations.length > 0 || isShared || order.length !== 2) return { ...evidence, stops };
  const paths = order.map((actor) => ({
    operation: fingerprint(operations[actor] ?? []).slice(0, KEY_LENGTH),
    status: exchangesOf(run.events).findLast((each) => each.role === 'response' && each.actor === actor)?.status,
    steps: [...results].flatMap(([each, result]) =>
      each.actor === actor ? { name: fingerprint(each.name).slice(0, KEY_LENGTH), data: dataOf(each), result } : [],
    ),
  }));
  return {
    orders: { ...evidence.orders, [`${prelude.length} ${order.join()}`]: paths },
    stops,
    accumulated: add(evidence.accumulated, accumulatingWrites(work, having('written'), order[1])),
  };
}

/**
 * Returns the data of the statement that decided the refusal of a request, or undefined if it was not refused. A refused
 * request omits a write that the same operation makes in another position. It may still have the status 200.
 */
export function refusalOf(path: RequestPath, { orders }: CaseEvidence): readonly string[] | undefined {
  const written = writtenBy(path);
  for (const other of Object.values(orders).flat()) {
    const isOmitted = ({ result, data }: PathStep): boolean =>
      result === 'written' && data.some((each) => !written.includes(each));
    const end = other.operation === path.operation ? other.steps.findLastIndex(isOmitted) : -1;
    const index = path.steps.findLastIndex(({ name, result }) =>
      other.steps
        .slice(0, end + 1)
        .some((each) => each.name === name && (result === 'read' || (result === 'rejected' && each.result !== result))),
    );
    // A request that finds a row instead of creating it continues with its other writes.
    const continues = path.steps
      .slice(index + 1)
      .some(({ name, result }) => result === 'written' && other.steps.some((each) => each.name === name));
    if (index >= 0 && (path.status !== other.status || !continues)) return path.steps[index]?.data;
  }
  return undefined;
}

export function writtenBy({ steps }: RequestPath): string[] {
  return steps.flatMap(({ result, data }) => (result === 'written' ? data : []));
}

function dataOf(exchange: Exchange): string[] {
  return (exchange.writes?.length ? exchange.writes : resourcesOf(exchange)).map(dataKeyOf);
}

/** The end of a transaction has a result only if it fails, or if it alone reveals the writes of an embedded store. */
function resultsOf(work: readonly Exchange[]): Map<Exchange, PathStep['result']> {
  const resultOf = (exchange: Exchange, index: number): PathStep['result'] | undefined => {
    const { isRead, isError, hasEffect, isLocal, connection } = exchange;
    if (isError) return 'rejected';
    if (onlyEndsTransaction(exchange)) return isLocal ? 'written' : undefined;
    if (isRead || isLockingRead(exchange)) return 'read';
    if (!hasEffect) return 'rejected';
    const end = work.slice(index).find((each) => each.connection === connection && !each.isInTransaction);
    if (end?.hasEffect && end.verb !== 'rollback' && !end.isError) return 'written';
    // An embedded store skips the commit of a write that fails or matches nothing.
    return isLocal ? 'rejected' : 'undone';
  };
  return new Map(
    work.flatMap((exchange, index) => {
      const result = resultOf(exchange, index);
      return result === undefined ? [] : [[exchange, result] as const];
    }),
  );
}

function accumulatingWrites(work: readonly Exchange[], writes: readonly Exchange[], actor?: string): Exchange[] {
  const read = work.flatMap((each) => (each.actor === actor && isQuery(each) ? resourcesOf(each) : []));
  const repeats = (write: Exchange): boolean =>
    write.verb === 'update' &&
    !clausesOf(write).some(({ isRelative, isComputed }) => isRelative === true || isComputed) &&
    writes.some((each) => each.actor !== actor && maskTimesAndTokens(each.text) === maskTimesAndTokens(write.text));
  return writes.filter(
    (write) =>
      write.actor === actor &&
      !onlyEndsTransaction(write) &&
      !clausesOf(write).some(({ lock }) => lock?.kind === 'advisory') &&
      write.writes?.some((name) => read.includes(name)) &&
      !repeats(write),
  );
}
