/**
 * Answers `plan_partitions`: what the system computes for the keys of the question, how evenly load is spread, what a
 * change moves, which keys are too hot, and where copies go. Ranges and tenants are planned from the keys themselves.
 */

import { CAPABILITIES } from '../../src/engines/partitioning/algorithms/capabilities.ts';
import { ALIASES } from '../../src/engines/partitioning/algorithms/catalogue.ts';
import { algorithmName, createPlacement } from '../../src/engines/partitioning/create-placement.ts';
import type { Placement, PlacementNode, PlacementSettings } from '../../src/engines/partitioning/placement.ts';
import type { TextFiles } from '../../src/kernel/call-services.ts';
import { fail } from '../../src/kernel/failure.ts';
import { plural } from '../../src/kernel/format.ts';
import { ignoredWhen, withIgnored } from '../../src/kernel/ignored-when.ts';
import { withNotes } from '../../src/kernel/verdict.ts';
import { askedKeys } from './asked-keys.ts';
import { type AskedLoad, askedLoad, partitionsNeeded } from './asked-load.ts';
import { askedNodes, numberedNodes } from './asked-nodes.ts';
import { clusterOf } from './cluster.ts';
import { examineCluster } from './examine-cluster.ts';
import { explicitArguments, ignoredByHashScheme, ignoredByKeyScheme, ignoredByTopic } from './ignored.ts';
import { copied, lookUpHash, lookUpKeys, lookupsShown } from './lookups.ts';
import { planByKeys } from './plan-by-keys.ts';
import type { PartitionReport, PartitionRequest } from './schema.ts';
import { askedHash, askedSettings } from './settings.ts';
import { algorithmSource } from './sources.ts';
import { planTopic } from './topic.ts';

type Lookups = PartitionReport['lookups'];

export function answerPartitions(given: PartitionRequest, files: TextFiles): PartitionReport {
  const topic = planTopic(given);
  if (topic !== undefined) return withIgnored(topic, explicitArguments(given), ignoredByTopic(given));
  const request = { ...given, replicas: given.replication_factor ?? given.replicas, ...systemAsAlgorithm(given) };
  const algorithm = algorithmName(request.algorithm);
  const asked = askedNodes(request, algorithm);
  const settings = askedSettings(request, algorithm, asked);
  const keys = askedKeys(request, algorithm, files);
  const load = askedLoad(request, keys);
  if (request.scheme !== 'hash') {
    const plan = planByKeys(request, load, asked.nodes, settings.partitions);
    const unused = ignoredWhen(request.system === undefined, ['system'], 'its placement belongs to scheme hash');
    return withIgnored(plan, explicitArguments(given), [...unused, ...ignoredByKeyScheme(request, load)]);
  }
  const placement = placementOf(algorithm, asked.nodes, settings, load);
  const hash = askedHash(request);
  const shown = load.workload === undefined ? 0 : lookupsShown(load.workload);
  const lookups: Lookups = [
    ...(shown > 0 ? lookUpKeys(placement, keys, shown) : []),
    ...(hash === undefined ? [] : [lookUpHash(placement, algorithm, hash)]),
  ];
  if (lookups.length === 0 && placement.structure !== undefined) lookups.push(copied(placement.structure()));
  const cluster = clusterOf(request, algorithm, placement, settings);
  const examined = cluster && examineCluster(request, cluster, keys, load);
  if (lookups.length === 0 && examined === undefined) failWithoutKeys(algorithm);
  const { method, references } = algorithmSource(algorithm);
  const report: PartitionReport = {
    summary: `${algorithm}: ${examined?.summary ?? `${plural(lookups.length, 'lookup')}.`}${firstLookup(lookups)}`,
    ...examined?.report,
    lookups,
    evidence: [
      {
        kind: 'computation',
        claim: `Keys go where ${algorithm} puts them.`,
        method,
        result: lookups.length === 0 ? 'no key was given' : plural(lookups.length, 'lookup'),
      },
      ...(examined?.evidence ?? []),
    ],
    assumptions: [
      ...(examined?.assumptions ?? []),
      asked.idle.length > 0 &&
        `No keys, because their weight is 0: ${asked.idle.slice(0, 5).join(', ')}${asked.idle.length > 5 ? ' and others' : ''}.`,
      keys.assumption !== undefined && keys.assumption,
      keys.names.length > shown && `Lookups are those of the first ${shown} keys.`,
    ].filter((sentence) => sentence !== false),
    references: [...references],
    next_steps: [...(examined?.advice ?? [])],
  };
  const noted = withNotes(report, [
    ...ignoredWeightsNote(algorithm, asked.nodes),
    ...(examined === undefined && keys.names.length > shown
      ? [`Only the first ${shown} of ${keys.names.length} keys were looked up.`]
      : []),
  ]);
  // A system that names the algorithm has had its effect.
  const explicit = explicitArguments({ ...given, system: request.system });
  return withIgnored(noted, explicit, ignoredByHashScheme(request, algorithm, load, cluster));
}

/** Weights still define the fair share that the balance is measured against. */
function ignoredWeightsNote(algorithm: string, nodes: readonly PlacementNode[]): string[] {
  const isWeighted = nodes.some(({ weight }) => weight !== nodes[0]?.weight);
  if (CAPABILITIES[algorithm]?.includes('weights') === true || !isWeighted) return [];
  return [`${algorithm} ignores node weights when it places keys.`];
}

/** Their ring is quickly made. */
const PARTITIONS_AS_NODES_MAX = 1_000;

/**
 * An algorithm that knows no partitions takes them for nodes: as many as are asked for, or as the limits of the system
 * demand.
 */
function placementOf(
  algorithm: string,
  nodes: readonly PlacementNode[],
  settings: PlacementSettings,
  load: AskedLoad,
): Placement {
  const placement = createPlacement(algorithm, nodes, settings);
  if (nodes.length > 0 || settings.preferences !== undefined || placement.lookup !== undefined) return placement;
  const partitions = settings.partitions ?? partitionsNeeded(load)?.count ?? 0;
  if (partitions < 1 || partitions > PARTITIONS_AS_NODES_MAX) return failWithoutNodes(algorithm);
  return createPlacement(algorithm, numberedNodes(partitions), settings);
}

/** What the schema puts where none is named. */
const ALGORITHM_DEFAULT = 'consistent_hash';

/** "kafka" has no limits of ranges, but a placement of its own. */
function systemAsAlgorithm({ algorithm, system }: PartitionRequest): Partial<PartitionRequest> {
  const name = system?.toLowerCase() ?? '';
  return algorithm === ALGORITHM_DEFAULT && Object.hasOwn(ALIASES, name) ? { algorithm: name, system: undefined } : {};
}

function firstLookup([first]: Lookups): string {
  const shown = Object.entries(first ?? {}).flatMap(([name, value]) =>
    typeof value === 'object' ? [] : [`${name} ${value}`],
  );
  return shown.length === 0 ? '' : ` ${shown.join(', ')}.`;
}

function failWithoutKeys(algorithm: string): never {
  return fail('input/missing', {
    message: `there is nothing for ${algorithm} to place`,
    path: 'keys',
    expected: 'keys, or nodes to see how evenly they are loaded',
    nextStep: 'For example keys=["user:1"].',
  });
}

function failWithoutNodes(algorithm: string): never {
  return fail('input/missing', {
    message: `${algorithm} places keys on nodes, but none are given`,
    path: 'nodes',
    expected: 'names of nodes',
    nextStep: 'For example nodes=["a","b","c"].',
  });
}
