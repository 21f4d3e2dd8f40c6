/**
 * Finds the two statements whose conflict best explains a violation. Statements name tables and not rows, so the pair is
 * the most plausible one, and the anomaly is named only if the trace has its whole pattern.
 */

import { resourcesOf } from '../model/conflicts.ts';
import { findOvertaker, lateCommitsOf } from '../model/late-commits.ts';
import { maskTimesAndTokens, maskValues } from '../model/masks.ts';
import { clausesOf, isLockingRead, isQuery, mentions, modifiesRows, onlyEndsTransaction } from '../model/meaning.ts';
import { type Exchange, exchangesOf, isFault, type ServiceRun } from '../model/schedule.ts';
import type { Check } from '../model/service-plan.ts';
import { differencesOf, errorsOf } from '../model/violation.ts';
import { baseName } from '../oracles/check-inputs.ts';
import { findStoreError } from '../oracles/race-errors.ts';

/** The search for a stale read is quadratic, so it covers this many statements on each side of the first deviation. */
const WINDOW = 600;
const SQLITE_CONSTRAINT = /constraint failed: ([\p{L}\w]+)\./u;

export const ANOMALIES = ['lost update', 'check then insert', 'write skew', 'deadlock', 'duplicate effect'] as const;

export interface Conflict {
  readonly anomaly: (typeof ANOMALIES)[number] | undefined;
  /** For a stale read: the read, and the write that it missed. */
  readonly statements: readonly [Exchange, Exchange];
  /** The response that preceded the commit of the second statement. */
  readonly earlyResponse?: Exchange;
  readonly staleRead?: {
    readonly resource: string;
    /** The write with which the reader continued. */
    readonly next: Exchange;
    /** Present if the three statements are in a serial order, and overlap only because this commit came later. */
    readonly heldCommit: Exchange | undefined;
  };
}

interface Step {
  readonly exchange: Exchange;
  readonly index: number;
  /** The statement and its arguments, without numbers and ids. */
  readonly shape: string;
  /** The step that ended its transaction, which may be itself. */
  end?: Step | undefined;
}

interface StaleRead {
  readonly resource: string;
  readonly read: Step;
  readonly missed: Step;
  readonly next: Step;
}

export function findConflict(run: ServiceRun, checked: ReadonlySet<string>): Conflict | undefined {
  const { deviations } = run.schedule;
  const steps = stepsOf(run);
  if (errorsOf(run.violation).some(({ code }) => code === 'deadlock')) return findDeadlock(steps);
  if (run.violation?.kind === 'partial') return findInterruption(run);
  if (run.violation?.kind === 'early-response') return findOvertakenCommit(exchangesOf(run.events));
  const canOverlap = deviations.some((each) => !isFault(each) || each.kind === 'pause');
  const stale = canOverlap ? findStaleRead(steps, checked) : undefined;
  if (stale?.staleRead !== undefined && checked.has(stale.staleRead.resource)) return stale;
  return findDuplicate(run, steps, checked) ?? findDeadlock(steps) ?? stale;
}

/** The tables, keys and stubs that the violation is about. */
export function checkedResources({ violation, events, log }: ServiceRun, checks: readonly Check[]): Set<string> {
  const exchanges = exchangesOf(events).filter(({ isSignificant }) => isSignificant);
  if (violation?.kind === 'error') return new Set(failedTables(exchanges, log));
  if (violation?.kind !== 'check') {
    const differing = new Set(differencesOf(violation).map(({ resource }) => baseName(resource)));
    return new Set(exchanges.flatMap(resourcesOf).filter((name) => differing.has(baseName(name))));
  }
  const check = checks.find(({ name }) => name === violation.check);
  const text = [check && 'sql' in check ? check.sql : '', ...violation.rows].join(' ').toLowerCase();
  const words = new Set(text.match(/[\p{L}\w]+/gu));
  const isMentioned = (name: string): boolean =>
    words.has(baseName(name)) || (/\W/.test(name) && text.includes(name.toLowerCase()));
  return new Set(
    exchanges.flatMap(({ verb, reads = [], writes = [] }) =>
      [...reads, ...writes].filter((name) => (verb === 'call' ? text.includes('quorate.calls') : isMentioned(name))),
    ),
  );
}

/**
 * An embedded store shows only the first statement of a transaction, and no failed constraint. The service may have logged
 * its table. Otherwise, a race breaks a constraint where the other request has inserted or deleted a row.
 */
