/** The facts about a program that a run without faults reveals. Steps, strategies and built-in invariants rely on them. */
import type { Body } from '../../message.ts';

export interface Profile {
  /** Whether any request succeeded. */
  readonly isResponsive: boolean;
  /** The time to the first successful request, which approximates an election. It is the scale of long waits. */
  readonly electionMs: number;
  /** The time after which another node replaced an isolated leader; 0 if none did. */
  readonly failoverMs: number;
  /** The longest time that a successful request took, without the latency of the network. */
  readonly responseMs: number;
  /** The types of the messages between nodes. */
  readonly messageTypes: readonly string[];
  /** The types that only the leader sends; empty if no leader was recognized. */
  readonly leaderTypes: readonly string[];
  /** The numeric field of the leader's messages that identifies its term, epoch or view. */
  readonly epochField: string | undefined;
  readonly raftFields: RaftFields;
  /** Present if the nodes run several consensus groups. Leaders are those of the group `followed`. */
  readonly groups?: { readonly field: string; readonly followed: string | number } | undefined;
  /** Whether a node answers reads without any message, as under a lease. */
  readonly readsLocally: boolean;
  /** Whether fewer nodes than a majority acknowledge a write, as with shards or flexible quorums. */
  readonly hasSmallQuorums: boolean;
  /** Whether a node writes a file that may hold its state. */
  readonly writesFiles: boolean;
  /** Whether a restarted node reads back what it wrote. */
  readonly isDurable: boolean;
  readonly syncsDisk: boolean;
  /** Whether the final script of the workload ran to its end. */
  readonly completesFinal: boolean;
  /** The names of the roles that write files, and of those that got a request or exchanged a message. */
  readonly roles: Readonly<Record<'writing' | 'active', readonly string[]>>;
  /** The real files and directories in which the program keeps state. They are hidden, so that every disk starts empty. */
  readonly hiddenPaths: readonly string[];
}

/** The program's names for the message fields of the Raft paper. An invariant whose fields are missing is not checked. */
export interface RaftFields {
  readonly term?: string | undefined;
  readonly vote?: { readonly type: string; readonly granted: string } | undefined;
  readonly log?: LogFields | undefined;
}

export interface LogFields {
  readonly previousIndex: string;
  readonly previousTerm: string;
  readonly entries: string;
  readonly entryTerm: string;
  readonly commit: string;
}

/** Whether the message belongs to the group whose leaders the harness follows. */
export function isFollowed({ groups }: Pick<Profile, 'groups'>, body: Body): boolean {
  return groups === undefined || body[groups.field] === groups.followed;
}

/** The profile during the run that determines the real one. */
export const UNKNOWN_PROFILE: Profile = {
  isResponsive: false,
  electionMs: 200,
  failoverMs: 0,
  responseMs: 250,
  messageTypes: [],
  leaderTypes: [],
  epochField: undefined,
  raftFields: {},
  readsLocally: false,
  hasSmallQuorums: false,
  writesFiles: false,
  isDurable: false,
  syncsDisk: false,
  completesFinal: false,
  roles: { writing: [], active: [] },
  hiddenPaths: [],
};
