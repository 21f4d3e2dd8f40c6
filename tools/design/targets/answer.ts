/** Adds the write latency, the RPO and the site of the leader to a solution and its answer. */
import { type Answer, minor, present } from '../../../src/kernel/answer.ts';
import { defined } from '../../../src/kernel/defined.ts';
import { type Fact, withRelease } from '../../../src/kernel/fact.ts';
import { capitalize, formatList } from '../../../src/kernel/format.ts';
import { arg, joinText, sentenceText, type Text, text } from '../../../src/kernel/text.ts';
import type { Shortfall, VerdictStatus } from '../../../src/kernel/verdict.ts';
import type { DistributedSolution } from '../../../src/runtime/schemas/solution.ts';
import type { Problem } from '../problem.ts';
import type { Comparison, Figures, Option } from './choice.ts';
import { describeLatency, describeLatencyScope } from './latency.ts';
import { describeDurability, latencyVerdict, rpoVerdict, statedFailure } from './targets.ts';

type Fields = Pick<DistributedSolution, 'configuration' | 'claims' | 'premises' | 'write_path' | 'nearest_designs'>;

interface Outcome<Solution> {
  readonly solution: Solution;
  readonly answer: Answer;
  readonly shortfall: Shortfall;
}

export function missedTargets(comparison: Comparison): Shortfall {
  const { latency, rpo } = verdictsOf(comparison);
  return worst([latency, rpo]);
}

/** The sentence of the worst verdict opens the summary. */
export function withTargets<Solution extends Fields>(
  outcome: Outcome<Solution>,
  comparison: Comparison | undefined,
): Outcome<Solution> {
  if (comparison === undefined) return outcome;
  const { solution, answer } = outcome;
  const { problem, chosen } = comparison;
  const shortfall = worst([outcome.shortfall, missedTargets(comparison)]);
  const results = describeResults(comparison);
  const decisive = shortfall === outcome.shortfall ? undefined : results.find(({ verdict }) => verdict === shortfall);
  const sentences = [
    ...results.filter((each) => each !== decisive).map(({ sentence }) => sentence),
    ...describeNearest(comparison),
  ];
  const conditions = [
    ...describeLeader(comparison),
    chosen.condition,
    describeLatencyScope(problem, chosen.latency, 'client_sites'),
    chosen.durability.condition,
  ];
  const { dataset } = chosen.latency;
  return {
    solution: { ...solution, ...fieldsOf(solution, comparison) },
    shortfall,
    answer: {
      ...answer,
      outcome: decisive === undefined ? answer.outcome : joinText([decisive.sentence, ...sentences]),
      conditions: [
        ...(decisive === undefined ? [] : [answer.outcome]),
        ...present(answer.conditions),
        ...(decisive === undefined ? sentences : []),
        ...conditions,
      ],
      details: [...present(answer.details), dataset && minor(`Round trips are the means of the dataset ${dataset}.`)],
    },
  };
}

function worst(verdicts: readonly (VerdictStatus | undefined)[]): Shortfall {
  return (['violated', 'unknown'] as const).find((verdict) => verdicts.includes(verdict));
}

function verdictsOf({ problem, chosen }: Comparison): Record<'latency' | 'rpo', VerdictStatus | undefined> {
  const { max_write_latency_ms: limitMs, rpo_ms: rpoMs } = problem;
  return {
    latency: limitMs === undefined ? undefined : latencyVerdict(chosen.latency, limitMs),
    rpo: rpoMs === undefined ? undefined : rpoVerdict(chosen.durability, rpoMs),
  };
}

function describeResults(comparison: Comparison): { verdict: VerdictStatus | undefined; sentence: Text }[] {
  const { problem, chosen } = comparison;
  const { latency, rpo } = verdictsOf(comparison);
  const subject = problem.product === undefined ? chosen.name : 'the design';
  const describe = (verdict: VerdictStatus, requirement: string, reason: Text): Text =>
    verdict === 'unknown'
      ? text`Whether ${subject} meets ${requirement} is undecided. ${sentenceText(reason)}`
      : text`${capitalize(subject)} ${verdict === 'holds' ? 'meets' : 'does not meet'} ${requirement}: ${reason}.`;
  const figure = describeLatency(chosen.latency);
  const isAsked = chosen.latency.gap === undefined || problem.client_sites?.[0] !== undefined;
  const loss = describeDurability(chosen.durability, problem);
  return [
    {
      verdict: latency,
      sentence:
        latency === undefined
          ? sentenceText(isAsked ? figure : '')
          : describe(latency, `the write latency of ${problem.max_write_latency_ms} ms`, figure),
    },
    { verdict: rpo, sentence: rpo === undefined ? '' : describe(rpo, `the RPO of ${problem.rpo_ms} ms`, loss) },
  ];
}

