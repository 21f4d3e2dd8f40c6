/** Adjusts requests whose intent is clear: products and roles without a model, and redundant arguments. */

import { datacenterFactors } from '../../src/catalog/products/cassandra/replication.ts';
import { findProduct, resolveProduct } from '../../src/catalog/products/catalog.ts';
import { volatileSettings } from '../../src/catalog/products/decisive-settings.ts';
import { findRole, roleNames } from '../../src/catalog/products/roles.ts';
import { isModeled, omitSettings, podCountNames, translateSettings } from '../../src/catalog/products/settings.ts';
import { moveVersionToName } from '../../src/catalog/products/settings-version.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { isMisspelling } from '../../src/kernel/closest-name.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { Adjustment, InputRule } from '../../src/kernel/input-rules.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { describeVolatile, listNames, listSettings, unusedSettings } from '../audit-cluster/wording.ts';
import { decidingSettings } from './deciding-settings.ts';
import { flagOtherMemberCount, useMemberList } from './member-list.ts';
import { flagRemovedComponent, requireRelease, requireSize } from './missing-facts.ts';
import { recordSettingsOrigin, requireDecidingSettings } from './missing-settings.ts';
import { isWitness } from './node-roles.ts';
import { nodesOfRequest } from './nodes.ts';
import { declineUnmodeledChange } from './product-change.ts';
import { DEFAULT_NODE_COUNT } from './product-model.ts';
import { assumedRedisLayout, isOutsideModel, normalizeProduct } from './product-rules.ts';
import { commonVerdict, NAME_RULES } from './readings.ts';
import { hasOutage, topicsOf } from './requirements.ts';
import type { QuorumRequest } from './schema.ts';
import { namesOf, omitUnused, unmodeledSettings } from './unmodeled-settings.ts';

type Adjusted = Adjustment<QuorumRequest> | undefined;

const MODEL_RULES: readonly InputRule<QuorumRequest>[] = [
  selectCephPool,
  moveConsistencyLevels,
  recordSettingsOrigin,
  normalizeProduct,
  useMemberList,
  listArbiters,
  flagRemovedComponent,
  flagOtherMemberCount,
  noteVoterCleanup,
  omitUnusedSettings,
  assumeRedisMasters,
  omitRedundantArguments,
  declineUnknownRoles,
  declineUnsupportedWitnesses,
  declineUnmodeledChange,
  assumeCassandraRacks,
  assumeExternalDcs,
  flagSingleServiceNode,
  spreadOverZones,
  listControllers,
  readReplicas,
  ...NAME_RULES,
  requireRelease,
  requireSize,
  requireDecidingSettings,
];

export const QUORUM_INPUT_RULES: readonly InputRule<QuorumRequest>[] = [
  moveVersion,
  replaceUnmodeledProduct,
  ...MODEL_RULES.map(
    (rule) => (request: QuorumRequest, budget: Budget) =>
      isOutsideModel(request.system) ? undefined : rule(request, budget),
  ),
];

const MAJORITY_PROTOCOL = /^(?:raft|(?:multi.?)?paxos|zab|majority|generic)$/i;

function productOf({ system }: QuorumRequest) {
  return system === undefined ? undefined : findProduct(system, 'replication');
}

function moveVersion(request: QuorumRequest): Adjusted {
  const change = moveVersionToName(request);
  return change && { change };
}

/** The handler answers for a product without a model, unless the request defines the quorums itself. */
function replaceUnmodeledProduct(request: QuorumRequest): Adjusted {
  const { system, settings = {}, nodes, sites, node_count: count, replication_factor: factor } = request;
  if (system === undefined) return undefined;
  const hasQuorums = (request.reads ?? request.writes ?? request.construction) !== undefined;
  const isSelfContained = hasQuorums || request.fault_model !== 'crash' || request.durability !== undefined;
  if (!MAJORITY_PROTOCOL.test(system) && !(isSelfContained && isOutsideModel(system))) return undefined;
  const isSized =
    hasQuorums ||
    request.durability !== undefined ||
    (nodes ?? sites ?? count ?? factor ?? request.failure_tolerance ?? request.membership_change) !== undefined;
  const names = Object.keys(settings);
  if (names.length > 0)
    return {
      change: {},
      remedy: text`For the other arguments alone, repeat the call without ${arg('settings')}.`,
      undecided: { reason: `There is no verdict, because the model lacks ${listSettings(names)}.` },
    };
  const subject = isSelfContained
    ? `${system} is not modeled: the answer is for the other arguments alone.`
    : `${system} is analyzed as a majority quorum.`;
  return {
    change: {
      system: undefined,
      settings: undefined,
      ...(hasQuorums && { replication_factor: undefined }),
      ...(isSized ? {} : { node_count: DEFAULT_NODE_COUNT }),
    },
    conditions: [subject],
  };
}

