/**
 * Decides whether used processes can stand in for fresh ones. A reset restores the stores, but a process may remember
 * that it has charged an order or read a price. One comparison detects that: a run with a step that no process has made
 * before is repeated on the same processes, and whatever the repetition lacks is in their memory, if a control confirms it.
 */

import { fingerprint } from '../../../../kernel/canonical-json.ts';
import { affects, isOpaque } from '../../model/conflicts.ts';
import { Counter } from '../../model/counter.ts';
import { localResultOf } from '../../model/local-results.ts';
import { maskValues } from '../../model/masks.ts';
import { onlyEndsTransaction } from '../../model/meaning.ts';
import { laterRounds } from '../../model/recurring-jobs.ts';
import { routeKeyOf } from '../../model/routes.ts';
import { type Exchange, labelOf } from '../../model/schedule.ts';
import type { ServicePlan } from '../../model/service-plan.ts';
import type { Housekeeping } from '../time/housekeeping.ts';

const LABEL_LENGTH_MAX = 80;
/** The further iterations of a reading loop are not told apart, because their number may be random. */
const READS_MAX = 3;

/** A round trip or a response. */
interface Step {
  readonly exchange: Exchange;
  readonly isWrite: boolean;
  /** Empty outside a request. */
  readonly route: string;
  /** Its route and label, which equal steps share. */
  readonly statement: string;
  /** Identifies the step in a repetition of its run. */
  readonly slot: string;
  /** Identifies it in any run, by its route and statement. The preceding read tells two equal writes apart. */
  readonly id: string;
  /** Adds the preceding step, which tells the branches of a handler apart. */
  readonly branch: string;
}

export interface Trace {
  readonly exchanges: readonly Exchange[];
  /** Equal for two runs with the same result. */
  readonly end: string;
}

export interface Discrepancy {
  /** The senders of the step. */
  readonly processes: readonly string[];
  /** Whether another run differs from the first in the same way. */
  readonly isIn: (run: Trace) => boolean;
}

/** A restart of the `sender` or of `all` processes removes the discrepancy, or it is no result of their memory. */
export type Blame = 'sender' | 'all' | 'chance';

interface Memory {
  /** A clause. */
  readonly reason: string;
  readonly exchange: Exchange;
  readonly isInSender: boolean;
}

interface CachedRead {
  readonly exchange: Exchange;
  /** Without it, the run does not use its store or stub. */
  readonly isSole: boolean;
}

/** Makes the slots of two runs comparable. */
interface Alignment {
  /** Their requests overlap. */
  readonly overlaps?: boolean;
  /** The statements that one of them sends more often. */
  readonly unstable?: ReadonlySet<string>;
}

interface Difference {
  readonly alignment: Alignment;
  readonly before: readonly Step[];
  readonly lacking: readonly Step[];
  /** The first essential step that only the first run has, and that only the second has. */
  readonly skipped: Step | undefined;
  readonly added: Step | undefined;
}

export class ProcessMemory {
  /** The ids and branches that a comparison has decided. */
  private readonly examined = new Set<string>();
  /** The ids and branches that make a process unfit for another run. */
  private readonly remembered = new Map<string, Memory>();
  /** The ids of the other steps that a process makes only once, such as a cached read. */
  private readonly firstUse = new Set<string>();
  /** The statements of those steps. Their numbers shift as a process warms up, so they identify no write. */
  private readonly varying = new Set<string>();
  private readonly cachedReads = new Map<string, CachedRead>();
  /** The statements that a repetition has sent to an embedded store. */
  private readonly recurring = new Set<string>();
  private readonly writes = new Map<string, Exchange>();
  /** For a request and its replies so far: the status that first followed them, or undefined for a round trip. */
  private readonly continuations = new Map<string, Exchange['status']>();
  /** The labels of the statements of the first startup. */
  private readonly startup = new Set<string>();
  private readonly housekeeping: () => Housekeeping;

