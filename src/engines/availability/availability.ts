/**
 * Availability of a quorum system: the probability that a read quorum, a write quorum, or both are up. Nodes and
 * failure domains fail independently, and a failed domain takes down everything in it.
 *
 * M. Naor, A. Wool, "The Load, Capacity, and Availability of Quorum Systems", SIAM J. Comput. 27(2), 1998,
 * 10.1137/S0097539795281232, section 4 (their F_p is `unavailability`). This is a steady-state probability; outage
 * duration and leader election are not modeled.
 */
import type { Budget } from '../../kernel/budget.ts';
import { allOf, type Expression, type Threshold, votesOf } from '../quorum/expressions/expression.ts';
import type { QuorumSystem } from '../quorum/quorum-system.ts';
import { componentsOf } from './components.ts';
import { availabilityOver, type ExpressionAvailability } from './expression-availability.ts';

export interface AvailabilityProblem {
  readonly system: Pick<QuorumSystem, 'nodes' | 'zones' | 'reads' | 'writes'>;
  /** Default for nodes without an availability; 1 if unset. */
  readonly defaultAvailability?: number;
  readonly budget: Budget;
}

export interface PerOperation {
  readonly read: number;
  readonly write: number;
  readonly both: number;
}

/** If not exact, `read`, `write` and `both` are lower bounds and `unavailability` holds upper bounds. */
export interface AvailabilityReport extends PerOperation {
  readonly unavailability: PerOperation;
  readonly exact: boolean;
  /** Present when not exact. */
  readonly upper?: PerOperation;
  /** Per 365-day year; an upper bound if not exact. */
  readonly downtimeSecondsPerYear: PerOperation;
  readonly method: string;
}

export function availability({ system, defaultAvailability = 1, budget }: AvailabilityProblem): AvailabilityReport {
  const { nodes, zones, reads, writes } = system;
  const components = componentsOf({
    availabilityOf: nodes.map((node) => node.availability ?? defaultAvailability),
    zoneOf: nodes.map(({ zone }) => zone),
    zones,
  });
  const read = availabilityOver(reads, components, budget);
  const write = isSame(reads, writes) ? read : availabilityOver(writes, components, budget);
  const stricter = stricterOf(reads, writes);
  const both =
    stricter === undefined
      ? tighten(availabilityOver(allOf([reads, writes]), components, budget), read, write)
      : stricter === reads
        ? read
        : write;
  return reportOf({ read, write, both });
}

/** When reads and writes are thresholds over the same children, the larger threshold implies the other. */
function stricterOf(reads: Expression, writes: Expression): Expression | undefined {
  if (reads.kind === 'node' || writes.kind === 'node') return isSame(reads, writes) ? reads : undefined;
  if (!haveSameChildren(reads, writes)) return undefined;
  return reads.needed >= writes.needed ? reads : writes;
}

function isSame(a: Expression, b: Expression): boolean {
  if (a.kind === 'node') return b.kind === 'node' && a.node === b.node;
  return b.kind === 'threshold' && a.needed === b.needed && haveSameChildren(a, b);
}

function haveSameChildren(a: Threshold, b: Threshold): boolean {
  if (a.children.length !== b.children.length) return false;
  return a.children.every((child, index) => {
    const counterpart = b.children[index];
    return counterpart !== undefined && isSame(child, counterpart) && votesOf(a, index) === votesOf(b, index);
  });
}

/** Joint availability is at most that of either side, and at least their product. */
function tighten(
  both: ExpressionAvailability,
  read: ExpressionAvailability,
  write: ExpressionAvailability,
): ExpressionAvailability {
  if (both.exact) return both;
  const value = Math.max(both.value, read.value * write.value);
  const upper = Math.min(both.upper ?? 1, read.upper ?? read.value, write.upper ?? write.value);
  // Nearly equal bounds may cross due to rounding error.
  return { ...both, value: Math.min(value, upper), upper };
}

function reportOf(sides: Record<keyof PerOperation, ExpressionAvailability>): AvailabilityReport {
  const pick = (choose: (side: ExpressionAvailability) => number): PerOperation => ({
    read: choose(sides.read),
    write: choose(sides.write),
    both: choose(sides.both),
  });
  const exact = sides.read.exact && sides.write.exact && sides.both.exact;
  return {
    ...pick(({ value }) => value),
    unavailability: pick(({ unavailability }) => unavailability),
    exact,
    ...(exact ? {} : { upper: pick(({ upper, value }) => upper ?? value) }),
    downtimeSecondsPerYear: pick(({ downtimeSecondsPerYear }) => downtimeSecondsPerYear),
    method: methodOf(sides),
  };
}

function methodOf({ read, write, both }: Record<keyof PerOperation, ExpressionAvailability>): string {
  if (read.method === write.method && write.method === both.method) return read.method;
  return `reads: ${read.method}; writes: ${write.method}; both: ${both.method}`;
}
