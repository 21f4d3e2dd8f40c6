/**
 * A fault in acts, which makes old entries return: leaders take over from each other, and each has what the others lack.
 * With five nodes, and `a` leading:
 *
 *     0  a b | c d e      both sides write, until somebody else leads and answers: an ordinary cut
 *     1  a b | c d e      a writes what only b gets, until somebody else leads, say c
 *     2  a b | c | d e    c writes what nobody gets
 *     3  a b d | c e      a or b leads again, and hands its old entries on to d; nobody writes meanwhile
 *     4  a b | c d e      c has the newer entries, so it can lead, and replaces those that were handed on
 *     5  a b d | c e      only d has what was acknowledged last, so a and b must not lead
 *
 * In act 0, b is the first follower in order, later any. Callbacks that are made in a loop often share its variable, and
 * then what b acknowledges counts for the last follower too: a majority of two. With b as the last, nothing would show.
 *
 * Whoever counts the replicas of an old entry in act 3 acknowledges what act 4 takes back (figure 8 of the Raft paper).
 * After acts 0 and 5 all are connected for a while, and then act 1 follows. Where elections take too long for that, it
 * stays with the cut.
 */
import type { Disturbance } from './network.ts';

/** What the fault sees of the trial, and does to the clients. */
export interface Stage {
  readonly nowMs: () => number;
  readonly untilMs: number;
  readonly leads: () => number | undefined;
  readonly lastSuccessMs: () => number;
  /** Clients ask nothing new while they are quiet. */
  readonly quiet: (isQuiet: boolean) => void;
}

const LOOKING_MS = 10;
/** In acts 1 to 5. */
const ELECTIONS_TO_COME = 4;
/** What a leader gets in this time is enough to contradict others, and little enough to be handed on soon. */
const WRITING_MS = 2_000;
const WRITING_ALONE_MS = 200;
/** As long as the last one. After this many, votes were split too often, or nothing will happen. */
const ELECTIONS_MAX = 5;
/** Answers that were under way when the act began come within this time. */
const LATE_MS = 100;
/** Enough clients read in this time what the new leader has. */
const READING_MS = 300;
const CALM_MS = 400;
/** Stands after the last act. */
const CALM = 6;

export class Succession {
  readonly disturbance: Disturbance;
  private readonly nodes: readonly number[];
  private readonly stage: Stage;
  private act = 0;
  private sinceMs: number;
  private electionMs = 0;
  /** When the first success of this act was seen; in act 0, of the next leader. */
  private succeededMs: number | undefined;
  /** Who leads first, with those that stay with it, and who leads next. */
  private first: readonly number[] = [];
  private next: number | undefined;
  /** Nodes of different groups do not hear each other. */
  private groups: readonly (readonly number[])[] = [];

  /** The nodes in random order. */
  constructor(nodes: readonly number[], stage: Stage) {
    this.nodes = nodes;
    this.stage = stage;
    this.sinceMs = stage.nowMs();
    this.disturbance = {
      lossProbability: 1,
      duplicateProbability: 0,
      delayMs: 0,
      struck: 0,
      concerns: (from, to, isOfLeader) => {
        if (isOfLeader) this.noteLeader(from);
        return this.groups.some((group) => group.includes(from) !== group.includes(to));
      },
    };
    this.begin(0);
  }

  /** Goes on to the next act when it is time, and says when to look again. */
  change(): number {
    const { act, stage, electionMs } = this;
    const nowMs = stage.nowMs();
    const passedMs = nowMs - this.sinceMs;
    const leader = stage.leads();
    if (leader !== undefined) this.noteLeader(leader);
    if (stage.lastSuccessMs() > this.sinceMs + LATE_MS) this.succeededMs ??= nowMs;
    const hasSucceeded = this.succeededMs !== undefined;
    const isRead = hasSucceeded && nowMs - (this.succeededMs ?? 0) > READING_MS;
    const isOver = passedMs > ELECTIONS_MAX * electionMs;
    if (act === 0) {
      const isTimeLeft = nowMs + ELECTIONS_TO_COME * electionMs < stage.untilMs;
      if (this.next !== undefined && isRead && isTimeLeft) this.begin(CALM);
    } else if (act === 1) stage.quiet(passedMs > WRITING_MS);
    else if (act === 2 && passedMs > WRITING_ALONE_MS) this.begin(3);
    else if (act === 3 && (hasSucceeded || isOver)) this.begin(4);
    else if ((act === 4 || act === 5) && (isOver || isRead)) this.begin(act + 1);
    else if (act === CALM && passedMs > CALM_MS) this.begin(1);
    return LOOKING_MS;
  }

  /** In act 1, its first message as a leader is already lost. */
  private noteLeader(node: number): void {
    const { act, stage, sinceMs } = this;
    if (act > 1 || this.next !== undefined || this.first.includes(node)) return;
    this.next = node;
    this.electionMs = stage.nowMs() - sinceMs;
    this.sinceMs = stage.nowMs();
    this.succeededMs = undefined;
    if (act === 1) this.begin(2);
  }

  private begin(act: number): void {
    const { nodes, stage } = this;
    const minority = Math.max(1, Math.floor((nodes.length - 1) / 2));
    if (act <= 1) {
      const leader = stage.leads() ?? nodes[0] ?? 0;
      this.next = undefined;
      const others = nodes.filter((node) => node !== leader);
      if (act === 0) others.sort((a, b) => a - b);
      this.first = [leader, ...others.slice(0, minority - 1)];
    }
    const { first, next } = this;
    const alone = next === undefined ? [] : [next];
    const rest = nodes.filter((node) => !first.includes(node) && node !== next);
    const missing = Math.floor(nodes.length / 2) + 1 - first.length;
    const returning = [...first, ...rest.slice(0, missing)];
    this.groups = [[first], [first], [first, alone], [returning], [first], [returning]][act] ?? [];
    stage.quiet(act === 3);
    this.act = act;
    this.sinceMs = stage.nowMs();
    this.succeededMs = undefined;
  }
}