  constructor(housekeeping: () => Housekeeping) {
    this.housekeeping = housekeeping;
  }

  learnStartup(exchanges: readonly Exchange[]): void {
    for (const exchange of exchanges) this.startup.add(labelOf(exchange));
  }

  /** A repetition would kill the `killed` processes again, so it cannot show what they remember. */
  hasNewStep(work: readonly Exchange[], plan: ServicePlan, killed: readonly string[]): boolean {
    return this.stepsOf(work, plan).some(
      (step) => !this.examined.has(step.branch) && !killed.includes(processOf(step)),
    );
  }

  /**
   * A limit in memory, once reached, refuses a repetition too. Its sign is a new response at a point where the same request
   * has continued otherwise after the same replies.
   */
  contradictsEarlierRuns(work: readonly Exchange[], plan: ServicePlan): boolean {
    const histories = new Map<string, string>();
    const suspects = work.filter((exchange) => {
      const { actor, role, text, status, isLocal, reply = '', digest = reply } = exchange;
      if (role === 'request') histories.set(actor, fingerprint([text, exchange.headers ?? '']));
      const history = histories.get(actor);
      if (role === 'request' || history === undefined || !this.isWork(exchange)) return false;
      if (!this.continuations.has(history)) this.continuations.set(history, status);
      if (role === 'response') histories.delete(actor);
      else histories.set(actor, fingerprint([history, isLocal ? localResultOf(exchange, work) : digest]));
      return role === 'response' && this.continuations.get(history) !== status;
    });
    return this.stepsOf(work, plan).some(
      ({ exchange, branch }) => suspects.includes(exchange) && !this.examined.has(branch),
    );
  }

  /** A rate limit announces itself (RFC 6585), so the processes can serve until they reach it. */
  hasReachedLimit(work: readonly Exchange[], plan: ServicePlan): boolean {
    return (
      work.some(isRateLimited) &&
      this.stepsOf(work, plan).some(({ exchange, branch }) => isRateLimited(exchange) && !this.examined.has(branch))
    );
  }

  isCold(work: readonly Exchange[], plan: ServicePlan): boolean {
    return this.stepsOf(work, plan).some(({ id }) => this.firstUse.has(id));
  }

  /** The steps kept recurring, so a repetition lacked them only by chance. */
  acceptAsWarm(work: readonly Exchange[], plan: ServicePlan): void {
    for (const { id } of this.stepsOf(work, plan)) this.firstUse.delete(id);
  }

  /** The first difference of a repetition that timing could explain too, and that would cost restarts. */
  discrepancyOf(first: Trace, second: Trace, plan: ServicePlan): Discrepancy | undefined {
    const { alignment, before, lacking, skipped, added } = this.differenceOf(first, second, plan);
    const step = skipped ?? added ?? lacking.find(({ route, id }) => route === '' && !this.firstUse.has(id));
    if (step === undefined)
      return first.end === second.end
        ? undefined
        : { processes: [...plan.processes.keys()], isIn: ({ end }) => end !== first.end };
    const same = [step, ...before].filter(({ exchange }) => labelOf(exchange) === labelOf(step.exchange));
    return {
      processes: same.map(processOf),
      isIn: ({ exchanges }) =>
        this.stepsOf(exchanges, plan, alignment).some(({ slot }) => slot === step.slot) === (step === added),
    };
  }

