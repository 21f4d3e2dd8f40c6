/**
 * Lists the schedules that differ from a run by one more deviation, for iterative context bounding (Musuvathi and Qadeer,
 * PLDI 2007). A preemption or a fault costs 1, and the choice after an actor ends or blocks is free. Actions start in the
 * order of the schedule, so each interleaving descends from exactly one serial order.
 */

import { fingerprint } from '../../../kernel/canonical-json.ts';
import { intern } from '../../../kernel/services/text-cache.ts';
import { type Housekeeping, POLL_WAIT_MS } from '../execution/time/housekeeping.ts';
import { affects, isDurable } from '../model/conflicts.ts';
import { Counter } from '../model/counter.ts';
import { APPLIES_TO, isWebhookRequest } from '../model/deviations.ts';
import { maskTimesAndTokens } from '../model/masks.ts';
import { clausesOf } from '../model/meaning.ts';
import { laterRounds } from '../model/recurring-jobs.ts';
import {
  type Deviation,
  type DeviationKind,
  type Exchange,
  exchangesOf,
  isFault,
  labelOf,
  type ServiceRun,
  switchesAfterPoint,
} from '../model/schedule.ts';
import { isHttpAction, isWebhook, type ServicePlan } from '../model/service-plan.ts';

/** The limit of a name in a scenario. */
const LABEL_LENGTH_MAX = 200;

export interface Branch {
  readonly deviation: Deviation;
  readonly cost: 0 | 1;
  readonly exchange: Exchange;
}

export interface Space {
  readonly plan: ServicePlan;
  readonly faults: readonly DeviationKind[];
  readonly polls: Housekeeping['polls'];
  /** A preemption at such a statement of a job equals one at its next or previous access to the application's data. */
  readonly isBookkeeping?: (exchange: Exchange) => boolean;
}

type Variant = Pick<Deviation, 'kind' | 'first' | 'pauseMs' | 'outcome' | 'splitAfter' | 'isOptional'>;

/** A schedule has at most one fault. */
export function branchesOf(run: ServiceRun, space: Space, costMax: number): Branch[] {
  const { events, schedule } = run;
  const last = schedule.deviations.at(-1);
  const exchanges = exchangesOf(events);
  const from = exchangesOf(events.slice(0, events.findLastIndex(({ kind }) => kind === 'deviation') + 1)).length;
  if (last !== undefined && wasFutile(last, exchanges.slice(from))) return [];
  // Without checks, no oracle decides a stop or a failover together with a race.
  const needsSerialOrder = (kind: DeviationKind): boolean =>
    space.plan.checks.length === 0 && (kind === 'stop' || kind === 'failover');
  if (last !== undefined && needsSerialOrder(last.kind)) return [];
  // An outcome is an input of the service, so a fault can follow it.
  const hasFault = schedule.deviations.some((each) => isFault(each) && each.kind !== 'outcome');
  const faults =
    schedule.isShared || hasFault ? [] : space.faults.filter((kind) => last === undefined || !needsSerialOrder(kind));
  const walk = new Walk(exchanges, schedule.order, space);
  // The point of a split has already run, and the actor after a switch or a split is part of that deviation.
  const isSplit = switchesAfterPoint(last?.kind);
  const first = from + Number(isSplit || last?.kind === 'early-webhook');
  const isForced = (index: number): boolean => index === first && (last?.kind === 'switch' || isSplit);
  return exchanges.flatMap((exchange, index) => {
    const { isSignificant, fault, choice } = exchange;
    const variants: Variant[] = [];
    if (index >= first && fault === undefined) {
      if (isSignificant && (costMax > 0 || choice.isFree) && !space.isBookkeeping?.(exchange))
        variants.push(...walk.interleavings(exchange));
      if (space.plan.checks.length > 0 && !schedule.isShared && (isSignificant || walk.isFirstOfItsKind(exchange)))
        variants.push(...(exchange.outcomes ?? []).map((outcome): Variant => ({ kind: 'outcome', outcome })));
      // Each kind of heartbeat and empty poll gets its faults once, in the serial orders.
      if (costMax > 0 && (isSignificant || (last === undefined && walk.isFirstOfItsKind(exchange))))
        variants.push(...walk.faults(exchange, faults));
    }
    let location: Omit<Deviation, 'kind'> | undefined;
    const branches = variants
      .filter(({ kind }) => !space.plan.isAtomic || (kind === 'kill' && walk.isBetweenWrites(exchange)))
      .filter(({ kind }) => !space.plan.pausesUnderLock || kind !== 'pause' || walk.isWriteUnderLock(exchange))
      .filter(({ kind }) => APPLIES_TO[kind](exchange) && !(kind === 'switch' && isForced(index)))
      .map((variant): Branch => {
        location ??= walk.locate(exchange);
        return {
          deviation: { ...variant, ...location },
          cost: walk.isFree(variant, exchange, last === undefined) ? 0 : 1,
          exchange,
        };
      });
    walk.pass(exchange);
    return branches.filter(({ cost }) => cost <= costMax);
  });
}

