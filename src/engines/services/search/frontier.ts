/** The schedules that a search has yet to run. Their order does not depend on the order in which runs finish. */
import { fingerprint } from '../../../kernel/canonical-json.ts';
import type { ServiceSchedule } from '../model/schedule.ts';

/** `cold` schedules need fresh processes, and those `beyond` the bound have two deviations. */
export const STAGE = { likely: 0, rest: 1, cold: 2, beyond: 3 } as const;
export type Stage = (typeof STAGE)[keyof typeof STAGE];

/** Limits the memory for schedules beyond the bound, of which a real application has millions. */
const BEYOND_MAX = 50_000;

export interface Candidate {
  readonly schedule: ServiceSchedule;
  /** The number of preemptions and faults. */
  readonly cost: number;
  readonly stage: Stage;
  readonly rank: number;
  /** The position in the tree of schedules, which orders equal ranks. */
  readonly path: string;
}

export class Frontier {
  /** Whether schedules beyond the bound were left out. */
  isTruncated = false;
  private readonly stages = Object.values(STAGE).map(() => new Set<Candidate>());

  add(candidate: Candidate): void {
    const stage = this.stages[candidate.stage];
    if (candidate.stage === STAGE.beyond && stage?.size === BEYOND_MAX) this.isTruncated = true;
    else stage?.add(candidate);
  }

  remove(candidate: Candidate): void {
    this.stages[candidate.stage]?.delete(candidate);
  }

  /** The candidates of the earliest stage that has any. Their descendants form the next generation. */
  generation(last: Stage): Candidate[] {
    const stage = this.stages.slice(0, last + 1).find(({ size }) => size > 0) ?? [];
    return [...stage].sort((a, b) => a.rank - b.rank || (a.path < b.path ? -1 : 1));
  }

  count(last: Stage): number {
    return this.stages.slice(0, last + 1).reduce((sum, { size }) => sum + size, 0);
  }

  list(last: Stage): Candidate[] {
    return this.stages.slice(0, last + 1).flatMap((stage) => [...stage]);
  }
}

export function childPath(parent: string, index: number): string {
  return parent + index.toString(36).padStart(4, '0');
}

/** Identifies a schedule across runs, shards and machines. */
export function scheduleKey({ order, isShared, isSpaced, deviations, waived, rollout }: ServiceSchedule): string {
  const steps = deviations.map(({ kind, position, first }) => ({ kind, position, first }));
  return fingerprint({ order, isShared, isSpaced, steps, ...(waived && { waived }), ...rollout }).slice(0, 12);
}
