/**
 * The leader-churn nemesis: a sequence of partitions that forces leaders with conflicting logs to replace each other,
 * so that old entries reappear. With five nodes and `a` as the leader, the phases are:
 *
 *     0   a b | c d e      an ordinary partition, until another node leads and responds
 *     1   a b | c d e      a replicates writes only to b, until another node, say c, leads
 *     2   a b | c | d e    c accepts writes that it cannot replicate
 *     3   a b d | c e      a or b leads again and replicates its old entries to d; clients are paused
 *     4   a b | c d e      c has newer entries, so it can lead and overwrite the replicated entries
 *     5   a b d | c e      only d has the latest acknowledged writes, so a and b must not lead
 *
 * In phase 0, b is the lowest follower; later it is any follower. This exposes a common bug in which callbacks share a
 * loop variable, so that b's acknowledgment also counts for the last follower. If b were last, it would stay hidden.
 *
 * A leader that commits an old entry by counting replicas in phase 3 acknowledges a write that phase 4 overwrites
 * (figure 8 of the Raft paper). After phases 0 and 5 the network heals briefly, and then phase 1 follows. If elections
 * are too slow for that, the fault stays in phase 0.
 */
import { itemAt } from '../../../kernel/invariant.ts';
import type { NetworkFault } from '../network.ts';

/** The fault's view of the test run, and its control over the clients. */
export interface ChurnEnvironment {
  readonly nowMs: () => number;
  readonly untilMs: number;
  readonly currentLeader: () => number | undefined;
  readonly lastSuccessMs: () => number;
  /** Pauses or resumes the clients' requests. */
  readonly pauseClients: (isPaused: boolean) => void;
}

const POLL_INTERVAL_MS = 10;
/** The number of elections in phases 1 to 5. */
const REMAINING_ELECTIONS = 4;
/** Long enough for a leader to build a conflicting log, and short enough to replicate it quickly. */
const WRITING_MS = 2_000;
const WRITING_ALONE_MS = 200;
/** Phase timeout, as a multiple of the last election's duration. */
const ELECTIONS_MAX = 5;
/** Responses that were in flight when a phase began arrive within this time. */
const LATE_MS = 100;
/** Long enough for clients to read from the new leader. */
const READING_MS = 300;
const HEALED_MS = 400;
/** The healed phase that follows the last phase. */
const HEALED = 6;

export class LeaderChurn {
  readonly networkFault: NetworkFault;
  private readonly nodes: readonly number[];
  private readonly environment: ChurnEnvironment;
  private phase = 0;
  private sinceMs: number;
  private electionMs = 0;
  /** The time of the first success in this phase; in phase 0, the first success under the new leader. */
  private succeededMs: number | undefined;
  /** `first` is the original leader and its group; `next` is the next leader. */
  private first: readonly number[] = [];
  private next: number | undefined;
  /** The partition: each group is isolated from all other nodes. */
  private groups: readonly (readonly number[])[] = [];

  /** `nodes` must be in random order. */
  constructor(nodes: readonly number[], environment: ChurnEnvironment) {
    this.nodes = nodes;
    this.environment = environment;
    this.sinceMs = environment.nowMs();
    this.networkFault = {
      lossProbability: 1,
      duplicateProbability: 0,
      delayMs: 0,
      affected: 0,
      affects: (from, to, isLeaderMessage) => {
        if (isLeaderMessage) this.noteLeader(from);
        return this.groups.some((group) => group.includes(from) !== group.includes(to));
      },
    };
    this.begin(0);
  }

  /** Advances to the next phase when it is due, and returns the delay until the next call. */
  change(): number {
    const { phase, environment, electionMs } = this;
    const nowMs = environment.nowMs();
    const elapsedMs = nowMs - this.sinceMs;
    const leader = environment.currentLeader();
    if (leader !== undefined) this.noteLeader(leader);
    if (environment.lastSuccessMs() > this.sinceMs + LATE_MS) this.succeededMs ??= nowMs;
    const hasSucceeded = this.succeededMs !== undefined;
    const hasServedReads = hasSucceeded && nowMs - (this.succeededMs ?? 0) > READING_MS;
    const isTimedOut = elapsedMs > ELECTIONS_MAX * electionMs;
    if (phase === 0) {
      const isTimeLeft = nowMs + REMAINING_ELECTIONS * electionMs < environment.untilMs;
      if (this.next !== undefined && hasServedReads && isTimeLeft) this.begin(HEALED);
    } else if (phase === 1) environment.pauseClients(elapsedMs > WRITING_MS);
    else if (phase === 2 && elapsedMs > WRITING_ALONE_MS) this.begin(3);
    else if (phase === 3 && (hasSucceeded || isTimedOut)) this.begin(4);
    else if ((phase === 4 || phase === 5) && (isTimedOut || hasServedReads)) this.begin(phase + 1);
    else if (phase === HEALED && elapsedMs > HEALED_MS) this.begin(1);
    return POLL_INTERVAL_MS;
  }

  /** In phase 1, the new leader is isolated before its first message is delivered. */
  private noteLeader(node: number): void {
    const { phase, environment, sinceMs } = this;
    if (phase > 1 || this.next !== undefined || this.first.includes(node)) return;
    this.next = node;
    this.electionMs = environment.nowMs() - sinceMs;
    this.sinceMs = environment.nowMs();
    this.succeededMs = undefined;
    if (phase === 1) this.begin(2);
  }

  private begin(phase: number): void {
    const { nodes, environment } = this;
    const minority = Math.max(1, Math.floor((nodes.length - 1) / 2));
    if (phase <= 1) {
      const leader = environment.currentLeader() ?? itemAt(nodes, 0);
      this.next = undefined;
      const others = nodes.filter((node) => node !== leader);
      if (phase === 0) others.sort((a, b) => a - b);
      this.first = [leader, ...others.slice(0, minority - 1)];
    }
    const { first, next } = this;
    const alone = next === undefined ? [] : [next];
    const rest = nodes.filter((node) => !first.includes(node) && node !== next);
    const missing = Math.floor(nodes.length / 2) + 1 - first.length;
    const returning = [...first, ...rest.slice(0, missing)];
    this.groups = [[first], [first], [first, alone], [returning], [first], [returning]][phase] ?? [];
    environment.pauseClients(phase === 3);
    this.phase = phase;
    this.sinceMs = environment.nowMs();
    this.succeededMs = undefined;
  }
}