/**
 * On a connection that two actors share, a held statement also holds the other actor. Returns the deviation that gives
 * that actor its turn, by holding the preceding reply instead. Separate replicas have covered this for a shared one.
 */
export function lateReplyOf({ events, schedule }: ServiceRun, space: Space): Deviation | undefined {
  const last = schedule.deviations.at(-1);
  if (schedule.isShared || (last?.kind !== 'switch' && last?.kind !== 'late-reply')) return undefined;
  const exchanges = exchangesOf(events);
  const from = exchangesOf(events.slice(0, events.findLastIndex(({ kind }) => kind === 'deviation') + 1)).length;
  const later = exchanges.slice(from + Number(last.kind === 'late-reply'));
  const end = later.findIndex(({ actor }) => actor === last.actor);
  const held = later[end];
  if (held?.connection === undefined) return undefined;
  const isRival = ({ actor }: Exchange): boolean => actor === last.first?.[0];
  const turn = later.slice(0, end).filter(isRival);
  const stalled = last.kind === 'switch' ? later.slice(end).find(isRival) : turn.at(-1);
  if (stalled?.connection !== held.connection || turn.some(({ role }) => role === 'response')) return undefined;
  const index = exchanges.slice(0, from).findLastIndex(({ task }) => task === held.task);
  const previous = exchanges[index];
  // Only a store or a stub can hold a reply, and the deviations must stay in their order.
  const canHold = previous && APPLIES_TO['late-reply'](previous) && !space.plan.testbed.services?.[previous.target];
  if (!canHold || events.slice(events.indexOf(previous)).filter(({ kind }) => kind === 'deviation').length > 1)
    return undefined;
  const walk = new Walk(exchanges, schedule.order, space);
  for (const each of exchanges.slice(0, index)) walk.pass(each);
  return { kind: 'late-reply', first: last.first, ...walk.locate(previous) };
}

/** An actor that only polls in vain, or begins to wait for a job, changes nothing. Other branches cover what follows. */
function wasFutile({ kind, first: [next] = [] }: Deviation, later: readonly Exchange[]): boolean {
  if (kind !== 'switch') return false;
  const end = later.findIndex(({ actor }) => actor !== next);
  const turn = end < 0 ? later : later.slice(0, end);
  return turn.every(({ isPoll, isSignificant, wasBlocked }) => !isSignificant || (isPoll && wasBlocked));
}

/** A pass over the exchanges of a run, which knows what precedes the current one. */
class Walk {
  private readonly exchanges: readonly Exchange[];
  private readonly space: Space;
  private readonly workingTasks: ReadonlySet<number>;
  private readonly laterRounds: ReadonlySet<Exchange>;
  private index = 0;
  private unstarted: readonly string[];
  private readonly occurrences = new Counter();
  private readonly idleKinds = new Set<string>();
  private readonly hasWorked = new Set<string>();
  /** The actors whose client awaits a response, and may still retry. */
  private readonly requesting = new Set<string>();
  /** The polling actors that have not yet seen a change that concerns them. */
  private readonly outdated = new Set<string>();

  constructor(exchanges: readonly Exchange[], order: readonly string[], space: Space) {
    this.exchanges = exchanges;
    this.unstarted = order;
    this.space = space;
    this.laterRounds = new Set(exchanges.filter(laterRounds()));
    this.workingTasks = new Set(exchanges.filter(({ isSignificant }) => isSignificant).map(({ task }) => task));
  }

  pass(exchange: Exchange): void {
    const { actor, role, isSignificant, isPoll, isRetry } = exchange;
    const { polls } = this.space;
    this.index += 1;
    this.occurrences.add(keyOf(exchange));
    if (isSignificant) this.hasWorked.add(actor);
    else this.idleKinds.add(keyOf(exchange));
    if (role === 'request') this.unstarted = this.unstarted.filter((each) => each !== actor);
    if (role === 'request' && !isRetry) this.requesting.add(actor);
    else if (role !== 'round-trip') this.requesting.delete(actor);
    if (isPoll) this.outdated.delete(actor);
    if (!isSignificant || !isDurable(exchange)) return;
    for (const [poller, statements] of polls) {
      const isOwnWork = poller === actor && !this.requesting.has(actor);
      if (!isOwnWork && statements.some((poll) => affects(exchange, poll))) this.outdated.add(poller);
    }
  }

