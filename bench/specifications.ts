/**
 * Specifications in TLA+ against TLC with one worker and against tla-checker, on the same files: distinct states per
 * CPU-second. Every check runs in a fresh process; the starts, measured on a specification of a few states, are left out.
 */
import { timeVerdicts, type VerdictTimes } from './first-verdict.ts';
import type { OurSearchTaken } from './model-checking-cases.ts';
import { buildTlaChecker, searchWithTlaChecker, type TlaChecker } from './peers/tla-checker/tla-checker.ts';
import { filesOf, installTlc, searchWithTlc, type TlcSearch, type TlcSearchTaken } from './peers/tlc/tlc.ts';
import { runBundled } from './run-bundled.ts';
import { type Check, type Comparison, median, type Row, type Topic } from './topic.ts';

const TIMES_FASTER_MIN = 4;
/** Five million states within 1.5 GB. */
const BYTES_A_STATE_MAX = 300;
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

/** A search that takes tla-checker seconds: Paxos with 2 clients takes it a minute. */
const FOR_TLA_CHECKER: Case = { name: 'two-phase commit, 6 managers', search: { module: 'TwoPhase', size: 6 } };

interface Taken extends Case {
  readonly ours: OurSearchTaken;
  readonly tlc: TlcSearchTaken;
}

export const specifications: Topic = {
  name: 'specifications',
  compares:
    'checking TLA+ with TLC, one worker, and tla-checker, CPU time per million distinct states, ratio = times faster',
  async run(note) {
    const tlc = await installTlc(note);
    const measure = async ({ name, search }: Case): Promise<Taken> => {
      note(name);
      const ours = await runBundled('time-specifications.ts', [JSON.stringify(await filesOf(search))]);
      return { name, search, ours: JSON.parse(ours) as OurSearchTaken, tlc: await searchWithTlc(tlc, search) };
    };
    const start = await measure({ name: 'the start of both', search: START });
    const taken: Taken[] = [];
    for (const each of CASES) taken.push(await measure(each));
    const rival = await againstTlaChecker(await buildTlaChecker(note), note);
    note('a small one in a running server');
    return comparisonOf(taken, start, await timeVerdicts(), rival, tlc.version);
  },
};

interface Rival {
  readonly row: Row;
  readonly check: Check;
  readonly version: string;
}

async function againstTlaChecker(checker: TlaChecker, note: (line: string) => void): Promise<Rival> {
  const measure = async ({ name, search }: Case) => {
    note(`${name}, with tla-checker`);
    const ours = await runBundled('time-specifications.ts', [JSON.stringify(await filesOf(search))]);
    return { ours: JSON.parse(ours) as OurSearchTaken, peer: await searchWithTlaChecker(checker, search) };
  };
  const start = await measure({ name: 'the start of both', search: START });
  const { ours, peer } = await measure(FOR_TLA_CHECKER);
  const oursMs = ((ours.cpuMs - start.ours.cpuMs) * 1e6) / ours.unique;
  const peerMs = ((peer.cpuMs - start.peer.cpuMs) * 1e6) / peer.unique;
  const ratio = peerMs / oursMs;
  return {
    row: { name: `${FOR_TLA_CHECKER.name}, tla-checker`, oursMs, peerMs, ratio },
    check: {
      claim: `as many distinct states as tla-checker, and at least ${TIMES_FASTER_MIN} times as many per CPU-second`,
      measured: `${ours.unique} and ${peer.unique} states, ratio ${ratio.toFixed(1)}`,
      holds: ours.unique === peer.unique && ratio >= TIMES_FASTER_MIN,
    },
    version: checker.version,
  };
}

function comparisonOf(
  taken: readonly Taken[],
  start: Taken,
  verdicts: VerdictTimes,
  rival: Rival,
  version: string,
): Comparison {
  const rows = taken.map((each) => rowOf(each, start));
  return {
    rows: [...rows, rival.row],
    hasNoMedian: true,
    context: {
      ...Object.fromEntries(taken.map(({ name, ours }) => [name, countsText(ours)])),
      versions: `${version}; ${rival.version}`,
      samples: `one process each, less the CPU time of its start: ours ${start.ours.cpuMs.toFixed(0)} ms, TLC ${start.tlc.cpuMs.toFixed(0)} ms`,
    },
    checks: [
      sameCounts(taken),
      fasterThanTlc(rows),
      rival.check,
      ...taken.filter(({ name }) => name === TEN_VARIABLES.name).map(memoryCheck),
      firstVerdict(verdicts),
    ],
  };
}

function firstVerdict({ firstMs, secondMs }: VerdictTimes): Check {
  return {
    claim: `a small specification judged within ${FIRST_VERDICT_MS_MAX} ms of the first call in a running server`,
    measured: `${firstMs.toFixed(0)} ms; the second call ${secondMs.toFixed(0)} ms`,
    holds: firstMs <= FIRST_VERDICT_MS_MAX,
  };
}

function rowOf({ name, ours, tlc }: Taken, start: Taken): Row {
  const oursMs = ((ours.cpuMs - start.ours.cpuMs) * 1e6) / ours.unique;
  const peerMs = ((tlc.cpuMs - start.tlc.cpuMs) * 1e6) / tlc.unique;
  return { name, oursMs, peerMs, ratio: peerMs / oursMs };
}

function countsText({ unique, generated, peakBytes, explorerBytes }: OurSearchTaken): string {
  const [peak, own] = [peakBytes, explorerBytes].map((bytes) => (bytes / unique).toFixed(0));
  return `${unique} distinct states, ${generated} generated; ${peak} bytes a state in the process, ${own} by our own count`;
}

function sameCounts(taken: readonly Taken[]): Check {
  const differing = taken.filter(({ ours, tlc }) => ours.unique !== tlc.unique || ours.generated !== tlc.generated);
  return {
    claim: 'as many distinct states, and as many generated, as TLC',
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

function memoryCheck({ ours }: Taken): Check {
  const bytes = ours.peakBytes / ours.unique;
  return {
    claim: `at most ${BYTES_A_STATE_MAX} bytes for a state of ten variables, the whole process`,
    measured: `${bytes.toFixed(0)} over ${ours.unique.toLocaleString('en')} states`,
    holds: bytes <= BYTES_A_STATE_MAX,
  };
}
