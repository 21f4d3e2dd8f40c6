/** Follows the leadership of a simulated cluster, from the messages that only a leader sends. */
import type { Packet } from './packet.ts';
import { isFollowed, type Profile } from './profile.ts';

export interface Election {
  readonly node: number;
  readonly epoch: number | undefined;
  /** Whether another node still considered itself leader. */
  readonly isTakeover: boolean;
}

export interface LeadershipListener {
  readonly elected: (election: Election) => void;
  readonly steppedDown: (node: number) => void;
}

export class LeaderTracker {
  readonly elections: Election[] = [];
  /** The number of leader messages that each node has sent. */
  readonly leaderMessages: number[];
  /** The latest election: by epoch if the messages have one, and otherwise by time. */
  private latest: Election | undefined;
  /** The election of each node that has shown no sign of stepping down since. */
  private readonly acting: (Election | undefined)[];
  private readonly leaderTypes: ReadonlySet<string>;
  private readonly epochField: string | undefined;
  private readonly profile: Profile;
  private readonly listener: LeadershipListener;

  constructor(nodes: number, profile: Profile, listener: LeadershipListener) {
    this.leaderMessages = Array.from({ length: nodes }, () => 0);
    this.acting = Array.from({ length: nodes }, () => undefined);
    this.leaderTypes = new Set(profile.leaderTypes);
    this.epochField = profile.epochField;
    this.profile = profile;
    this.listener = listener;
  }

  get leader(): number | undefined {
    const { latest } = this;
    return latest !== undefined && this.acting[latest.node] === latest ? latest.node : undefined;
  }

  /** The nodes that may still consider themselves leaders, including the current leader. */
  get actingLeaders(): number[] {
    return this.acting.flatMap((election) => election?.node ?? []);
  }

  epochOf({ body }: Packet): number | undefined {
    const epoch = this.epochField === undefined ? undefined : body[this.epochField];
    return typeof epoch === 'number' && isFollowed(this.profile, body) ? epoch : undefined;
  }

  sent(packet: Packet): void {
    const { from, to, type } = packet;
    if (to < 0 || !isFollowed(this.profile, packet.body)) return;
    const epoch = this.epochOf(packet);
    const election = this.acting[from];
    if (!this.leaderTypes.has(type)) {
      if (election?.epoch !== undefined && epoch !== undefined && epoch > election.epoch) this.stepDown(from);
      return;
    }
    this.leaderMessages[from] = (this.leaderMessages[from] ?? 0) + 1;
    if (election !== undefined && election.epoch === epoch) return;
    this.elect({ node: from, epoch, isTakeover: this.actingLeaders.some((node) => node !== from) });
  }

  /** Without epochs, the only sign of stepping down is that a newer leader's message reaches the old leader. */
  reached({ from, to, type }: Packet): void {
    if (this.epochField === undefined && from === this.leader && from !== to && this.leaderTypes.has(type)) {
      this.stepDown(to);
    }
  }

  crashed(node: number): void {
    this.acting[node] = undefined;
  }

  private stepDown(node: number): void {
    if (this.acting[node] !== undefined) this.listener.steppedDown(node);
    this.acting[node] = undefined;
  }

  private elect(election: Election): void {
    this.acting[election.node] = election;
    if ((election.epoch ?? 0) >= (this.latest?.epoch ?? 0)) this.latest = election;
    this.elections.push(election);
    this.listener.elected(election);
  }
}
