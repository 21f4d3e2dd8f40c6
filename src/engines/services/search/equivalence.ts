/**
 * Dynamic partial-order reduction (Flanagan and Godefroid, POPL 2005) for two requests and one preemption. Such a schedule
 * holds the first request at some point, and gives the second its turn. Two points are equivalent if the statements between
 * them commute with that turn, so a finished run covers its neighbors. The serial orders are the first and the last point.
 *
 * Statements on one table commute if the runs show that they use different rows: a read gets the same reply before and after
 * the other request, or a write does not meet a lock.
 */

import { fingerprint } from '../../../kernel/canonical-json.ts';
import { groupBy } from '../../../kernel/group-by.ts';
import { isOpaque, resourcesOf } from '../model/conflicts.ts';
import { maskTimesAndTokens } from '../model/masks.ts';
import { type Exchange, exchangesOf, labelOf, type ServiceRun, type ServiceSchedule } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import { baseName } from '../oracles/check-inputs.ts';

/** One run at the commit of a transaction with this many writes may save several others. */
const LONG_TRANSACTION_WRITES = 3;

/** A statement of the held request. The point before the nth is 2n, and the point before its implicit commit is 2n + 1. */
interface Held {
  readonly statement: Exchange;
  /** As a deviation has it. */
  readonly position: string;
  readonly point: number;
  /** The last point at which its transaction is open. */
  endPoint: number;
  readonly transactionWrites: Exchange[];
}

/** The statements that the second request sent while the first was held at `point`. */
interface Turn {
  readonly point: number;
  readonly statements: readonly Exchange[];
  readonly isComplete: boolean;
}

/** The statements of a request in the serial orders, by label and occurrence. */
type Serial = Readonly<Record<'first' | 'last', ReadonlyMap<string, Exchange>>>;

interface Order {
  readonly held: readonly Held[];
  readonly turns: Turn[];
}

export class Equivalence {
  private readonly plan: ServicePlan;
  /** By the actor that starts. */
  private readonly orders = new Map<string, Order>();
  private readonly counterparts = new WeakMap<Exchange, Record<keyof Serial, Exchange | undefined>>();
  private readonly serial = new Map<string, Serial>();
  private readonly tables: ReadonlySet<string>;

  /** The requests must change only the tables and keys that their statements name. */
  constructor(plan: ServicePlan, serialRuns: readonly ServiceRun[]) {
    const { actions, hasOneReplica, testbed } = plan;
    const runs = serialRuns.filter(({ schedule }) => !schedule.isShared && !schedule.isSpaced);
    const identityOf = (actor = ''): string => actions.find((each) => each.actor === actor)?.identity ?? '';
    const workAt = (place: number, actor: string | undefined): Exchange[] | undefined => {
      const run = runs.find(({ schedule }) => identityOf(schedule.order[place]) === identityOf(actor));
      return run && stepsOf(run).filter((each) => each.actor === run.schedule.order[place] && isStatement(each));
    };
    this.plan = plan;
    this.tables = new Set(Object.keys(runs[0]?.outcome?.serials ?? {}).map(baseName));
    // Requests in one process also share its memory.
    const sharesProcesses = hasOneReplica || Object.keys(testbed.services ?? {}).length > 0;
    if (actions.length !== 2 || sharesProcesses || !runs.every(isSequential)) return;
    for (const { actor } of actions) {
      const [first, last] = [workAt(0, actor), workAt(1, actor)];
      if (first === undefined || last === undefined) return;
      this.serial.set(actor, { first: byOccurrence(first), last: byOccurrence(last) });
    }
    for (const { schedule } of runs) {
      const [actor = '', rival = ''] = schedule.order;
      const held = heldOf(this.match(actor, workAt(0, actor) ?? []));
      const turns = [0, 1].map((place) => ({
        point: place * 2 * held.length,
        statements: this.match(rival, workAt(place, rival) ?? []),
        isComplete: true,
      }));
      this.orders.set(actor, { held, turns });
    }
  }

