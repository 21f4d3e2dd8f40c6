/** Adjusts a product or version that is named indirectly, a scenario that the topology contradicts, and unused settings. */

import {
  findBaseProduct,
  findProduct,
  productById,
  substitutionNote,
  unrecognizedWords,
} from '../../src/catalog/products/catalog.ts';
import { productSlug } from '../../src/catalog/products/product-slug.ts';
import { RUNBOOK_LIBRARY } from '../../src/catalog/products/runbook-library.ts';
import { listNames } from '../../src/deployment/wording.ts';
import { resolveDeployment } from '../../src/engines/recovery/deployments.ts';
import { OUTAGES } from '../../src/engines/recovery/scenarios.ts';
import { VOLATILE_DIRECTORY } from '../../src/engines/recovery/shell-value.ts';
import { isMisspelling } from '../../src/kernel/closest-name.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { Adjustment, InputRule } from '../../src/kernel/input-rules.ts';
import { slugify } from '../../src/kernel/slugify.ts';
import { arg, quote, text } from '../../src/kernel/text.ts';
import { statePattern } from './normalize-topology.ts';
import { isSingleNode, readScenario } from './read-scenario.ts';
import { respellNames, respellSettings } from './respell-names.ts';
import { NODES_MAX, type RecoveryRequest } from './schema.ts';
import { describesSingleNode, isExcluded, isManagedService, runbookScopeOf } from './scope.ts';

type Adjusted = Adjustment<RecoveryRequest> | undefined;

export const RECOVERY_INPUT_RULES: readonly InputRule<RecoveryRequest>[] = [
  respellNames,
  respellSettings,
  distinguishNameFromDeployment,
  selectImpliedProduct,
  assumeSingleNode,
  stateSubstitution,
  readVersionFromName,
  omitForeignVersion,
  splitJoinedNames,
  affectImpairedNodes,
  matchScenarioToTopology,
  omitVolatileBackupDirectory,
  omitUnusedSettings,
  keepBackupSteps,
];

function distinguishNameFromDeployment({ system }: RecoveryRequest): Adjusted {
  const { ignoredInName } = runbookScopeOf(system);
  return ignoredInName && { change: { system: system.replace(ignoredInName, '') } };
}

/** `redis` is several products, and the deployment or the description can say which. */
function selectImpliedProduct({ system, scenario, deployment }: RecoveryRequest): Adjusted {
  const id = findProduct(system, 'recovery')?.id;
  const slug = slugify(`${system} ${scenario} ${deployment ?? ''}`);
  const isDenied = (name: string): boolean =>
    new RegExp(`\\b(?:no|not|non|without)-(?:using-|an?-)?${name}\\b`).test(slug);
  const implied = RUNBOOK_LIBRARY.products.find((each) => {
    const rule = productById(each.id).runbookScope?.impliedBy;
    return rule !== undefined && rule.from === id && rule.pattern.test(slug) && !isDenied(each.id);
  });
  const asDeployment = [`${system} ${deployment}`, deployment ?? ''].find((name) => isOnlyProductName(name));
  const named = asDeployment === undefined ? undefined : findProduct(`${system} ${deployment}`, 'recovery');
  const product = named ?? implied;
  if (product === undefined) return undefined;
  return {
    change: { system: product.id, ...(named === undefined ? {} : { deployment: undefined }) },
    conditions: [product.id === id ? '' : `The runbooks of ${product.title} are used.`],
  };
}

/** Matches cluster managers and cluster modes, which say nothing about how the servers are started. */
function isOnlyProductName(name: string): boolean {
  const product = findProduct(name, 'recovery');
  if (product === undefined) return false;
  const { manages, runbookScope, aliases = [] } = productById(product.id);
  const deployed = attempt(() => resolveDeployment(RUNBOOK_LIBRARY, name, undefined));
  const isPlain =
    deployed.ok && deployed.value.name === Object.keys(product.deployments)[0] && !isExcluded({ system: name });
  return (
    isPlain && (manages ?? runbookScope?.impliedBy) !== undefined && [product.id, ...aliases].includes(slugify(name))
  );
}

/** Without a topology, the runbook would be planned for three example nodes. */
function assumeSingleNode({ system, deployment = '', scenario, topology }: RecoveryRequest): Adjusted {
  if (topology !== undefined || !describesSingleNode(system, deployment, scenario)) return undefined;
  if (isManagedService({ system, deployment })) return undefined;
  return {
    change: {
      system: system.replace(/(?<=\w)[\s-]+stand-?alone\b|^stand-?alone[\s-]+(?=\w)/i, ''),
      topology: { nodes: ['node-1'], affected: [], settings: {} },
    },
    conditions: ['The call is read as a deployment with one node, node-1.'],
  };
}

