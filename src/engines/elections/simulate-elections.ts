/**
 * How long a Raft cluster is without a leader after a crash, trial by trial.
 *
 * Nothing is simulated but the election (Ongaro and Ousterhout 2014, sections 5.2 and 5.4.1, and the pre-vote of
 * Ongaro's dissertation, section 9.6): timers, requests for votes, votes, the first heartbeat. Logs stand still, no
 * message is lost and no second server fails. That makes a trial about a thousand times cheaper than one of the
 * simulator of whole protocols, with which a test compares it.
 *
 * All timers begin with the last heartbeat of the old leader, which crashes at any moment before the next. A trial
 * costs O(log(messages in flight)) a message, a few microseconds for five servers.
 */
import type { Budget } from '../../kernel/budget.ts';
import { EventQueue } from '../../kernel/event-queue.ts';
import { createPrng, type Prng } from '../../kernel/prng.ts';
import type { Milliseconds, Seed } from '../../kernel/units.ts';

export interface ElectionSetup {
  /** Members, the crashed leader included. */
  readonly nodes: number;
  /** Of the members that are left, those whose log lets them win. */
  readonly eligible: number;
  readonly timeoutMinMs: Milliseconds;
  readonly timeoutMaxMs: Milliseconds;
  readonly heartbeatMs: Milliseconds;
  /** Whether a server asks if it could win before it begins a term. */
  readonly preVote: boolean;
  readonly oneWayMs: (draw: Prng) => Milliseconds;
  /** How long a voter takes until its vote is on disk. */
  readonly voteWriteMs: (draw: Prng) => Milliseconds;
  /** A trial without a leader by then ends there. */
  readonly limitMs: Milliseconds;
}

/**
 * Milliseconds without a leader, in ascending order; at least one, and fewer than `trials` where the budget ran out.
 */
export function simulateElections(setup: ElectionSetup, trials: number, seed: Seed, budget: Budget): Float64Array {
  const draw = createPrng(seed);
  const messages = new EventQueue();
  const timesMs = new Float64Array(trials);
  let done = 0;
  while (done < trials) {
    const election = new Election(setup, draw, messages);
    const crashAtMs = draw.nextFloat() * setup.heartbeatMs;
    timesMs[done++] = Math.max(0, election.run() - crashAtMs);
    if (!budget.spend(election.events)) break;
  }
  return timesMs.subarray(0, done).sort();
}

interface Server {
  readonly id: number;
  readonly isEligible: boolean;
  term: number;
  /** The last term in which it voted, for itself or another. */
  votedIn: number;
  votes: number;
  timerAtMs: Milliseconds;
  /** Whether the timer stands for the answers to a pre-vote. */
  isAsking: boolean;
}

/** Kinds of messages; in the queue `a` is who sent it, `b` who gets it, and the payload its term. */
const REQUEST = 0;
const VOTE = 1;
const REFUSAL = 2;
const HEARTBEAT = 3;

class Election {
  /** Timers and messages so far. */
  events = 0;
  private readonly setup: ElectionSetup;
  private readonly draw: Prng;
  private readonly servers: readonly Server[];
  private readonly messages: EventQueue;
  private readonly majority: number;
  /** The server whose timer ends first; undefined where it must be looked for. */
  private first: Server | undefined;

  /** The queue is emptied: all trials share one. */
  constructor(setup: ElectionSetup, draw: Prng, messages: EventQueue) {
    this.setup = setup;
    this.draw = draw;
    this.messages = messages;
    messages.clear();
    this.majority = Math.floor(setup.nodes / 2) + 1;
    this.servers = Array.from({ length: setup.nodes - 1 }, (_, id) => ({
      id,
      isEligible: id < setup.eligible,
      term: 0,
      votedIn: 0,
      votes: 0,
      timerAtMs: this.timeoutFrom(0),
      isAsking: false,
    }));
  }

