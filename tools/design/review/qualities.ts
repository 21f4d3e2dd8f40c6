/**
 * What protocols give and what they do not, for any numbers, with the literature that settles it. The first row of a
 * kind that fits the name of the protocol decides; a protocol that fits none is not judged.
 */
import type { ClaimKind } from '../../../src/runtime/schemas/claim.ts';
import { AGREEING, BYZANTINE_READY, CRASH_ONLY, INDEPENDENT, RANGE, RING, UNISOLATED } from './protocol-names.ts';

export interface Quality {
  /** The protocols that it is about; by default all. */
  readonly about: RegExp | undefined;
  readonly except: RegExp | undefined;
  readonly holds: boolean;
  readonly computed: string;
  readonly evidence: string;
}

const LAST_WRITER_WINS = /\b(?:last[- ]write(?:r)?[- ]wins|lww)\b/i;
const ASYNCHRONOUS = /\b(?:async(?:hronous(?:ly)?)?|log shipping)\b/i;
const TWO_PHASE = /\b(?:2pc|two-phase commit|xa)\b/i;
const THREE_PHASE = /\b(?:3pc|three-phase commit)\b/i;
const MERGED = /\b(?:crdts?|conflict-free|multi-value|siblings|version vectors?)\b/i;
/** Randomised agreement, and registers, which need none. */
const NOT_BOUND_BY_FLP = /\b(?:randomi[sz]ed|ben-or|honeybadger\w*|abd)\b/i;
/** A transaction that is not one command of a replicated log. */
const IN_PARTS = /\b(?:2pc|two-phase commit|xa|3pc|three-phase commit)\b/i;

const CAP = 'CAP (Gilbert and Lynch 2002)';
const UNORDERED = 'replicas answer without agreeing, so a read may return an old value';
const ONE_ORDER = 'all writes take their place in one agreed order';
const STATE_MACHINES = 'Schneider 1990';

export const QUALITIES: Readonly<Partial<Record<ClaimKind, readonly Quality[]>>> = {
  linearizable: [
    no(UNISOLATED, 'its steps commit one by one, so others see intermediate states', 'Garcia-Molina and Salem 1987'),
    yes(AGREEING, 'all operations take their place in one agreed order, reads included', STATE_MACHINES, IN_PARTS),
    no(INDEPENDENT, UNORDERED, `${CAP}; analyze_consistency judges a set-up`),
  ],
  serializable: [
    no(
      UNISOLATED,
      'its steps commit one by one, so others see changes that may still be undone',
      'sagas give up isolation (Garcia-Molina and Salem 1987)',
    ),
    no(INDEPENDENT, 'replicas answer without agreeing, so there is no serial order', CAP),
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
      AGREEING,
      'an acknowledged write is on nodes that every later quorum includes',
      'Leader Completeness (Ongaro and Ousterhout 2014, section 5.4)',
    ),
  ],
  never_blocks: [
    yes(UNISOLATED, 'no participant holds locks while it waits for another', 'Garcia-Molina and Salem 1987'),
    no(
      THREE_PHASE,
      'during a partition the two sides may decide differently, unless one waits',
      'no commit protocol is non-blocking under partitions (Skeen and Stonebraker 1983)',
    ),
    no(
      TWO_PHASE,
      'participants that voted yes are blocked while the coordinator is down',
      'Gray 1978; Skeen 1981; replicas of the coordinator shorten the wait to a failover',
    ),
    no(AGREEING, 'without a quorum nothing commits', 'quorums must intersect: 2q > n'),
  ],
  always_decides: [
    no(
      AGREEING,
      'no deterministic protocol is certain to decide in an asynchronous system in which one node may crash',
      'Fischer, Lynch and Paterson 1985',
      NOT_BOUND_BY_FLP,
    ),
  ],
  writable_on_every_side: [
    no(
      AGREEING,
      'only a side with a quorum can continue; if both did, they could decide differently',
      'quorums must intersect: 2q > n',
    ),
    yes(INDEPENDENT, 'each replica answers without the others', CAP),
  ],
  tolerates_byzantine: [
    yes(BYZANTINE_READY, 'quorums that share f+1 nodes share a correct one', 'Castro and Liskov 1999'),
    no(
      CRASH_ONLY,
      'it tolerates crashes only; a node that lies can break agreement',
      'Byzantine agreement needs n >= 3f+1 and quorums that share f+1 nodes (Castro and Liskov 1999)',
    ),
  ],
  safe_without_clocks: [
    no(
      LAST_WRITER_WINS,
      'clocks that differ by more than the time between two writes keep the older one',
      'last-writer-wins under clock skew (resolve_conflict)',
    ),
    yes(
      AGREEING,
      'only liveness and lease-based reads depend on clocks',
      'Ongaro and Ousterhout 2014, section 5.6; Castro and Liskov 1999, section 4',
    ),
  ],
  fresh_follower_reads: [
    no(
      ASYNCHRONOUS,
      'a replica is behind by the replication lag, so a read there may return an old value',
      'analyze_consistency judges a set-up and shows the history',
    ),
    no(
      AGREEING,
      'a follower may be behind, and can find out only from the leader or a quorum',
      'Ongaro 2014, dissertation, section 6.4',
    ),
    no(INDEPENDENT, UNORDERED, CAP),
  ],
  delivers_exactly_once: [
    no(
      undefined,
      'a sender that gets no answer must retry or give up, so messages arrive more than once or not at all; receivers must deduplicate',
      'no protocol can agree on a delivery over links that lose messages (Gray 1978, two generals)',
    ),
  ],
  avoids_conflicts: [
    yes(AGREEING, ONE_ORDER, STATE_MACHINES),
    no(
      INDEPENDENT,
      'two replicas can accept concurrent writes to one key without knowing of each other',
      'DeCandia et al. 2007, section 4.4',
    ),
  ],
  keeps_names_unique: [
    yes(AGREEING, ONE_ORDER, STATE_MACHINES, IN_PARTS),
    no(
      INDEPENDENT,
      'replicas that do not coordinate can together break an invariant that each of them keeps',
      'invariants across replicas need coordination (Gilbert and Lynch 2002)',
    ),
    no(MERGED, 'merging two replicas can bring the same name twice', 'Shapiro et al. 2011'),
  ],
  spreads_growing_keys: [
    yes(RING, 'hashes of consecutive keys are spread over all partitions', 'plan_partitions measures it'),
    no(
      RANGE,
      'ever-growing keys all go to the last range, which takes all inserts',
      'hot spots of range partitioning (plan_partitions)',
    ),
  ],
};

function yes(about: RegExp, computed: string, evidence: string, except?: RegExp): Quality {
  return { about, except, holds: true, computed, evidence };
}

function no(about: RegExp | undefined, computed: string, evidence: string, except?: RegExp): Quality {
  return { about, except, holds: false, computed, evidence };
}