function failedTables(exchanges: readonly Exchange[], log: ServiceRun['log']): readonly string[] {
  const failed = exchanges.filter(({ isError }) => isError);
  const commits = exchanges.filter(({ isLocal, verb }) => isLocal && verb === 'commit');
  if (failed.length > 0 || commits.length === 0) return failed.flatMap(({ writes = [] }) => writes);
  const logged = log.flatMap(({ text }) => SQLITE_CONSTRAINT.exec(text)?.[1] ?? []);
  const resized = commits
    .flatMap(({ changes = [] }) => changes)
    .flatMap(({ table, added, removed }) => (added.length === removed.length ? [] : baseName(table)));
  if (logged.length > 0) return logged;
  const written = commits.flatMap(({ writes = [] }) => writes).filter((name) => resized.includes(baseName(name)));
  return [...written, ...(findStoreError(exchanges)?.writes ?? [])];
}

/** The stale reads of the `checked` tables, each with the write that followed it. */
export function stalePairs(run: ServiceRun, checked: ReadonlySet<string>): Record<'read' | 'write', Exchange>[] {
  return [...staleReads(stepsOf(run))].flatMap(({ resource, read, next }) =>
    checked.has(resource) ? { read: read.exchange, write: next.exchange } : [],
  );
}

function stepsOf({ events }: ServiceRun): Step[] {
  const work = events.filter(
    (event) =>
      event.kind === 'deviation' || (event.kind === 'exchange' && event.role === 'round-trip' && event.isSignificant),
  );
  const center = work.findIndex(({ kind }) => kind === 'deviation');
  const steps = exchangesOf(work.slice(Math.max(0, center - WINDOW), center + WINDOW)).map(
    (exchange, index): Step => ({ exchange, index, shape: maskValues(exchange.text) }),
  );
  const ends = new Map<number | undefined, Step>();
  for (const step of steps.toReversed()) {
    if (!step.exchange.isInTransaction) ends.set(step.exchange.connection, step);
    step.end = ends.get(step.exchange.connection);
  }
  return steps;
}

/** The last write before the kill, and the response that the client ended with. */
function findInterruption({ events }: ServiceRun): Conflict | undefined {
  const exchanges = exchangesOf(events);
  const write = exchanges.find(({ fault }) => fault === 'kill');
  const response = exchanges.findLast(({ role, actor }) => role === 'response' && actor === write?.actor);
  return write && response && { anomaly: undefined, statements: [write, response] };
}

function findOvertakenCommit(exchanges: readonly Exchange[]): Conflict | undefined {
  for (const late of lateCommitsOf(exchanges)) {
    const read = findOvertaker(late, exchanges);
    if (read !== undefined)
      return { anomaly: undefined, statements: [read, late.commit], earlyResponse: late.response };
  }
  return undefined;
}

function findDeadlock(steps: readonly Step[]): Conflict | undefined {
  const victim = steps.find(({ exchange }) => exchange.isDeadlock);
  if (victim === undefined) return undefined;
  const [other] = steps
    .filter(
      ({ exchange }) =>
        exchange.wasBlocked && exchange.target === victim.exchange.target && exchange !== victim.exchange,
    )
    .sort((a, b) => Math.abs(a.index - victim.index) - Math.abs(b.index - victim.index));
  return other && { anomaly: 'deadlock', statements: [other.exchange, victim.exchange] };
}

/** Two actions may rightly send equal statements to a store, so there only a repetition after a fault counts. */
function findDuplicate(
  { schedule }: ServiceRun,
  steps: readonly Step[],
  checked: ReadonlySet<string>,
): Conflict | undefined {
  const earlier = new Map<string, Exchange>();
  for (const { exchange } of steps.filter(isCommittedWrite)) {
    const { actor, target, text, verb, writes = [] } = exchange;
    const isRepeatable =
      schedule.deviations.some(isFault) &&
      (verb === 'insert' || clausesOf(exchange).some(({ isRelative }) => isRelative));
    if (!writes.some((name) => checked.has(name)) || !(verb === 'call' || isRepeatable)) continue;
    const keys = [JSON.stringify([verb === 'call' || actor, target, text])];
    // A retry may have a new random idempotency key, which is then the bug.
    if (verb === 'call' && schedule.deviations.some(isFault))
      keys.push(JSON.stringify([actor, target, maskTimesAndTokens(text)]));
    const first = keys.map((key) => earlier.get(key)).find(Boolean);
    if (first !== undefined) return { anomaly: 'duplicate effect', statements: [first, exchange] };
    for (const key of keys) earlier.set(key, exchange);
  }
  return undefined;
}

function findStaleRead(steps: readonly Step[], checked: ReadonlySet<string>): Conflict | undefined {
  let best: { readonly race: StaleRead; readonly score: number } | undefined;
  for (const race of staleReads(steps)) {
    const score = scoreOf(race, checked);
    if (best === undefined || score > best.score || (score === best.score && race.missed === best.race.missed))
      best = { race, score };
  }
  if (best === undefined) return undefined;
  const { resource, read, missed, next } = best.race;
  const uncommitted = missed.index < read.index ? missed : next.index < missed.index ? next : undefined;
  return {
    anomaly: checked.size === 0 || checked.has(resource) ? anomalyOf(best.race, steps) : undefined,
    statements: [read.exchange, missed.exchange],
    staleRead: { resource, next: next.exchange, heldCommit: uncommitted?.end?.exchange },
  };
}

