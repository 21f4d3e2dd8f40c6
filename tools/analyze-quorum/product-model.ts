/** Builds the quorum system of a product, or of a replication factor, from the rules in `src/catalog/products`. */

import { releaseOf, resolveProduct } from '../../src/catalog/products/catalog.ts';
import { multiRaftRules } from '../../src/catalog/products/placement.ts';
import type { ProductFacet } from '../../src/catalog/products/product.ts';
import type { Alternative, AssumedDefault, Member, ProductRules } from '../../src/catalog/products/replication.ts';
import {
  isModeled,
  omittedDefaults,
  readProductSettings,
  splitSettings,
  translateSettings,
} from '../../src/catalog/products/settings.ts';
import { candidates, dataHolders, majorityOf, plainMember, voters } from '../../src/catalog/products/voting.ts';
import { affectsAvailability, type ReplicaGroup } from '../../src/engines/audit/cluster.ts';
import { isMet } from '../../src/engines/audit/conditions.ts';
import { quorumExpression, withSamplePlacement } from '../../src/engines/audit/quorum-expression.ts';
import { integer, type SettingValues } from '../../src/engines/protocols/settings.ts';
import { node as leaf } from '../../src/engines/quorum/expressions/expression.ts';
import { type Intersection, intersections } from '../../src/engines/quorum/intersections/intersection.ts';
import { createQuorumSystem, type QuorumNodeSpec, type QuorumSystem } from '../../src/engines/quorum/quorum-system.ts';
import { present } from '../../src/kernel/answer.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { attempt, fail, renderReceived } from '../../src/kernel/failure.ts';
import { plural } from '../../src/kernel/format.ts';
import { SYSTEM_NODES_MAX } from '../../src/kernel/limits.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { limitDomains } from './domain-limits.ts';
import { isWitness, traitsOfNode } from './node-roles.ts';
import { countedNodes, nodesOfRequest } from './nodes.ts';
import { type AlternativeRules, MODEL_DEFAULTS, type ProductModel, type QuorumModel } from './quorum-model.ts';
import { domainNames } from './requirements.ts';
import type { QuorumRequest } from './schema.ts';

type Product = ProductFacet<'replication'>;

export const DEFAULT_NODE_COUNT = 3;
const FACTOR = 'replication_factor';
const STEPS_PER_SITE = 2_000_000;

/** Applies if the request has a replication factor and no product. */
const MAJORITY_GROUPS: Product = {
  id: 'majority groups',
  title: 'Majority groups',
  versions: [],
  facts: [],
  settings: [integer(FACTOR, DEFAULT_NODE_COUNT, [1, SYSTEM_NODES_MAX])('is the number of replicas per item')],
  rules: (members, settings) => {
    const replicas = Number(settings[FACTOR]);
    const needed = majorityOf(replicas);
    const hasMajority = {
      isMet: needed <= members.length,
      missing: `A majority of ${replicas} replicas is ${needed}, so on ${plural(members.length, 'node')} every write fails, unless the product lowers the factor as this answer does`,
      remedy: 'add nodes, or lower the replication factor',
    };
    const rules = multiRaftRules({ kind: 'replica group', members, replicas, isZoneAware: true });
    return {
      ...rules,
      requires: [hasMajority],
      scope: ['a request needs a majority of the replicas', ...(rules.scope ?? [])],
    };
  },
};

