/** Describes the effect of the current outage, and whether a site can be lost. */

import { voters } from '../../catalog/products/voting.ts';
import type { NodeState } from '../../engines/audit/cluster.ts';
import { isSatisfied } from '../../engines/quorum/expressions/expression.ts';
import type { QuorumSystem } from '../../engines/quorum/quorum-system.ts';
import { present } from '../../kernel/answer.ts';
import { attempt } from '../../kernel/failure.ts';
import { capitalize, formatList, plural } from '../../kernel/format.ts';
import { isWitness } from '../members.ts';
import { modelOf } from './build-model.ts';
import { availabilityOfGroups, statesOf } from './current-state.ts';
import { describeSettings } from './describe-remedy.ts';
import { keepsCopy, type OutageFindings, survivesEach } from './further-losses.ts';
import { isMajority } from './layout-changes.ts';
import type { Remedy } from './remedy.ts';
import type { SurvivalRequest } from './request.ts';
import { domainKind, domainsOf } from './requirements.ts';

interface Outage {
  /** The operations that continue and stop, without a trailing period. */
  readonly clause: string;
  /** Present if new members cannot join yet. */
  readonly remedy?: string | undefined;
  /** The cause, and the risks to the data. */
  readonly warnings: readonly string[];
  readonly remark?: string | undefined;
}

export function describeOutage(request: SurvivalRequest, { now, model, structure }: OutageFindings): Outage {
  if (now === undefined) return { clause: '', warnings: [] };
  const { from = [], to = [] } = request.membership_change ?? {};
  const added = to.filter((id) => !from.includes(id));
  const down = now.down.filter((id) => !added.includes(id));
  const states = [
    down.length > 0 && `${listNames(request.down ?? down)} down`,
    (now.behind ?? []).length > 0 && `${listNames(now.behind ?? [])} behind`,
  ];
  const condition = `With ${states.filter((state) => state !== false).join(' and ')}`;
  if (added.length > 0 && !now.writes) {
    const leaving = down.filter((id) => to.includes(id));
    const remedy = leaving.length > 0 ? `Remove ${listNames(leaving)} first.` : undefined;
    const advice = states.some((state) => state !== false) ? `${condition}, do not` : 'Do not';
    const clause = `${advice} add ${listNames(added)} yet: until new members have caught up, too few are up to form a quorum`;
    return { clause, remedy, warnings: [] };
  }
  const nodeStates = statesOf(model.system, request);
  const rules = model.product?.rulesWith(nodeStates);
  const { isWorstCase = false, groups = [], extent, outageNote } = rules ?? {};
  const copies =
    now.up_to_date_copy === false && now.down.length < model.system.nodes.length
      ? `${isWorstCase ? 'Some data may have' : 'Some data has'} no up-to-date copy online, and is lost unless one of those nodes returns with its disk.`
      : undefined;
  if (now.reads && now.writes) {
    const where = extent === undefined ? '' : ` ${extent}`;
    const warnings = present([
      copies ??
        (now.may_lose_writes === true && !request.no_write_loss
          ? 'The latest acknowledged writes can be lost.'
          : undefined),
      copies === undefined ? lastCopySentence(model, nodeStates, now.further_failures) : undefined,
      outageNote,
    ]);
    return { clause: `${condition}, reads and writes continue${where}`, warnings };
  }
  const hasReader = model.product?.members.some(({ name, holdsData }) => holdsData && !now.down.includes(name));
  const staleReads =
    !now.reads && hasReader === true && rules?.servesStaleReads
      ? 'A remaining node can still serve stale reads.'
      : undefined;
  const where = extent ?? (model.isPlaced === true ? `for some ${groups[0]?.kind}s` : '');
  const stop = `${isWorstCase ? 'can stop' : 'stop'} ${where}`.trim();
  const stopped = now.reads
    ? `writes ${stop} and reads continue`
    : now.writes
      ? `reads ${stop} and writes continue`
      : `${staleReads === undefined ? 'reads and writes' : 'writes and consistent reads'} ${stop}`;
  const inSync = now.behind === undefined ? '' : ' and in sync';
  const { up, total, noun } = countUp(model, now, rules?.layout);
  const count = `${plural(up, noun)} of ${total} ${up === 1 ? 'is' : 'are'} up${inSync}`;
  return {
    clause: `${condition}, ${stopped}: ${count}${describeNeed(rules?.layout, structure.write_quorums.smallest, up)}`,
    warnings: present([promotionSentence(request, model), untilCaughtUp(model, now), outageNote, copies]),
    remark: staleReads,
  };
}

