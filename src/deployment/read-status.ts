/** Builds a cluster from the status output of the products, their configuration files and the topology. */

import { resolveProduct } from '../catalog/products/catalog.ts';
import type { ProductFacet } from '../catalog/products/product.ts';
import type { AbsentSetting } from '../catalog/products/releases.ts';
import { omitSettings } from '../catalog/products/settings.ts';
import { releaseInSettings } from '../catalog/products/settings-version.ts';
import { STATUS_FORMATS } from '../catalog/products/status-formats.ts';
import type { Cluster, ClusterNode, ReplicaGroup } from '../engines/audit/cluster.ts';
import type { Damage, Listing } from '../engines/audit/status/account.ts';
import { locateNodes, namesOf } from '../engines/audit/status/locate-nodes.ts';
import { locationOf, matchingLines, type Source } from '../engines/audit/status/source.ts';
import type { Findings, StatusFormat } from '../engines/audit/status/status-format.ts';
import { excerpt, type SeenNode } from '../engines/audit/status/status-format.ts';
import { type NamedLocation, readPairs, readTopology } from '../engines/audit/status/topology.ts';
import { type UnreadRange, unreadRanges } from '../engines/audit/status/unread-lines.ts';
import type { SettingValues } from '../engines/protocols/settings.ts';
import { present } from '../kernel/answer.ts';
import { defined } from '../kernel/defined.ts';
import { type Fact, withRelease } from '../kernel/fact.ts';
import { fail } from '../kernel/failure.ts';
import { formatList } from '../kernel/format.ts';
import { SYSTEM_NODES_MAX } from '../kernel/limits.ts';
import type { DeployedProduct } from './deployment.ts';
import { configureProduct } from './read-product.ts';
import { settingsFor, unmodeledByProduct, unreadSettings, withTimersIn } from './status-settings.ts';

const GAPS_MAX = 10;
const SIGNATURE_LINES = 200;

export interface ClusterStatus
  extends Pick<
    Findings,
    | 'gaps'
    | 'unseenQuorums'
    | 'warnings'
    | 'headlines'
    | 'caveats'
    | 'premisesOfChecks'
    | 'assumptions'
    | 'assumedSettings'
  > {
  readonly cluster: Cluster;
  /** The products whose output was found. */
  readonly products: readonly DeployedProduct[];
  /** With the timers of the configuration files, if the request is about a plan. */
  readonly productOfNode: readonly (DeployedProduct | undefined)[];
  /** The nodes that a plan will add, with the hosts and zones that the input gives them. They are not in the cluster. */
  readonly newcomers: readonly ClusterNode[];
  /** The hosts and zones of the input, including those without a node of the cluster. */
  readonly places: ReadonlySet<string>;
  readonly premises: readonly Fact[];
  /** The part of the data that the output covers, if the cluster may hold more and the output is otherwise valid. */
  readonly coveredPart: string | undefined;
  readonly provisos: readonly string[];
  /** Lines that no reader understood. */
  readonly unread: readonly UnreadRange[];
  /** The input that was not used as given and could change the verdict. */
  readonly damage: readonly Damage[];
  /** The lists for which no reader saw proof of completeness. */
  readonly unproven: readonly Listing[];
  /** The given settings that none of the products models, by product id. */
  readonly unmodeledSettings: ReadonlyMap<string, SettingValues>;
  /** The given settings that the release of their product lacks. */
  readonly absentSettings: readonly AbsentSetting[];
}

