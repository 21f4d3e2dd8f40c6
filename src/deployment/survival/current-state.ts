/**
 * Computes whether reads and writes are available while nodes or sites are down or behind, how many more failures are
 * tolerated and, for a product, which nodes can restart together.
 */

import type { Cluster, NodeState } from '../../engines/audit/cluster.ts';
import { isMet, type LostNodes } from '../../engines/audit/conditions.ts';
import { currentRisk } from '../../engines/audit/impact.ts';
import { planRestart } from '../../engines/audit/restart-batches.ts';
import { type Expression, node, replaceLeaves } from '../../engines/quorum/expressions/expression.ts';
import { analyzeOutage } from '../../engines/quorum/outage.ts';
import type { QuorumSystem } from '../../engines/quorum/quorum-system.ts';
import { present } from '../../kernel/answer.ts';
import { type Budget, stepBudget } from '../../kernel/budget.ts';
import { defined } from '../../kernel/defined.ts';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { arg, text } from '../../kernel/text.ts';
import type { CurrentState, MembershipReport, RestartReport } from '../../runtime/schemas/cluster.ts';
import { volatileSettingsOf } from '../unmodeled-settings.ts';
import { idsOf } from './describe-structure.ts';
import { obstacleOf, productChangeOf } from './product-change.ts';
import type { ProductModel, QuorumModel } from './quorum-model.ts';
import type { SurvivalRequest } from './request.ts';
import { type Domain, domainNames, hasOutage } from './requirements.ts';
import { describeRestart } from './restart.ts';

const LISTED_NAMES_MAX = 20;
const RESTART_NODES_MAX = 100;
const RESTART_STEPS = 50_000;

type Availability = Omit<CurrentState, 'down' | 'behind'>;

/** Returns undefined if the request lists nothing as down or behind. */
export function currentState(
  { system, product }: QuorumModel,
  request: SurvivalRequest,
  budget: Budget,
): CurrentState | undefined {
  if (!hasOutage(request)) return undefined;
  const { behind = [] } = request;
  const states = statesOf(system, request);
  const namesOf = (state: NodeState): string[] => idsOf(system).filter((_, index) => states[index] === state);
  const availability =
    product === undefined
      ? availabilityOfQuorums(system, states, budget)
      : { ...availabilityOfGroups(product, states), ...(mayLoseWrites(product, states) && { may_lose_writes: true }) };
  return { down: namesOf('down'), ...(behind.length === 0 ? {} : { behind: namesOf('behind') }), ...availability };
}

export function restartOf({ system, product }: QuorumModel, request: SurvivalRequest): RestartReport | undefined {
  const isVolatile = request.product !== undefined && volatileSettingsOf(request.product).length > 0;
  if (product === undefined || isVolatile || system.nodes.length > RESTART_NODES_MAX) return undefined;
  const cluster = clusterOf(product, statesOf(system, request));
  return describeRestart(cluster, planRestart(cluster, stepBudget(RESTART_STEPS)), present([request.product]));
}

/** A change whose majorities intersect is still unsafe if the running members cannot complete it. */
export function membershipNow(
  { membership }: QuorumModel,
  request: SurvivalRequest,
  now: CurrentState | undefined,
): MembershipReport | undefined {
  const change = productChangeOf(request);
  const isBlocked = now?.writes === false || (change !== undefined && obstacleOf(change, now) !== undefined);
  return membership && { ...membership, one_step_is_safe: membership.one_step_is_safe && !isBlocked };
}

/** Returns the system restricted to the nodes that are up and in sync, or undefined if they contain no quorum. */
export function remainingSystem(system: QuorumSystem, request: SurvivalRequest): QuorumSystem | undefined {
  const states = statesOf(system, request);
  const restrict = (side: Expression): Expression | undefined =>
    replaceLeaves(side, (index) => (states[index] === 'up' ? node(index) : undefined));
  const [reads, writes] = [restrict(system.reads), restrict(system.writes)];
  return reads && writes && { ...system, reads, writes };
}

export function withDown(states: readonly NodeState[], domain: Domain): NodeState[] {
  const lost = new Set(domain);
  return states.map((state, index) => (lost.has(index) ? 'down' : state));
}

export function lostNodes(states: readonly NodeState[]): LostNodes {
  return Uint8Array.from(states, (state) => Number(state === 'down'));
}

