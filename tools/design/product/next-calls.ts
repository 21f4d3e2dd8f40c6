/** The calls that check a product's design. Each has as much of the deployment as its tool takes. */
import { CALIBRATIONS } from '../../../src/catalog/products/calibration.ts';
import { resolveProduct } from '../../../src/catalog/products/catalog.ts';
import { outageRetryCalls } from '../../../src/deployment/write-outage.ts';
import { defined } from '../../../src/kernel/defined.ts';
import type { NextCall } from '../../../src/runtime/schemas/common-fields.ts';
import type { WriteOutage } from '../../../src/runtime/schemas/outage.ts';
import type { SolutionConfiguration } from '../../../src/runtime/schemas/solution.ts';
import { detectorOf } from '../../tune-timeouts/scope.ts';
import { distancesOf } from '../solution/distances.ts';
import { nativeSettingsOf } from './deployment-rules.ts';
import { failuresOf, quorumRequirements } from './goals.ts';
import type { ProductDesign } from './search.ts';

/** The simulator and `tune_timeouts` take no larger group. */
const GROUP_NODES_MAX = 9;

export function productNextCalls(
  { deployment, met }: ProductDesign,
  { nodes, replicas = nodes }: SolutionConfiguration,
  outage: WriteOutage | undefined,
): NextCall[] {
  const { system = '', sites, down, timeouts = {}, network_assumptions: network } = deployment;
  const { id } = resolveProduct(system, 'replication');
  const cluster = defined({ system, settings: nativeSettingsOf(deployment), sites });
  const size = (name: string): NextCall['arguments'] => (sites === undefined ? { [name]: nodes } : {});
  const question = down === undefined ? quorumRequirements(met, failuresOf(deployment)) : { down };
  const { oneWayMs, dataset } = distancesOf(deployment);
  const isMeasured = (network?.latency_ms ?? dataset) !== undefined;
  const timing = {
    ...{ system: CALIBRATIONS[id]?.detector ?? system, nodes: Math.min(nodes, GROUP_NODES_MAX) },
    ...(Object.keys(timeouts).length > 0 && { settings: timeouts }),
    ...(isMeasured && { rtt_ms: 2 * oneWayMs }),
  };
  const failure = {
    ...(network?.latency_ms !== undefined && { network: { one_way_ms: network.latency_ms } }),
    scenario: Object.keys(sites ?? {}).length > 1 ? 'site-down' : 'leader-lost',
  };
  const isSimulated = id in CALIBRATIONS && replicas > 1 && replicas <= GROUP_NODES_MAX;
  const calls: readonly (NextCall | false)[] = [
    {
      purpose: 'Check the design',
      tool: 'analyze_quorum',
      arguments: { ...cluster, ...size('node_count'), ...question },
    },
    detectorOf(id) !== undefined && { purpose: 'Check the timeouts', tool: 'tune_timeouts', arguments: timing },
    isSimulated && {
      purpose: 'Simulate a failover',
      tool: 'run_simulation',
      arguments: { ...cluster, ...size('nodes'), ...failure },
    },
    ...outageRetryCalls(outage),
  ];
  return calls.filter((each) => each !== false);
}