export function modelOfProduct(request: QuorumRequest): QuorumModel {
  const product = request.system === undefined ? MAJORITY_GROUPS : resolveProduct(request.system, 'replication');
  const { failure_tolerance: failures, replication_factor: factor = 0 } = request;
  const listed = nodesOfRequest(request);
  const count = Math.max(factor, failures === undefined ? DEFAULT_NODE_COUNT : 2 * failures + 1);
  const nodes = listed ?? countedNodes(count, request);
  const regions = regionsOf(nodes, request);
  const members = nodes.map(({ id, zone }, index): Member => {
    const node = request.nodes?.[index];
    const traits = node === undefined ? {} : { ...traitsOfNode(node, index, product), isListed: true };
    return { ...plainMember(index, id), site: zone, region: regions[index], ...traits };
  });
  validateMembers(product, members, request);
  const { modeled } = splitSettings(product, settingsWithFactor(request, product));
  const omitted = request.isTypical === false ? omittedDefaults(product, modeled) : [];
  const typical = readProductSettings(product, modeled);
  const defaulted = feasibleDefaults(
    omitted,
    (defaults) => product.rules(members, { ...typical, ...defaults }),
    members,
  );
  const settings = { ...typical, ...defaulted };
  const rules = product.rules(members, settings);
  requireFeasible(rules, members);
  const systemOf = (groups: readonly ReplicaGroup[]): QuorumSystem =>
    createQuorumSystem({
      nodes,
      zones: request.zones,
      reads: expressionOf(groups, 'stops_reads'),
      writes: expressionOf(groups, 'stops_writes'),
    });
  const system = systemOf(rules.groups);
  limitDomains(system, request);
  const [main] = rules.groups;
  const isPlaced = main?.conditions.some(({ placement }) => placement !== undefined) === true;
  const sized = rules.quorumGroup ?? (isPlaced ? withSamplePlacement(main) : undefined);
  const sites = rules.siteGroups?.map((group) => systemOf([withSamplePlacement(group)]));
  return {
    ...MODEL_DEFAULTS,
    system,
    oneGroup: sites === undefined ? sized && systemOf([sized]) : withLeastOverlap(sites),
    isPlaced,
    isSizeAssumed: listed === undefined,
    product: {
      rules,
      rulesWith: rulesByState(product, members, settings),
      rulesIfPromotable: rulesByState(
        product,
        members.map((member) => ({ ...member, canLead: true })),
        settings,
      ),
      members,
      settings,
      rulesWithSettings: (changed) => rulesByState(product, members, { ...settings, ...changed }),
      defaulted,
      alternatives: alternativesOf(product, members, settings, [
        ...usualValues(omitted, members, settings),
        ...openAlternatives(product, modeled),
      ]),
    },
    formula: `${releaseOf(product)}: ${rules.formula}`,
    requestedTolerance: failures,
    remarks: rules.remarks ?? [],
    scope: present(rules.scope),
    ...(rules.isLed === true ? { isLed: true } : {}),
    assumptions: [
      ...(rules.assumes ?? []),
      ...(request.system === undefined ? [text`For a product with other rules, set ${arg('system')}.`] : []),
    ],
    references: [],
  };
}

function regionsOf(nodes: readonly QuorumNodeSpec[], request: QuorumRequest): (string | undefined)[] {
  if (nodes.every(({ zone }) => zone === undefined)) return [];
  const located = createQuorumSystem({ nodes, zones: request.zones, reads: leaf(0), writes: leaf(0) });
  return domainNames('region', located, request);
}

/** A deployment must override a default with which its other settings reject every request. */
function feasibleDefaults(
  omitted: readonly AssumedDefault[],
  rulesWith: (defaults: SettingValues) => ProductRules,
  members: readonly Member[],
): SettingValues {
  const defaults = Object.fromEntries(
    omitted.flatMap(({ name, productDefault }) => (productDefault === undefined ? [] : [[name, productDefault]])),
  );
  return Object.keys(defaults).length === 0 || isFeasible(rulesWith(defaults), members) ? defaults : {};
}

/** Ranks by the overlap of reads with writes, then of two writes. An undecided overlap comes before any that holds. */
function withLeastOverlap(systems: readonly QuorumSystem[]): QuorumSystem | undefined {
  const overlapOf = ({ holds, smallest }: Intersection): number =>
    holds === undefined ? 0.5 : (smallest ?? Number(holds));
  const ranked = systems.map((system) => {
    const { readWrite, writeWrite } = intersections(system, { byzantineFaults: 0, budget: stepBudget(STEPS_PER_SITE) });
    return { system, readWrite: overlapOf(readWrite), writeWrite: overlapOf(writeWrite) };
  });
  return ranked.sort((a, b) => a.readWrite - b.readWrite || a.writeWrite - b.writeWrite)[0]?.system;
}

function rulesByState(
  product: Product,
  members: readonly Member[],
  settings: SettingValues,
): ProductModel['rulesWith'] {
  return (states) =>
    product.rules(
      members.map((member) => ({ ...member, state: states[member.index] ?? 'up' })),
      settings,
    );
}

/** A topic or a queue often overrides the product's default. */
function usualValues(
  omitted: readonly AssumedDefault[],
  members: readonly Member[],
  settings: SettingValues,
): Alternative[] {
  return omitted.flatMap(({ name, productDefault, values }) => {
    const [usual] = values?.(dataHolders(members).length, settings) ?? [];
    return productDefault === undefined || usual === undefined ? [] : { settings: { [name]: usual.value } };
  });
}

