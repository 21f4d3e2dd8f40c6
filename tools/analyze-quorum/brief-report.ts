/**
 * The brief form of a quorum report: only the requested values, without repetition.
 *
 * If reads and writes are identical, only writes are listed. Quorums are listed only if the request customizes them,
 * because among identical nodes any set of the right size is a quorum. The strategy is included only if the request
 * describes a workload.
 */
import { briefPlan } from '../../src/deployment/plan/judge-plan.ts';
import { defined } from '../../src/kernel/defined.ts';
import { roundSignificantDeep } from '../../src/kernel/rounding.ts';
import { asksForLoad, asksForStrategy, hasCapacities } from './describe-strategy.ts';
import { type AnyQuorumReport, hasQuorums, type QuorumReport, type QuorumRequest } from './schema.ts';

type Prose = 'summary' | 'assumptions' | 'next_steps';
type Fields = Omit<QuorumReport, Prose>;
type Quorums = QuorumReport['read_quorums'];
type Strategy = NonNullable<QuorumReport['strategy']>;
type Brief<Value> = Value extends readonly unknown[] | string | number | boolean
  ? Value
  : { readonly [Key in keyof Value]?: Brief<Value[Key]> | undefined };

/** Maximum number of node names in a quorum list; enough to show the pattern. */
const NAMES_MAX = 16;
const EXPRESSION_CHARACTERS_MAX = 200;

export function briefQuorumReport(report: Omit<AnyQuorumReport, Prose>, request: QuorumRequest): Brief<Fields> {
  const plan = report.plan && briefPlan(report.plan);
  if (!hasQuorums(report)) return { failure_tolerance: report.failure_tolerance, plan };
  const { feasible, resilience, certificate, search, durability, membership, strategy, availability } = report;
  return {
    checks: failedChecks(report),
    feasible: feasible === true ? undefined : feasible,
    node_count: report.node_count,
    failure_tolerance: report.failure_tolerance,
    quorum_size: report.quorum_size,
    now: report.now,
    restart: isRestartInformative(report, request) ? report.restart : undefined,
    ...briefQuorums(report, request),
    intersection: briefIntersection(report.intersection),
    resilience: defined({ ...resilience, fatal: resilience.fatal.length > NAMES_MAX ? undefined : resilience.fatal }),
    membership: membership && { one_step_is_safe: membership.one_step_is_safe, rule: membership.rule },
    plan,
    strategy: strategy && briefStrategy(strategy, request),
    certificate: certificate?.verified === false ? { verified: false, bound: certificate.bound } : undefined,
    search: search && defined({ exhaustive: search.exhaustive, stopped_by: search.stopped_by }),
    availability: availability && briefAvailability(availability),
    durability: durability && roundSignificantDeep(durability),
  };
}

/** A bare `holds` would seem to cover the failed checks too. */
function failedChecks({ verdict, checks }: Fields): QuorumReport['checks'] | undefined {
  const failed = Object.entries(checks).filter(([, holds]) => !holds);
  return verdict !== 'violated' && failed.length > 0 ? Object.fromEntries(failed) : undefined;
}

/** For identical nodes, the failure tolerance already gives the batch size. */
function isRestartInformative(
  { restart, node_count: count }: Fields,
  { nodes, sites, behind }: QuorumRequest,
): boolean {
  const hasLargeBatch = restart?.batches.some(({ length }) => length > 1) === true;
  return hasLargeBatch && count <= NAMES_MAX && (nodes ?? sites ?? behind) !== undefined;
}

function briefQuorums(
  { read_quorums: reads, write_quorums: writes }: Fields,
  request: QuorumRequest,
): Brief<Pick<QuorumReport, 'read_quorums' | 'write_quorums'>> {
  const brief = (side: Quorums): Brief<Quorums> => briefSide(side, request);
  return {
    read_quorums:
      reads.expression === writes.expression ? defined({ count: reads.count, smallest: reads.smallest }) : brief(reads),
    write_quorums: brief(writes),
  };
}

export function isCustomized(request: QuorumRequest): boolean {
  return asksForLoad(request) || request.nodes?.some(({ votes = 1 }) => votes !== 1) === true;
}

/**
 * Lists the quorums if there are few, otherwise gives the expression. A search result always includes the expression.
 */
function briefSide({ expression, count, smallest, minimal }: Quorums, request: QuorumRequest): Brief<Quorums> {
  if (request.list_limit !== undefined) return defined({ count, smallest, minimal });
  if (!isCustomized(request)) return defined({ count, smallest });
  const listed = truncateByNames(minimal, (quorum) => quorum);
  const isListed = listed.length === count;
  const isShort = expression.length <= EXPRESSION_CHARACTERS_MAX;
  // Only one side was given; the other is its dual.
  const isDerived = (request.reads === undefined) !== (request.writes === undefined);
  return defined({
    expression: isShort && (request.search || isDerived || !isListed) ? expression : undefined,
    count,
    smallest,
    minimal: isListed || (!isShort && listed.length > 0) ? listed : undefined,
  });
}

/** Always includes read-write intersection, and the other pairs only if their outcome differs. */
function briefIntersection({
  read_write: main,
  write_write: writes,
  byzantine,
}: QuorumReport['intersection']): Brief<QuorumReport['intersection']> {
  const differs = ({ holds, required }: typeof main): boolean => holds !== main.holds || required !== main.required;
  return defined({
    read_write: main,
    write_write: differs(writes) ? writes : undefined,
    byzantine: differs(byzantine) ? byzantine : undefined,
  });
}

function briefStrategy(strategy: Strategy, request: QuorumRequest): Brief<Strategy> {
  const { value, exact, load, capacity, reads, writes, node_load: loads } = strategy;
  if (!asksForLoad(request)) return { load };
  if (!asksForStrategy(request)) return defined({ load, exact });
  const maxLoad = Math.max(...loads.map((node) => node.load));
  const busiest = loads.filter((node) => node.load === maxLoad);
  return defined({
    objective: strategy.objective,
    value,
    exact,
    load,
    ...roundSignificantDeep({ network_load: strategy.network_load, latency_ms: strategy.latency_ms }),
    capacity: hasCapacities(request) ? roundSignificantDeep(capacity) : undefined,
    reads: JSON.stringify(reads) === JSON.stringify(writes) ? undefined : mostUsed(reads),
    writes: mostUsed(writes),
    node_load: busiest.length === loads.length ? undefined : roundSignificantDeep(busiest),
  });
}

function mostUsed(quorums: Strategy['reads']): Strategy['reads'] | undefined {
  const listed = truncateByNames(quorums, ({ quorum }) => quorum);
  return listed.length === 0 ? undefined : roundSignificantDeep(listed);
}

function briefAvailability({
  unavailability,
  downtime_seconds_per_year: downtime,
  exact,
  ...sides
}: NonNullable<QuorumReport['availability']>): Brief<NonNullable<QuorumReport['availability']>> {
  const areIdentical = sides.read === sides.write;
  return defined({
    ...sides,
    exact: exact ? undefined : exact,
    unavailability: areIdentical ? { write: unavailability.write } : unavailability,
    downtime_seconds_per_year: roundSignificantDeep(areIdentical ? { write: downtime.write } : downtime),
  });
}

/** The longest prefix of `items` with at most NAMES_MAX node names. */
function truncateByNames<Item>(items: readonly Item[], nodesOf: (item: Item) => readonly string[]): Item[] {
  let names = 0;
  const end = items.findIndex((item) => {
    names += nodesOf(item).length;
    return names > NAMES_MAX;
  });
  return items.slice(0, end < 0 ? items.length : end);
}
