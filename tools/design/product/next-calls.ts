/** The calls that check a product's design. Each has as much of the deployment as its tool takes. */

import { calibrationOf, findDetector } from '../../../src/deployment/detector.ts';
import { hasPlainMembers } from '../../../src/deployment/members.ts';
import { outageRetryCalls } from '../../../src/deployment/write-outage.ts';
import { present } from '../../../src/kernel/answer.ts';
import { defined } from '../../../src/kernel/defined.ts';
import type { NextCall } from '../../../src/runtime/schemas/common-fields.ts';
import type { WriteOutage } from '../../../src/runtime/schemas/outage.ts';
import type { SolutionConfiguration } from '../../../src/runtime/schemas/solution.ts';
import { deploymentOf, nativeSettingsOf } from '../problem.ts';
import { distancesOf } from '../solution/distances.ts';
import { failuresOf, quorumRequirements } from './goals.ts';
import type { ProductDesign } from './search.ts';

/** The simulator and `tune_timeouts` take no larger group. */
const GROUP_NODES_MAX = 9;

export function productNextCalls(
  { deployment, met }: ProductDesign,
  { nodes, replicas = nodes }: SolutionConfiguration,
  outage: WriteOutage | undefined,
): NextCall[] {
  const { product, sites, down, network_assumptions: network } = deployment;
  const { name: system, detector } = product;
  const settings = nativeSettingsOf(deployment);
  const cluster = defined({ system, settings, sites });
  const layout = deploymentOf({ ...deployment, nodes });
  // A member list is no longer among the settings.
  const listed = hasPlainMembers(layout)
    ? undefined
    : { sites: undefined, nodes: layout.nodes?.map((node) => defined(node)) };
  const size = (name: string): NextCall['arguments'] => (sites === undefined ? { [name]: nodes } : {});
  const question = down === undefined ? quorumRequirements(met, failuresOf(deployment)) : { down };
  const { oneWayMs, dataset } = distancesOf(deployment);
  const isMeasured = (network?.latency_ms ?? dataset) !== undefined;
  const timing = {
    ...defined({
      system: findDetector(system)?.id === detector?.id ? system : present([product.id, product.release]).join(' '),
      settings,
    }),
    nodes: Math.min(nodes, GROUP_NODES_MAX),
    ...(isMeasured && { rtt_ms: 2 * oneWayMs }),
  };
  const failure = {
    ...(network?.latency_ms !== undefined && { network: { one_way_ms: network.latency_ms } }),
    scenario: Object.keys(sites ?? {}).length > 1 ? 'site-down' : 'leader-lost',
  };
  const isSimulated =
    calibrationOf(detector) !== undefined && listed === undefined && replicas > 1 && replicas <= GROUP_NODES_MAX;
  const calls: readonly (NextCall | false)[] = [
    {
      purpose: 'Check the design',
      tool: 'analyze_quorum',
      arguments: defined({ ...cluster, ...(listed ?? size('node_count')), ...question }),
    },
    detector !== undefined && { purpose: 'Check the timeouts', tool: 'tune_timeouts', arguments: timing },
    isSimulated && {
      purpose: 'Simulate a failover',
      tool: 'run_simulation',
      arguments: { ...cluster, ...size('nodes'), ...failure },
    },
    ...outageRetryCalls(outage),
  ];
  return calls.filter((each) => each !== false);
}