function describeNearest({ problem, chosen, nearest }: Comparison): Text[] {
  if (nearest === undefined) return [];
  const { keepsRpo, keepsLatency } = nearest;
  const describe = (option: Option, role: string): Text => {
    if (option === chosen) return `This is ${role}.`;
    const isMoved = Object.entries(option.sites ?? {}).some(([site, nodes]) => problem.sites?.[site] !== nodes);
    const placement = Object.entries(option.sites ?? {}).map(([site, nodes]) => `${nodes} in ${site}`);
    return joinText([
      `${capitalize(role)} is ${option.name}.`,
      isMoved ? `Its nodes are ${formatList(placement)}.` : '',
      text`In that design, ${describeLatency(option.latency)}.`,
      option.durability.status === 'holds' ? '' : sentenceText(describeDurability(option.durability, problem)),
      option.drawback,
    ]);
  };
  if (keepsRpo !== undefined && keepsRpo === keepsLatency) return [describe(keepsRpo, 'a design that meets both')];
  const withoutRpo = problem.rpo_ms === undefined ? '' : 'No examined design is shown to keep the RPO.';
  return [
    keepsRpo === undefined ? withoutRpo : describe(keepsRpo, 'the fastest design that keeps the RPO'),
    keepsLatency === undefined
      ? 'No examined design is shown to keep the latency.'
      : describe(keepsLatency, 'the design with the least loss that keeps the latency'),
    problem.rpo_ms === undefined && keepsLatency !== undefined && keepsLatency.drawback === undefined
      ? text`To accept that loss, set ${arg('rpo_ms')} above 0.`
      : '',
  ];
}

function describeLeader({ problem: { product }, chosen, leaderControl }: Comparison): string[] {
  const { leaderSite, leader, bestMs = Infinity, worstMs = Infinity } = chosen.latency;
  if (leaderSite === undefined || worstMs === bestMs) return [];
  if (leader === 'elected')
    return [
      `A leader in ${leaderSite} needs at most ${bestMs} ms, but quorate knows no way to keep the leader of ${product?.title} there.`,
    ];
  const risk = worstMs < Infinity ? `, or a write can take ${worstMs} ms` : '';
  const move = `Move the leader back to ${leaderSite} after each failover${risk}.`;
  if (product === undefined || leaderControl === undefined) return [move];
  const { isPinned, fact } = leaderControl;
  const remedy = isPinned
    ? `Pin the leader to ${leaderSite}${risk}.`
    : `quorate knows no setting of ${product.title} that pins the leader. ${move}`;
  return [`${remedy} ${fact.text} See ${fact.url} for details.`];
}

/** Undefined if the site of the leader does not matter. */
function leaderFact({ chosen: { latency }, leaderControl }: Comparison): Fact | undefined {
  return latency.leaderSite === undefined || latency.worstMs === latency.bestMs ? undefined : leaderControl?.fact;
}

function fieldsOf({ configuration, claims, premises }: Fields, comparison: Comparison): Fields {
  const { problem, chosen } = comparison;
  const { leaderSite, maxMs } = chosen.latency;
  const { latency, rpo } = verdictsOf(comparison);
  const fact = leaderFact(comparison);
  return {
    claims: maxMs < Infinity ? [...claims, { kind: 'commits_within', latency_ms: maxMs }] : claims,
    write_path: {
      ...figuresOf(chosen, problem),
      ...defined({ latency_verdict: latency, rpo_verdict: rpo }),
    },
    ...defined({
      configuration: configuration && { ...configuration, ...defined({ leader_site: leaderSite }) },
      premises: premises && [...premises, ...withRelease(present([fact]), problem.product?.versions ?? [])],
      nearest_designs: nearestDesigns(comparison),
    }),
  };
}

function nearestDesigns({ problem, nearest }: Comparison): Fields['nearest_designs'] {
  if (nearest === undefined) return undefined;
  const { keepsRpo, keepsLatency } = nearest;
  const sides =
    keepsRpo === keepsLatency
      ? ([['both', keepsRpo]] as const)
      : ([
          ['rpo', keepsRpo],
          ['latency', keepsLatency],
        ] as const);
  return sides.flatMap(([keeps, option]) => {
    if (option === undefined) return [];
    const { name, settings, sites, latency, drawback } = option;
    const layout = defined({ settings, sites, leader_site: latency.leaderSite });
    return [{ keeps, design: name, ...layout, ...figuresOf(option, problem), ...defined({ drawback }) }];
  });
}

function figuresOf({ latency, durability }: Figures, problem: Problem): NonNullable<Fields['write_path']> {
  const { minMs: min, maxMs: max } = latency;
  return {
    ...defined({ latency_ms: max < Infinity ? { min, max } : min > 0 ? { min } : undefined }),
    lossless_node_failures: durability.nodeFailures,
    ...(statedFailure(problem).includesSite && { lossless_site_loss: durability.isSiteSafe }),
  };
}
