/** The changes to the nodes of a request that a remedy can make: other roles, other sites, and more nodes. */
import type { Member } from '../../catalog/products/replication.ts';
import { siteTolerantPlacement } from '../../engines/quorum/placement.ts';
import type { QuorumSystem } from '../../engines/quorum/quorum-system.ts';
import type { DescribedNode } from '../../runtime/schemas/cluster.ts';
import { changeSettings } from '../deployment.ts';
import { isWitness } from '../members.ts';
import { minimize } from '../minimize.ts';
import { statesOf } from './current-state.ts';
import type { QuorumModel } from './quorum-model.ts';
import type { SurvivalRequest } from './request.ts';
import { domainsOf, hasOutage, requiredKinds } from './requirements.ts';

export type LayoutChange =
  | { readonly kind: 'none' }
  | { readonly kind: RoleChange; readonly ids: readonly string[] }
  /** The number of voters at each site. */
  | { readonly kind: 'spread'; readonly sizes: readonly number[] }
  | { readonly kind: 'one_per_site' }
  /** Each added node is at a new site, if the cluster has sites. */
  | { readonly kind: 'add_nodes' | 'add_service_nodes'; readonly count: number; readonly role: string | undefined };

type RoleChange = 'raise_priority' | 'make_full_member';

export interface ChangedLayout {
  readonly change: LayoutChange;
  /** The request after the change. */
  readonly request: SurvivalRequest;
}

const ADDED_NODES_MAX = 4;
const VOTER_COUNTS = ['controller.quorum.voters', 'sentinels'];

/** Yields higher priorities, then full membership, each for a minimal set of nodes with which the layout `works`. */
export function* roleChanges(
  request: SurvivalRequest,
  { product }: QuorumModel,
  works: (layout: ChangedLayout) => boolean,
): Generator<ChangedLayout> {
  const { nodes = [] } = request;
  const isPartial = (node: DescribedNode, member: Member | undefined): boolean =>
    isWitness(node) || (member?.holdsData === true && (member.votes === 0 || member.canLead === false));
  const changes: readonly [RoleChange, DescribedNode[], (node: DescribedNode) => DescribedNode][] = [
    ['raise_priority', nodes.filter(({ priority }) => priority === 0), (node) => ({ ...node, priority: 1 })],
    [
      'make_full_member',
      nodes.filter((node, index) => isPartial(node, product?.members[index])),
      ({ id, zone, rack, host, region }) => ({ id, zone, rack, host, region }),
    ],
  ];
  for (const [kind, eligible, change] of changes) {
    const layoutWith = (ids: readonly string[]): ChangedLayout => ({
      change: { kind, ids },
      request: { ...request, nodes: nodes.map((node) => (ids.includes(node.id) ? change(node) : node)) },
    });
    const all = eligible.map(({ id }) => id);
    if (all.length > 0 && works(layoutWith(all))) yield layoutWith(minimize(all, (ids) => works(layoutWith(ids))));
  }
}

/**
 * Spreads a plain majority so that no site has half of the voters. An outage within one site becomes the loss of the
 * largest site. Returns undefined for any other quorum system or outage.
 */
export function spreadLayout(
  request: SurvivalRequest,
  { system, isPlaced, product }: QuorumModel,
): ChangedLayout | undefined {
  if (system.zones.length === 0 || isPlaced === true || product?.rules.siteRemedy !== undefined) return undefined;
  const states = statesOf(system, request);
  const affected = new Set(system.nodes.filter((_, node) => states[node] !== 'up').map(({ zone }) => zone));
  if (!isMajority(system) || affected.size > 1 || affected.has(undefined)) return undefined;
  const kind = requiredKinds(request).includes('region') ? 'region' : 'zone';
  const siteCount = domainsOf(kind, system, request).length;
  const sizes = siteTolerantPlacement(system.nodes.length, siteCount);
  const nodes = sizes
    .flatMap((size, site) => Array.from({ length: size }, () => `site-${site + 1}`))
    .map((zone, index): DescribedNode => {
      const node = request.nodes?.[index] ?? { id: system.nodes[index]?.id ?? `added-${index}` };
      return { ...node, zone, region: zone, rack: undefined, host: undefined };
    });
  return {
    change: { kind: 'spread', sizes },
    request: {
      ...request,
      ...{ nodes, node_count: nodes.length, sites: undefined, zones: undefined },
      ...(hasOutage(request) && { down: ['site-1'], behind: undefined }),
    },
  };
}