/** In a Helm chart or an operator's manifest, `replicas` counts the pods, and not the copies of the data. */
function readReplicas(request: QuorumRequest, budget: Budget): Adjusted {
  const { settings = {} } = request;
  const product = productOf(request);
  const [name] = product === undefined ? [] : podCountNames(product, settings);
  if (product === undefined || name === undefined) return undefined;
  const asCopies = translateSettings(product, { [name]: settings[name] ?? 0 });
  const others = omitSettings(settings, [name]);
  const size = nodesOfRequest(request) === undefined ? { node_count: Number(settings[name]) } : {};
  const asPods = { settings: others, ...size };
  const reading = `${name} means ${formatList(Object.keys(asCopies))}, and not the number of pods`;
  const first = commonVerdict(request, [{}], budget);
  const second = decidingSettings({ ...request, ...asPods }, budget)
    ? 'unknown'
    : commonVerdict(request, [asPods], budget);
  if (second === undefined || first === second || ![first, second].includes('holds'))
    return { change: {}, conditions: [`Assumed: ${reading}.`] };
  return {
    change: {},
    remedy: `Rename it to ${formatList(Object.keys(asCopies))}, or omit it if it counts pods.`,
    undecided: { reason: `The verdict depends on what settings.${name} counts.`, assumption: reading },
    otherReadings: [
      { meaning: 'copies of the data', change: { settings: { ...others, ...asCopies } } },
      { meaning: 'pods', change: asPods },
    ],
  };
}

/** Lists the members of a replica set that is called `PSA`, or whose settings count its arbiters. */
function listArbiters(request: QuorumRequest, budget: Budget): Adjusted {
  const { system = '', nodes, sites, node_count: count = DEFAULT_NODE_COUNT } = request;
  const { arbiters, arbiter, ...settings } = request.settings ?? {};
  const hasArbiter = Number(arbiters ?? arbiter ?? /\bpsa\b/i.test(system)) === 1;
  if (
    productOf(request)?.id !== 'mongodb' ||
    !hasArbiter ||
    (nodes ?? sites ?? request.membership_change) !== undefined
  )
    return undefined;
  const replicaSet = (size: number): Partial<QuorumRequest> => ({
    nodes: Array.from({ length: size }, (_, at) => ({
      id: `n${at + 1}`,
      role: at === 0 ? 'primary' : at === size - 1 ? 'arbiter' : 'secondary',
    })),
    node_count: undefined,
    settings,
  });
  // An arbiter is added to make the number of votes odd, so a larger even count may or may not include it.
  const total = count % 2 === 0 ? count + 1 : Math.max(count, DEFAULT_NODE_COUNT);
  const hasTwoReadings = count > 2 && total > count;
  const isUndecided = hasTwoReadings && commonVerdict(request, [count, total].map(replicaSet), budget) === undefined;
  const change = replicaSet(total);
  const layout = `${total} members, of which n1 is the primary and n${total} the arbiter`;
  if (!isUndecided) return { change, conditions: [`Assumed: ${layout}.`] };
  return {
    change,
    remedy: text`Pass ${arg('nodes')} with ${count - 1} or ${count} data members, and one with the role arbiter.`,
    undecided: {
      reason: text`The verdict depends on whether ${arg('node_count')} includes the arbiter.`,
      assumption: `there are ${layout}`,
    },
  };
}

