/** Measures what a scan misses, misnames or fails to verify, on bugs that each come with their fix. */
import { select } from './applications.ts';
import { JOB_PATTERNS, jobPair } from './recall/job-pairs.ts';
import { CHECKOUTS, mutantPairs } from './recall/mutant-pairs.ts';
import { type Pair, type PairBench, type Score, scorePair } from './recall/pair.ts';
import { publishedPair, RACES } from './recall/published-pairs.ts';
import { scannerOf } from './recall/run-scan.ts';
import { withTestCommand } from './run-test-command.ts';
import type { Check, Topic } from './topic.ts';

interface PairSet {
  readonly cases: readonly string[];
  readonly pairsOf: (name: string, bench: PairBench) => Promise<Pair[]>;
}

const SETS: Readonly<Record<string, PairSet>> = {
  jobs: { cases: Object.keys(JOB_PATTERNS), pairsOf: async (name, bench) => [jobPair(name, bench)] },
  published: { cases: Object.keys(RACES), pairsOf: async (name, bench) => [await publishedPair(name, bench)] },
  mutants: { cases: Object.keys(CHECKOUTS), pairsOf: mutantPairs },
};
const TARGET = { mutants: 20, found: 85, counting: 90 };

export const scanRecall: Topic = {
  name: 'scan-recall',
  compares: 'the findings of a scan with known bugs, their damage and their fixes',
  options: ['sets', 'cases', 'stress'],
  run(note, options) {
    const sets = select(options, 'sets', Object.keys(SETS));
    const names = select(options, 'cases', [...new Set(sets.flatMap((set) => SETS[set]!.cases))]);
    return withTestCommand(async (_, scratch) => {
      const [context, checks]: [Record<string, string>, Check[]] = [{}, []];
      const record = (label: string, text: string): void => {
        context[label] = text;
        note(`${label}: ${text}`);
      };
      const bench = { ...scannerOf(scratch, note), scratch, options, note, record };
      for (const set of sets) {
        const { cases, pairsOf } = SETS[set]!;
        const [selected, scores]: [string[], Score[]] = [cases.filter((name) => names.includes(name)), []];
        for (const name of selected)
          for (const pair of await pairsOf(name, bench)) scores.push(await scorePair(pair, bench));
        if (selected.length > 0) checks.push(...checksOf(set, scores));
      }
      return { rows: [], context, checks };
    });
  },
};

function checksOf(set: string, scores: readonly Score[]): Check[] {
  const share = (claim: string, percent: number, results: readonly boolean[]): Check => {
    const count = results.filter(Boolean).length;
    return {
      claim,
      measured: `${count} of ${results.length}`,
      holds: count > 0 && 100 * count >= percent * results.length,
    };
  };
  const sharesOf = (label: string, all: readonly Score[]): Check[] => [
    share(
      `${label}: a scan finds ${TARGET.found}% of the bugs`,
      TARGET.found,
      all.map(({ isFound }) => isFound),
    ),
    share(
      `${label}: ${TARGET.counting}% of the pairs count`,
      TARGET.counting,
      all.map(({ counts }) => counts),
    ),
  ];
  const heldOut = scores.filter(({ isHeldOut }) => isHeldOut);
  const size = {
    claim: `at least ${TARGET.mutants} mutants are harmful`,
    measured: `${scores.length}`,
    holds: scores.length >= TARGET.mutants,
  };
  return [
    ...(set === 'mutants' ? [size] : []),
    ...sharesOf(set, scores),
    ...(heldOut.length > 0 ? sharesOf(`${set}, held out`, heldOut) : []),
  ];
}