function openAlternatives(product: Product, input: SettingValues): Alternative[] {
  const given = translateSettings(product, input);
  return (product.alternatives ?? []).filter(({ settings }) => Object.keys(settings).every((name) => !(name in given)));
}

function alternativesOf(
  product: Product,
  members: readonly Member[],
  current: SettingValues,
  alternatives: readonly Alternative[],
): AlternativeRules[] {
  return alternatives.flatMap((alternative) => {
    const names = Object.keys(alternative.settings);
    const rulesWith = rulesByState(product, members, { ...current, ...alternative.settings });
    const rules = attempt(() => rulesWith([]));
    if (!rules.ok || rules.value.requires?.some(({ isMet }) => !isMet) === true) return [];
    const assumed = Object.fromEntries(Object.entries(current).filter(([name]) => names.includes(name)));
    return [{ ...alternative, assumed, rulesWith }];
  });
}

/** A group of voters without data restricts only writes, and then stands for both. */
function expressionOf(groups: readonly ReplicaGroup[], effect: 'stops_reads' | 'stops_writes'): QuorumSystem['reads'] {
  const isRestricted = groups.some(({ conditions }) => conditions.some(({ effects }) => effects.includes(effect)));
  return quorumExpression(groups, isRestricted ? effect : 'stops_writes');
}

export function settingsWithFactor(
  { system, settings = {}, replication_factor: factor }: QuorumRequest,
  product: Product,
): SettingValues {
  const given = system === undefined ? {} : settings;
  if (factor === undefined || !isModeled(product, FACTOR)) return given;
  if (given[FACTOR] === undefined || Number(given[FACTOR]) === factor) return { ...given, [FACTOR]: factor };
  return fail('input/conflict', {
    message: 'replication_factor is given twice, with different values',
    path: FACTOR,
    received: renderReceived(factor),
    expected: String(given[FACTOR]),
    nextStep: 'Keep the one that is in effect.',
  });
}

function validateMembers(
  { title, votersMax, witness }: Product,
  members: readonly Member[],
  { nodes = [] }: QuorumRequest,
): void {
  const voting = voters(members).length;
  if (votersMax !== undefined && voting > votersMax) {
    fail('input/conflict', {
      message: `${title} allows at most ${votersMax} voting members`,
      path: 'nodes',
      received: renderReceived(voting),
      expected: `1 to ${votersMax}`,
      nextStep: `Use ${votersMax} nodes, or set "votes":0 on those that replicate without voting.`,
    });
  }
  const arbiter = nodes.findIndex(isWitness);
  if (arbiter === -1) return;
  if (witness === undefined) {
    fail('input/conflict', {
      message: `${title} does not support witnesses (voting members without data)`,
      path: `nodes[${arbiter}].witness`,
      expected: 'members that hold data',
      nextStep: 'Describe that node as the member that it really is: one with data, or a learner without a vote.',
    });
  }
  if (dataHolders(members).length === 0) {
    fail('quorum/infeasible', {
      message: `no member holds data: each is marked as ${witness}`,
      path: 'nodes',
      expected: 'at least one member that holds data',
      nextStep: 'Remove "witness" from the members that hold data.',
    });
  }
}

export function isFeasible({ groups }: ProductRules, members: readonly Member[]): boolean {
  const nothingLost = new Uint8Array(members.length);
  const conditions = groups.flatMap((group) => group.conditions.filter(affectsAvailability));
  return conditions.every((condition) => isMet(condition, nothingLost));
}

function requireFeasible(rules: ProductRules, members: readonly Member[]): void {
  if (isFeasible(rules, members)) return;
  const { formula } = rules;
  if (voters(members).length > 0 && candidates(dataHolders(members)).length > 0) {
    fail('quorum/infeasible', {
      message: `the settings need more replicas than the ${plural(members.length, 'node')} can provide, so requests fail or block even with every node up`,
      path: 'settings',
      expected: formula,
      nextStep: 'Add nodes, or lower the number of replicas that a request waits for.',
    });
  }
  fail('quorum/infeasible', {
    message: 'this cluster cannot accept writes even with every node up',
    path: 'nodes',
    expected: `a voter, a member that can lead, and enough replicas (${formula})`,
    nextStep: 'List every node with its role, and check the settings against the number of replicas.',
  });
}