/** `kraft` and `kafka controllers` name the controller quorum, unless the request describes brokers or topics. */
function listControllers(request: QuorumRequest): Adjusted {
  const { system = '', settings = {}, replication_factor: factor, failure_tolerance: failures = 1 } = request;
  const isNamed = /^kraft\b|controller/i.test(system) && findProduct(system, 'elections')?.id === 'kafka-kraft';
  const hasTopics = factor !== undefined || Object.keys(settings).some((name) => !name.startsWith('controller.'));
  if (!isNamed || hasTopics || request.nodes?.some(({ role }) => role !== undefined)) return undefined;
  const nodes = nodesOfRequest(request) ?? nodesOfRequest({ ...request, node_count: 2 * Math.max(1, failures) + 1 });
  return {
    change: { nodes: nodes?.map((node) => ({ ...node, role: 'controller' })), node_count: undefined, sites: undefined },
    conditions: [text`Assumed: the nodes are KRaft controllers. For brokers, pass ${arg('system', 'kafka')}.`],
  };
}

/** Cassandra's cloud snitches make an availability zone, such as `us-east-1a`, a rack. */
const RACK_NAME = /^(?:rack|az|zone)|^[a-z]+-[a-z-]+\d-?[a-f]$/i;

/** Sites are racks if their names say so. If no site could hold all the replicas, they may be racks or data centers. */
function assumeCassandraRacks(request: QuorumRequest, budget: Budget): Adjusted {
  const product = productOf(request);
  if (product?.id !== 'cassandra') return undefined;
  const { settings = {} } = request;
  const given = translateSettings(product, settings);
  const factor = request.replication_factor ?? Number(given.replication_factor ?? 0);
  const sites = [...Map.groupBy(nodesOfRequest(request) ?? [], ({ zone = '' }) => zone)];
  const areRacks = sites.every(([name]) => RACK_NAME.test(name)) || sites.every(([, { length }]) => length < factor);
  if (given.class === 'SimpleStrategy') return undefined;
  if (sites.length < 2 || !areRacks || 'sites' in given || datacenterFactors({ datacenters: '', ...given }).size > 1)
    return undefined;
  const readings = ['racks', 'datacenters'].map((kind) => ({ settings: { ...settings, sites: kind } }));
  // A LOCAL level counts the replicas of one data center, so it matters if the caller calls the sites that.
  const isUndecided =
    sites.every(([name]) => /^(?:dc|datacenter)/i.test(name)) &&
    [given.read, given.write].some((level) => level?.startsWith('LOCAL_')) &&
    commonVerdict(request, readings, budget) === undefined;
  const change = { ...readings[0] };
  const assumption = 'the sites are racks of one data center';
  const asDataCenters = arg('settings.sites', 'datacenters');
  if (!isUndecided) return { change, conditions: [text`Assumed: ${assumption}. Otherwise, set ${asDataCenters}.`] };
  return {
    change,
    remedy: text`Set ${arg('settings.sites', 'racks')} or ${asDataCenters}.`,
    undecided: { reason: 'The verdict depends on what the sites are.', assumption },
  };
}

/** These settings decide which nodes are voters, but not what an outage of given voters does. */
function noteVoterCleanup(request: QuorumRequest): Adjusted {
  const { decisive } = unmodeledSettings(request, ['voter cleanup']);
  const names = namesOf(decisive.filter(({ topic }) => topic === 'voter cleanup'));
  if (names.length === 0) return undefined;
  return {
    change: {},
    conditions: [
      `The removal of dead voters (${listSettings(names)}) is not modeled. A dead node counts toward the majority until it is removed, and the answer takes the given nodes as all the voters.`,
    ],
  };
}

function omitUnusedSettings(request: QuorumRequest): Adjusted {
  const { unused } = unmodeledSettings(request, topicsOf(request));
  const omitted = omitUnused(request, unused);
  if (omitted === undefined) return undefined;
  const change = { ...omitted.change, hasUnusedSettings: true } as const;
  const volatile = volatileSettings(productOf(request)?.id ?? '', request.settings ?? {});
  if (volatile.length === 0) return { ...omitted, change };
  return {
    change: { ...change, isVolatile: true },
    conditions: [describeVolatile(volatile)],
    ignored: unusedSettings(unused.filter((name) => !volatile.includes(name))),
  };
}

