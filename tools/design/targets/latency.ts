/** The network time of a write for the farthest client, and the site of the leader that makes it shortest. */
import { listNames } from '../../../src/deployment/wording.ts';
import type { SiteRegions } from '../../../src/engines/simulator/latency/site-regions.ts';
import { arg, type Text, text } from '../../../src/kernel/text.ts';
import type { Problem } from '../problem.ts';
import { type Bounds, distancesOf, exactly, roundTrip, type Site, UNBOUNDED } from '../solution/distances.ts';
import { type Acknowledgments, formatWait, phasesWait, waitAt } from '../solution/replica-wait.ts';
import { nodesOf } from '../solution/requirements.ts';
import { latencyVerdict } from './targets.ts';

export interface WritePath extends Acknowledgments {
  /**
   * - `placed`: the operator chooses the site of the leader.
   * - `elected`: the leader may be at any site.
   * - `none`: a replica near the client coordinates the write.
   */
  readonly leader: 'placed' | 'elected' | 'none';
  /** Set if the phases of a write run between all replicas. */
  readonly allToAllRoundTrips?: number | undefined;
  /** True if the leaders of two groups exchange a message, and both commit. */
  readonly isTwoPhase?: boolean;
  /** A clause about the part of a write that is not modeled. The path then gives only a lower bound. */
  readonly gap?: Text | undefined;
}

/** In whole milliseconds, with all nodes up. Disks, queues and the time within a site are not included. */
export interface Latency extends Bounds {
  /** The best site for the leader, if there is a choice and its latency has an upper bound. */
  readonly leaderSite?: string | undefined;
  /** The upper bound with the leader at that site. Less than `maxMs` if the leader is `elected`. */
  readonly bestMs?: number;
  /** The upper bound with the leader at any site. */
  readonly worstMs?: number;
  readonly leader?: WritePath['leader'];
  /** The origin of the distances, if it is a dataset. */
  readonly dataset?: string | undefined;
  /** A clause that says why there is no upper bound. */
  readonly gap?: Text | undefined;
}

export function unknownLatency(gap: Text): Latency {
  return { ...UNBOUNDED, gap };
}

/** With `leaderSite`, the leader is there. Otherwise it is at the best site. */
export function latencyOf(problem: Problem, path: WritePath, leaderSite?: string): Latency {
  if ((problem.down ?? []).length > 0)
    return unknownLatency(text`the latency is modeled only with all nodes up (omit ${arg('down')})`);
  const network = networkOf(problem);
  const coordinators = network.sites.map((site) => ({ site, commit: commitAt(network, path, site) }));
  const bounds =
    path.leader === 'none'
      ? leaderlessLatency(network, path, coordinators)
      : leaderLatency(problem, network, path, coordinators, leaderSite);
  const gap = bounds.maxMs < Infinity ? undefined : (path.gap ?? describeUnknownDistance(problem, network));
  return { ...bounds, leader: path.leader, dataset: network.regions?.dataset, gap };
}

interface Network {
  /** The sites with nodes. A cluster without sites has one without a name. */
  readonly sites: readonly Site[];
  readonly clients: readonly Site[];
  /** The given round trip between any two nodes. It takes precedence over the regions. */
  readonly uniform: Bounds | undefined;
  readonly regions: SiteRegions | undefined;
  readonly phases: (path: WritePath, roundTrips: number) => Bounds;
}

interface Coordinator {
  readonly site: Site;
  readonly commit: Bounds;
}

function networkOf(problem: Problem): Network {
  const { sites = { '': nodesOf(problem) ?? 1 }, client_sites: clients = [], network_assumptions: given } = problem;
  const counts = { ...Object.fromEntries(clients.map((name) => [name, 0])), ...sites };
  const hasOutsiders = clients.some((name) => !Object.hasOwn(sites, name));
  const named = distancesOf({ ...problem, sites: counts, network_assumptions: hasOutsiders ? undefined : given });
  const all = named.sites ?? Object.entries(counts).map(([name, nodes]) => ({ name, nodes, region: undefined }));
  const distances = distancesOf(problem);
  return {
    sites: all.filter(({ nodes }) => nodes > 0),
    clients: all.filter(({ name }) => clients.includes(name)),
    uniform: given?.latency_ms === undefined ? undefined : exactly(2 * given.latency_ms),
    regions: named.dataset && { dataset: named.dataset, sites: all },
    phases: ({ replicas }, roundTrips) => {
      const wait =
        (given?.latency_ms ?? distances.dataset) === undefined
          ? undefined
          : phasesWait(distances, replicas, roundTrips);
      return { minMs: wait?.minMs ?? 0, maxMs: wait?.maxMs ?? Infinity };
    },
  };
}

/** The time from the arrival of a write at `site` until its acknowledgment leaves. */
function commitAt(network: Network, path: WritePath, site: Site): Bounds {
  const { sites, uniform, regions } = network;
  const { count, allToAllRoundTrips: roundTrips, isTwoPhase, gap } = path;
  // Within a single site, the distance between the nodes is the whole wait, and no dataset has it.
  const measured = sites.length > 1 ? regions : undefined;
  let commit = count === 0 ? exactly(0) : (uniform ?? (measured && waitAt(measured, path, site)) ?? UNBOUNDED);
  if (roundTrips !== undefined && count > 0) {
    const phases = network.phases(path, roundTrips);
    commit = { minMs: Math.max(commit.minMs, phases.minMs), maxMs: phases.maxMs };
  }
  // The leaders of all groups are at the same site.
  if (isTwoPhase) commit = add(uniform ?? exactly(0), add(commit, commit));
  return gap === undefined ? commit : { ...commit, maxMs: Infinity };
}