  /** `blame` is the result of the control, if the runs have a discrepancy. */
  compare(first: Trace, second: Trace, plan: ServicePlan, isSerial: boolean, blame: Blame = 'all'): void {
    const { alignment, before, lacking, skipped, added } = this.differenceOf(first, second, plan);
    for (const { isWrite, exchange } of before)
      if (isWrite && !isOpaque(exchange)) this.writes.set(labelOf(exchange), exchange);
    // The steps after an essential one may be missing as its consequence.
    for (const step of lacking.slice(0, skipped && lacking.indexOf(skipped))) {
      if (blame === 'chance' && step.route === '') continue;
      const isSole = second.exchanges.every(({ target }) => target !== step.exchange.target);
      this.firstUse.add(step.id);
      this.varying.add(step.statement);
      // A rollback names the tables of its locks, but has no result to keep.
      const exchange = step.exchange.isRead && step.exchange.reads ? { ...step.exchange, writes: [] } : step.exchange;
      if (!step.isWrite) this.cachedReads.set(step.id, { exchange, isSole });
    }
    // The branches leave out the first-use steps, which have just changed.
    const steps = this.stepsOf(first.exchanges, plan, alignment);
    const reason = blame !== 'chance' && describeDifference(skipped, added, first.end === second.end);
    const doubtful = new Set(reason ? lacking.map(({ exchange }) => labelOf(exchange)) : []);
    // An interleaving may differ by chance, which must not condemn a step that most runs have.
    const candidates = steps.filter(
      ({ branch, slot }) => !this.examined.has(branch) || (isSerial && slot === skipped?.slot),
    );
    const blamed =
      candidates.find(({ slot }) => slot === skipped?.slot) ??
      candidates.findLast((step) => isEssential(step, steps, plan)) ??
      candidates[0];
    if (reason && blamed)
      this.remembered.set(isSerial ? blamed.id : blamed.branch, {
        reason,
        exchange: blamed.exchange,
        isInSender: blame === 'sender' && blamed.slot === skipped?.slot,
      });
    for (const { id, branch, exchange } of steps)
      if (!doubtful.has(labelOf(exchange))) this.examined.add(id).add(branch);
  }

  /** The clauses that say what the processes remember. */
  reasons(): string[] {
    return [...new Set([...this.remembered.values()].map(({ reason }) => reason))];
  }

  /** A clause, if a comparison has shown that processes remember some of this work. */
  memoryOf(work: readonly Exchange[], plan: ServicePlan): string | undefined {
    return this.memoriesOf(work, plan)[0]?.reason;
  }

  /** A clause, if a process is unfit for another run once this work is undone. */
  obstacleOf(work: readonly Exchange[], plan: ServicePlan): string | undefined {
    const [unknown] = this.unexaminedWritesOf(work, plan);
    return (
      this.memoryOf(work, plan) ?? (unknown && `process ${processOf(unknown)} may remember ${quote(unknown.exchange)}`)
    );
  }

  /** The processes that this concerns. */
  unfitAfter(work: readonly Exchange[], plan: ServicePlan): string[] {
    const memories = this.memoriesOf(work, plan);
    if (memories.some(({ isInSender }) => !isInSender)) return [...plan.processes.keys()];
    // Two copies of a worker share the numbers of their steps.
    const copies = work.filter((each) => memories.some(({ exchange }) => labelOf(exchange) === labelOf(each)));
    const unexamined = this.unexaminedWritesOf(work, plan);
    return [...copies.map((exchange) => ({ exchange })), ...unexamined].map(processOf);
  }

  /**
   * A clause, if a process keeps the result of a read that this work changes, or by default any known write. The route of
   * the read does not matter, because a hit in the cache is invisible in every other route.
   */
  staleCache(work: readonly Exchange[] = [...this.writes.values()]): string | undefined {
    const writes = work.filter((each) => each.hasEffect && !isOpaque(each));
    return this.describeCache(({ exchange }) => writes.some((write) => affects(write, exchange)));
  }

  /** A clause, if a cache keeps a warm process from using a store or a stub at all. */
  hiddenTarget(): string | undefined {
    return this.describeCache(({ isSole }) => isSole);
  }

  /** A guess from the statements alone, which may only order a search. */
  resemblesMemory(work: readonly Exchange[]): boolean {
    return [...this.remembered.values()].some(({ exchange }) => work.some(({ name }) => name === exchange.name));
  }