/** For a product that may keep all copies of a write at one site. Undefined unless `sites` has several nodes at one. */
export function onePerSite(request: SurvivalRequest, { product }: QuorumModel): ChangedLayout | undefined {
  const { sites = {}, nodes, no_write_loss: keepsWrites } = request;
  const isShared = Object.values(sites).some((count) => count > 1);
  if (!keepsWrites || !isShared || nodes !== undefined || product?.rules.guaranteedCopies === undefined)
    return undefined;
  const names = Object.keys(sites);
  return {
    change: { kind: 'one_per_site' },
    request: { ...request, node_count: names.length, sites: Object.fromEntries(names.map((name) => [name, 1])) },
  };
}

/** True if reads and writes both use a simple majority of all nodes. */
export function isMajority({ nodes, reads, writes }: QuorumSystem): boolean {
  return [reads, writes].every(
    (side) =>
      side.kind === 'threshold' &&
      side.votes === undefined &&
      side.needed === Math.floor(nodes.length / 2) + 1 &&
      side.children.length === nodes.length &&
      side.children.every(({ kind }) => kind === 'node'),
  );
}

/** Yields the cluster with one more node, then two more, and so on. */
export function* additions(request: SurvivalRequest, model: QuorumModel): Generator<ChangedLayout> {
  const { members = [], rules } = model.product ?? {};
  // The product's own advice on its sites takes priority.
  if (model.system.zones.length > 0 && (rules?.siteRemedy ?? rules?.siteLoss) !== undefined) return;
  // A new node copies a role, because a node without one changes how a product reads the other roles.
  const roleOf = (holdsData: boolean): string | undefined =>
    request.nodes?.find((node, index) => {
      const member = members[index];
      return member?.holdsData === holdsData && isOrdinaryVoter(member) && !isWitness(node);
    })?.role;
  const serviceRole = roleOf(false);
  const layoutWith = (
    kind: 'add_nodes' | 'add_service_nodes',
    count: number,
    role: string | undefined,
  ): ChangedLayout => ({
    change: { kind, count, role },
    request: resized(request, model, count, role),
  });
  const { missingNodes: fewest = 1 } = model;
  for (let count = fewest; count < fewest + ADDED_NODES_MAX; count++) {
    if (serviceRole !== undefined) yield layoutWith('add_service_nodes', count, serviceRole);
    yield layoutWith('add_nodes', count, roleOf(true));
  }
}

function isOrdinaryVoter({ votes, holdsData, isLeader, isSynchronous, canLead }: Member): boolean {
  return votes > 0 && isLeader !== true && isSynchronous !== true && (canLead !== false || !holdsData);
}

function resized(request: SurvivalRequest, { system }: QuorumModel, added: number, role?: string): SurvivalRequest {
  const count = system.nodes.length;
  const ids = Array.from({ length: added }, (_, index) => `added-${index}`);
  const extra = ids.map((id) => ({
    id,
    role,
    ...(system.zones.length > 0 && { zone: id, region: id }),
    ...(request.survive?.includes('host') && { host: id }),
  }));
  // A count of voters that equals the number of nodes grows with it.
  const grown = VOTER_COUNTS.filter((name) => request.product?.stated[name]?.value === count);
  return {
    ...changeSettings(request, Object.fromEntries(grown.map((name) => [name, count + added]))),
    node_count: count + added,
    nodes: request.nodes && [...request.nodes, ...extra],
    sites: request.sites && { ...request.sites, ...Object.fromEntries(ids.map((id) => [id, 1])) },
  };
}
