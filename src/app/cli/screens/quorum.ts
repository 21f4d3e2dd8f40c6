/** The overview of `analyze_quorum`, which states each property as a question with its answer. */
import type { AnyQuorumReport, QuorumReport } from '../../../../tools/analyze-quorum/schema.ts';
import { plural } from '../../../kernel/format.ts';
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';
import type { Input } from '../advice/shell-command.ts';
import { planOverview } from './plan.ts';

/** Fields of the brief result that the list of properties replaces. */
const REPLACED = ['checks', 'node_count', 'failure_tolerance', 'intersection', 'resilience'];

/** Fields that mean nothing to the operator of a product whose reads and writes go through one leader. */
const QUORUM_FIELDS = ['quorum_size', 'read_quorums', 'write_quorums', 'strategy'];

export function quorumOverview(brief: ToolResult, given: AnyQuorumReport): ToolResult {
  const { summary, verdict, basis, exercised: _, plan: __, ...details } = brief;
  // The quorums of a membership change are joint ones, which a product with single changes does not use.
  if (given.plan !== undefined && (given.premises !== undefined || given.write_quorums === undefined))
    return { summary, verdict, basis, ...planOverview(given.plan), assumptions: details.assumptions };
  if (given.write_quorums === undefined) return { summary, verdict, basis };
  const report = given as QuorumReport;
  const needsIntersection = report.intersection.read_write.required > 0;
  const omitted = needsIntersection ? REPLACED : [...REPLACED, ...QUORUM_FIELDS];
  const rest = Object.entries(details).filter(([name]) => !omitted.includes(name));
  const properties = {
    ...(needsIntersection && intersections(brief.intersection as Partial<Intersection>)),
    ...survival(report),
  };
  // A bare `holds` would seem to cover the loss of nodes and sites too.
  const isPartial = verdict === 'holds' && brief.checks !== undefined;
  const scoped = isPartial ? 'holds, only for what the summary names' : verdict;
  return { summary, verdict: scoped, basis, properties, ...Object.fromEntries(rest) };
}

/** Input fields that ask for the quorums themselves, or for the strategy that chooses among them. */
const DESIGN_ARGUMENTS = ['reads', 'writes', 'construction', 'search', 'optimize', 'read_fraction', 'workload'];

/** The overview of `quorate quorum`. It omits the counts of quorums and their load, unless the input concerns them. */
export function clusterOverview(brief: ToolResult, report: QuorumReport, input: Input): ToolResult {
  const overview = quorumOverview(brief, report);
  const { summary, verdict, basis, properties, read_quorums, write_quorums, strategy, restart: _, ...rest } = overview;
  const isDesign = DESIGN_ARGUMENTS.some((name) => name in input);
  return { summary, verdict, basis, properties, ...(isDesign && { read_quorums, write_quorums, strategy }), ...rest };
}

type Intersection = QuorumReport['intersection'];

function intersections({ read_write: main, write_write: writes, byzantine }: Partial<Intersection>): ToolResult {
  return {
    'read and write quorums intersect': describeIntersection(main),
    'write quorums intersect': describeIntersection(writes),
    'quorums share enough correct nodes': describeIntersection(byzantine),
  };
}

function describeIntersection(intersection: Intersection['read_write'] | undefined): string | undefined {
  if (intersection === undefined) return undefined;
  const { holds, smallest, required, counterexample } = intersection;
  if (holds === undefined) return 'undecided';
  if (holds) return `yes, in at least ${plural(smallest ?? required, 'node')}`;
  if (counterexample === undefined) return 'no';
  const { left, right, common } = counterexample;
  return `no; {${left.join(', ')}} and {${right.join(', ')}} share ${plural(common.length, 'node')} instead of ${required}`;
}

function survival({ resilience, now }: QuorumReport): ToolResult {
  const { read, write, overall, fatal, zones, fatal_zones: fatalZones } = resilience;
  const baseline = now === undefined ? '' : ', with all nodes up';
  const sides = read === write ? '' : ` (reads ${read}, writes ${write})`;
  const stoppedBy = (names: readonly string[] = []): string =>
    names.length === 0 || names.length > NAMES_MAX ? '' : `; losing ${names.join(', ')} leaves no quorum`;
  return {
    [`survives node failures${baseline}`]:
      overall === undefined
        ? 'undecided'
        : `${overall === 0 ? 'no' : `yes, any ${overall}`}${sides}${stoppedBy(fatal)}`,
    [`survives the loss of a site${baseline}`]:
      zones === undefined ? undefined : `${zones === 0 ? 'no' : `yes, any ${zones}`}${stoppedBy(fatalZones)}`,
  };
}

const NAMES_MAX = 8;
