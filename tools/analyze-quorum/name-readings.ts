/**
 * Lists the nodes that an informal name in `down` or `behind` can mean. Any name is one node, unless it has the form of a
 * list, a range, a count or a group. A role or a small number narrows the nodes that it can be.
 */
import { findProduct } from '../../src/catalog/products/catalog.ts';
import { findRole } from '../../src/catalog/products/roles.ts';
import type { QuorumModel } from '../../src/deployment/survival/quorum-model.ts';
import { isMisspelling } from '../../src/kernel/closest-name.ts';
import type { QuorumRequest } from './schema.ts';

/** A name that denotes one node of a pool. */
export interface NodeName {
  readonly name: string;
  /** The ids in the order in which a number counts them. */
  readonly pool: readonly string[];
  /** Absent if the name may be any node of the pool. */
  readonly number?: number;
  /** True or false if the name says whether the node leads. */
  readonly isLeader?: boolean;
}

const WORD = String.raw`(?:k\ds|[a-z]+)`;
const LABEL_AND_NUMBER = new RegExp(String.raw`^(${WORD}(?:[ _.-]${WORD})*|)(?:(?<=[a-z])[ _.-]?|^)(\d*)$`, 'i');
/** A host name, an address, a URL or an id. */
const HOST = /^(?:[\w.:@/[\]-]*[a-z:][\w.:@/[\]-]*|(?:\d{1,3}\.){3}\d{1,3}|\d+)$/i;
/** A label with a number, and then further numbers with the same label or none. */
const NUMBERS_OF_LABEL = /^([a-z][a-z_-]*?)[_-]?(\d+)(?:(?:[_./-]*\1[_-]?|-|\.\.+|\/)(\d+))+$/i;
/** Only words, of which the last has a plural ending. The endings of `atlas`, `zeus` and `helios` are singular. */
const PLURAL_NAME = /^(?:[a-z]+[ _-])*[a-z]{2,}[^aiosu\W\d_]s$/i;
const QUANTIFIER = /^(?:all|any|both|every|everything|half|majority|minority|most|quorum|none|others?|rest|some)$/;
const CONJUNCTION = /^(?:and|or|to|of)$/;
/** A name with only such words is a count, or a group of nodes. With another word, they describe a host. */
const COUNT_OR_GROUP =
  /^(?:first|last|top|one|two|three|four|five|x|dc|az|zone|site|region|rack|datacenter|cluster|us|eu|ap|sa|ca|europe|asia|central|(?:north|south)?(?:east|west)?|shard|partition|group)$/;
const MACHINE = /^(?:host|machine|instance|vm|pod|db|broker)$/;

/** Returns undefined unless the name denotes a single node. `names` are all the names in `down` and `behind`. */
export function readNodeName(
  name: string,
  names: readonly string[],
  request: QuorumRequest,
  model: QuorumModel,
): NodeName | undefined {
  const { nodes, zones } = model.system;
  const ids = nodes.map(({ id }) => id);
  if (!names.includes('n0') && ids.includes(name.toLowerCase())) return { name, pool: [name.toLowerCase()] };
  const standby = standbyNames(request).indexOf(name);
  if (standby >= 0) return { name, pool: ids.slice(standby + 1, standby + 2) };
  if (request.sites !== undefined) {
    const sites = zones.map(({ id }) => id);
    const site = sites.findIndex((id) => name.startsWith(id) && /[ ._/:-]/.test(name.charAt(id.length)));
    const rest = site < 0 ? name : name.slice((sites[site]?.length ?? 0) + 1);
    // A name without a number may be a site that the request spells differently.
    const mayBeSite = site < 0 ? !/\d/.test(name) || isMisspelling(name, sites) : name.includes(' ');
    if (mayBeSite || !isOneNode(rest, request, ids.length)) return undefined;
    const pool = nodes.filter(({ zone }) => site < 0 || zone === site).map(({ id }) => id);
    return { name, pool, ...(site >= 0 && splitName(rest)) };
  }
  if (!isOneNode(name, request, ids.length)) return undefined;
  const { label = '', number } = splitName(name) ?? {};
  const position = number ?? (label.length === 1 ? Number.parseInt(label, 36) - 9 : undefined);
  const pool = number === undefined && position !== undefined ? ids.slice(position - 1, position) : [];
  return (
    readRole(name, names, request, model) ?? {
      name,
      pool: pool.length > 0 ? pool : ids,
      ...(number !== undefined && { number }),
    }
  );
}

/** Returns undefined for a name of any other form, such as `mongo2:27017` or `2 nodes`. */
export function splitName(name: string): { readonly label: string; readonly number?: number } | undefined {
  const [, label, digits = ''] = LABEL_AND_NUMBER.exec(name) ?? [];
  return label === undefined
    ? undefined
    : { label: label.toLowerCase(), ...(digits !== '' && { number: Number(digits) }) };
}