  private describeCache(isWanted: (read: CachedRead) => boolean): string | undefined {
    const read = [...this.cachedReads.values()].find(isWanted);
    return read && `they keep the result of ${quote(read.exchange)} in memory`;
  }

  private memoriesOf(work: readonly Exchange[], plan: ServicePlan): Memory[] {
    const steps = this.remembered.size === 0 ? [] : this.stepsOf(work, plan);
    return steps.flatMap((step) => {
      const known = this.remembered.get(step.id) ?? this.remembered.get(step.branch);
      return known && (!step.isWrite || isEssential(step, steps, plan)) ? known : [];
    });
  }

  private unexaminedWritesOf(work: readonly Exchange[], plan: ServicePlan): Step[] {
    const steps = this.stepsOf(work, plan);
    // A process that a fault has restarted repeats the writes of every startup.
    const isKnown = ({ id, route, exchange }: Step): boolean =>
      this.examined.has(id) || (route === '' && this.startup.has(labelOf(exchange)));
    return steps.filter((step) => step.isWrite && !isKnown(step) && isEssential(step, steps, plan));
  }

  private differenceOf(first: Trace, second: Trace, plan: ServicePlan): Difference {
    const overlaps = [first, second].some(hasOverlappingRequests);
    const [cold = [], warm = []] = [first, second].map(({ exchanges }) => this.stepsOf(exchanges, plan));
    const alignment = {
      overlaps,
      unstable: new Set([...onlyIn(cold, warm), ...onlyIn(warm, cold)].map(({ statement }) => statement)),
    };
    const [before = [], after = []] = [first, second].map(({ exchanges }) => this.stepsOf(exchanges, plan, alignment));
    for (const { exchange } of after) if (exchange.isLocal) this.recurring.add(labelOf(exchange));
    // Overlapping threads also race between their steps, so a familiar read or a denied lock may be missing by chance.
    const lacking = onlyIn(before, after).filter(
      ({ isWrite, exchange }) => isWrite || !overlaps || !this.recurring.has(labelOf(exchange)),
    );
    const skipped = lacking.find((step) => isEssential(step, before, plan));
    const added = onlyIn(after, before).find((step) => isEssential(step, after, plan));
    return { alignment, before, lacking, skipped, added };
  }

  /** Any process may take a job, so all work outside the requests shares one scope. */
  private stepsOf(work: readonly Exchange[], { testbed }: ServicePlan, { overlaps, unstable }: Alignment = {}): Step[] {
    const [requests, counts, slots] = [new Counter(), new Counter(), new Counter()];
    const open = new Map<string, { readonly route: string; readonly scope: string }>();
    const previous = new Map<string | number, string>();
    const reads: { readonly task: number; readonly statement: string; readonly id: string }[] = [];
    const isLaterRound = laterRounds();
    return work.flatMap((exchange) => {
      const { actor, role, task, status, hasEffect, isRead } = exchange;
      if (role === 'request')
        open.set(actor, { route: routeKeyOf(exchange), scope: `${actor} ${requests.add(actor)}` });
      if (role === 'request' || !this.isWork(exchange)) return [];
      const { route = '', scope = '' } = (exchange.isPoll || exchange.isJob ? undefined : open.get(actor)) ?? {};
      if (role === 'response') open.delete(actor);
      // A queue may redeliver a periodic job that was unacknowledged in the snapshot.
      if (scope === '' && this.housekeeping().isBookkeeping(exchange)) return [];
      if (scope === '' && role === 'round-trip' && isLaterRound(exchange)) return [];
      const isWrite = hasEffect === true && !isRead;
      const label = role === 'response' ? status : labelOf(exchange);
      const statement = `${testbed.upgrade?.oldActors.includes(actor)} ${route} ${label}`;
      const countMax = isWrite ? Infinity : scope ? READS_MAX : 1;
      const idWithout = (omitted: ReadonlySet<string> | undefined, counter: Counter): string => {
        const read = isWrite ? reads.findLast((each) => each.task === task && !omitted?.has(each.statement))?.id : '';
        return `${statement} ${Math.min(counter.add(`${scope} ${label} ${read}`), countMax)} ${read}`;
      };
      const id = idWithout(this.varying, counts);
      if (isRead) reads.push({ task, statement, id });
      const branch = `${previous.get(scope || task)} ${isWrite} ${id}`;
      if (!this.firstUse.has(id)) previous.set(scope || task, id);
      // The threads of one process wait for each other unseen in an embedded store, so either action may get a step.
      // If their requests overlap, that action may have another route, or may have ended.
      const shared = `${overlaps ? '*' : route} ${isWrite} ${label}`;
      const slot =
        exchange.isLocal && (scope || overlaps)
          ? `${shared} ${Math.min(counts.add(shared), isWrite ? Infinity : 2 * READS_MAX)}`
          : `${scope} ${isWrite} ${idWithout(unstable, slots)}`;
      return { exchange, isWrite, route, statement, id, branch, slot };
    });
  }

