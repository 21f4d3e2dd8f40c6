/** Causes of specific messages of Redis Sentinel. */
import type { Explanation } from '../../../engines/logs/event.ts';

/** Sentinel retries after twice failover-timeout, which is 6 minutes by default. */
const RETRIED = { resolvedBy: 'leader_elected', retryMs: 600_000 } as const;

export const NOT_ELECTED: Explanation = {
  mode: 'no_failover',
  cause: 'aborted a failover because it was not elected in time',
  isAmbiguous: true,
  ...RETRIED,
};

export const NO_GOOD_REPLICA: Explanation = {
  mode: 'no_failover',
  cause: 'aborted a failover because no replica was eligible',
  isAmbiguous: true,
  ...RETRIED,
};

export const PROMOTION_TIMEOUT: Explanation = {
  mode: 'no_failover',
  cause: 'aborted a failover because the selected replica did not become a master within failover-timeout',
  isAmbiguous: true,
  ...RETRIED,
};
export const TILT: Explanation = {
  mode: 'process_pause',
  cause: 'entered TILT mode, because it was blocked for 2 s or its clock jumped',
  isAmbiguous: true,
};

export const FIXED_REPLICA: Explanation = {
  mode: 'replication_topology_error',
  cause: "reconfigured a replica that did not replicate from the monitored master's address",
  isAmbiguous: true,
};

export const UNRESOLVED_HOST: Explanation = {
  mode: 'dns_failure',
  isFinding: 'in_excerpt',
  cause: 'could not resolve the host name of a Redis instance or Sentinel',
  isAmbiguous: true,
};
