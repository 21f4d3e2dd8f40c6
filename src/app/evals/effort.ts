/**
 * The effort spent on answers, by question family and arm: characters written and read, calls and seconds, separately
 * for correct and incorrect answers.
 */
import type { EvalCase } from './cases/eval-case.ts';
import type { EvalResult } from './result-store.ts';
import type { Interval } from './statistics.ts';
import { armsOf, summarize } from './summary.ts';

export interface Effort {
  /** Characters of programs, commands and call arguments. */
  readonly written: number;
  /** Characters of output. */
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
  /** Mean effort per correct and per incorrect answer; undefined if there are no such answers. */
  readonly correctEffort: Effort | undefined;
  readonly incorrectEffort: Effort | undefined;
}

/** A handwritten question is grouped under its topic. */
export function familyOf({ source, topic }: Pick<EvalCase, 'source' | 'topic'>): string {
  return /^generated: ([^,]+),/.exec(source)?.[1] ?? topic;
}

/** One row per family and arm, followed by totals over all families. */
export function effortByFamily(results: readonly EvalResult[]): FamilyEffort[] {
  const rows = (family: string, familyResults: readonly EvalResult[]): FamilyEffort[] =>
    armsOf(results).flatMap((arm) => {
      const answers = familyResults.filter((each) => each.arm === arm);
      const [summary] = summarize(answers);
      if (summary === undefined || summary.asked === 0) return [];
      const { correct, asked, interval } = summary;
      const correctEffort = meanEffort(answers.filter(({ outcome }) => outcome === 'passed'));
      const incorrectEffort = meanEffort(answers.filter(({ outcome }) => outcome === 'failed'));
      return [
        {
          family,
          arm,
          right: correct,
          asked,
          interval,
          correctEffort,
          incorrectEffort,
        },
      ];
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

/** Results stored by earlier versions have no family. */
function nameOf({ family, topic }: EvalResult): string {
  return family ?? topic;
}

function meanEffort(results: readonly EvalResult[]): Effort | undefined {
  if (results.length === 0) return undefined;
  const efforts = results.map(effortOf);
  const mean = (select: (effort: Effort) => number): number =>
    efforts.reduce((sum, each) => sum + select(each), 0) / efforts.length;
  return {
    written: mean(({ written }) => written),
    read: mean(({ read }) => read),
    calls: mean(({ calls }) => calls),
    seconds: mean(({ seconds }) => seconds),
  };
}

/** The self-reported effort if there is one, otherwise computed from the steps. */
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
