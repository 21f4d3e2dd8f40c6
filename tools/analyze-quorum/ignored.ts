/** Reports the arguments of `analyze_quorum` that have no effect on the resulting quorum system. */

import { isModeled } from '../../src/catalog/products/settings.ts';
import { describeIgnoredSettings } from '../../src/deployment/ignored-settings.ts';
import { modelOf } from '../../src/deployment/survival/build-model.ts';
import type { QuorumModel } from '../../src/deployment/survival/quorum-model.ts';
import { quorumOutcomeOf } from '../../src/deployment/survival/verdict.ts';
import type { ConstructionName } from '../../src/engines/quorum/constructions/constructions.ts';
import { nodesOf } from '../../src/engines/quorum/expressions/expression.ts';
import type { QuorumSystem } from '../../src/engines/quorum/quorum-system.ts';
import type { Additions } from '../../src/kernel/answer.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { type IgnoredArgument, ignoredWhen, itemPaths, unusedArguments } from '../../src/kernel/ignored-arguments.ts';
import type { QuorumRequest } from './schema.ts';

const WITHOUT_SHAPE: ReadonlySet<ConstructionName | undefined> = new Set<ConstructionName>([
  'majority',
  'read_one_write_all',
  'tree',
  'wheel',
]);

export function describeIgnoredInput(request: QuorumRequest, model: QuorumModel): Additions[] {
  const isChange = request.membership_change !== undefined;
  const ignored = unusedArguments(request, () => [
    ...ignoredWhen(
      isChange,
      [...settingsIgnoredByChange(request), 'sites'],
      'a membership change is analyzed for plain majorities of its members',
    ),
    ...ignoredWhen(WITHOUT_SHAPE.has(request.construction), ['shape'], `${request.construction} takes no shape`),
    ...ignoredWhen(
      request.product !== undefined && (isChange || !isModeled(request.product, 'replication_factor')),
      ['replication_factor'],
      'every member with data has a full copy',
    ),
    ...ignoredNodeFields(request, model),
    ...ignoredWhen(true, unusedZones(request, model.system), 'no node is in that zone'),
  ]);
  // The rules cap the values of an invalid configuration, which can hide the effect of another setting.
  const isInvalid = model.product?.rules.requires?.some(({ isMet }) => !isMet) === true;
  if (isChange || isInvalid) return [{ ignored }];
  return [{ ignored }, describeIgnoredSettings(request.product, quorumOutcomeOf(request), 'the quorums')];
}

/** A membership change depends only on the flag that enables it. */
function settingsIgnoredByChange({ product }: QuorumRequest): string[] {
  const flag = product?.reconfiguration?.enabledBy;
  const given = Object.entries(product?.stated ?? {}).filter(([name, { spelling }]) => spelling && name !== flag);
  return [...new Set(given.map(([, { spelling }]) => `settings.${spelling}`))];
}

function ignoredNodeFields(request: QuorumRequest, model: QuorumModel): IgnoredArgument[] {
  const { nodes } = request;
  if (nodes === undefined) return [];
  const pathsWith = (field: keyof (typeof nodes)[number]): string[] =>
    itemPaths('nodes', nodes, (node) => node[field] !== undefined, `.${field}`);
  const inQuorums = new Set([...nodesOf(model.system.reads), ...nodesOf(model.system.writes)]);
  const overridden = itemPaths(
    'nodes',
    nodes,
    (node) => ![node.capacity, node.read_capacity, node.write_capacity].includes(undefined),
    '.capacity',
  );
  return [
    ...ignoredWhen(
      (request.reads ?? request.writes) !== undefined,
      itemPaths('nodes', nodes, (_, index) => !inQuorums.has(index)),
      'the node is in no read or write quorum',
    ),
    ...ignoredWhen(
      nodes.some((node) => node.latency_ms === undefined),
      pathsWith('latency_ms'),
      'latency is computed only if every node has one',
    ),
    ...ignoredWhen(
      true,
      [
        ...itemPaths('nodes', nodes, ({ zone, rack }) => zone !== undefined && rack !== undefined, '.rack'),
        ...itemPaths(
          'nodes',
          nodes,
          ({ zone, rack, host }) =>
            (zone ?? rack) !== undefined && host !== undefined && request.survive?.includes('host') !== true,
          '.host',
        ),
      ],
      'only the largest failure domain is analyzed. Pass the smaller one as zone in a second call',
    ),
    ...ignoredWhen(true, overridden, 'read_capacity and write_capacity override it'),
    ...ignoredWhen(
      nodes.length === model.system.nodes.length && nodes.every((node) => node.availability !== undefined),
      ['node_availability'],
      'every node has its own availability',
    ),
    ...ignoredWhen(
      areVotesIgnored(request, model),
      itemPaths('nodes', nodes, ({ votes = 1 }) => votes !== 1, '.votes'),
      `the quorums of ${request.product?.name} are the same with one vote each`,
    ),
  ];
}

function areVotesIgnored(request: QuorumRequest, { system }: QuorumModel): boolean {
  const { nodes = [] } = request;
  if (request.product === undefined || nodes.every(({ votes = 1 }) => votes === 1)) return false;
  const plain = attempt(() => modelOf({ ...request, nodes: nodes.map((node) => ({ ...node, votes: 1 })) }).system);
  const quorumsOf = ({ reads, writes }: QuorumSystem): string => JSON.stringify([reads, writes]);
  return plain.ok && quorumsOf(plain.value) === quorumsOf(system);
}

function unusedZones({ zones: requested = [] }: QuorumRequest, { nodes, zones }: QuorumSystem): string[] {
  const used = new Set<string | undefined>();
  for (const node of nodes) {
    for (let zone = node.zone; zone !== undefined; zone = zones[zone]?.within) used.add(zones[zone]?.id);
  }
  return itemPaths('zones', requested, ({ id }) => !used.has(id));
}