  /** Learns from a run that reached its deviation and ended. */
  add(run: ServiceRun): void {
    const place = this.locate(run.schedule);
    const [actor, rival = ''] = run.schedule.order;
    const work = stepsOf({ events: run.events.slice(run.events.findIndex(({ kind }) => kind === 'deviation')) });
    if (place === undefined || work.some((each) => each.actor !== actor && each.actor !== rival)) return;
    const rest = work.slice(work.findIndex((each) => each.actor === rival));
    const end = rest.findIndex((each) => each.actor === actor);
    const turn = end < 0 ? rest : rest.slice(0, end);
    place.order.turns.push({
      point: place.point,
      statements: this.match(rival, turn.filter(isStatement)),
      isComplete: turn.some(({ role }) => role === 'response'),
    });
  }

  /** Whether an earlier run has the result of the schedule. */
  covers(schedule: ServiceSchedule): boolean {
    const { order, point = 0 } = this.locate(schedule) ?? {};
    return order?.turns.some((turn) => this.canMove(order.held, turn, point)) === true;
  }

  /** Whether the schedule holds a long transaction with all its locks. */
  isAtLongCommit(schedule: ServiceSchedule): boolean {
    const { order, point = 0 } = this.locate(schedule) ?? {};
    const { statement, transactionWrites = [] } = order?.held[point / 2] ?? {};
    return statement?.isCommit === true && transactionWrites.length >= LONG_TRANSACTION_WRITES;
  }

  private locate({
    order: [actor = '', rival],
    deviations: [deviation, second],
    isShared,
    isSpaced,
    isExact,
    isCold,
  }: ServiceSchedule): { readonly order: Order; readonly point: number } | undefined {
    const order = this.orders.get(actor);
    if (order === undefined || deviation === undefined || (second ?? isShared ?? isSpaced ?? isExact ?? isCold))
      return undefined;
    const { kind, position, first, pauseMs } = deviation;
    if ((kind !== 'switch' && kind !== 'split') || first?.[0] !== rival || pauseMs !== undefined) return undefined;
    const held = order.held.find((each) => each.position === position);
    return held && { order, point: held.point + Number(kind === 'split') };
  }

  /** Whether the turn could have happened at `target` with the same results. */
  private canMove(all: readonly Held[], turn: Turn, target: number): boolean {
    const isCrossed = (point: number): boolean => point < turn.point !== point < target;
    const hasMetLock = turn.statements.some((each) => this.hasMetLock(each));
    return all.every((held) => {
      const { statement, point, endPoint } = held;
      const [crossesExecution, crossesCommit] = [isCrossed(point), !statement.isRead && isCrossed(endPoint)];
      const isLockHarmless = point < turn.point && turn.point <= endPoint && !hasMetLock;
      return turn.statements.every((other) => {
        if (other.target !== statement.target || !(crossesExecution || crossesCommit)) return true;
        if (isOpaque(statement) || isOpaque(other)) return false;
        // A blocked statement waits for the commit, wherever the turn begins after its lock.
        if (other.wasBlocked) return !crossesCommit && point >= turn.point;
        if (mayBlock(held, other) && !isLockHarmless) return false;
        // An earlier commit of the held request may have overwritten the other's write in a serial order.
        const isComparable = (): boolean =>
          turn.isComplete && this.isUsual(other) && commitsOf(all, statement).every((each) => each >= point);
        if (crossesExecution && this.observes(statement, other, isComparable)) return false;
        return !(crossesCommit && this.observes(other, statement, () => commitsOf(all, other).length === 1));
      });
    });
  }

  /** `isComparable` is true if the serial orders show the data before and after the write, and no state lies between. */
  private observes(reader: Exchange, writer: Exchange, isComparable: () => boolean): boolean {
    if (writer.isRead || writer.isCommit || reader.isCommit) return false;
    const { first, last } = this.counterparts.get(reader) ?? {};
    const isUnaffected = [first, last].every((each) => each !== undefined && hasSameResult(reader, each));
    if (isUnaffected && isComparable()) return false;
    // A foreign key lets a write fail because of another table, and lets a delete cascade.
    if (!isUnaffected && (!reader.isRead || /\bdelete\b/i.test(writer.template))) return true;
    const isSql = this.plan.testbed.stores[reader.target]?.isSql === true;
    const readsView = isSql && reader.reads?.some((name) => !this.tables.has(baseName(name))) === true;
    return readsView || overlaps(reader, writer);
  }