  /** When the first server hears from a new leader. */
  run(): Milliseconds {
    const { messages, servers, setup } = this;
    for (;;) {
      this.events += 1;
      const server = this.firstToExpire();
      if (messages.nextTimeUs() <= (server?.timerAtMs ?? 0) && messages.pop()) {
        const { timeUs: nowMs, kind, a: from, b: to, payload: term } = messages;
        const receiver = servers[to] as Server;
        if (kind === HEARTBEAT && (term as number) >= receiver.term) return nowMs;
        this.receive(kind, servers[from] as Server, receiver, term as number, nowMs);
      } else {
        if (server === undefined || server.timerAtMs >= setup.limitMs) return setup.limitMs;
        this.expire(server);
      }
    }
  }

  /** Of equal timers the first server's. */
  private firstToExpire(): Server | undefined {
    if (this.first !== undefined) return this.first;
    for (const server of this.servers)
      if (this.first === undefined || server.timerAtMs < this.first.timerAtMs) this.first = server;
    return this.first;
  }

  private setTimer(server: Server, atMs: Milliseconds): void {
    const { first } = this;
    server.timerAtMs = atMs;
    if (first === server) this.first = undefined;
    else if (first !== undefined && (atMs < first.timerAtMs || (atMs === first.timerAtMs && server.id < first.id)))
      this.first = server;
  }

  private expire(server: Server): void {
    const nowMs = server.timerAtMs;
    if (!this.setup.preVote || server.isAsking) {
      this.campaign(server, nowMs);
    } else {
      server.isAsking = server.isEligible;
      this.setTimer(server, server.isEligible ? nowMs + this.majorityRoundTripMs() : this.timeoutFrom(nowMs));
    }
  }

  private campaign(server: Server, nowMs: Milliseconds): void {
    server.term += 1;
    server.votedIn = server.term;
    server.votes = 1;
    this.restartTimer(server, nowMs);
    this.broadcast(REQUEST, server, nowMs);
  }

  private receive(kind: number, from: Server, to: Server, term: number, nowMs: Milliseconds): void {
    if (term > to.term) {
      to.term = term;
      to.votes = 0;
    }
    if (kind === REQUEST) this.answer(from, to, term, nowMs);
    if (kind !== VOTE || term < to.term || to.votes === 0) return;
    to.votes += 1;
    if (to.votes === this.majority) this.broadcast(HEARTBEAT, to, nowMs);
  }

  private answer(candidate: Server, voter: Server, term: number, nowMs: Milliseconds): void {
    const isGranted = term === voter.term && voter.votedIn < term && (candidate.isEligible || !voter.isEligible);
    if (isGranted) {
      voter.votedIn = term;
      this.restartTimer(voter, nowMs);
    }
    const sentAtMs = isGranted ? nowMs + this.setup.voteWriteMs(this.draw) : nowMs;
    this.send(isGranted ? VOTE : REFUSAL, voter, candidate, sentAtMs, voter.term);
  }

  private broadcast(kind: number, from: Server, nowMs: Milliseconds): void {
    for (const to of this.servers) if (to !== from) this.send(kind, from, to, nowMs, from.term);
  }

  private send(kind: number, from: Server, to: Server, nowMs: Milliseconds, term: number): void {
    this.messages.push(nowMs + this.setup.oneWayMs(this.draw), kind, from.id, to.id, term);
  }

  private restartTimer(server: Server, nowMs: Milliseconds): void {
    server.isAsking = false;
    this.setTimer(server, this.timeoutFrom(nowMs));
  }

  private timeoutFrom(nowMs: Milliseconds): Milliseconds {
    const { timeoutMinMs, timeoutMaxMs } = this.setup;
    return nowMs + timeoutMinMs + this.draw.nextFloat() * (timeoutMaxMs - timeoutMinMs);
  }

  /** Until enough others answered that, with the server itself, they are a majority. */
  private majorityRoundTripMs(): Milliseconds {
    const { setup, draw } = this;
    const answersMs = new Float64Array(this.servers.length - 1);
    for (let index = 0; index < answersMs.length; index++)
      answersMs[index] = setup.oneWayMs(draw) + setup.oneWayMs(draw);
    return answersMs.sort()[this.majority - 2] ?? 0;
  }
}