  locate(exchange: Exchange): Omit<Deviation, 'kind'> {
    const { actor, position, isPoll, isRoutine } = exchange;
    // The phase of a periodic statement may depend on earlier schedules.
    const poll = isRoutine === false ? ({ expectsWork: true } as const) : { isOptional: true };
    const at = intern(labelOf(exchange).slice(0, LABEL_LENGTH_MAX));
    const occurrence = 1 + this.occurrences.of(keyOf(exchange));
    return {
      actor,
      at,
      occurrence,
      position: fingerprint(position),
      ...(isPoll && poll),
      ...(this.laterRounds.has(exchange) && { isOptional: true }),
    };
  }

  /** Outcomes and webhooks multiply the schedules, so only a first deviation can choose one or hold a batch for free. */
  isFree({ kind, first: [next = ''] = [] }: Variant, exchange: Exchange, isFirst: boolean): boolean {
    if (kind === 'outcome') return isFirst;
    if (kind !== 'switch' || !exchange.choice.isFree || (isWebhook(next) && !this.hasWorked.has(next))) return false;
    return !isWebhookRequest(exchange) || (isFirst && !isWebhook(this.exchanges[this.index - 1]?.actor ?? ''));
  }

  /** Whether the exchange is a durable write of a request, and another write or an outside call follows it. */
  isBetweenWrites(exchange: Exchange): boolean {
    const isOwnWrite = (each: Exchange): boolean =>
      each.actor === exchange.actor && each.isSignificant && isDurable(each);
    return (
      this.requesting.has(exchange.actor) &&
      isOwnWrite(exchange) &&
      exchange.verb !== 'call' &&
      this.exchanges.slice(this.index + 1).some(isOwnWrite)
    );
  }

  /** Whether the exchange is a write between the acquisition of a key that can expire, and its release. */
  isWriteUnderLock(exchange: Exchange): boolean {
    const { exchanges, index } = this;
    const isOwn = (each: Exchange): boolean => each.actor === exchange.actor && each.hasEffect === true && !each.isRead;
    const isLock = (each: Exchange): boolean =>
      isOwn(each) &&
      !this.space.isBookkeeping?.(each) &&
      this.space.plan.testbed.stores[each.target]?.canEvict === true &&
      clausesOf(each).some(({ lock }) => lock?.kind === 'key');
    const later = exchanges.slice(index + 1).filter(isOwn);
    return (
      isOwn(exchange) &&
      exchanges
        .slice(0, index)
        .some((lock) => isLock(lock) && !affects(exchange, lock) && later.some((each) => affects(each, lock)))
    );
  }

  isFirstOfItsKind(exchange: Exchange): boolean {
    return exchange.isPoll && !this.idleKinds.has(keyOf(exchange));
  }

  interleavings(exchange: Exchange): Variant[] {
    const { actor, role, choice, hasEffect, isRoutine } = exchange;
    const { unstarted } = this;
    const isStart = role === 'request' && unstarted.includes(actor);
    // A held actor goes to the end of the queue, which must not change the order in which the actions start.
    const queue = isStart && unstarted.length > 1 ? unstarted : [];
    const sleepers = [...this.outdated].filter((each) => each !== actor && !choice.rivals.includes(each));
    const targets = [
      ...this.distinctRivals(exchange).map((rival) => ({ first: [rival, ...queue] })),
      ...sleepers.map((sleeper) => ({ first: [sleeper, ...queue], pauseMs: POLL_WAIT_MS })),
    ];
    const kinds: DeviationKind[] = hasEffect && !isRoutine ? ['switch', 'split'] : ['switch'];
    const variants = kinds.flatMap((kind): Variant[] => targets.map((target) => ({ kind, ...target })));
    for (const splitAfter of isRoutine ? [] : (exchange.splitPoints ?? []))
      variants.push(...targets.map((target): Variant => ({ kind: 'split-batch', splitAfter, ...target })));
    if (choice.siblings.some((task) => this.workingTasks.has(task))) variants.push({ kind: 'overtake' });
    else if (this.outdated.has(actor) && !exchange.isPoll) variants.push({ kind: 'overtake', pauseMs: POLL_WAIT_MS });
    if (exchange.sendsWebhook && !exchange.isFromClient) variants.push({ kind: 'early-webhook' });
    return variants;
  }

  faults(exchange: Exchange, kinds: readonly DeviationKind[]): Variant[] {
    // The service has no part in a client's call to a stub.
    const previous = exchange.role === 'response' ? this.exchanges[this.index - 1] : undefined;
    if (exchange.isFromClient || previous?.isFromClient) return [];
    return kinds
      .filter((kind) => this.canMatter(kind, exchange))
      .map((kind) => ({ kind, ...(kind === 'evict' && { isOptional: true }) }));
  }