function stateSubstitution({ system, topology }: RecoveryRequest): Adjusted {
  const base = findBaseProduct(system, 'recovery');
  if (base === undefined || isManagedService({ system })) return undefined;
  const note = substitutionNote(system, 'recovery');
  const words = unrecognizedWords(system, 'recovery');
  if (words.length > 0) {
    const gap = text`The runbooks of ${base.title} (${arg('system', base.id)}) do not cover ${quote(words.join(' '))}.`;
    return note === '' ? { change: {}, conditions: [gap] } : undefined;
  }
  const isManager = productById(base.id).manages !== undefined;
  // A single Redis or MySQL server runs no cluster manager.
  if (isManager && isSingleNode({ topology })) return undefined;
  return {
    change: {},
    conditions: [note, note !== '' && isManager ? 'Run no step if the servers replicate in another way.' : ''],
  };
}

/** The version must follow the product's own name, because distributions have their own numbers. */
function readVersionFromName({ system, version }: RecoveryRequest): Adjusted {
  const [, name = '', named] = /^([a-z][a-z\s-]*?)[\s-]*v?(\d+(?:\.\d+)+)/i.exec(system) ?? [];
  const isOwn = findProduct(system, 'recovery')?.id === productSlug(name);
  return version === undefined && isOwn ? { change: { version: named } } : undefined;
}

/** Distributions have their own numbers (Confluent 6.2 is Kafka 2.8), which would select the steps of another release. */
function omitForeignVersion({ system, version }: RecoveryRequest): Adjusted {
  const product = findProduct(system, 'recovery');
  const [, major, minor] = (/^\D*(\d+)(?:\.(\d+))?/.exec(version ?? '') ?? []).map(Number);
  if (version === undefined) return undefined;
  const omit = (reason: string): Adjusted => ({
    change: { version: undefined },
    conditions: [text`${arg('version')} is ignored, because ${reason}.`],
  });
  if (major === undefined) return omit('it has no number');
  if (VERSION_RANGE.test(version)) return omit('it names several releases');
  if (product === undefined) return undefined;
  const host = productById(product.id).runbookScope?.hostVersions;
  if (host?.major === major && Number(minor) >= host.minorMin)
    return omit(`${version} is read as the version of ${host.title}, not of ${product.title}`);
  const newest = product.versions.at(-1);
  if (newest === undefined || major <= Number.parseInt(newest, 10)) return undefined;
  return omit(`the newest known release of ${product.title} is ${newest}, and distributions have their own numbers`);
}

/** "Before 3.5" does not include 3.5, and "3.9 to 4.0" describes an upgrade. */
const VERSION_RANGE = /^\s*(?:<(?!=)|(?:pre|before|below|older)\b)|\d\s*(?:->|→| (?:to|or|and) )\s*v?\d/i;

const IMPAIRED_STATE = statePattern('isolated|fenced|minority|diverg(?:ed|ent)|stale|full');

/** An impaired node still runs. It does not count as lost in an outage, whose runbook would replace it. */
function affectImpairedNodes(request: RecoveryRequest): Adjusted {
  const { topology } = request;
  if (topology === undefined) return undefined;
  const { scenario } = readScenario(request);
  const isOutage = scenario === undefined || OUTAGES.includes(scenario);
  const affected = new Set(topology.affected);
  const nodes = topology.nodes.map((node) => {
    if (typeof node === 'string' || (isOutage && !affected.has(node.name))) return node;
    const keys = ['status', 'state'].filter((key) => IMPAIRED_STATE.test(slugify(String(node[key] ?? ''))));
    if (keys.length > 0) affected.add(node.name);
    return Object.fromEntries(Object.entries(node).filter(([key]) => !keys.includes(key))) as typeof node;
  });
  return { change: { topology: { ...topology, nodes, affected: [...affected] } } };
}

function matchScenarioToTopology(request: RecoveryRequest): Adjusted {
  const { system, topology } = request;
  const lost = new Set(topology?.affected).size;
  const hasVoters =
    findProduct(system, 'recovery')?.hasVotingNodes ?? findProduct(system, 'replication')?.protocol !== undefined;
  if (topology === undefined || lost === 0 || !hasVoters) return undefined;
  const reading = readScenario(request);
  // The adjustment names a scenario, which would turn a guess into a confirmed request.
  const scenario = reading.scenario !== undefined && reading.basis === 'name' ? reading.scenario : undefined;
  const { length: all } = topology.nodes;
  const hasQuorum = 2 * (all - lost) > all;
  const count = `${all - lost} of ${all} members remain`;
  if (scenario === 'member-lost' && !hasQuorum && all > 1)
    return {
      change: { scenario: 'quorum-lost' },
      conditions: [
        text`Only ${count}, so the runbook is for a lost quorum. If they still accept writes, do not follow it, and list only the voting members in ${arg('topology')}.`,
      ],
    };
  if (scenario !== 'quorum-lost' || !hasQuorum) return undefined;
  return {
    change: { scenario: 'member-lost' },
    conditions: [
      text`${count}, which is a quorum, so the runbook is for a lost member. If they have no leader, first check the network and whether the membership lists more nodes than ${arg('topology')} does.`,
    ],
  };
}