  /** A bare commit only repeats the writes of its transaction. */
  private isWork(exchange: Exchange): boolean {
    const { isSignificant, isRoutine, hasEffect, reply = '' } = exchange;
    const housekeeping = this.housekeeping();
    const isBareCommit = exchange.verb === 'commit' && onlyEndsTransaction(exchange);
    if (!isSignificant || isRoutine || isBareCommit || housekeeping.isStartupWork(exchange)) return false;
    return !housekeeping.isPeriodic(exchange) || (hasEffect === true && !housekeeping.isRoutine(exchange, reply));
  }
}

export function isRateLimited({ status }: Exchange): boolean {
  return status === 429;
}

function hasOverlappingRequests({ exchanges }: Trace): boolean {
  const open = new Set<string>();
  return exchanges.some(({ role, actor }) => {
    if (role === 'response') open.delete(actor);
    return role === 'request' && open.add(actor).size > 1;
  });
}

function onlyIn(steps: readonly Step[], others: readonly Step[]): Step[] {
  const slots = new Set(others.map(({ slot }) => slot));
  return steps.filter(({ slot }) => !slots.has(slot));
}

/** A process may declare a queue or renew a session at its first request. No oracle and no other step reads that. */
function isEssential(
  { exchange, isWrite }: Step,
  steps: readonly Step[],
  { checks, usage, testbed }: ServicePlan,
): boolean {
  const { role, verb, writes = [] } = exchange;
  if (!isWrite) return role === 'response';
  if (usage !== undefined)
    return writes.length === 0 || writes.some((name) => !usage.incidental.includes(maskValues(name)));
  if (verb === 'call' || isOpaque(exchange) || checks.length === 0 || testbed.upgrade) return true;
  return writes.some(
    (name) =>
      checks.some((check) => !('sql' in check) || check.sql.toLowerCase().includes(name.toLowerCase())) ||
      steps.some((each) => each.exchange.name !== exchange.name && each.exchange.reads?.includes(name)),
  );
}

function describeDifference(
  skipped: Step | undefined,
  added: Step | undefined,
  hasSameEnd: boolean,
): string | undefined {
  if (skipped?.isWrite) return `process ${processOf(skipped)} did not send ${quote(skipped.exchange)} in a second run`;
  if (added?.isWrite) return `process ${processOf(added)} sent ${quote(added.exchange)} only in a second run`;
  return skipped || added || !hasSameEnd ? 'a second run on the same processes ended differently' : undefined;
}

function processOf({ exchange }: Pick<Step, 'exchange'>): string {
  return exchange.process ?? exchange.actor;
}

function quote({ name }: Exchange): string {
  return `"${name.slice(0, LABEL_LENGTH_MAX)}"`;
}
