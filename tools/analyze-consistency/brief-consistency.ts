/**
 * The brief form of an answer about consistency: which models hold, what breaks those that matter, and times only to
 * callers who say something about delays or require nothing.
 */
import { defined } from '../../src/kernel/defined.ts';
import { roundFigures } from '../../src/kernel/figures.ts';
import type { ConsistencyReport, ConsistencyRequest } from './schema.ts';
import { ASSUMED, OFFERS } from './wording.ts';

type Violation = ConsistencyReport['violates'][number];
type Staleness = NonNullable<ConsistencyReport['staleness']>;
type Latency = NonNullable<ConsistencyReport['latency_ms']>;

/** Of a database that is one version behind, not ten. */
const VERSIONS_SHOWN = 3;

export function briefConsistency(
  report: Omit<ConsistencyReport, 'verdict' | 'basis' | 'exercised'>,
  { required = [], latency }: ConsistencyRequest,
) {
  const { guarantees, guarantees_without_faults: withoutFaults, staleness, latency_ms: times, cheapest } = report;
  const isAboutTime = latency !== undefined || required.length === 0;
  const unneeded: readonly string[] = [...Object.values(ASSUMED), ...Object.values(OFFERS)];
  const isNeeded = (text: string): boolean => !unneeded.includes(text);
  return {
    guarantees,
    guarantees_without_faults: withoutFaults.length === guarantees.length ? undefined : withoutFaults,
    violates: report.violates.flatMap((row) => briefViolation(row, required, report.summary)),
    pacelc: report.pacelc,
    staleness: staleness && isAboutTime ? briefStaleness(staleness) : undefined,
    latency_ms: times && latency !== undefined ? briefLatency(times) : undefined,
    cheapest,
    assumptions: report.assumptions.filter(isNeeded),
    next_steps: report.next_steps.filter(isNeeded),
    references: [],
  };
}

/** Models that are not guaranteed are violated, so only the required ones are named again. */
function briefViolation(
  { models, because, needs_fault, history }: Violation,
  required: NonNullable<ConsistencyRequest['required']>,
  summary: string,
): Partial<Violation>[] {
  const asked = models.filter((model) => required.includes(model));
  if (required.length > 0 && asked.length === 0) return [];
  const told = summary.includes(because);
  return [
    defined({ models: asked.length > 0 ? asked : models, because: told ? undefined : because, needs_fault, history }),
  ];
}

function briefStaleness({ p_consistent_at_0, t_visibility_ms, k }: Staleness) {
  if (p_consistent_at_0 === 1) return { p_consistent_at_0 };
  const { p99, p999 } = t_visibility_ms;
  return roundFigures({ p_consistent_at_0, t_visibility_ms: { p99, p999 }, k: k.slice(0, VERSIONS_SHOWN) });
}

function briefLatency({ read, write }: Latency) {
  return roundFigures({ read: { p50: read.p50, p99: read.p99 }, write: { p50: write.p50, p99: write.p99 } });
}
