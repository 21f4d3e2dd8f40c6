/**
 * Resolves the names in `down` and `behind` that the request does not define, such as `broker2` with a node count, or
 * `primary`. Each name must denote one node, different from the others, and all its readings must give the same answer.
 */

import { findRole } from '../../src/catalog/products/roles.ts';
import { DEFAULT_NODE_COUNT, numberedNodes } from '../../src/deployment/members.ts';
import { decidingDefaults, outcomeOf } from '../../src/deployment/survival/alternatives.ts';
import { modelOf } from '../../src/deployment/survival/build-model.ts';
import { currentState } from '../../src/deployment/survival/current-state.ts';
import { survivesKind } from '../../src/deployment/survival/further-losses.ts';
import type { QuorumModel } from '../../src/deployment/survival/quorum-model.ts';
import { domainNames } from '../../src/deployment/survival/requirements.ts';
import { present } from '../../src/kernel/answer.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { formatList } from '../../src/kernel/format.ts';
import type { Adjustment } from '../../src/kernel/input-rules.ts';
import { SYSTEM_NODES_MAX } from '../../src/kernel/limits.ts';
import { failOnReadings, failOnSeveralNodes, renamed } from './ambiguous-names.ts';
import { type NodeName, readNodeName, shardsOf, splitName } from './name-readings.ts';
import { type Assignment, assignments, nodeClasses, numberings } from './node-assignments.ts';
import type { QuorumRequest } from './schema.ts';

type Adjusted = Adjustment<QuorumRequest> | undefined;

const LISTED_MAX = 6;
/** Each reading costs one evaluation of all the rules. */
const READINGS_MAX = 256;
const ASSIGNMENTS_MAX = 20_000;
const STEPS_PER_READING = 100_000;

export const NAME_RULES = [listSeparateService, resolveInformalNames];

export function resolveInformalNames(request: QuorumRequest): Adjusted {
  return resolveNames(request, {});
}

/** A process such as a Sentinel that is down on its own is not one of the counted servers, so each becomes a node. */
function listSeparateService(request: QuorumRequest): Adjusted {
  const { product, down = [], node_count: count = DEFAULT_NODE_COUNT } = request;
  const service = product?.separateService;
  const named = [...new Set(down.filter((name) => splitName(name)?.label === service?.role))];
  if (product === undefined || service === undefined || named.length === 0 || !isCounted(request)) return undefined;
  const { role, servers } = service;
  const total = service.count(product.values, count);
  if (count + total > SYSTEM_NODES_MAX) return undefined;
  const pool = Array.from({ length: total }, (_, at) => `${role}${at + 1}`);
  const processes = named.map((name) => ({ name, pool, ...splitName(name) }));
  const [numbering = []] = numberings(processes);
  const [first] = assignments(processes, numbering, [], new Map());
  if (first === undefined || hasDuplicates(first)) return undefined;
  const nodes = [
    ...numberedNodes(count).map((node, at) => ({ ...node, role: servers[at === 0 ? 0 : 1] })),
    ...pool.map((id) => ({ id: named[first.indexOf(id)] ?? unusedId(id, named), role })),
  ];
  const layout = { nodes, node_count: undefined };
  const resolved = resolveNames(request, layout);
  const conditions = [`Assumed: ${service.describe(count, total)}.`, ...present(resolved?.conditions)];
  return { change: { ...resolved?.change, ...layout }, conditions };
}

/** A caller who counts from 0 uses `sentinel1` for the second Sentinel. */
function unusedId(id: string, taken: readonly string[]): string {
  return taken.includes(id) ? `other-${id}` : id;
}

function isCounted({ nodes, sites, reads, writes, construction, membership_change: change }: QuorumRequest): boolean {
  return (nodes ?? sites ?? reads ?? writes ?? construction ?? change) === undefined;
}

/** `layout` lists the counted nodes together with others. The handler rejects any name that is left unresolved. */
function resolveNames(request: QuorumRequest, layout: Partial<QuorumRequest>): Adjusted {
  const given = [...(request.down ?? []), ...(request.behind ?? [])];
  const built = given.length === 0 ? undefined : attempt(() => modelOf(request));
  if (built?.ok !== true) return undefined;
  const model = built.value;
  const { nodes, zones } = model.system;
  const regions = present(domainNames('region', model.system, request));
  // A caller who writes n0 counts from 0, so its n1 is not the generated n1.
  const countsFromZero = isCounted(request) && layout.nodes === undefined && given.includes('n0');
  const known = new Set(
    [...(countsFromZero ? [] : nodes), ...zones, ...(layout.nodes ?? [])].map(({ id }) => id).concat(regions),
  );
  const informal = [...new Set(given)].filter((name) => !known.has(name));
  const isGenerated = request.nodes === undefined && isCounted({ ...request, sites: undefined });
  const read = isGenerated
    ? informal.map((name) => generatedNode(name, given, request, model))
    : informal.flatMap((name) => listedNode(name, request) ?? []);
  if (read.length === 0 || read.length < informal.length) return undefined;
  const roles = rolesFor(read, request, model);
  const complete = { ...request, ...roles, ...layout };
  const reading = onlyReading(read, given, complete);
  const pairs = [...reading].slice(0, LISTED_MAX).map(([name, [id]]) => `${name} is ${id}`);
  return {
    change: { ...renamed(request, reading), ...roles },
    conditions: [`Assumed: ${formatList(reading.size > LISTED_MAX ? [...pairs, 'so on'] : pairs)}.`],
  };
}