function keepBackupSteps({ scenario }: RecoveryRequest): Adjusted {
  if (!/(?:skip|omit|leave-out)[a-z-]*(?:cop(?:y|ies)|backup|snapshot)/.test(slugify(scenario))) return undefined;
  return {
    change: {},
    conditions: [
      text`No runbook skips the backup, which is the only way to undo its destructive steps. If there is no space, set ${arg('topology.settings.backup_dir')} to another disk.`,
    ],
  };
}

type Topology = NonNullable<RecoveryRequest['topology']>;

function splitJoinedNames({ topology }: RecoveryRequest): Adjusted {
  if (topology === undefined) return undefined;
  const nodes = topology.nodes.flatMap<Topology['nodes'][number]>((node) =>
    typeof node === 'string' ? node.split(',') : [node],
  );
  const names = nodes.map((node) => (typeof node === 'string' ? node : node.name));
  const isList = names.every((name) => name !== '' && !name.includes(',')) && new Set(names).size === names.length;
  const hasJoinedLeader = topology.leader?.includes(',') === true;
  // Names that stay joined get an outline without commands.
  if (nodes.length === topology.nodes.length || nodes.length > NODES_MAX || !isList || hasJoinedLeader)
    return undefined;
  return {
    change: { topology: { ...topology, nodes, affected: topology.affected.flatMap((name) => name.split(',')) } },
    conditions: [`Names with commas are read as lists, which gives ${nodes.length} nodes.`],
  };
}

function omitVolatileBackupDirectory({ topology }: RecoveryRequest): Adjusted {
  const omitted = omitSettings(
    topology,
    (name, value) => name === 'backup_dir' && VOLATILE_DIRECTORY.test(String(value)),
  );
  return (
    omitted && {
      change: { topology: omitted.topology },
      conditions: [
        'The commands use the default backup_dir, because a backup on a device or in-memory file system would be lost.',
      ],
    }
  );
}

function omitUnusedSettings({ system, deployment, topology }: RecoveryRequest): Adjusted {
  const product = findProduct(system, 'recovery') ?? RUNBOOK_LIBRARY.generic;
  const known = [product, ...Object.values(product.deployments)].flatMap(({ settings }) => Object.keys(settings));
  const deployed = attempt(() => resolveDeployment(RUNBOOK_LIBRARY, system, deployment));
  // An outline is planned for the default deployment.
  const isOutline = !deployed.ok || isExcluded({ system, deployment });
  const { settings } = (isOutline ? resolveDeployment(RUNBOOK_LIBRARY, product.id, undefined) : deployed.value).system;
  const omitted = omitSettings(
    topology,
    (name, _, isShared) => !Object.hasOwn(settings, name) && (isShared || known.includes(name)),
  );
  if (omitted === undefined) return undefined;
  const valid = Object.keys(settings);
  const isLocation = (name: string): boolean => LOCATION.test(name) || isMisspelling(name, valid);
  const warning = omitted.names.some((name) => !known.includes(name) && isLocation(name))
    ? `. Its commands use default or detected values unless you set ${formatList(valid, 'or')}`
    : '';
  return {
    change: { topology: omitted.topology },
    conditions: [
      `The runbook does not take ${listNames(omitted.names, 'or')} into account${isOutline ? '' : warning}.`,
    ],
  };
}

/** Removes the matching shared and per-node settings. Returns undefined if none matches. */
function omitSettings(
  topology: Topology | undefined,
  isOmitted: (name: string, value: unknown, isShared: boolean) => boolean,
): { readonly topology: Topology; readonly names: readonly string[] } | undefined {
  if (topology === undefined) return undefined;
  const names = new Set<string>();
  const without = <Settings extends object>(settings: Settings, isShared = false): Settings => {
    const omitted = Object.entries(settings).flatMap(([name, value]) => (isOmitted(name, value, isShared) ? name : []));
    for (const name of omitted) names.add(name);
    return Object.fromEntries(Object.entries(settings).filter(([name]) => !omitted.includes(name))) as Settings;
  };
  const remaining = {
    ...topology,
    nodes: topology.nodes.map((node) => (typeof node === 'string' ? node : without(node))),
    replacement: topology.replacement && without(topology.replacement),
    settings: without(topology.settings, true),
  };
  return names.size === 0 ? undefined : { topology: remaining, names: [...names] };
}

/** A location under an unknown name needs a warning, because the commands use another location. */
const LOCATION = /dir|path|port|(?<!meta)data|unit|service|namespace/i;