  private distinctRivals(exchange: Exchange): string[] {
    const { unstarted } = this;
    const classes = new Set([this.classOf(exchange.actor)]);
    return exchange.choice.rivals.filter((rival) => {
      if (unstarted.includes(rival)) return rival === unstarted[0];
      const size = classes.size;
      return !this.isUnaffectedPoll(rival) && !this.hasNoJob(rival) && classes.add(this.classOf(rival)).size > size;
    });
  }

  /** The setup of a scan waits for its jobs, so a worker can find one only after a change of this run, or after a jump. */
  private hasNoJob(actor: string): boolean {
    const { exchanges, index } = this;
    const { usage, workers } = this.space.plan;
    if (usage === undefined || !workers.includes(actor) || this.hasWorked.has(actor) || exchanges[index]?.atMs)
      return false;
    return !exchanges
      .slice(0, index)
      .some(
        (each) =>
          each.isSignificant &&
          isDurable(each) &&
          (each.verb !== 'call' || exchanges.some((poll) => poll.isPoll && poll.target === each.target)),
      );
  }

  /** Copies of a worker are interchangeable while they have done no work and are about to send the same statement. */
  private classOf(actor: string): string {
    const { workers, processes } = this.space.plan;
    if (this.hasWorked.has(actor) || !workers.includes(actor)) return actor;
    const text = this.exchanges[this.nextIndexOf(actor)]?.text ?? '';
    const command = String(processes.get(actor));
    return command.includes('ACTOR') ? actor : `${command} ${maskTimesAndTokens(text.replaceAll(actor, ''))}`;
  }

  /**
   * Whether the actor's next turn found no work, and nothing before that turn writes to the stores that it used. A
   * statement that still waits when that turn begins has not written yet.
   */
  private isUnaffectedPoll(actor: string): boolean {
    const { exchanges } = this;
    const start = this.nextIndexOf(actor);
    let end = start;
    while (exchanges[end]?.actor === actor && exchanges[end]?.atMs === exchanges[start]?.atMs) end += 1;
    const isWaiting = start === this.index + 1 && exchanges[this.index]?.wasBlocked === true;
    const between = exchanges
      .slice(this.index + Number(isWaiting), start)
      .filter(({ isSignificant, isRead }) => isSignificant && !isRead);
    return exchanges
      .slice(start, end)
      .every((poll) => !poll.isSignificant && !between.some(({ target }) => target === poll.target));
  }

  private nextIndexOf(actor: string): number {
    let index = this.index;
    while (index < this.exchanges.length && this.exchanges[index]?.actor !== actor) index += 1;
    return index;
  }

  /**
   * If closing the connection undoes a statement, then losing its request equals losing its response, and a kill after it
   * equals a kill after the preceding round trip.
   */
  private canMatter(kind: DeviationKind, exchange: Exchange): boolean {
    const { actor, role, target, reply, atMs, isTransient, wasBlocked, isSignificant, isPoll } = exchange;
    const { plan } = this.space;
    const previous = this.exchanges[this.index - 1];
    const isUndone = isTransient === true && !wasBlocked;
    const isAnswered = role !== 'round-trip' || reply !== undefined;
    const followsReply =
      previous?.actor === actor && previous.atMs === atMs && previous.reply !== undefined && !previous.wasBlocked;
    switch (kind) {
      case 'lose-response':
        return isAnswered;
      case 'outage-after-effect':
        return isAnswered && isSignificant && isDurable(exchange);
      case 'lose-request':
        return !isUndone;
      case 'kill':
        return isAnswered && !(isUndone && followsReply);
      case 'late':
        return isWebhookRequest(exchange) || (isSignificant && isDurable(exchange) && !wasBlocked);
      case 'client-timeout':
        if (isWebhook(actor)) return this.requesting.has(actor);
        return (
          !isPoll &&
          this.requesting.has(actor) &&
          plan.retry.attempts > 1 &&
          plan.actions.some((action) => action.actor === actor && isHttpAction(action))
        );
      case 'lag':
        return (
          isSignificant && isDurable(exchange) && !exchange.standby && plan.testbed.stores[target]?.canLag === true
        );
      case 'stop':
        return isSignificant && !plan.actions.some((action) => action.actor === actor && !isHttpAction(action));
      case 'failover':
        return (
          isSignificant &&
          exchange.hasEffect === true &&
          !exchange.standby &&
          plan.testbed.stores[target]?.canFailOver === true
        );
      case 'evict':
        return plan.testbed.stores[target]?.canEvict === true;
      default:
        return true;
    }
  }
}

function keyOf(exchange: Exchange): string {
  return `${exchange.actor} ${labelOf(exchange)}`;
}