/** Returns undefined if the sources contain no status output of any product. */
export function readClusterStatus(
  sources: readonly Source[],
  settings: SettingValues,
  locations: readonly NamedLocation[],
  plan?: { readonly newNames: readonly string[] },
): ClusterStatus | undefined {
  const findings = emptyFindings();
  const found = STATUS_FORMATS.flatMap((format) =>
    capturesOf(format, sources).flatMap((capture) => readProduct(format, capture, settings, findings) ?? []),
  );
  if (found.length === 0) return undefined;
  const { located, newcomers, ofLocations, places } = locate(findings, sources, locations, plan?.newNames ?? []);
  const timed = new Map(
    found.map((each) => [each, plan === undefined ? each.product : withTimersIn(each.sources, each.product)]),
  );
  const owners = located.map((_, index) => found.find(({ nodesEnd }) => index < nodesEnd));
  // Clusters that share machines often share node names too.
  const nodes = located.map((node, index) =>
    found.length > 1 && owners[index] !== undefined ? { ...node, name: `${owners[index].label}/${node.name}` } : node,
  );
  const unread = unreadRanges(sources);
  const elided = elisions(sources);
  const mayLackRows = elided.length > 0 || unread.some(({ kind }) => kind === 'row');
  const groups = found.flatMap(({ format, groups: ofProduct, account }) =>
    format.listsGroups !== true && (mayLackRows || account.unused.length > 0)
      ? ofProduct.map(withObservedConditions)
      : ofProduct,
  );
  const damage = distinctDamage(
    [...elided, ...found.flatMap(({ account, ofSettings }) => [...account.unused, ...ofSettings]), ...ofLocations],
    unread,
  );
  const fullyCovered = found.filter(({ hasScope }) => !hasScope).map(({ product }) => product.title);
  const { scopes, unseenQuorums, warnings, headlines, caveats, assumptions } = findings;
  const gaps = [...findings.gaps, ...scopes.flatMap(({ gap }) => gap ?? [])];
  const unique = (sentences: readonly string[]): string[] => [...new Set(sentences)];
  const absentSettings = found.flatMap(({ absent }) => absent);
  return {
    cluster: { nodes, groups, isIncomplete: gaps.length + damage.length > 0 },
    products: found.map(({ product }) => product),
    productOfNode: owners.map((owner) => owner && timed.get(owner)),
    places,
    newcomers,
    premises: found.flatMap(({ product }) => withRelease(product.facts, product.versions)),
    gaps: unique(gaps).slice(0, GAPS_MAX),
    coveredPart:
      findings.gaps.length + damage.length === 0 && scopes.length > 0
        ? formatList([...scopes.map(({ covered }) => covered), ...fullyCovered])
        : undefined,
    unseenQuorums,
    warnings: unique(warnings),
    headlines: unique(headlines),
    provisos: unique(findings.provisos),
    caveats: unique(caveats),
    premisesOfChecks: findings.premisesOfChecks,
    assumptions: unique(assumptions),
    assumedSettings: findings.assumedSettings,
    absentSettings,
    unread,
    damage,
    unproven: found.flatMap(({ account }) => account.unproven),
    unmodeledSettings: unmodeledByProduct(
      found.map(({ product }) => product),
      omitSettings(settings, [
        ...absentSettings.map(({ name }) => name),
        ...(releaseInSettings(settings) === undefined ? [] : ['version']),
      ]),
      sources,
    ),
  };
}

function locate(
  findings: Findings,
  sources: readonly Source[],
  locations: readonly NamedLocation[],
  newNames: readonly string[],
) {
  const topology = topologyOf(sources, new Set(findings.nodes.map(({ cluster }) => cluster)));
  const known = new Set([
    ...findings.nodes.flatMap(namesOf),
    ...newNames,
    ...topology.pods.flatMap(({ name, host }) => [name, host]),
  ]);
  const ofLocations = [...topology.unused];
  const pairs = sources.flatMap((source) => readPairs(source, (name) => known.has(name), ofLocations));
  const seen = findings.nodes.length;
  const added = newNames.filter((name) => !findings.nodes.some((node) => namesOf(node).includes(name)));
  findings.nodes.push(...added.map((name) => ({ name, role: 'new', state: 'up' as const })));
  const located = locateNodes(findings, { ...topology, locations: [...locations, ...topology.locations, ...pairs] });
  const newcomers = located.splice(seen, added.length).map((node) => ({ ...node, state: 'up' as const }));
  requireNodeLimit(located.length);
  const places = new Set(
    present([...topology.hosts.flatMap(({ name, zone }) => [name, zone]), ...topology.pods.map(({ host }) => host)]),
  );
  return { located, newcomers, ofLocations, places };
}

function topologyOf(
  sources: readonly Source[],
  clusters: ReadonlySet<string | undefined>,
): ReturnType<typeof readTopology> {
  const byFolder = Map.groupBy(sources, (source) =>
    clusters.has(folderNameOf(source)) ? folderNameOf(source) : undefined,
  );
  const parts = [...byFolder].map(([folder, own]) => ({ folder, ...readTopology(own) }));
  return {
    pods: parts.flatMap(({ folder, pods }) => pods.map((pod) => ({ ...pod, ...defined({ folder }) }))),
    hosts: parts.flatMap(({ hosts }) => hosts),
    locations: parts.flatMap(({ locations }) => locations),
    unused: parts.flatMap(({ unused }) => unused),
  };
}

function folderNameOf({ name }: Pick<Source, 'name'>): string {
  return excerpt(/([^\\/]+)[\\/][^\\/]*$/.exec(name)?.[1] ?? '.');
}

function emptyFindings(): Findings {
  return {
    nodes: [],
    groups: [],
    gaps: [],
    unseenQuorums: [],
    scopes: [],
    warnings: [],
    headlines: [],
    provisos: [],
    caveats: [],
    premisesOfChecks: [],
    assumptions: [],
    assumedSettings: [],
  };
}

interface Capture {
  readonly sources: readonly Source[];
  /** Names the cluster, if the product has several. */
  readonly folder?: string;
}