  /** A statement that skips locked rows, or fails instead of waiting, gets another result than it does alone. */
  private hasMetLock(statement: Exchange): boolean {
    const { wasBlocked, isError, isRead } = statement;
    const { first } = this.counterparts.get(statement) ?? {};
    return wasBlocked === true || isError === true || !(isRead || (first && hasSameResult(statement, first)));
  }

  /** Whether the write is the one whose effect the other request saw in a serial order. */
  private isUsual(write: Exchange): boolean {
    const { first } = this.counterparts.get(write) ?? {};
    return first !== undefined && maskTimesAndTokens(first.text) === maskTimesAndTokens(write.text);
  }

  private match(actor: string, statements: readonly Exchange[]): readonly Exchange[] {
    const serial = this.serial.get(actor);
    for (const [key, statement] of byOccurrence(statements))
      this.counterparts.set(statement, { first: serial?.first.get(key), last: serial?.last.get(key) });
    return statements;
  }
}

/** The work that begins after a later jump of the clock follows both requests in every schedule. */
function stepsOf({ events }: Pick<ServiceRun, 'events'>): Exchange[] {
  const work = exchangesOf(events).filter(({ isSignificant }) => isSignificant);
  const endMs = work.findLast(({ role }) => role === 'response')?.atMs ?? Infinity;
  return work.filter(({ atMs }) => atMs <= endMs);
}

function isStatement({ role }: Exchange): boolean {
  return role === 'round-trip';
}

/** Whether one request ran after the other, and nothing else did any work. */
function isSequential(run: ServiceRun): boolean {
  const turns = stepsOf(run).filter(({ actor }, index, all) => actor !== all[index - 1]?.actor);
  return turns.map(({ actor }) => actor).join() === run.schedule.order.join();
}

function byOccurrence(statements: readonly Exchange[]): Map<string, Exchange> {
  return new Map(
    [...groupBy(statements, labelOf)].flatMap(([label, same]) =>
      same.map((each, index) => [`${label} ${index}`, each]),
    ),
  );
}

function heldOf(statements: readonly Exchange[]): Held[] {
  const open = new Map<number | undefined, Held[]>();
  return statements.map((statement, index) => {
    const { connection, isInTransaction, isRead, isCommit } = statement;
    const transaction = open.get(connection) ?? [];
    const transactionWrites = transaction[0]?.transactionWrites ?? [];
    const position = fingerprint(statement.position);
    const held = { statement, position, point: 2 * index, endPoint: 2 * statements.length - 1, transactionWrites };
    if (!isRead && !isCommit) transactionWrites.push(statement);
    open.set(connection, isInTransaction ? [...transaction, held] : []);
    if (!isInTransaction)
      for (const each of [...transaction, held]) each.endPoint = held.point + Number(transaction.length === 0);
    return held;
  });
}

/** The points at which the held request commits a write to a table of the statement. */
function commitsOf(all: readonly Held[], statement: Exchange): number[] {
  const writes = all.filter((held) => !held.statement.isRead && overlaps(statement, held.statement));
  return [...new Set(writes.map(({ endPoint }) => endPoint))];
}

/** Two transactions can also deadlock on the rows that foreign keys refer to. */
function mayBlock({ statement, transactionWrites }: Held, other: Exchange): boolean {
  if ([statement, other].some(({ isRead, isCommit }) => isRead || isCommit)) return false;
  return (
    other.writes?.some((name) => statement.writes?.includes(name)) === true ||
    (transactionWrites.length > 1 && other.isInTransaction === true)
  );
}

function overlaps(reader: Exchange, { writes = [] }: Exchange): boolean {
  return resourcesOf(reader).some((name) => writes.includes(name));
}

/** The arguments of a write have times and new ids, and an insert returns its id. A subquery hides what a write read. */
function hasSameResult(own: Exchange, other: Exchange): boolean {
  const { isRead, template, digest, text, isError } = own;
  if (digest === undefined || isError || other.isError) return false;
  if (isRead || /^select\b/i.test(template)) return text === other.text && digest === other.digest;
  if (/\bselect\b/i.test(template)) return false;
  return digest === other.digest || (isPlainInsert(own) && own.hasEffect === other.hasEffect);
}

function isPlainInsert({ template }: Exchange): boolean {
  return /^insert\b/i.test(template) && !/\bupdate\b/i.test(template);
}
