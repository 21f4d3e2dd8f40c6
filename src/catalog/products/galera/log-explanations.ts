/** Causes and next steps for specific messages of Galera. */
import type { Explanation } from '../../../engines/logs/event.ts';

export const NO_PRIMARY_VIEW: Explanation = {
  mode: 'quorum_loss',
  cause: 'found no primary component to join',
  confirmWith:
    'whether any node has wsrep_cluster_status=Primary: if so, the addresses and port 4567; if not, which node has the highest seqno, because only that one may be bootstrapped',
};

export const IGNORED_SPLIT_BRAIN: Explanation = {
  mode: 'split_brain',
  cause: 'stayed primary without a majority, because pc.ignore_sb is set',
  confirmWith: 'whether the other nodes were down, or also accepted writes',
};

export const TWO_PRIMARIES: Explanation = {
  mode: 'split_brain',
  cause: 'met a second primary component of its cluster, so both may have accepted writes',
};

export const NO_DONOR: Explanation = {
  mode: 'state_transfer_failure',
  isFinding: 'in_excerpt',
  cause: 'reported that no donor was available for a state transfer; the joiner keeps retrying',
  confirmWith:
    'wsrep_local_state_comment on the other nodes, and wsrep_sst_donor: a donor must be Synced, so waiting is normal while it serves another joiner or is desynced',
  isResolvedBy: ({ details }) => details.kind === 'state_transfer' || details.kind === 'member_synced',
};

export const WRITE_CONFLICT: Explanation = {
  mode: 'deadlock',
  cause:
    'aborted a local transaction that conflicted with a replicated one (a brute-force abort or certification failure), which clients see as a deadlock error',
  confirmWith:
    'the statement of the victim thread, whether the application retries it, and whether several nodes write the same rows or DDL ran at that time',
};

export const BF_BF_CONFLICT: Explanation = {
  mode: 'deadlock',
  isFinding: true,
  cause:
    'had a metadata lock conflict between two replicated operations, neither of which can be aborted; recent releases then shut down',
  confirmWith:
    'the "request" and "granted" statements that follow, typically DDL beside writes to the same table or one related by a foreign key, and the release notes for a fix',
};

export const AHEAD_OF_GROUP: Explanation = {
  mode: 'data_divergence',
  cause: 'refused to join, because it has transactions that the cluster lacks',
};

export const SAME_UUID: Explanation = {
  mode: 'membership_mistake',
  cause: 'stopped, because the cluster already has a member with its UUID',
};

export const NOT_READY: Explanation = {
  mode: 'quorum_loss',
  cause: 'rejected queries, because it was outside the primary component or had not finished joining',
  confirmWith: 'wsrep_cluster_status and wsrep_local_state_comment on that node',
};

export const OTHER_HISTORY: Explanation = {
  mode: 'data_divergence',
  cause: "reported a member whose state UUID differs from the cluster's",
  confirmWith: 'whether that member ran as a separate cluster and accepted writes, which a state transfer discards',
};
