/** Causes of specific messages of Patroni. */
import type { Explanation } from '../../../engines/logs/event.ts';

export const NO_LEADER: Explanation = {
  mode: 'no_failover',
  replaces: 'quorum_loss',
  cause: 'found that no member held the leader lock',
  isAmbiguous: true,
  resolvedBy: 'bootstrapped',
};

export const LAGGING: Explanation = {
  mode: 'no_failover',
  isFinding: true,
  cause: 'did not promote itself, because it lags by more than maximum_lag_on_failover',
  isAmbiguous: true,
  safetyCheck:
    'the lag of every replica in `patronictl list`; a manual failover loses the WAL that the candidate lacks',
};

export const AWAITING_BOOTSTRAP: Explanation = {
  mode: 'no_failover',
  isFinding: true,
  cause: 'has no data and waits for a leader',
  isAmbiguous: true,
  safetyCheck: 'whether another member or volume still has the data, before you remove the cluster from the store',
};

export const SYSTEM_ID: Explanation = {
  mode: 'membership_mistake',
  cause: "has a data directory whose system identifier differs from the cluster's in the coordination store",
};

export const NOT_HEALTHIEST: Explanation = {
  mode: 'no_failover',
  isFinding: true,
  cause: 'did not promote itself, because it did not qualify as the healthiest member',
  isAmbiguous: true,
};

export const UNREADABLE_SYSTEM_ID: Explanation = {
  mode: 'configuration_mistake',
  isFinding: true,
  cause: 'could not read the system identifier of its data directory, which may still belong to this cluster',
  isAmbiguous: true,
};

export const PRIMARY_ALIVE: Explanation = {
  mode: 'stale_leader',
  isFinding: true,
  cause: 'did not promote itself, because another member still ran as primary without the leader lock',
  isAmbiguous: true,
};

export const PAUSED: Explanation = {
  mode: 'stale_leader',
  cause: 'kept running as primary without the leader lock, because Patroni is paused',
  isAmbiguous: true,
  safetyCheck: 'whether maintenance mode is intended, and whether another member is also a primary',
};

export const OLD_TIMELINE: Explanation = {
  mode: 'replication_lag',
  cause: 'rejected a failover candidate whose timeline is older than that of the cluster, or unknown',
  isAmbiguous: true,
};
