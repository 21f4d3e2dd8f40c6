/**
 * Properties that protocols do or do not have at any cluster size, with sources. For each claim kind, the first rule
 * that matches the protocol name applies. If no rule matches, the claim is not checked.
 */
import type { ClaimKind } from '../../../src/runtime/schemas/claim.ts';
import {
  ASYNCHRONOUS,
  BYZANTINE_TOLERANT,
  COORDINATED,
  CRASH_ONLY,
  INDEPENDENT,
  RANGE,
  RING,
  TWO_PHASE,
  UNISOLATED,
} from './protocol-names.ts';

export interface QualityRule {
  /** The protocols to which the rule applies; all if undefined. */
  readonly pattern: RegExp | undefined;
  readonly except: RegExp | undefined;
  readonly holds: boolean;
  readonly computed: string;
  readonly evidence: string;
}

const LAST_WRITER_WINS = /\b(?:last[- ]write(?:r)?[- ]wins|lww)\b/i;
const THREE_PHASE = /\b(?:3pc|three-phase commit)\b/i;
const MERGED = /\b(?:crdts?|conflict-free|multi-value|siblings|version vectors?)\b/i;
/** Randomized agreement, and registers, which do not need agreement. */
const NOT_BOUND_BY_FLP = /\b(?:randomi[sz]ed|ben-or|honeybadger\w*|abd)\b/i;
/** Transactions that are not a single command in a replicated log. */
const ATOMIC_COMMIT = /\b(?:2pc|two-phase commit|xa|3pc|three-phase commit)\b/i;
/** Reads outside the log, unless the description names a mechanism that makes them current. */
const UNORDERED_READS = new RegExp(
  String.raw`${ATOMIC_COMMIT.source}|^(?!.*(?:read.?index|lease)).*\b(?:follower|replica|local|stale) reads?\b`,
  'i',
);
/** The literature calls it non-blocking, although it needs a majority of its acceptors. */
const PAXOS_COMMIT = /\bpaxos commit\b/i;

const CAP = 'CAP (Gilbert and Lynch 2002)';
const UNORDERED = 'replicas respond without coordinating, so a read may return a stale value';
const TOTAL_ORDER = 'all writes are totally ordered';
const STATE_MACHINES = 'Schneider 1990';

