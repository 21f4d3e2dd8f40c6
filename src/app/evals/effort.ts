/**
 * What answers took, by family of questions and arm: text written and read, calls and seconds, for right answers and for
 * wrong ones.
 */
import type { EvalCase } from './cases/eval-case.ts';
import type { EvalResult } from './result-store.ts';
import type { Interval } from './statistics.ts';
import { armsOf, summarize } from './summary.ts';

export interface Effort {
  /** Characters: programs, commands and arguments of calls. */
  readonly written: number;
  /** Characters: what came back. */
  readonly read: number;
  readonly calls: number;
  readonly seconds: number;
}

export interface FamilyEffort {
  readonly family: string;
  readonly arm: string;
  readonly right: number;
  readonly asked: number;
  readonly interval: Interval;
  /** Means; absent where there are no such answers. */
  readonly ofRight?: Effort;
  readonly ofWrong?: Effort;
}

/** Written questions belong to their topic. */
export function familyOf({ source, topic }: Pick<EvalCase, 'source' | 'topic'>): string {
  return /^generated: ([^,]+),/.exec(source)?.[1] ?? topic;
}

/** Each family with all its arms, then all families together. */
export function effortByFamily(results: readonly EvalResult[]): FamilyEffort[] {
  const rows = (family: string, own: readonly EvalResult[]): FamilyEffort[] =>
    armsOf(results).flatMap((arm) => {
      const answers = own.filter((each) => each.arm === arm);
      const [summary] = summarize(answers);
      if (summary === undefined || summary.asked === 0) return [];
      const { right, asked, interval } = summary;
      const ofRight = meanEffort(answers.filter(({ outcome }) => outcome === 'passed'));
      const ofWrong = meanEffort(answers.filter(({ outcome }) => outcome === 'failed'));
      return [{ family, arm, right, asked, interval, ...(ofRight && { ofRight }), ...(ofWrong && { ofWrong }) }];
    });
  const families = [...new Set(results.map(nameOf))].sort();
  return [
    ...families.flatMap((family) =>
      rows(
        family,
        results.filter((each) => nameOf(each) === family),
      ),
    ),
    ...rows('all', results),
  ];
}

/** Results of earlier versions do not name their family. */
function nameOf({ family, topic }: EvalResult): string {
  return family ?? topic;
}

function meanEffort(results: readonly EvalResult[]): Effort | undefined {
  if (results.length === 0) return undefined;
  const efforts = results.map(effortOf);
  const mean = (of: (effort: Effort) => number): number =>
    efforts.reduce((sum, each) => sum + of(each), 0) / efforts.length;
  return {
    written: mean(({ written }) => written),
    read: mean(({ read }) => read),
    calls: mean(({ calls }) => calls),
    seconds: mean(({ seconds }) => seconds),
  };
}

/** As noted by who answered, or else from the steps. */
function effortOf({ effort, steps, ms }: EvalResult): Effort {
  if (effort !== undefined) return effort;
  const calls = steps.filter((step) => 'tool' in step);
  const lengths = steps.map((step) => ('tool' in step ? JSON.stringify(step.input) : step.said).length);
  return {
    written: lengths.reduce((sum, each) => sum + each, 0),
    read: calls.reduce((sum, { characters }) => sum + characters, 0),
    calls: calls.length,
    seconds: ms / 1000,
  };
}
