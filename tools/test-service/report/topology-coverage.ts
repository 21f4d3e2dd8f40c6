/** The conditions for `holds` under replica lag, SIGTERM and failovers. */

import type { ServicePlan } from '../../../src/engines/services/model/service-plan.ts';
import type { Coverage } from '../../../src/engines/services/oracles/coverage.ts';
import type { CodedRequirement } from '../../../src/kernel/services/coded-verdict.ts';

export function topologyRequirements({ testbed, checks }: ServicePlan, coverage: Coverage): CodedRequirement[] {
  return [
    {
      // The test of a scan's finding has only the requests of that finding.
      isMet: !testbed.hasReadReplica || testbed.scopesObstacles === true || coverage.has('replica', 'read'),
      code: 'replica/unused',
      missing: 'No statement reached the read replica',
      remedy: 'map $REPLICA_DATABASE_URL to the variable that the service reads, and add a request that uses it',
    },
    ...unhandledStops(coverage).map((missing) => ({
      isMet: checks.length > 0,
      code: 'stop/unhandled' as const,
      missing,
      remedy: 'handle the signal, start the program without a wrapper, or add a check',
    })),
    ...coverage.find('failover', 'rejected').map(([, sender, store]) => ({
      isMet: coverage.has('failover', 'recovered', sender, store),
      code: 'failover/no_recovery' as const,
      missing: `After the old primary had rejected its write, ${sender} never wrote to ${store} again`,
      remedy: 'let retry repeat the failed request, or add a later request that writes',
    })),
  ];
}

export function topologyNotes({ checks }: ServicePlan, coverage: Coverage): string[] {
  const isUnobserved =
    coverage.has('replica', 'lagged') && coverage.has('replica', 'read') && !coverage.has('replica', 'read during lag');
  return [
    ...(isUnobserved
      ? ['No statement reached the replica during a lag; a job that starts later needs a higher lag_seconds.']
      : []),
    ...(checks.length > 0 ? unhandledStops(coverage).map((text) => `${text}.`) : []),
  ];
}

function unhandledStops(coverage: Coverage): string[] {
  return coverage
    .find('unhandledStop')
    .slice(0, 1)
    .map(([actor, program]) => `SIGTERM ended ${actor} (${program}) at once, so no graceful shutdown was tested`);
}
