/**
 * Follows the members of consumer groups. The broker gets endless timeouts, and quorate removes a member once its session
 * has expired on the virtual clock.
 */
import type { KafkaClient } from './client.ts';
import type { Header, Struct } from './codec.ts';

export const ENDLESS_MS = 2_000_000_000;
/** A jump of the clock skips heartbeats, so a connected member may miss this many jumps. */
const MISSED_JUMPS_MAX = 4;
/** From this version on, the first JoinGroup only returns a member id. */
const TWO_PHASE_JOIN = 4;

interface Peer {
  readonly actor: string | null;
  readonly destroyed: boolean;
}

interface Member {
  readonly group: string;
  readonly timeoutMs: number;
  readonly isLeader: boolean;
  peer: Peer;
  silentMs: number;
  /** Unlike `silentMs`, this includes all jumps of the clock. */
  sinceHeartbeatMs: number;
  /** The longest jump of the clock since the member joined. */
  jumpMs: number;
  /** The longest jump before its last heartbeat. */
  toleratedMs: number;
  /** The API whose response the member awaits. */
  awaits?: string | undefined;
}

export class Groups {
  readonly members = new Map<string, Member>();
  /** The remaining length of each actor's pause. */
  readonly pauses = new Map<string | null, number>();
  /** The longest jump of the clock after which each actor sent a heartbeat and stayed in its group. */
  readonly toleratedJumpsMs = new Map<string | null, number>();
  /** Half a session before each actor's last heartbeat. A shorter setback of the time of day is harmless. */
  private readonly earliestWallMs = new Map<string | null, number>();
  /** Counts the changes of membership that have begun and ended. */
  private readonly changes = { begun: 0, ended: 0 };
  private lastJumpWallMs = Infinity;
  private readonly admin: KafkaClient;
  private readonly wallMs: () => number;
  private readonly onChange: () => void;

  constructor(admin: KafkaClient, wallMs: () => number, onChange: () => void) {
    this.wallMs = wallMs;
    this.admin = admin;
    this.onChange = onChange;
  }

  /** A heartbeat gets the same response as long as this value stays the same. It is undefined during a change. */
  get version(): number | undefined {
    return this.changes.begun === this.changes.ended ? this.changes.ended : undefined;
  }

  /** Whether a rebalance waits only for members that will join it after their next heartbeat. */
  isRebalancing(suspended: readonly (string | null)[]): boolean {
    const members = [...this.members.values()];
    const stalled = members.filter(({ peer, awaits }) => !awaits && (peer.destroyed || suspended.includes(peer.actor)));
    return members.some(({ awaits, group }) => awaits && !stalled.some((each) => each.group === group));
  }

  /** Whether the actor has been silent since the time of day was set back. */
  isStale(actor: string | null): boolean {
    return this.wallMs() < (this.earliestWallMs.get(actor) ?? 0);
  }

  onRequest(peer: Peer, api: string, { MemberId }: Struct): void {
    if (api.endsWith('Group')) this.changes.begun += 1;
    const member = this.members.get(MemberId);
    if (member === undefined || (member.awaits && !api.endsWith('Group'))) return;
    Object.assign(member, { peer, silentMs: 0, awaits: api });
  }

  /** The broker never answers a request that the member has repeated on another connection. */
  isSuperseded(peer: Peer, { MemberId }: Struct): boolean {
    return (this.members.get(MemberId)?.peer ?? peer) !== peer;
  }

