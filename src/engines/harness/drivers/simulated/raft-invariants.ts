/**
 * Raft's safety properties (figure 3 of the paper), checked on the messages of programs that use the paper's field
 * names. They are violated long before a client can observe the consequences, and in many more schedules.
 */
import type { Value } from '../../../histories/history.ts';
import type { Packet, PacketObserver } from './packet.ts';
import type { LogFields, Profile } from './profile.ts';

/** Receives the invariant's name, the violation as a clause, and the nodes involved. */
export type ReportViolation = (invariant: string, text: string, nodes: readonly number[]) => void;

const ONE_LEADER = 'one leader per term';
const ONE_VOTE = 'one vote per term';
const COMMITTED_ENTRIES = 'leader completeness';

export function raftInvariantNames({ raftFields: { term, vote, log } }: Profile): string[] {
  return term === undefined ? [] : [ONE_LEADER, ...(vote ? [ONE_VOTE] : []), ...(log ? [COMMITTED_ENTRIES] : [])];
}

/** Each group has its own terms and its own log. */
export function watchRaftInvariants(
  profile: Profile,
  names: readonly string[],
  report: ReportViolation,
): PacketObserver | undefined {
  if (profile.groups === undefined) return watchGroup(profile, names, report);
  const { field } = profile.groups;
  const observers = new Map<unknown, PacketObserver | undefined>();
  return (packet) => {
    const group = packet.body[field];
    if (!observers.has(group)) {
      const reportInGroup: ReportViolation = (invariant, text, nodes) =>
        report(invariant, `${text}, in ${field} ${JSON.stringify(group)}`, nodes);
      observers.set(group, watchGroup(profile, names, reportInGroup));
    }
    observers.get(group)?.(packet);
  };
}

function watchGroup(
  { raftFields, leaderTypes }: Profile,
  names: readonly string[],
  report: ReportViolation,
): PacketObserver | undefined {
  const { term: termField, vote, log } = raftFields;
  if (termField === undefined) return undefined;
  const leaders = new Map<number, number>();
  const votes = names.map(() => new Map<number, number>());
  const entries = log && new CommittedEntries(log, names, report);
  return (packet) => {
    const { from, to, type, body } = packet;
    const term = body[termField];
    if (to < 0 || typeof term !== 'number') return;
    if (leaderTypes.includes(type)) {
      const leader = leaders.get(term);
      if (leader === undefined) leaders.set(term, from);
      if (leader === undefined || leader === from) entries?.check(packet, term);
      else report(ONE_LEADER, `${names[leader]} and ${names[from]} were both leader in term ${term}`, [leader, from]);
    } else if (type === vote?.type && body[vote.granted] === true) {
      const candidate = votes[from]?.get(term) ?? to;
      votes[from]?.set(term, candidate);
      if (candidate === to) return;
      report(ONE_VOTE, `${names[from]} voted for both ${names[candidate]} and ${names[to]} in term ${term}`, [from]);
    }
  };
}

/** The part of a leader's log that its messages have revealed. */
interface LeaderLog {
  readonly node: number;
  readonly term: number;
  /** The term of the entry at each index. */
  readonly entryTerms: Map<number, number>;
  commit: number;
}

/** Leader Completeness: an entry that was committed in one term is in the log of the leader of every later term. */
class CommittedEntries {
  private readonly logs = new Map<number, LeaderLog>();
  private readonly fields: LogFields;
  private readonly names: readonly string[];
  private readonly report: ReportViolation;

  constructor(fields: LogFields, names: readonly string[], report: ReportViolation) {
    this.fields = fields;
    this.names = names;
    this.report = report;
  }

  check({ from, body }: Packet, term: number): void {
    const { fields } = this;
    const previous = body[fields.previousIndex];
    const commit = body[fields.commit];
    if (typeof previous !== 'number' || typeof commit !== 'number') return;
    const log = this.logs.get(term) ?? { node: from, term, entryTerms: new Map(), commit: -1 };
    this.logs.set(term, log);
    this.reveal(log, previous, body[fields.previousTerm]);
    const entries = body[fields.entries];
    for (const [offset, entry] of Array.isArray(entries) ? entries.entries() : []) {
      this.reveal(log, previous + 1 + offset, (entry as Readonly<Record<string, Value>> | null)?.[fields.entryTerm]);
    }
    if (commit <= log.commit) return;
    const before = log.commit;
    log.commit = commit;
    if (this.logs.size === 1) return;
    for (const index of log.entryTerms.keys()) if (index > before && index <= commit) this.compare(log, index);
  }

  private reveal(log: LeaderLog, index: number, entryTerm: Value | undefined): void {
    // Programs send 0 or -1 for the term of an entry that is compacted or that precedes the log.
    if (typeof entryTerm !== 'number' || entryTerm <= 0 || log.entryTerms.has(index)) return;
    log.entryTerms.set(index, entryTerm);
    this.compare(log, index);
  }

  private compare(log: LeaderLog, index: number): void {
    for (const other of this.logs.values()) {
      const [earlier, later] = other.term < log.term ? [other, log] : [log, other];
      const committed = earlier.entryTerms.get(index);
      const found = later.entryTerms.get(index) ?? committed;
      if (index > earlier.commit || committed === undefined || found === committed) continue;
      const text =
        `${this.names[earlier.node]} committed entry ${index} of term ${committed} as leader of term ${earlier.term}, ` +
        `but ${this.names[later.node]}, the leader of term ${later.term}, has an entry of term ${found} there`;
      this.report(COMMITTED_ENTRIES, text, [earlier.node, later.node]);
    }
  }
}