/** `ceph` means the monitors, unless the request describes a pool. */
function selectCephPool(request: QuorumRequest): Adjusted {
  if (productOf(request)?.id !== 'ceph-mon') return undefined;
  const pool = resolveProduct('ceph-osd', 'replication');
  const isPool =
    request.replication_factor !== undefined ||
    Object.keys(request.settings ?? {}).some((name) => isModeled(pool, name));
  return isPool ? { change: { system: pool.id } } : undefined;
}

/** Accepts `reads: "QUORUM"` for a product that has consistency levels. */
function moveConsistencyLevels(request: QuorumRequest): Adjusted {
  const { reads, writes, settings } = request;
  const product = productOf(request);
  const levels = Object.entries({ read: reads, write: writes }).flatMap(([name, level]) =>
    level === undefined ? [] : [[name, level] as const],
  );
  const isLevel = ([name, level]: readonly [string, string]): boolean =>
    product !== undefined && isModeled(product, name) && settings?.[name] === undefined && /^[a-z_]+$/i.test(level);
  if (levels.length === 0 || !levels.every(isLevel)) return undefined;
  return {
    change: { reads: undefined, writes: undefined, settings: { ...settings, ...Object.fromEntries(levels) } },
  };
}

function assumeRedisMasters(request: QuorumRequest): Adjusted {
  const { nodes, sites, replication_factor: factor } = request;
  const count =
    nodes?.length ?? (sites === undefined ? request.node_count : Object.values(sites).reduce((a, b) => a + b, 0));
  const hasRoles = nodes?.some(({ role, replica_of: master }) => (role ?? master) !== undefined) === true;
  const layout = factor !== undefined || hasRoles ? undefined : assumedRedisLayout(request, count);
  if (layout === undefined) return undefined;
  const { nodeCount, settings, note } = layout;
  return { change: count === undefined ? { node_count: nodeCount } : { settings }, conditions: [note] };
}

/** Two nodes cannot hold a fault-tolerant DCS, so its location decides every outage. */
function assumeExternalDcs(request: QuorumRequest, budget: Budget): Adjusted {
  const { settings = {}, nodes } = request;
  const product = productOf(request);
  if (product?.id !== 'patroni' || nodesOfRequest(request)?.length !== 2) return undefined;
  if ('dcs' in translateSettings(product, settings)) return undefined;
  const traits = (nodes ?? []).map(({ role = '' }) => findRole(role, product));
  if (traits.some((each) => each?.runsService === true || each?.holdsData === false)) return undefined;
  const readings = ['external', 'colocated'].map((dcs) => ({ settings: { ...settings, dcs } }));
  const change = { ...readings[0] };
  if (commonVerdict(request, readings, budget) === 'violated')
    return {
      change,
      conditions: ['Assumed: the DCS runs elsewhere. The verdict is the same if it runs on these two nodes.'],
    };
  return {
    change,
    remedy: text`Set ${arg('settings.dcs', 'colocated')} or ${arg('settings.dcs', 'external')}. On these two nodes, losing either one stops writes.`,
    undecided: {
      reason: 'The verdict depends on where the DCS (etcd, Consul, Kubernetes) runs.',
      assumption: 'the DCS runs elsewhere',
    },
  };
}

/** One `etcd` or `sentinel` node may be the whole failover service, or its tiebreaker. */
function flagSingleServiceNode(request: QuorumRequest, budget: Budget): Adjusted {
  const product = productOf(request);
  if (product?.id !== 'patroni' && product?.id !== 'redis-sentinel') return undefined;
  const nodes = (request.nodes ?? []).map((node) => ({ ...node, traits: findRole(node.role ?? '', product) }));
  const [only, ...others] = nodes.filter(({ traits }) => traits?.holdsData === false || traits?.runsService === true);
  if (only === undefined || others.length > 0 || isWitness(only) || only.traits?.runsService === true) return undefined;
  if (Number(translateSettings(product, request.settings ?? {}).sentinels) > 0) return undefined;
  const alone = request.nodes?.map((node) => (node.id === only.id ? node : { ...node, votes: 0 }));
  if (commonVerdict(request, [{}, { nodes: alone }], budget) === 'violated')
    return {
      change: {},
      conditions: [`The verdict is the same if ${only.id} is the only ${only.role}.`],
    };
  return {
    change: {},
    remedy: `Use roles such as "replica+${only.role}" for the servers that also run one.`,
    undecided: {
      reason: `The verdict depends on whether ${only.id} is the only ${only.role}, whose loss then ${product.id === 'patroni' ? 'demotes the primary' : 'prevents any failover'}.`,
      assumption: 'each server runs one',
    },
  };
}