/** Output of one product in several folders is of several clusters. They share the files of all other folders. */
function capturesOf({ signature }: StatusFormat, sources: readonly Source[]): Capture[] {
  const folderOf = ({ name }: Source): string => name.replace(/[^\\/]*$/, '');
  if (new Set(sources.map(folderOf)).size < 2) return [{ sources }];
  const isOutput = ({ name, lines }: Source): boolean =>
    name !== 'text' && signature.test(lines.slice(0, SIGNATURE_LINES).join('\n'));
  const folders = [...new Set(sources.filter(isOutput).map(folderOf))];
  if (folders.length < 2) return [{ sources }];
  const names = folders.map((name) => folderNameOf({ name }));
  return folders.map((folder, at) => ({
    sources: sources.filter((source) => folderOf(source) === folder || !folders.includes(folderOf(source))),
    folder: new Set(names).size === names.length ? (names[at] as string) : excerpt(folder.slice(0, -1)),
  }));
}

/** Appends to `findings`, and describes the additions. Returns undefined if the sources name no node of the product. */
function readProduct(format: StatusFormat, { sources, folder }: Capture, settings: SettingValues, findings: Findings) {
  const { nodes, groups, scopes } = findings;
  const before = { nodes: nodes.length, groups: groups.length, scopes: scopes.length };
  let ofSettings: readonly Damage[] = [];
  let configured: ReturnType<typeof configureProduct> | undefined;
  const account = format.read(sources, findings, (shownRelease) => {
    const product = productOf(format);
    const values = settingsFor(product, sources, settings, shownRelease);
    configured = values;
    ofSettings = unreadSettings(product, sources);
    return values;
  });
  requireNodeLimit(nodes.length);
  if (account === undefined || nodes.length === before.nodes) return undefined;
  if (folder !== undefined)
    for (let at = before.nodes; at < nodes.length; at++) nodes[at] = { ...(nodes[at] as SeenNode), cluster: folder };
  const labeled = (group: ReplicaGroup): ReplicaGroup => ({
    ...group,
    name: group.name === '' ? `of ${folder}` : `${group.name} of ${folder}`,
  });
  return {
    format,
    sources,
    label: folder ?? format.product,
    product: (configured ?? configureProduct(productOf(format), format.product, settings)).product,
    account,
    ofSettings,
    absent: configured?.absent ?? [],
    nodesEnd: nodes.length,
    groups: folder === undefined ? groups.slice(before.groups) : groups.slice(before.groups).map(labeled),
    hasScope: scopes.length > before.scopes,
  };
}

const products = new Map<StatusFormat, ProductFacet<'replication'>>();

/** Memoized, because resolving a name costs more than reading a small input. */
function productOf(format: StatusFormat): ProductFacet<'replication'> {
  const product = products.get(format) ?? resolveProduct(format.product, 'replication');
  products.set(format, product);
  return product;
}

/** Adds the first unread lines that could hold status, unless a reader has already named that place or the line above. */
function distinctDamage(reported: readonly Damage[], unread: readonly UnreadRange[]): Damage[] {
  const distinct = [...new Map(reported.map((each) => [each.what, each])).values()];
  const { location } = unread.find(({ kind }) => kind !== 'text') ?? {};
  const [, name, first] = /^(.*):(\d+)/.exec(location ?? '') ?? [];
  const isNamed = (line: number): boolean => distinct.some(({ what }) => `${what} `.includes(` ${name}:${line} `));
  if (location !== undefined && !isNamed(Number(first)) && !isNamed(Number(first) - 1))
    distinct.push({
      what: `The input at ${location} was not understood, and could change the verdict`,
      remedy: 'capture it again without wrapping or clipping lines, or remove it if it is not status output',
    });
  return distinct.slice(0, GAPS_MAX);
}

/** Members that the output omits can vote and hold data, so a count of the others does not prove an outage. */
function withObservedConditions(group: ReplicaGroup): ReplicaGroup {
  return { ...group, conditions: group.conditions.filter(({ isObserved }) => isObserved === true) };
}

const ELLIPSIS = /^\s*[[(<]?(?:\.{3,20}|…|(?:\.{3} ?)?snip(?: ?\.{3})?)[\])>]?\s*$/;
/** A filter on kubectl get can only leave a location unknown. */
const FILTERED_COMMAND = /^(?!.*\bkubectl\b.*\bget\b).*\|\s*(?:[ef]?grep|head|tail)\s+[^\s|]/;

/** Most formats have no end marker, so a removed row shows only in the text around it. */
function elisions(sources: readonly Source[]): Damage[] {
  const [line] = [ELLIPSIS, FILTERED_COMMAND].flatMap((pattern) => matchingLines(sources, pattern));
  if (line === undefined) return [];
  return [{ what: `The output is shortened or filtered at ${locationOf(line)}`, remedy: 'pass all of it' }];
}

function requireNodeLimit(count: number): void {
  if (count <= SYSTEM_NODES_MAX) return;
  fail('input/too_large', {
    message: 'the input names too many nodes',
    received: String(count),
    expected: `at most ${SYSTEM_NODES_MAX} nodes`,
    nextStep: 'Audit one cluster at a time.',
  });
}