/** Where a plain majority decides, members without a vote are not counted, because they cannot complete a quorum. */
function countUp(
  { system, product }: OutageFindings['model'],
  { down, behind = [] }: NonNullable<OutageFindings['now']>,
  layout: string | undefined,
): { readonly up: number; readonly total: number; readonly noun: string } {
  const all = system.nodes.map(({ id }) => id);
  const counted = product === undefined || layout !== undefined ? all : voters(product.members).map(({ name }) => name);
  const up = counted.filter((name) => !down.includes(name) && !behind.includes(name)).length;
  return { up, total: counted.length, noun: counted.length < all.length ? 'voter' : 'node' };
}

/** Says what stops in a cluster that tolerates no failure. */
export function describeSingleFailure({ model, structure }: OutageFindings): string {
  const [group] = model.product?.rules.groups ?? [];
  const hasOneReplica = group?.conditions.some(({ placement }) => placement?.replicas === 1) === true;
  if (hasOneReplica) return `one node failure stops every ${group.kind} on that node`;
  const { read = 0, write = 0 } = structure.resilience;
  if (model.product === undefined && read > 0 && write > 0) return 'one Byzantine node can make two quorums disagree';
  return `one node failure can stop ${read > 0 ? 'writes' : write > 0 ? 'reads' : 'reads and writes'}`;
}

export function describeAssumedSize({ isSizeAssumed, system }: OutageFindings['model']): string | undefined {
  return isSizeAssumed ? `The number of nodes was not given, so ${system.nodes.length} are assumed.` : undefined;
}

export function describeAssumed(clauses: readonly string[]): string | undefined {
  return clauses.length === 0 ? undefined : clauses.map((clause) => `Assumed: ${clause}.`).join(' ');
}

function describeNeed(layout: string | undefined, quorum: number, up: number): string {
  if (layout !== undefined) return `. Replication: ${layout}`;
  return up < quorum ? `, and a write needs ${quorum}` : '';
}

/** Names the running members that cannot be promoted, if that restriction causes the outage or lowers the tolerance. */
export function promotionSentence(
  request: SurvivalRequest,
  { system, product }: OutageFindings['model'],
): string | undefined {
  if (product === undefined) return undefined;
  const states = statesOf(system, request);
  const { members, rulesIfPromotable } = product;
  const ineligible = members
    .filter(({ canLead, isLeader, index }) => canLead === false && isLeader !== true && states[index] === 'up')
    .filter(({ index }) => request.nodes?.[index] === undefined || !isWitness(request.nodes[index]))
    .map(({ name }) => name);
  if (ineligible.length === 0) return undefined;
  const actual = availabilityOfGroups(product, states);
  const unrestricted = availabilityOfGroups({ members, rulesWith: rulesIfPromotable }, states);
  const cause = `${listNames(ineligible)} ${ineligible.length === 1 ? 'is' : 'are'} configured never to be promoted (e.g. by priority 0)`;
  if (actual.reads !== unrestricted.reads || actual.writes !== unrestricted.writes)
    return `No failover is possible, because ${cause}.`;
  return actual.further_failures === unrestricted.further_failures
    ? undefined
    : `The failure tolerance is reduced because ${cause}.`;
}

function untilCaughtUp(
  { product }: OutageFindings['model'],
  now: NonNullable<OutageFindings['now']>,
): string | undefined {
  const { down, behind } = now;
  // Without an up-to-date copy, no node can catch up.
  if (product === undefined || behind === undefined || now.up_to_date_copy === false) return undefined;
  const { reads, writes } = availabilityOfGroups(
    product,
    product.members.map(({ name }) => (down.includes(name) ? 'down' : 'up')),
  );
  return reads && writes ? 'The outage ends when the nodes that are behind catch up.' : undefined;
}

function lastCopySentence(
  { product }: OutageFindings['model'],
  states: readonly NodeState[],
  further = 0,
): string | undefined {
  if (product === undefined || further === 0 || keepsCopy(product, states, further)) return undefined;
  return 'Those failures can leave only replicas that are behind, which lack the latest writes.';
}

/** States whether the healthy system survives the loss of any site, without a period. Empty without sites. */
export function siteLossClause(request: SurvivalRequest, findings: OutageFindings): string {
  const { model, structure, now } = findings;
  const { zones, fatal_outer_zones: fatalOuter = [] } = structure.resilience;
  if (zones === undefined) return '';
  const siteLoss = model.product?.rules.siteLoss;
  if (siteLoss !== undefined) return now === undefined ? capitalize(siteLoss) : `With all nodes up, ${siteLoss}`;
  if (zones === 0) return `The cluster does not survive the loss of ${fatalSites(request, findings)}`;
  const kind = domainKind(request);
  const limit = fatalOuter.length === 0 ? '' : `, but not of the enclosing ${fatalOuter.join(' and ')}`;
  const subject = now === undefined ? 'The cluster' : 'With all nodes up, the cluster';
  return `${subject} survives the loss of any ${zones === 1 ? kind : `${zones} ${kind}s`}${limit}`;
}