  onResponse(peer: Peer, api: string, request: Struct, { MemberId, Leader, ErrorCode }: Struct): void {
    const member = this.members.get(request.MemberId);
    if (member?.peer === peer) member.awaits = undefined;
    if (member !== undefined && api === 'Heartbeat') member.toleratedMs = member.jumpMs;
    if (member !== undefined && (api === 'Heartbeat' || api === 'SyncGroup')) {
      member.sinceHeartbeatMs = 0;
      this.earliestWallMs.set(peer.actor, this.wallMs() - member.timeoutMs / 2);
    }
    if (api === 'LeaveGroup') for (const each of request.Members ?? [request]) this.members.delete(each.MemberId);
    if (api === 'JoinGroup' && MemberId && (ErrorCode === 0 || request.MemberId === '')) {
      const { GroupId: group, SessionTimeoutMs: timeoutMs } = request;
      this.members.set(MemberId, {
        group,
        timeoutMs,
        isLeader: Leader === MemberId,
        peer,
        silentMs: 0,
        sinceHeartbeatMs: 0,
        jumpMs: 0,
        toleratedMs: 0,
      });
    }
    if (api.endsWith('Group')) this.endChange();
  }

  /** Whether the broker answers a JoinGroup or SyncGroup only after a request of another member. */
  async isBlocked({ api, version }: Header, { GroupId, MemberId, GroupInstanceId }: Struct): Promise<boolean> {
    const [group] = (await this.admin.call('DescribeGroups', { Groups: [GroupId] })).Groups;
    const isAdmitted = MemberId === '' ? version < TWO_PHASE_JOIN || GroupInstanceId : this.members.has(MemberId);
    const missing = [...this.members.values()].filter((each) => each.group === GroupId && each.awaits !== api);
    if (!isAdmitted) return false;
    if (api === 'JoinGroup') return group?.GroupState === 'PreparingRebalance' && missing.length > 0;
    return group?.GroupState === 'CompletingRebalance' && missing.some(({ isLeader }) => isLeader);
  }

  /** An actor that is suspended without a pause only waits for quorate, which costs it no session time. */
  async advance(ms: number, suspended: readonly (string | null)[]): Promise<void> {
    // An alignment moves only the monotonic clock, so some clients do not notice it.
    const noticedMs = Math.min(ms, this.wallMs() - this.lastJumpWallMs);
    this.lastJumpWallMs = this.wallMs();
    for (const [id, member] of this.members) {
      const { peer, timeoutMs, awaits, toleratedMs } = member;
      member.sinceHeartbeatMs += ms;
      if (awaits) continue;
      this.toleratedJumpsMs.set(peer.actor, Math.max(toleratedMs, this.toleratedJumpsMs.get(peer.actor) ?? 0));
      if (!suspended.includes(peer.actor)) member.jumpMs = Math.max(noticedMs, member.jumpMs);
      if (suspended.includes(peer.actor)) member.silentMs += Math.min(ms, this.pauses.get(peer.actor) ?? 0);
      else member.silentMs += peer.destroyed ? ms : Math.min(ms, timeoutMs / MISSED_JUMPS_MAX);
      if (member.silentMs > timeoutMs) await this.remove(id, member);
    }
    for (const [actor, remainingMs] of this.pauses) this.pauses.set(actor, Math.max(0, remainingMs - ms));
  }

  /**
   * librdkafka takes a long jump for an expired session, and joins as a new member without leaving. Returns whether it
   * did so after a jump that it should have tolerated.
   */
  async removeAbandoned(peer: Peer, { GroupId, MemberId }: Struct): Promise<boolean> {
    const abandoned = [...this.members].filter(
      ([, member]) => MemberId === '' && member.peer === peer && member.group === GroupId,
    );
    for (const [id, member] of abandoned) await this.remove(id, member);
    return abandoned.some(([, { sinceHeartbeatMs: ms, timeoutMs }]) => timeoutMs / 3 < ms && ms < timeoutMs);
  }

  async removeAll(): Promise<void> {
    this.earliestWallMs.clear();
    for (const [id, member] of this.members) await this.remove(id, member);
  }

  private async remove(id: string, { group }: Member): Promise<void> {
    this.members.delete(id);
    this.changes.begun += 1;
    await this.admin.call('LeaveGroup', { GroupId: group, MemberId: id });
    this.endChange();
  }

  private endChange(): void {
    this.changes.ended += 1;
    this.onChange();
  }
}
