/** The facts about a program that a run without faults reveals. Steps, strategies and built-in invariants rely on them. */

export interface Profile {
  /** Whether any request succeeded. */
  readonly isResponsive: boolean;
  /** The time to the first successful request, which approximates an election. It is the scale of long waits. */
  readonly electionMs: number;
  /** The longest time that a successful request took, without the latency of the network. */
  readonly responseMs: number;
  /** The types of the messages between nodes. */
  readonly messageTypes: readonly MessageType[];
  /** The types that only the leader sends; empty if no leader was recognized. */
  readonly leaderTypes: readonly string[];
  /** The numeric field of the leader's messages that identifies its term, epoch or view. */
  readonly epochField: string | undefined;
  readonly raftFields: RaftFields;
  /** Whether a restarted node reads back what it wrote. */
  readonly isDurable: boolean;
  readonly syncsDisk: boolean;
  /** Whether the final script of the workload ran to its end. */
  readonly completesFinal: boolean;
  /** The names of the roles that read back what they wrote, that sync, and that got a request or exchanged a message. */
  readonly roles: Readonly<Record<'durable' | 'syncing' | 'active', readonly string[]>>;
  /** The real files and directories in which the program keeps state. They are hidden, so that every disk starts empty. */
  readonly hiddenPaths: readonly string[];
}

export interface MessageType {
  readonly type: string;
  readonly hasEpoch: boolean;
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

/** The profile during the run that determines the real one. */
export const UNKNOWN_PROFILE: Profile = {
  isResponsive: false,
  electionMs: 200,
  responseMs: 250,
  messageTypes: [],
  leaderTypes: [],
  epochField: undefined,
  raftFields: {},
  isDurable: false,
  syncsDisk: false,
  completesFinal: false,
  roles: { durable: [], syncing: [], active: [] },
  hiddenPaths: [],
};