/** E.g. "site a or b". */
export function fatalSites(request: SurvivalRequest, { model, structure }: OutageFindings): string {
  const all = fatalZones(model.system);
  const isListed = all.length > 1 && all.length <= LISTED_NAMES_MAX;
  const names = isListed ? formatList(all, 'or') : (structure.resilience.fatal_zones ?? []).join(', ');
  const others = all.length > LISTED_NAMES_MAX ? `, or of any one of ${all.length - 1} others` : '';
  return `${domainKind(request)} ${names}${others}`;
}

/** Empty unless an outage is survived, and the healthy system survives the loss of any site. */
export function furtherSiteSentence(request: SurvivalRequest, { model, structure, now }: OutageFindings): string {
  if (!now?.reads || !now.writes || !structure.resilience.zones || model.product?.rules.siteLoss !== undefined)
    return '';
  const { nodes, zones } = model.system;
  const states = statesOf(model.system, request);
  const kind = domainKind(request);
  const fatal = domainsOf('zone', model.system, request)
    .filter((domain) => !survivesEach(model, states, [domain]))
    .flatMap(([first = 0]) => zones[nodes[first]?.zone ?? 0]?.id ?? []);
  if (fatal.length === 0) return `The cluster survives the further loss of any one ${kind}.`;
  const names =
    fatal.length > LISTED_NAMES_MAX ? `any of ${fatal.length} ${kind}s` : `${kind} ${formatList(fatal, 'or')}`;
  return `The further loss of ${names} can stop the cluster.`;
}

/** Returns every zone whose loss stops reads or writes. The resilience search finds only one. */
function fatalZones({ nodes, zones, reads, writes }: QuorumSystem): string[] {
  return zones.flatMap(({ id }, zone) => {
    const isUp = (node: number): boolean => nodes[node]?.zone !== zone;
    return isSatisfied(reads, isUp) && isSatisfied(writes, isUp) ? [] : [id];
  });
}

/** Says how to survive the loss of a site, in lowercase and without a final period. Empty if no verified change does. */
export function placementAdvice(
  request: SurvivalRequest,
  { system, product }: OutageFindings['model'],
  remedy?: Remedy,
): string {
  if (remedy === undefined) return '';
  if (remedy.change.kind !== 'spread')
    return present([describeSettings(remedy), capitalize(product?.rules.siteRemedy?.effect ?? '')]).join('. ');
  const kind = domainKind(request);
  const zoneCount = new Set(system.nodes.map(({ zone }) => zone)).size;
  const spread = [remedy.change.sizes.join(' + '), describeSettings(remedy)].filter(Boolean).join(', and ');
  if (zoneCount === 1) return `use three ${kind}s, e.g. ${spread}`;
  return zoneCount === 2
    ? `add a voter in a third ${kind}, e.g. ${spread}. Two ${kind}s are never enough`
    : `distribute the members as ${spread}`;
}

/** Warns of an even number of voters in a product, unless the advice about sites already covers the size. */
export function evenSizeSentence(request: SurvivalRequest, { model, structure, now }: OutageFindings): string {
  const count = model.system.nodes.length;
  const isPlain = model.product !== undefined && now === undefined && structure.resilience.zones === undefined;
  if (!isPlain || count % 2 === 1 || !isMajority(model.system)) return '';
  // A replication factor or a fixed number of acknowledgments can look like a majority at one size only.
  const toleranceAt = (size: number): number | undefined => {
    const resized = attempt(() => modelOf({ ...request, nodes: undefined, node_count: size }).product);
    return resized.ok && resized.value !== undefined
      ? availabilityOfGroups(resized.value, []).further_failures
      : undefined;
  };
  if (toleranceAt(count - 1) !== count / 2 - 1 || toleranceAt(count + 1) !== count / 2) return '';
  return `An even size adds no tolerance: ${count - 1} would survive as many failures, and ${count + 1} one more.`;
}

const LISTED_NAMES_MAX = 6;

function listNames(names: readonly string[]): string {
  return names.length <= LISTED_NAMES_MAX ? names.join(', ') : plural(names.length, 'node');
}
