/** Selects and orders the cases that a scan of a change searches. */
import { ANY_DATA } from '../model/conflicts.ts';
import { PASS, type ScanCase } from '../plans/cases.ts';
import { isGet, type Step } from '../recording/step.ts';
import type { Access, Behavior } from './behavior.ts';
import type { ChangedCode } from './changed-code.ts';
import type { BehaviorDifference } from './compare-behavior.ts';

/**
 * - `differing`: the requests meet on data whose statements, starting rows or constraints differ.
 * - `own`: a request that runs a changed function races with itself, or gets a fault. Equal statements prove nothing about these.
 * - `shared`: the same for a request that can reach a changed function, or for any request if a change belongs to none.
 * - `pairs`: the other cases of those requests.
 */
export const TIER = { differing: 0, own: 1, shared: 2, pairs: 3 };

export interface Comparison {
  readonly base: Behavior;
  readonly current: Behavior;
  readonly differences: readonly BehaviorDifference[];
}

type Code = Pick<ChangedCode, 'shared' | 'isRunBy' | 'isReachedBy' | 'hasUntakenBranch'>;
type Footprint = Pick<Access, 'reads' | 'writes'>;

export interface ChangeBound {
  readonly cases: readonly ScanCase[];
  /** The pairs among them that count only because of a branch that no run has taken. */
  readonly conditional: readonly ScanCase[];
  /** The number of further cases that `hasAllPairs` would add. */
  readonly omitted: number;
}

/** Without a comparison, any data may differ. */
export function boundOfChange(
  all: readonly ScanCase[],
  comparison: Comparison | undefined,
  code: Code,
  hasAllPairs: boolean,
): ChangeBound {
  const isShared = code.shared !== undefined;
  const tierOf = (subject: ScanCase): number | undefined => {
    if (comparison && meetsOnDifference(subject, comparison)) return TIER.differing;
    if (isOwn(subject) && [subject.first, subject.second ?? subject.first].some((step) => code.isRunBy(step)))
      return TIER.own;
    if (isShared || comparison === undefined || stepsOf(subject).some((step) => code.isReachedBy(step)))
      return isOwn(subject) ? TIER.shared : TIER.pairs;
    return stepsOf(subject).some((step) => code.isRunBy(step)) ? TIER.pairs : undefined;
  };
  const candidates = all.flatMap((subject) => {
    const tier = tierOf(subject);
    // Only a kill reveals a removed transaction.
    return tier === undefined ? [] : { ...subject, tier, pass: subject.kind === 'crash' ? PASS.likely : subject.pass };
  });
  const own = candidates.filter((each) => isOwn(each) && each.tier !== TIER.pairs);
  // A request that wrote nothing in the replay has no own case, although it may write in a race.
  const lacksOwnCase = (step: Step): boolean =>
    isGet(step) ? own.length === 0 : own.every(({ first }) => first.number !== step.number);
  const needsPairs = (step: Step): boolean => code.isRunBy(step) && (lacksOwnCase(step) || hidesStatements(step));
  const optional = candidates.filter(
    (each) => !hasAllPairs && each.tier === TIER.pairs && !stepsOf(each).some(needsPairs),
  );
  const conditional = optional.filter((each) => hasUntakenBranch(each, code));
  const cases = candidates.filter((each) => !optional.includes(each) || conditional.includes(each));
  return { cases, conditional, omitted: candidates.length - cases.length };
}

/** The answer changes once a run has taken the changed branches of its requests. */
export function hasUntakenBranch(subject: ScanCase, code: Code): boolean {
  return stepsOf(subject).some((step) => code.hasUntakenBranch(step));
}

/** An embedded store shows only the first statement of a transaction, so equal replays prove nothing about the others. */
function hidesStatements({ work }: Step): boolean {
  return work.some(({ isLocal, isRead }) => isLocal && !isRead);
}

/** A case of a single operation. */
function isOwn({ operations }: ScanCase): boolean {
  return new Set(Object.values(operations).flat()).size === 1;
}

function stepsOf({ first, second = first, kind, prelude }: ScanCase): Step[] {
  return [first, second, ...(kind === 'job' ? prelude : [])];
}

function meetsOnDifference({ first, second = first }: ScanCase, { base, current, differences }: Comparison): boolean {
  // Both requests may have lost the lock on which they met.
  const footprintOf = ({ number }: Step): Footprint => {
    const versions = [...base.requests, ...current.requests].filter((each) => each.number === number);
    return union(
      versions.flatMap(({ accesses, rows }) => [...accesses, { reads: [], writes: rows.map(({ data }) => data) }]),
    );
  };
  const differingOf = (step: Step): Footprint => {
    const all = footprintOf(step);
    const limitedTo = (data: string): Footprint => ({
      reads: overlap(all.reads, [data]) ? [data] : [],
      writes: overlap(all.writes, [data]) ? [data] : [],
    });
    return union(
      differences.flatMap((each): Footprint[] => {
        if (each.kind === 'constraint') return each.reach.map(limitedTo);
        if (each.kind === 'column') return [limitedTo(each.data)];
        if (each.kind === 'rows') return each.number <= step.number ? [limitedTo(each.data)] : [];
        if (each.number !== step.number) return [];
        return each.kind === 'status' ? [all] : [each.before ?? [], each.after ?? []].flat();
      }),
    );
  };
  return conflict(differingOf(first), footprintOf(second)) || conflict(differingOf(second), footprintOf(first));
}

function union(all: readonly Footprint[]): Footprint {
  return {
    reads: [...new Set(all.flatMap(({ reads }) => reads))],
    writes: [...new Set(all.flatMap(({ writes }) => writes))],
  };
}

function conflict(a: Footprint, b: Footprint): boolean {
  return overlap(a.writes, [...b.reads, ...b.writes]) || overlap(a.reads, b.writes);
}

function overlap(a: readonly string[], b: readonly string[]): boolean {
  return a.some((own) => b.some((other) => own === other || own === ANY_DATA || other === ANY_DATA));
}