function latencyVia({ uniform, regions }: Network, { site, commit }: Coordinator, client: Site): Bounds {
  const trip = (): Bounds =>
    (client.nodes > 0 ? uniform : undefined) ?? (regions && roundTrip(regions, client, site)) ?? UNBOUNDED;
  const { minMs, maxMs } = client.name === site.name ? commit : add(commit, trip());
  return { minMs: Math.round(minMs), maxMs: Math.round(maxMs) };
}

function leaderLatency(
  { max_write_latency_ms: limitMs = Infinity }: Problem,
  network: Network,
  { leader, allToAllRoundTrips }: WritePath,
  coordinators: readonly Coordinator[],
  leaderSite: string | undefined,
): Latency {
  const { clients } = network;
  const all = coordinators.map((each) => ({
    ...each.site,
    ...slowest((clients.length > 0 ? clients : [each.site]).map((client) => latencyVia(network, each, client))),
  }));
  const allowed = all.filter(({ name }) => name === (leaderSite ?? name));
  const isTooSlow = (bounds: Bounds): number => Number(latencyVerdict(bounds, limitMs) === 'violated');
  // The name breaks a tie, so that the order of the sites does not matter.
  const [best = { name: '', ...UNBOUNDED }] = allowed.toSorted(
    (a, b) => isTooSlow(a) - isTooSlow(b) || compareBounds(a, b) || b.nodes - a.nodes || (a.name < b.name ? -1 : 1),
  );
  const worstMs = slowest(all).maxMs;
  const isNamed =
    all.length > 1 && allToAllRoundTrips === undefined && (best.maxMs < Infinity || leaderSite !== undefined);
  return {
    minMs: leader === 'placed' && isNamed ? best.minMs : fastest(allowed).minMs,
    maxMs: leader === 'placed' ? best.maxMs : worstMs,
    bestMs: best.maxMs,
    worstMs,
    leaderSite: isNamed ? best.name : undefined,
  };
}

/** A client uses the best site, unless that site may lack a replica of its key. By default, every site has clients. */
function leaderlessLatency(network: Network, path: WritePath, coordinators: readonly Coordinator[]): Bounds {
  const { sites, clients } = network;
  const nodes = sites.reduce((sum, site) => sum + site.nodes, 0);
  const isAtEverySite = path.replicas >= (path.isSpread ? sites.length : nodes);
  return slowest(
    (clients.length > 0 ? clients : sites).map((client) => {
      const routes = coordinators.map((each) => latencyVia(network, each, client));
      return { minMs: fastest(routes).minMs, maxMs: (isAtEverySite ? fastest : slowest)(routes).maxMs };
    }),
  );
}

function describeUnknownDistance({ network_assumptions: given }: Problem, network: Network): Text {
  const { sites, clients, regions } = network;
  const unknown = [...new Set([...sites, ...clients])].filter(({ region }) => region === undefined);
  if (clients.some(({ nodes }) => nodes === 0) && (regions === undefined || given?.latency_ms !== undefined))
    return 'the distance of the clients is unknown (name the sites after regions of the same cloud)';
  const names = listNames(unknown.map(({ name }) => name));
  const subject = regions === undefined || unknown.length === 0 ? 'between the nodes' : `to ${names}`;
  return text`the distance ${subject} is unknown (set the one-way latency_ms in ${arg('network_assumptions')})`;
}

/** Negative if `a` is faster. */
export function compareBounds(a: Bounds, b: Bounds): number {
  return (a.maxMs === b.maxMs ? 0 : a.maxMs - b.maxMs) || a.minMs - b.minMs;
}

function add(a: Bounds, b: Bounds): Bounds {
  return { minMs: a.minMs + b.minMs, maxMs: a.maxMs + b.maxMs };
}

function slowest(all: readonly Bounds[]): Bounds {
  return { minMs: Math.max(...all.map(({ minMs }) => minMs)), maxMs: Math.max(...all.map(({ maxMs }) => maxMs)) };
}

function fastest(all: readonly Bounds[]): Bounds {
  return { minMs: Math.min(...all.map(({ minMs }) => minMs)), maxMs: Math.min(...all.map(({ maxMs }) => maxMs)) };
}

/** A clause with the figure, or with the reason why there is none. */
export function describeLatency({ minMs, maxMs, leaderSite, leader, gap }: Latency): Text {
  const place = leader === 'placed' && leaderSite !== undefined ? ` with the leader in ${leaderSite}` : '';
  if (gap !== undefined) return minMs > 0 ? text`a write takes at least ${minMs} ms${place}, and ${gap}` : gap;
  if (minMs === maxMs) return `a write takes ${maxMs} ms${place}`;
  const cause = leader === 'elected' ? 'the site of the leader' : 'the distance of the replicas that acknowledge it';
  return `a write takes ${formatWait({ minMs: minMs || undefined, maxMs })}${place}, depending on ${cause}`;
}

/** A sentence about what a figure covers; empty without a figure. `clientsPath` is the argument that names the clients. */
export function describeLatencyScope(problem: Problem, { gap, minMs, leader }: Latency, clientsPath: string): Text {
  if (gap !== undefined && minMs === 0) return '';
  const { client_sites: clients = [], sites = {}, network_assumptions: network } = problem;
  const hasSites = Object.keys(sites).length > 0;
  const assumed = text` and clients at ${leader === 'none' ? 'every site' : 'the leader’s site'} (set ${arg(clientsPath)})`;
  const place = hasSites && clients.length === 0 ? assumed : '';
  const ends = hasSites && network?.latency_ms === undefined ? 'sites' : 'nodes';
  return text`The latency counts only round trips between ${ends}, with all nodes up${place}.`;
}