function generatedNode(name: string, given: readonly string[], request: QuorumRequest, model: QuorumModel): NodeName {
  const isBareNumber = (each: string): boolean => /^\d+$/.test(each);
  // A number on its own may be a count of several nodes.
  const mayBeCount =
    isBareNumber(name) &&
    Number(name) > 1 &&
    Number(name) <= model.system.nodes.length &&
    [request.down, request.behind].some(
      (list) => list?.includes(name) && new Set(list.filter(isBareNumber)).size === 1,
    );
  const node = mayBeCount ? undefined : readNodeName(name, given, request, model);
  // A repeated role may stand for as many nodes.
  const isRepeated =
    node?.number === undefined &&
    node?.pool.length !== 1 &&
    isRole(name, request) &&
    given.indexOf(name) !== given.lastIndexOf(name);
  return node === undefined || isRepeated ? failOnSeveralNodes(name, request, model) : node;
}

function isRole(name: string, { product }: QuorumRequest): boolean {
  return findRole(name, product ?? {}) !== undefined;
}

/** Matches an id or a role, in any case. A role that several nodes have may mean any number of them. */
function listedNode(name: string, request: QuorumRequest): NodeName | undefined {
  const pool = (request.nodes ?? [])
    .filter(({ id, role }) => [id, role].some((each) => each?.toLowerCase() === name.toLowerCase()))
    .map(({ id }) => id);
  if (pool.length <= 1) return pool.length === 0 ? undefined : { name, pool };
  const readings = [...pool.map((id) => [id]).slice(0, 2), pool].map((ids) => new Map([[name, ids]]));
  return failOnReadings('several nodes have this role', name, readings, request);
}

/** A name that gives a role makes the first counted node the leader. Shards have their roles already. */
function rolesFor(read: readonly NodeName[], request: QuorumRequest, model: QuorumModel): Partial<QuorumRequest> {
  const hasRoles = read.some(({ isLeader }) => isLeader !== undefined);
  if (!hasRoles || request.product === undefined || shardsOf(model).length > 0) return {};
  return { nodes: model.system.nodes.map(({ id }, index) => ({ id, role: index === 0 ? 'leader' : 'follower' })) };
}

/** Maps each name to its node, or fails if the choice among the readings matters. */
function onlyReading(
  read: readonly NodeName[],
  given: readonly string[],
  request: QuorumRequest,
): ReadonlyMap<string, readonly string[]> {
  const names = read.map(({ name }) => name);
  const exact = [...new Set(given)].filter((name) => !names.includes(name));
  const asMap = (ids: readonly string[]) => new Map(names.map((name, index) => [name, ids.slice(index, index + 1)]));
  const model = modelOf(request);
  const all = numberings(read);
  const last = names.at(-1) ?? '';
  const classOf = nodeClasses(model);
  const isDistinct = (ids: readonly (string | undefined)[]): boolean => !hasDuplicates([...exact, ...present(ids)]);
  const [preferred = []] = all;
  const [first] = assignments(read, preferred, exact, classOf);
  if (first === undefined) return failOnSeveralNodes(last, request, model);
  const same = withAliasesMerged(names, first);
  if (!isDistinct(same)) {
    const name = names.find((_, index) => [...exact, ...same.slice(0, index)].includes(same[index] ?? '')) ?? last;
    const spare = model.system.nodes.find(({ id }) => ![...exact, ...same].includes(id))?.id;
    const apart = same.map((id, index) => (names[index] === name ? (spare ?? id) : id));
    return failOnReadings('two names may denote the same node', name, [apart, same].map(asMap), request);
  }
  const outageOf = (ids: Assignment): QuorumRequest => ({ ...request, ...renamed(request, asMap(ids)) });
  // Assignments that differ only in the order of the names describe one outage.
  const keyOf = ({ down, behind }: QuorumRequest): string => JSON.stringify([down?.toSorted(), behind?.toSorted()]);
  const seen = new Set([keyOf(outageOf(first))]);
  const answer = answerOf(outageOf(first), model);
  let steps = 0;
  for (const numbering of all.filter(isDistinct)) {
    for (const other of assignments(read, numbering, exact, classOf)) {
      const isNew = seen.size < seen.add(keyOf(outageOf(other))).size;
      const isTooMany = seen.size > READINGS_MAX || ++steps > ASSIGNMENTS_MAX;
      if (!isTooMany && (!isNew || answerOf(outageOf(other), model) === answer)) continue;
      const name = names.find((_, index) => first[index] !== other[index]) ?? last;
      const message = `the answer ${isTooMany ? 'may depend' : 'depends'} on which node this name denotes`;
      return failOnReadings(message, name, [first, other].map(asMap), request);
    }
  }
  return asMap(first);
}

/** Gives a name the node of an earlier one that differs only in its case, or by a domain or a port. */
function withAliasesMerged(names: readonly string[], ids: Assignment): Assignment {
  const extendsName = (long: string, short: string): boolean =>
    /^(?:$|[.:])/.test(long.slice(short.length)) && long.startsWith(short);
  const lower = names.map((name) => name.toLowerCase());
  return lower.map(
    (name) => ids[lower.findIndex((other) => extendsName(name, other) || extendsName(other, name))] ?? '',
  );
}

/** Returns everything that the outage decides, without the names of the nodes. */
function answerOf(request: QuorumRequest, model: QuorumModel): string {
  const now = { ...currentState(model, request, stepBudget(STEPS_PER_READING)), down: undefined, behind: undefined };
  const outcome = model.product && outcomeOf(model.system, model.product, request);
  return JSON.stringify([now, outcome, survivesKind('zone', request, model), decidingDefaults(model, request)]);
}

function hasDuplicates(ids: readonly string[]): boolean {
  return new Set(ids).size < ids.length;
}