/** The node indices of each shard, master first. */
export function shardsOf({ product }: QuorumModel): (readonly number[])[] {
  const masters = product?.rules.restartsLast ?? [];
  const shards = product?.rules.groups.filter(({ kind }) => kind === 'shard') ?? [];
  return masters.length === 0 ? [] : shards.map(({ conditions }) => conditions[0]?.nodes ?? []);
}

function standbyNames({ product }: QuorumRequest): string[] {
  return String(product?.values.standby_names ?? '').match(/[^\s,*]+/g) ?? [];
}

/** False for several nodes, and for a node that the request does not count, such as `controller`, `learner` or `zk`. */
function isOneNode(name: string, { product }: QuorumRequest, count: number): boolean {
  const isNoun = (word: string): boolean => MACHINE.test(word) || findRole(word, product ?? {}) !== undefined;
  const words = name.toLowerCase().match(/[a-z]+/g) ?? [];
  const { label = '', number } = splitName(name) ?? {};
  // An id of the generated form is a mistake about the count.
  if (isListOrRange(name, count) || (label === 'n' && (number ?? 0) > count)) return false;
  const isPlural = (word: string): boolean =>
    (word.endsWith('s') && isNoun(word.slice(0, -1))) ||
    (PLURAL_NAME.test(name) && findProduct(word, 'replication') === undefined);
  const isGroup =
    words.some((word) => COUNT_OR_GROUP.test(word)) &&
    words.every((word, at) => COUNT_OR_GROUP.test(word) || (at > 0 && word.length === 1));
  const isCounted = /^(?:\d{1,2}|two|three|four|five)[ _-]?[a-z]+$/i.test(name);
  if (isGroup || isCounted || QUANTIFIER.test(words[0] ?? '') || isPlural(words.at(-1) ?? '')) return false;
  if (words.slice(1).some((word) => CONJUNCTION.test(word))) return false;
  if (leadsAs(label) !== undefined) return true;
  const role = findRole(label, product ?? {});
  if (role !== undefined) return role.holdsData !== false && role.votes !== 0;
  // A host name has no spaces, so any other phrase may be a quantity, such as `at least 2`.
  if (!HOST.test(name))
    return (
      label !== '' && label.split(' ').every((word) => isNoun(word) || findProduct(word, 'replication') !== undefined)
    );
  return product === undefined || product.isCoordinator === true || !findProduct(label, 'replication')?.isCoordinator;
}

/** `kafka-1-0` is a pod, because a range ascends, and `db1-27017` a port, because a range spans at most all nodes. */
function isListOrRange(name: string, count: number): boolean {
  const [, label = '', first, last] = NUMBERS_OF_LABEL.exec(name) ?? [];
  if (first === undefined) return false;
  const span = Number(last) - Number(first);
  return name.toLowerCase().lastIndexOf(label.toLowerCase()) > 0 ? span !== 0 : span > 0 && span < count;
}

/** True for `primary`, false for `replica`, and undefined for a label without such a role. */
function leadsAs(label: string): boolean | undefined {
  const traits = findRole(label, {});
  return traits?.holdsData === false || traits?.votes === 0 ? undefined : traits?.isLeader;
}

function readRole(
  name: string,
  names: readonly string[],
  request: QuorumRequest,
  model: QuorumModel,
): NodeName | undefined {
  const { label = '', number } = splitName(name) ?? {};
  const ids = model.system.nodes.map(({ id }) => id);
  const shards = shardsOf(model);
  const hasFixedRoles = shards.length > 0 || request.product?.hasFixedLeader === true;
  const isLeader = leadsAs(label) ?? (hasFixedRoles && /^[mprs]$/.test(label) ? /[mp]/.test(label) : undefined);
  if (isLeader === undefined) return undefined;
  // Without a follower, names such as master1 and master2 denote peers, as in a Kubernetes control plane.
  const hasFollower = names.some((each) => leadsAs(splitName(each)?.label ?? '') === false);
  if (number !== undefined && !hasFixedRoles && !hasFollower) return undefined;
  const groups = shards.length > 0 ? shards : [[...ids.keys()]];
  const members = groups.map((group) => (isLeader ? group.slice(0, 1) : group.slice(1)));
  const pool = members.flat().map((index) => ids[index] ?? '');
  // The number of the only leader selects nothing, and that of a replica does not give its shard among several.
  const isOnlyLeader = isLeader && pool.length === 1 && (number ?? 0) <= 1;
  const isShardUnknown = shards.length > 0 && members.some(({ length }) => length > 1) && (number ?? 0) <= pool.length;
  return { name, pool, isLeader, ...(number !== undefined && !isOnlyLeader && !isShardUnknown && { number }) };
}
