/**
 * The sentences of an answer about consistency.
 */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import type { ReferenceId } from '../../src/catalog/knowledge/knowledge.generated.ts';
import { quorumsMeet } from '../../src/engines/consistency/guarantees/hazards.ts';
import { checkShortHistory } from '../../src/engines/consistency/guarantees/judge-set-up.ts';
import type { SetUp } from '../../src/engines/consistency/guarantees/set-up.ts';
import { describeSteps, SHORT_HISTORIES } from '../../src/engines/consistency/guarantees/short-histories.ts';
import { type ObjectModel, strongest } from '../../src/engines/histories/object-consistency/object-models.ts';
import { roundFigure } from '../../src/kernel/figures.ts';
import { formatNumber, formatPercent, listed } from '../../src/kernel/format.ts';
import type { Evidence } from '../../src/runtime/schemas/answer.ts';
import type { Findings } from './findings.ts';
import type { ConsistencyReport } from './schema.ts';

export function summaryOf({ judgement, missing, required, timing, setUp }: Findings): string {
  const name = nameOf(setUp);
  const [worst] = missing.length > 0 ? missing : judgement.violates;
  const kept = nounsOf(strongest(judgement.guarantees));
  const keptWithoutFaults = nounsOf(strongest(judgement.guaranteesWithoutFaults));
  const reason = worst === undefined ? '' : `: ${worst.because}`;
  const isAllKept = required.length > 0 && missing.length === 0;
  const verdict = isAllKept
    ? `${name} guarantees ${nounsOf(required)}.`
    : missing.length > 0
      ? `${name} does not guarantee ${nounsOf(missing.map(({ model }) => model))}${reason}.${kept === '' ? '' : ` It guarantees ${kept}.`}`
      : kept !== ''
        ? `${name} guarantees ${kept}${worst === undefined ? '' : ` but not ${NOUNS[worst.model]}${reason}`}.`
        : keptWithoutFaults !== ''
          ? `${name} guarantees ${keptWithoutFaults} only while nothing fails${reason}.`
          : `${name} guarantees none of the consistency models${reason}.`;
  return `${verdict}${freshness(setUp, timing)}`;
}

const NOUNS: Readonly<Record<ObjectModel, string>> = {
  linearizable: 'linearizability',
  sequential: 'sequential consistency',
  'causal-memory': 'causal memory',
  'causal-convergence': 'causal convergence',
  causal: 'causal consistency',
  pram: 'PRAM consistency',
  'writes-follow-reads': 'writes-follow-reads',
  'monotonic-writes': 'monotonic writes',
  'monotonic-reads': 'monotonic reads',
  'read-your-writes': 'read-your-writes',
};

function nounsOf(models: readonly ObjectModel[]): string {
  return listed(models.map((model) => NOUNS[model]));
}

/** How stale reads are rests on the delays, so the sentence names them. */
function freshness(setUp: SetUp, timing: Findings['timing']): string {
  if (timing === undefined) return '';
  if (quorumsMeet(setUp)) return ' Every read reaches a replica that has the last completed write.';
  const { consistentAtOnce, visibilityMs } = timing.estimate;
  // Delays that nobody measured here are worth two digits.
  const digits = (value: number): number => (timing.isAssumed ? Number(value.toPrecision(2)) : roundFigure(value));
  const atOnce = formatPercent(digits(consistentAtOnce.value));
  const laterMs = formatNumber(digits(visibilityMs.p999.value));
  return ` With ${timing.source},${timing.isAssumed ? ' about' : ''} ${atOnce} of reads that start when a write completes see it, and 99.9% of those that start ${laterMs} ms later.`;
}

function nameOf({ replication, replicas, readQuorum, writeQuorum, reads }: SetUp): string {
  if (replication === 'leaderless') return `N = ${replicas}, R = ${readQuorum}, W = ${writeQuorum}`;
  const by = {
    any: 'any replica',
    leader: 'the leader',
    lease: 'a leader with a lease',
    confirmed: 'a confirmed leader',
  };
  return `${replication.replace('_', '-')} replication on ${replicas} replicas with reads from ${by[reads]}`.replace(
    /^./,
    (first) => first.toUpperCase(),
  );
}

