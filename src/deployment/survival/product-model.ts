/** Builds the quorum system of a product, or of a replication factor, from the rules in `src/catalog/products`. */

import { releaseOf } from '../../catalog/products/catalog.ts';
import { multiRaftRules } from '../../catalog/products/placement.ts';
import type { ProductFacet } from '../../catalog/products/product.ts';
import type { Alternative, AssumedDefault, Member, ProductRules } from '../../catalog/products/replication.ts';
import { candidates, dataHolders, majorityOf, voters } from '../../catalog/products/voting.ts';
import { affectsAvailability, type ReplicaGroup } from '../../engines/audit/cluster.ts';
import { isMet } from '../../engines/audit/conditions.ts';
import { quorumExpression, withSamplePlacement } from '../../engines/audit/quorum-expression.ts';
import { integer, type SettingValues } from '../../engines/protocols/settings.ts';
import { node as leaf } from '../../engines/quorum/expressions/expression.ts';
import { type Intersection, intersections } from '../../engines/quorum/intersections/intersection.ts';
import { createQuorumSystem, type QuorumNodeSpec, type QuorumSystem } from '../../engines/quorum/quorum-system.ts';
import { present } from '../../kernel/answer.ts';
import { stepBudget } from '../../kernel/budget.ts';
import { defined } from '../../kernel/defined.ts';
import { attempt, fail, renderReceived } from '../../kernel/failure.ts';
import { plural } from '../../kernel/format.ts';
import { SYSTEM_NODES_MAX } from '../../kernel/limits.ts';
import { arg, text } from '../../kernel/text.ts';
import { omittedAlternatives, omittedDefaults } from '../deciding-settings.ts';
import { type DeployedProduct, type Layout, unconfigured, withSettings } from '../deployment.ts';
import { DEFAULT_NODE_COUNT, isWitness, membersOf } from '../members.ts';
import { limitDomains } from './domain-limits.ts';
import { countedNodes, nodesOfRequest } from './nodes.ts';
import { MODEL_DEFAULTS, type ProductModel, type QuorumModel } from './quorum-model.ts';
import type { SurvivalRequest, SurvivalRequirements } from './request.ts';
import { domainNames } from './requirements.ts';

type Product = DeployedProduct;

const FACTOR = 'replication_factor';
const STEPS_PER_SITE = 2_000_000;

/** Applies if the request has a replication factor and no product. */
const MAJORITY_GROUPS: ProductFacet<'replication'> = {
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

export function modelOfProduct(request: SurvivalRequest): QuorumModel {
  const { failure_tolerance: failures, replication_factor: factor } = request;
  const product = request.product ?? withSettings(unconfigured(MAJORITY_GROUPS), defined({ [FACTOR]: factor }));
  const listed = nodesOfRequest(request);
  const nodes = listed ?? countedNodes(usualSize(request), request);
  const regions = regionsOf(nodes, request);
  const members = membersOf(request, nodes).map((member) => ({ ...member, region: regions[member.index] }));
  validateMembers(product, members, request);
  const omitted = product.isTypical ? [] : omittedDefaults(product);
  const typical = product.values;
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
      alternatives: alternativesOf(product, omitted, members, settings),
    },
    formula: `${releaseOf(product)}: ${rules.formula}`,
    requestedTolerance: failures,
    remarks: rules.remarks ?? [],
    scope: present(rules.scope),
    ...(rules.isLed === true ? { isLed: true } : {}),
    assumptions: [
      ...(rules.assumes ?? []),
      ...(request.product === undefined ? [text`For a product with other rules, set ${arg('system')}.`] : []),
    ],
    references: [],
  };
}

/** With a tolerance or a replication factor instead of a size, the caller asks for the smallest cluster. */
export function usualSize({
  failure_tolerance: failures,
  replication_factor: factor = 0,
}: SurvivalRequirements & Layout): number {
  return Math.max(factor, failures === undefined ? DEFAULT_NODE_COUNT : 2 * failures + 1);
}

function regionsOf(nodes: readonly QuorumNodeSpec[], request: SurvivalRequest): (string | undefined)[] {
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

/** A topic or a queue often overrides the product's default, so its usual value is an alternative too. */
function alternativesOf(
  product: Product,
  omitted: readonly AssumedDefault[],
  members: readonly Member[],
  current: SettingValues,
): Alternative[] {
  const usual = omitted.flatMap(({ name, productDefault, values }) => {
    const [first] = values?.(dataHolders(members).length, current) ?? [];
    return productDefault === undefined || first === undefined ? [] : { settings: { [name]: first.value } };
  });
  return [...usual, ...omittedAlternatives(product)].filter(({ settings }) => {
    const rules = attempt(() => product.rules(members, { ...current, ...settings }));
    return rules.ok && (rules.value.requires ?? []).every(({ isMet }) => isMet);
  });
}

/** A group of voters without data restricts only writes, and then stands for both. */
function expressionOf(groups: readonly ReplicaGroup[], effect: 'stops_reads' | 'stops_writes'): QuorumSystem['reads'] {
  const isRestricted = groups.some(({ conditions }) => conditions.some(({ effects }) => effects.includes(effect)));
  return quorumExpression(groups, isRestricted ? effect : 'stops_writes');
}

function validateMembers(
  { title, votersMax, witness }: Product,
  members: readonly Member[],
  { nodes = [] }: SurvivalRequest,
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
  if (nodes.some(isWitness) && dataHolders(members).length === 0) {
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