function omitRedundantArguments(request: QuorumRequest): Adjusted {
  const { system, nodes, sites, node_count: count, membership_change: change, replication_factor: factor } = request;
  const agreesWithNodes = ([site, size]: readonly [string, number]): boolean =>
    nodes?.filter(({ zone }) => zone === site).length === size;
  const reasons = {
    node_count:
      change !== undefined &&
      [change.from.length, change.to.length].includes(count ?? 0) &&
      text`${arg('membership_change')} lists the members`,
    sites: sites !== undefined && Object.entries(sites).every(agreesWithNodes) && 'the nodes have the same zones',
    construction:
      request.construction === 'majority' &&
      (system ?? factor) !== undefined &&
      text`${system ?? arg('replication_factor')} defines the quorums`,
  };
  const omitted = Object.entries(reasons).flatMap(([name, reason]) => (reason === false ? [] : [{ name, reason }]));
  if (omitted.length === 0) return undefined;
  return {
    change: Object.fromEntries(omitted.map(({ name }) => [name, undefined])),
    ignored: omitted.map(({ name, reason }) => ({ what: text`${arg(name)} had no effect`, harmlessBecause: reason })),
  };
}

/** If the count is no multiple of the zones, any of them may have an extra node. */
function spreadOverZones(request: QuorumRequest, budget: Budget): Adjusted {
  const { zones, nodes, sites, node_count: count } = request;
  if (zones === undefined || count === undefined || (nodes ?? sites) !== undefined) return undefined;
  const innermost = zones.filter(({ id }) => zones.every(({ within }) => within !== id));
  const startingAt = (first: number): Partial<QuorumRequest> => ({
    nodes: Array.from({ length: count }, (_, at) => ({
      id: `n${at + 1}`,
      zone: innermost[(first + at) % innermost.length]?.id,
    })),
  });
  const areAlike = !hasOutage(request) && innermost.length === zones.length;
  const isUndecided =
    !areAlike &&
    count % innermost.length > 0 &&
    commonVerdict(request, [...innermost.keys()].map(startingAt), budget) === undefined;
  const assumption = 'the nodes are spread over the zones in turn';
  if (!isUndecided) return { change: startingAt(0), conditions: [`Assumed: ${assumption}.`] };
  return {
    change: startingAt(0),
    remedy: text`Pass ${arg('nodes')}, each with its zone.`,
    undecided: { reason: 'The verdict depends on which zones have more nodes.', assumption },
  };
}

function declineUnknownRoles(request: QuorumRequest): Adjusted {
  const { nodes = [] } = request;
  const product = productOf(request) ?? {};
  const isUnknown = ({ role }: (typeof nodes)[number]): boolean =>
    role !== undefined && findRole(role, product) === undefined && !isMisspelling(role, roleNames(product));
  const roles = [...new Set(nodes.filter(isUnknown).map(({ role }) => `"${role}"`))];
  if (roles.length === 0) return undefined;
  return {
    change: {},
    remedy:
      'Omit such nodes if they are not members, and use the role witness for a voter without data or learner for a member without a vote.',
    undecided: {
      reason: `The role ${listNames(roles, 'or')} is not modeled, so there is no verdict.`,
    },
  };
}

function declineUnsupportedWitnesses(request: QuorumRequest): Adjusted {
  const { nodes = [] } = request;
  const product = productOf(request);
  const names = nodes.filter(isWitness).map(({ id }) => id);
  if (product === undefined || product.witness !== undefined || names.length === 0) return undefined;
  return {
    change: {},
    remedy: `If ${listNames(names)} ${names.length === 1 ? 'holds' : 'hold'} data too, repeat the call without that role.`,
    undecided: {
      reason: `The model of ${product.title} has no witnesses (voters without data), so there is no verdict.`,
    },
  };
}
