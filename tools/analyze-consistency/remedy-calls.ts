/** Returns the remedy for a violated requirement as a call, so that the caller can confirm it with the same analysis. */

import { statedSettings, withSettings } from '../../src/deployment/deployment.ts';
import type { PricedConfig } from '../../src/engines/consistency/guarantees/cheapest-config.ts';
import type { ReplicationConfig } from '../../src/engines/consistency/guarantees/replication-config.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { NextCall } from '../../src/runtime/schemas/common-fields.ts';
import { productConfig } from './configuration.ts';
import type { Findings } from './findings.ts';
import type { ConsistencyRequest } from './schema.ts';

export function remedyCalls(findings: Findings, request: ConsistencyRequest): NextCall[] {
  const { config, missing, required, product } = findings;
  const closest = closestConfig(findings);
  if (missing.length === 0 || closest === undefined) return [];
  const change = product === undefined ? genericArguments(closest.config) : remedyArguments(product, request);
  return [
    {
      purpose: 'A configuration that guarantees the required models',
      tool: 'analyze_consistency',
      arguments: { ...change, replicas: config.replicas, required: [...required] },
    },
  ];
}

/** Adding or removing a leader means another store, so a configuration of the same kind is the smaller change. */
export function closestConfig({ cheapest, config }: Findings): PricedConfig | undefined {
  const isLeaderless = ({ replication }: ReplicationConfig): boolean => replication === 'leaderless';
  return cheapest.find((each) => isLeaderless(each.config) === isLeaderless(config)) ?? cheapest[0];
}

function genericArguments(config: ReplicationConfig): NextCall['arguments'] {
  const { replication, readQuorum, writeQuorum, readRepair, versions, reads, stickySessions } = config;
  const own = replication === 'leaderless' ? { read_quorum: readQuorum, read_repair: readRepair, versions } : { reads };
  return defined({ replication, write_quorum: writeQuorum, ...own, sticky_sessions: stickySessions || undefined });
}

/** Generic arguments such as `read_quorum` are omitted, because they would override the changed settings. */
function remedyArguments(
  product: NonNullable<Findings['product']>,
  { replicas }: ConsistencyRequest,
): NextCall['arguments'] {
  const { id: system, remedy } = product;
  const changed = withSettings(product, remedy?.settings ?? {});
  const own = productConfig(changed, replicas);
  const reads =
    own.replication === 'leaderless' || own.reads === remedy?.config.reads ? undefined : remedy?.config.reads;
  return defined({ system, settings: statedSettings(changed), reads });
}
