/**
 * Compares the TLA+ checker with TLC (one worker) and tla-checker on the same files, in distinct states per CPU-second.
 * Every check runs in a fresh process. Startup time, measured on a tiny specification, is subtracted.
 */
import { timeVerdicts, type VerdictTimes } from './first-verdict.ts';
import type { OurSearchStats } from './model-checking-cases.ts';
import { buildTlaChecker, searchWithTlaChecker, type TlaChecker } from './peers/tla-checker/tla-checker.ts';
import { filesOf, installTlc, searchWithTlc, type TlcSearch, type TlcSearchStats } from './peers/tlc/tlc.ts';
import { runBundled } from './run-bundled.ts';
import { type Check, type Comparison, median, type Row, type Topic } from './topic.ts';

const TIMES_FASTER_MIN = 4;
/** Five million states within 1.5 GB. */
const BYTES_PER_STATE_MAX = 300;
const FIRST_VERDICT_MS_MAX = 300;

const START: TlcSearch = { module: 'Paxos', size: 1, levels: 1 };

interface Case {
  readonly name: string;
  readonly search: TlcSearch;
}

const TEN_VARIABLES: Case = { name: 'a replicated log, 3 nodes', search: { module: 'Replication', size: 3 } };
const CASES: readonly Case[] = [
  { name: 'two-phase commit, 7 managers', search: { module: 'TwoPhase', size: 7 } },
  { name: 'Paxos, 2 clients', search: { module: 'Paxos', size: 2 } },
  TEN_VARIABLES,
];

/** A smaller case, because tla-checker needs a minute for Paxos with 2 clients. */
const FOR_TLA_CHECKER: Case = { name: 'two-phase commit, 6 managers', search: { module: 'TwoPhase', size: 6 } };

interface CaseStats extends Case {
  readonly ours: OurSearchStats;
  readonly tlc: TlcSearchStats;
}

export const specifications: Topic = {
  name: 'specifications',
  compares:
    'TLA+ model checking versus TLC (one worker) and tla-checker, CPU time per million distinct states; ratio = speedup',
  async run(note) {
    const tlc = await installTlc(note);
    const measure = async ({ name, search }: Case): Promise<CaseStats> => {
      note(name);
      const ours = await runBundled('time-specifications.ts', [JSON.stringify(await filesOf(search))]);
      return { name, search, ours: JSON.parse(ours) as OurSearchStats, tlc: await searchWithTlc(tlc, search) };
    };
    const start = await measure({ name: 'startup', search: START });
    const results: CaseStats[] = [];
    for (const each of CASES) results.push(await measure(each));
    const tlaChecker = await againstTlaChecker(await buildTlaChecker(note), note);
    note('latency of a small specification in a running server');
    return comparisonOf(results, start, await timeVerdicts(), tlaChecker, tlc.version);
  },
};

interface PeerComparison {
  readonly row: Row;
  readonly check: Check;
  readonly version: string;
}

async function againstTlaChecker(checker: TlaChecker, note: (line: string) => void): Promise<PeerComparison> {
  const measure = async ({ name, search }: Case) => {
    note(`${name}, with tla-checker`);
    const ours = await runBundled('time-specifications.ts', [JSON.stringify(await filesOf(search))]);
    return { ours: JSON.parse(ours) as OurSearchStats, peer: await searchWithTlaChecker(checker, search) };
  };
  const start = await measure({ name: 'startup', search: START });
  const { ours, peer } = await measure(FOR_TLA_CHECKER);
  const oursMs = ((ours.cpuMs - start.ours.cpuMs) * 1e6) / ours.unique;
  const peerMs = ((peer.cpuMs - start.peer.cpuMs) * 1e6) / peer.unique;
  const ratio = peerMs / oursMs;
  return {
    row: { name: `${FOR_TLA_CHECKER.name}, tla-checker`, oursMs, peerMs, ratio },
    check: {
      claim: `same distinct state count as tla-checker, and at least ${TIMES_FASTER_MIN} times as many states per CPU-second`,
      measured: `${ours.unique} and ${peer.unique} states, ratio ${ratio.toFixed(1)}`,
      holds: ours.unique === peer.unique && ratio >= TIMES_FASTER_MIN,
    },
    version: checker.version,
  };
}

function comparisonOf(
  results: readonly CaseStats[],
  start: CaseStats,
  verdicts: VerdictTimes,
  tlaChecker: PeerComparison,
  version: string,
): Comparison {
  const rows = results.map((each) => rowOf(each, start));
  return {
    rows: [...rows, tlaChecker.row],
    hasNoMedian: true,
    context: {
      ...Object.fromEntries(results.map(({ name, ours }) => [name, countsText(ours)])),
      versions: `${version}; ${tlaChecker.version}`,
      samples: `one process each, minus startup CPU time: quorate ${start.ours.cpuMs.toFixed(0)} ms, TLC ${start.tlc.cpuMs.toFixed(0)} ms`,
    },
    checks: [
      sameCounts(results),
      fasterThanTlc(rows),
      tlaChecker.check,
      ...results.filter(({ name }) => name === TEN_VARIABLES.name).map(memoryCheck),
      firstVerdict(verdicts),
    ],
  };
}

function firstVerdict({ firstMs, secondMs }: VerdictTimes): Check {
  return {
    claim: `the first call to a running server checks a small specification within ${FIRST_VERDICT_MS_MAX} ms`,
    measured: `${firstMs.toFixed(0)} ms; the second call ${secondMs.toFixed(0)} ms`,
    holds: firstMs <= FIRST_VERDICT_MS_MAX,
  };
}

function rowOf({ name, ours, tlc }: CaseStats, start: CaseStats): Row {
  const oursMs = ((ours.cpuMs - start.ours.cpuMs) * 1e6) / ours.unique;
  const peerMs = ((tlc.cpuMs - start.tlc.cpuMs) * 1e6) / tlc.unique;
  return { name, oursMs, peerMs, ratio: peerMs / oursMs };
}

function countsText({ unique, generated, peakBytes, explorerBytes }: OurSearchStats): string {
  const [peak, own] = [peakBytes, explorerBytes].map((bytes) => (bytes / unique).toFixed(0));
  return `${unique} distinct states, ${generated} generated; ${peak} bytes of process memory per state, ${own} in the checker's tables`;
}

function sameCounts(results: readonly CaseStats[]): Check {
  const differing = results.filter(({ ours, tlc }) => ours.unique !== tlc.unique || ours.generated !== tlc.generated);
  return {
    claim: 'same distinct and generated state counts as TLC',
    measured: differing.length === 0 ? 'all' : `not for ${differing.map(({ name }) => name).join('; ')}`,
    holds: differing.length === 0,
  };
}

function fasterThanTlc(rows: readonly Row[]): Check {
  const ratios = rows.map(({ ratio }) => ratio);
  const middle = median(ratios);
  const smallest = Math.min(...ratios);
  return {
    claim: `at least ${TIMES_FASTER_MIN} times as many distinct states per CPU-second as TLC, median, and never fewer`,
    measured: `median ${middle.toFixed(1)}, smallest ${smallest.toFixed(1)}`,
    holds: middle >= TIMES_FASTER_MIN && smallest >= 1,
  };
}

function memoryCheck({ ours }: CaseStats): Check {
  const bytes = ours.peakBytes / ours.unique;
  return {
    claim: `at most ${BYTES_PER_STATE_MAX} bytes of process memory per state of ten variables`,
    measured: `${bytes.toFixed(0)} over ${ours.unique.toLocaleString('en')} states`,
    holds: bytes <= BYTES_PER_STATE_MAX,
  };
}