/** The nodes that are down acknowledged writes until the outage, so the earlier rules say where those writes are. */
export function beforeOutage(states: readonly NodeState[]): NodeState[] {
  return states.map((state) => (state === 'down' ? 'up' : state));
}

export function statesOf(system: QuorumSystem, request: SurvivalRequest): NodeState[] {
  if (!hasOutage(request)) return system.nodes.map(() => 'up');
  const { down = [], behind = [], membership_change: change } = request;
  const catchesUpFirst = productChangeOf(request)?.reconfiguration.catchesUpFirst === true;
  // Without a learner phase, a new member raises the quorum size before it has caught up enough to acknowledge writes.
  const joining = change?.to.filter((id) => !catchesUpFirst && !change.from.includes(id)) ?? [];
  const isDown = nodesNamed(system, request, [...down, ...joining], 'down');
  const isBehind = nodesNamed(system, request, behind, 'behind');
  return system.nodes.map((_, index) => (isDown.has(index) ? 'down' : isBehind.has(index) ? 'behind' : 'up'));
}

function availabilityOfQuorums(system: QuorumSystem, states: readonly NodeState[], budget: Budget): Availability {
  const isLost = (index: number): boolean => states[index] !== 'up';
  const reads = analyzeOutage(system.reads, isLost, budget);
  const writes = analyzeOutage(system.writes, isLost, budget);
  const isKnown = reads.failures !== undefined && writes.failures !== undefined;
  return {
    reads: reads.isUp,
    writes: writes.isUp,
    ...defined({ further_failures: isKnown ? Math.min(reads.failures ?? 0, writes.failures ?? 0) : undefined }),
  };
}

export function availabilityOfGroups(
  product: Pick<ProductModel, 'members' | 'rulesWith'>,
  states: readonly NodeState[],
): Availability {
  const { groups, margin } = currentRisk(clusterOf(product, states));
  return {
    reads: groups.stops_reads.length === 0,
    writes: groups.stops_writes.length === 0,
    further_failures: Math.max(0, margin),
    ...(groups.loses_data.length === 0 ? {} : { up_to_date_copy: false }),
  };
}

function mayLoseWrites({ rulesWith }: ProductModel, states: readonly NodeState[]): boolean {
  const lost = lostNodes(states);
  const { groups } = rulesWith(beforeOutage(states));
  return (
    lost.includes(1) &&
    groups.some(({ conditions }) =>
      conditions.some((condition) => condition.effects.includes('may_lose_writes') && !isMet(condition, lost)),
    )
  );
}

function clusterOf(
  { members, rulesWith }: Pick<ProductModel, 'members' | 'rulesWith'>,
  states: readonly NodeState[],
): Cluster {
  const { groups, restartsLast = [] } = rulesWith(states);
  const nodes = members.map(({ name, index, isLeader = false }) => ({
    name,
    role: '',
    state: states[index] ?? 'up',
    isLeader,
    restartsLast: restartsLast.includes(index),
  }));
  return { nodes, groups, isIncomplete: false };
}

/** Resolves names of nodes, or of their zones or regions, to node indices. */
function nodesNamed(
  system: QuorumSystem,
  request: SurvivalRequest,
  names: readonly string[],
  path: string,
): ReadonlySet<number> {
  const { nodes, zones } = system;
  const regions = names.length === 0 ? [] : domainNames('region', system, request);
  const isInZone = (zone: number | undefined, name: string): boolean =>
    zone !== undefined && (zones[zone]?.id === name || isInZone(zones[zone]?.within, name));
  return new Set(
    names.flatMap((name, position) => {
      const matches = nodes.flatMap(({ id, zone }, index) =>
        id === name || isInZone(zone, name) || regions[index] === name ? [index] : [],
      );
      return matches.length > 0 ? matches : failOnUnknownName(name, path, position, [...nodes, ...zones]);
    }),
  );
}

function failOnUnknownName(
  name: string,
  path: string,
  position: number,
  candidates: readonly { readonly id: string }[],
): never {
  const names = candidates.map(({ id }) => id);
  return fail('input/invalid', {
    message: 'unknown node or site',
    path: `${path}[${position}]`,
    received: renderReceived(name),
    expected: `one of ${names.slice(0, LISTED_NAMES_MAX).join(', ')}`,
    nextStep: text`Use a listed name, e.g. ${arg(path, [names[0] ?? 'n1'])}.`,
  });
}