/** Yields each read that missed a write of another actor, if that write began before the reader's own was committed. */
function* staleReads(steps: readonly Step[]): Generator<StaleRead> {
  const committed = steps.filter(isCommittedWrite);
  const attempted = steps.filter(
    (step) =>
      isCommittedWrite(step) ||
      step.exchange.isError ||
      (step.exchange.hasEffect === false && modifiesRows(step.exchange)),
  );
  for (const read of steps.filter(({ exchange }) => isQuery(exchange))) {
    const { actor, target, isLocal } = read.exchange;
    // An embedded store also lists the tables that its transaction may read.
    const reads = read.exchange.reads?.filter((name) => !isLocal || mentions(read.exchange, baseName(name))) ?? [];
    const own = attempted.filter(({ exchange, index }) => exchange.actor === actor && index >= read.index);
    for (const missed of committed) {
      const { exchange } = missed;
      const resource = exchange.writes?.find((name) => reads.includes(name));
      if (resource === undefined || exchange.actor === actor || exchange.target !== target) continue;
      // A read that waited for a lock has seen the write of its holder.
      if (
        (read.exchange.wasBlocked && read.index > missed.index && !read.exchange.isError) ||
        endOf(missed) < read.index
      )
        continue;
      const later = own.filter((step) => endOf(step) > missed.index);
      const same = later.filter((step) => step.exchange.writes?.includes(resource));
      const next = same.find((step) => step.exchange.name === exchange.name) ?? same[0] ?? later[0];
      if (next !== undefined) yield { resource, read, missed, next };
    }
  }
}

/** Each criterion outweighs all later ones. */
function scoreOf(race: StaleRead, checked: ReadonlySet<string>): number {
  const { resource, read, missed, next } = race;
  const { inSerial, clauses } = read.exchange;
  return [
    // A read that the serial run lacks only follows from the wrong decision.
    inSerial !== 'same' && inSerial !== 'absent',
    inSerial !== 'same',
    checked.has(resource),
    next.exchange.isError,
    // A write that waited for the other's lock has replaced the row that its read missed.
    inSerial === undefined && next.exchange.wasBlocked && next.exchange.writes?.includes(resource),
    inSerial === undefined && clauses?.hasAggregate,
    // A commit has no line of its own.
    missed.exchange.verb !== 'commit',
    next.exchange.name === missed.exchange.name,
    next.shape === missed.shape,
    read.exchange.isRead,
  ].reduce((score, isMet) => 2 * score + Number(isMet === true), 0);
}

function anomalyOf({ resource, read, missed, next }: StaleRead, steps: readonly Step[]): Conflict['anomaly'] {
  const [first, second] = [missed.exchange, next.exchange];
  if (!second.writes?.includes(resource)) return undefined;
  if (first.verb === 'insert' && second.verb === 'insert') return 'check then insert';
  if (second.isError || first.name !== second.name) return undefined;
  const rowsOf = (step: Step, side: 'added' | 'removed'): string[] =>
    (step.end?.exchange.changes ?? [])
      .flatMap((changes) =>
        changes[side].filter(({ key }) => key === resource || baseName(changes.table) === baseName(resource)),
      )
      .map((row) => JSON.stringify(row));
  const replaces = (a: Step, b: Step): boolean => rowsOf(a, 'removed').some((row) => rowsOf(b, 'added').includes(row));
  if (first.text === second.text || replaces(next, missed) || replaces(missed, next))
    return second.verb === 'update' && !second.clauses?.isRelative ? 'lost update' : undefined;
  const isMutual = steps
    .slice(0, missed.index + 1)
    .some(({ exchange }) => exchange.actor === first.actor && exchange.name === read.exchange.name);
  return isMutual && [missed, next].every((step) => rowsOf(step, 'removed').length > 0) ? 'write skew' : undefined;
}

/** A locking read and a commit have `writes` too, but change no row themselves. */
function isCommittedWrite({ exchange, end }: Step): boolean {
  const isBareCommit = onlyEndsTransaction(exchange) && !exchange.isLocal;
  // An embedded store skips the commit of a write that stores the same values again.
  return (
    exchange.hasEffect === true &&
    !isLockingRead(exchange) &&
    !isBareCommit &&
    (exchange.isLocal ?? end?.exchange.hasEffect) === true
  );
}

function endOf({ end, exchange, index }: Step): number {
  return end?.index ?? (exchange.isLocal ? index : Infinity);
}