export function evidenceOf({ setUp, judgement, timing }: Findings): Evidence[] {
  const shown = [...new Set(judgement.violates.map(({ history }) => history))];
  const histories = shown.map((history): Evidence => {
    const models = judgement.violates.filter((each) => each.history === history).map(({ model }) => model);
    return {
      kind: 'history',
      claim: `not ${models.join(', ')}: ${describeSteps(SHORT_HISTORIES[history]).join('; ')}`,
      method: 'history checker',
      result: `violated: ${checkShortHistory(history).sentence}`,
    };
  });
  const meeting: Evidence = {
    kind: 'computation',
    claim: `every read ${quorumsMeet(setUp) ? 'reaches' : 'does not reach'} a replica that has the last completed write`,
    method: `R + W > N${setUp.sloppyQuorum ? ' without a sloppy quorum' : ''}`,
    result: `R = ${setUp.readQuorum}, W = ${setUp.writeQuorum}, N = ${setUp.replicas}`,
  };
  const simulated: Evidence[] =
    timing === undefined
      ? []
      : [
          {
            kind: 'simulation',
            claim: 'latency and staleness of reads',
            method: `WARS model, ${timing.source}`,
            result: `${timing.estimate.trials} trials${timing.cutShort === undefined ? '' : `; ${timing.cutShort}`}`,
          },
        ];
  return [...histories, ...(setUp.replication === 'leaderless' ? [meeting] : []), ...simulated];
}

export function assumptionsOf({ setUp, timing, cheapest }: Findings): string[] {
  const { replication, reads, versions, sloppyQuorum, stickySessions } = setUp;
  const hasLeader = replication !== 'leaderless';
  const all: readonly (readonly [boolean, string])[] = [
    [true, 'Replicas can crash, be cut off and return with their data, but they do not lie.'],
    [true, ASSUMED.registers],
    [!hasLeader && versions === 'wall_clock', "A client's clock never goes back."],
    [hasLeader, 'A new leader has the longest log of a majority; writes that only the old leader had are lost.'],
    [
      replication === 'synchronous',
      'Writes stop while a follower is down; if it is dropped instead, replication is semi-synchronous.',
    ],
    [reads === 'lease', 'Clocks drift less than the lease allows for.'],
    [stickySessions, 'A session waits or fails while no replica has what it read and wrote.'],
    [timing !== undefined, ASSUMED.repair],
    [timing !== undefined && sloppyQuorum, ASSUMED.standIns],
    [timing !== undefined && hasLeader, ASSUMED.leader],
    [
      cheapest.length > 0,
      'Cheapest means the fewest responses to wait for, with as many reads as writes; one of three or more replicas may fail.',
    ],
  ];
  return all.filter(([applies]) => applies).map(([, text]) => text);
}

/** Assumptions on which no yes or no depends. */
export const ASSUMED = {
  registers: 'The models are those of single reads and writes, not of transactions.',
  repair: 'Staleness ignores read repair and anti-entropy, which make reads fresher.',
  standIns: 'Staleness assumes that no stand-in node is needed.',
  leader: 'Latency and staleness count the leader as one of the replicas.',
} as const;

export function referencesOf({ setUp, timing }: Findings): ConsistencyReport['references'] {
  const ids: readonly ReferenceId[] = [
    'herlihy1990',
    'terry1994',
    'abadi2012',
    ...(setUp.replication === 'leaderless' ? (['gifford1979', 'attiya1995'] as const) : []),
    ...(timing === undefined ? [] : (['bailis2012'] as const)),
  ];
  return ids.map(reference);
}

export function nextSteps({ missing, cheapest, judgement, required, setUp }: Findings): string[] {
  const [best] = cheapest;
  const steps = [];
  if (missing.length > 0 && best !== undefined) {
    steps.push(`Switch to the first set-up in cheapest, which keeps ${listed(required)}.`);
  }
  if (required.length === 0 && judgement.violates.length > 0) steps.push(OFFERS.required);
  if (setUp.replication === 'leaderless') steps.push(OFFERS.quorums);
  return [...steps, OFFERS.history];
}

/** What else the tools can do. Nothing in the answer depends on it. */
export const OFFERS = {
  required: 'Give required, e.g. ["linearizable"], to get the cheapest set-up that keeps it.',
  quorums: 'Call analyze_quorum for the availability and load of these quorums.',
  history: 'Record a history and call check_history to see whether the real store keeps these models.',
} as const;