export const QUALITIES: Readonly<Partial<Record<ClaimKind, readonly QualityRule[]>>> = {
  linearizable: [
    no(UNISOLATED, 'its steps commit one by one, so intermediate states are visible', 'Garcia-Molina and Salem 1987'),
    yes(COORDINATED, 'all operations, including reads, are totally ordered', STATE_MACHINES, UNORDERED_READS),
    no(INDEPENDENT, UNORDERED, `${CAP}; analyze_consistency checks a specific setup`),
  ],
  serializable: [
    no(
      UNISOLATED,
      'its steps commit one by one, so other transactions see changes that may still be undone',
      'sagas give up isolation (Garcia-Molina and Salem 1987)',
    ),
    no(INDEPENDENT, 'replicas respond without coordinating, so there is no serial order', CAP),
  ],
  loses_nothing: [
    no(
      LAST_WRITER_WINS,
      'it keeps only one of two concurrent writes, although both were acknowledged',
      'concurrent updates under last-writer-wins (resolve_conflict)',
    ),
    no(
      ASYNCHRONOUS,
      'a failover loses writes that were acknowledged within the replication lag',
      'the set that acknowledged a write must contain the next primary (Budhiraja et al. 1993)',
    ),
    yes(
      COORDINATED,
      'an acknowledged write is on a quorum, which intersects every later quorum',
      'Leader Completeness (Ongaro and Ousterhout 2014, section 5.4)',
    ),
  ],
  never_blocks: [
    yes(UNISOLATED, 'no participant holds locks while it waits for another', 'Garcia-Molina and Salem 1987'),
    no(
      THREE_PHASE,
      'during a partition the two sides may decide differently, unless one side blocks',
      'no commit protocol is non-blocking under partitions (Skeen and Stonebraker 1983)',
    ),
    no(
      TWO_PHASE,
      'participants that voted yes are blocked while the coordinator is down',
      'Gray 1978; Skeen 1981; replicating the coordinator shortens the wait to a failover',
    ),
    no(COORDINATED, 'without a quorum nothing commits', 'quorums must intersect: 2q > n', PAXOS_COMMIT),
  ],
  always_decides: [
    no(
      COORDINATED,
      'no deterministic protocol is guaranteed to terminate in an asynchronous system in which one node may crash',
      'Fischer, Lynch and Paterson 1985',
      NOT_BOUND_BY_FLP,
    ),
  ],
  writable_on_every_side: [
    no(
      COORDINATED,
      'only a side with a quorum can continue. If both did, they could decide differently',
      'quorums must intersect: 2q > n',
    ),
    yes(INDEPENDENT, 'each replica responds independently', CAP),
  ],
  tolerates_byzantine: [
    yes(BYZANTINE_TOLERANT, 'quorums that share f+1 nodes share a correct node', 'Castro and Liskov 1999'),
    no(
      CRASH_ONLY,
      'it tolerates crashes only, and a Byzantine node can violate agreement',
      'Byzantine agreement needs n >= 3f+1 and quorums that share f+1 nodes (Castro and Liskov 1999)',
    ),
  ],
  safe_without_clocks: [
    no(
      LAST_WRITER_WINS,
      'if the clock skew exceeds the time between two writes, the older write can win',
      'last-writer-wins under clock skew (resolve_conflict)',
    ),
    yes(
      COORDINATED,
      'only liveness and lease-based reads depend on clocks',
      'Ongaro and Ousterhout 2014, section 5.6; Castro and Liskov 1999, section 4',
    ),
  ],
  fresh_follower_reads: [
    no(
      ASYNCHRONOUS,
      'a replica is behind by the replication lag, so it may return a stale value',
      'analyze_consistency checks a specific setup and shows the history',
    ),
    no(
      COORDINATED,
      'a follower may be stale, and can detect this only by contacting the leader or a quorum',
      'Ongaro 2014, dissertation, section 6.4',
    ),
    no(INDEPENDENT, UNORDERED, CAP),
  ],
  delivers_exactly_once: [
    no(
      undefined,
      'a sender that gets no response must retry or give up, so messages arrive more than once or not at all. Receivers must deduplicate',
      'no protocol can agree on a delivery over links that lose messages (Gray 1978, two generals)',
    ),
  ],
  avoids_conflicts: [
    yes(COORDINATED, TOTAL_ORDER, STATE_MACHINES),
    no(
      INDEPENDENT,
      'two replicas can accept concurrent writes to one key without coordinating',
      'DeCandia et al. 2007, section 4.4',
    ),
  ],
  keeps_names_unique: [
    yes(COORDINATED, TOTAL_ORDER, STATE_MACHINES, ATOMIC_COMMIT),
    no(
      INDEPENDENT,
      'replicas that do not coordinate can jointly violate an invariant that each preserves locally',
      'invariants across replicas need coordination (Gilbert and Lynch 2002)',
    ),
    no(MERGED, 'merging two replicas can produce duplicate names', 'Shapiro et al. 2011'),
  ],
  spreads_growing_keys: [
    yes(RING, 'hashes of consecutive keys are spread over all partitions', 'plan_partitions measures it'),
    no(
      RANGE,
      'monotonically increasing keys all go to the last range, which takes all inserts',
      'hot spots of range partitioning (plan_partitions)',
    ),
  ],
};

function yes(pattern: RegExp, computed: string, evidence: string, except?: RegExp): QualityRule {
  return { pattern, except, holds: true, computed, evidence };
}

function no(pattern: RegExp | undefined, computed: string, evidence: string, except?: RegExp): QualityRule {
  return { pattern, except, holds: false, computed, evidence };
}
