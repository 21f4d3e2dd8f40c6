/** Assembles the answer, the evidence and the references of a consistency result. */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import type { ReferenceId } from '../../src/catalog/knowledge/knowledge.generated.ts';
import {
  analyzeGuarantees,
  checkShortHistory,
  faultsViolating,
  violatedThroughMonotonicReads,
} from '../../src/engines/consistency/guarantees/analyze-guarantees.ts';
import { quorumsIntersect } from '../../src/engines/consistency/guarantees/hazards.ts';
import type { ReplicationConfig } from '../../src/engines/consistency/guarantees/replication-config.ts';
import { describeSteps, SHORT_HISTORIES } from '../../src/engines/consistency/guarantees/short-histories.ts';
import { type ObjectModel, strongest } from '../../src/engines/histories/object-consistency/object-models.ts';
import { type Answer, minor, type Note } from '../../src/kernel/answer.ts';
import { formatList, formatNumber, formatPercent, plural } from '../../src/kernel/format.ts';
import { roundSignificant } from '../../src/kernel/rounding.ts';
import { arg, call, type Text, text } from '../../src/kernel/text.ts';
import type { Evidence } from '../../src/runtime/schemas/common-fields.ts';
import { asksForTiming } from './brief-consistency.ts';
import type { Findings } from './findings.ts';
import { closestConfig } from './remedy-calls.ts';
import type { ConsistencyReport, ConsistencyRequest } from './schema.ts';

/** `caveat` is the documented behavior of the product. */
export function answerOf(findings: Findings, input: ConsistencyRequest, caveat: string): Answer {
  const { config, timing } = findings;
  const { outcome, facts = [] } = describeModels(findings, isWaitAssumed(input, config));
  const staleness = showsIntersection(findings) ? '' : freshness(config, timing);
  return {
    details: assumptionsOf(findings),
    nextSteps: [...nextSteps(findings), ...timingAdvice(findings, input)],
    outcome,
    facts: input.latency === undefined ? [...facts, staleness] : [staleness, ...facts],
    // A caller who gives the replication lag asks for the staleness, so the summary must have it.
    conditions: [
      input.latency?.lag_ms === undefined ? '' : staleness,
      readPathNote(input, config),
      sessionBoundaryOf(config),
      caveat,
    ],
  };
}

function timingAdvice({ config, timing }: Findings, input: ConsistencyRequest): Note[] {
  if (timing !== undefined || config.reads !== 'any') return [];
  const delays = config.replication === 'leaderless' ? 'latency.write_ms' : 'latency.lag_ms';
  const advice = text`Staleness depends on your delays: pass their median and 99th percentile, e.g. ${arg(delays, [2, 40])}.`;
  return [asksForTiming(input) ? advice : minor(advice)];
}

/** A caller who requires no stronger model asks whether a read sees the last write. */
function showsIntersection({ config, required }: Findings): boolean {
  const isAsked = required.every((model) => model === 'read-your-writes');
  return isAsked && config.replication === 'leaderless' && quorumsIntersect(config);
}

function describeModels(findings: Findings, waitsForWrites: boolean): Answer {
  const { missing, required, config, product } = findings;
  const name = `${nameOf(config, product)}${waitsForWrites ? ', if each session waits for its own writes,' : ''}`;
  const [predicate, ...facts] =
    missing.length > 0
      ? describeMissing(findings)
      : required.length > 0
        ? [`guarantees ${nounsOf(required)}`]
        : describeGuarantees(findings);
  const intersection = 'has R + W > N, so every read reaches a replica that has the last completed write. It ';
  return { outcome: `${name} ${showsIntersection(findings) ? intersection : ''}${predicate}.`, facts };
}

/** The predicate of the outcome, and further sentences. */
type Description = readonly [predicate: string, ...facts: string[]];

const NO_FAULTS = 'Without crashes, partitions or clock skew';
const ONLY_WITHOUT_FAULTS = 'only in the absence of faults';
const CAUSE = 'The reason is that';
const INTERSECTION = 'Every read reaches a replica that has the last completed write.';

function describeMissing({ analysis, missing }: Findings): Description {
  const worst = missing.find(({ needsFault }) => !needsFault);
  const guaranteed = nounsOf(strongest(analysis.guarantees));
  const underFaults = missing.filter(({ needsFault }) => needsFault).map(({ model }) => model);
  const weaker = strongest(analysis.guaranteesWithoutFaults).filter((model) => !analysis.guarantees.includes(model));
  const conditional = underFaults.length > 0 ? underFaults : weaker;
  const models = nounsOf(missing.map(({ model }) => model));
  return [
    worst === undefined
      ? `guarantees ${models} ${ONLY_WITHOUT_FAULTS}. ${CAUSE} ${missing[0]?.because}`
      : `does not guarantee ${models}. ${CAUSE} ${worst.because}`,
    worst !== undefined && conditional.length > 0 ? `${NO_FAULTS}, it does guarantee ${nounsOf(conditional)}.` : '',
    guaranteed === '' ? '' : `It ${conditional.length > 0 ? 'always ' : ''}guarantees ${guaranteed}.`,
  ];
}

function describeGuarantees({ analysis: { guarantees, guaranteesWithoutFaults, violates } }: Findings): Description {
  const [worst] = violates;
  const always = nounsOf(strongest(guarantees));
  if (worst === undefined) return [`guarantees ${always}`];
  const conditional = strongest(guaranteesWithoutFaults).filter((model) => !guarantees.includes(model));
  const withoutFaults = conditional.length === 0 ? '' : `${NO_FAULTS}, it guarantees ${nounsOf(conditional)}.`;
  if (always !== '')
    return [`guarantees ${always} but not ${NOUNS[worst.model]}. ${CAUSE} ${worst.because}`, withoutFaults];
  const fault = violates.find(({ model }) => conditional.includes(model));
  if (fault === undefined)
    return [`can return stale data, and guarantees none of the consistency models. ${CAUSE} ${worst.because}`];
  const never = worst.needsFault ? '' : `Even without faults, it lacks ${NOUNS[worst.model]}: ${worst.because}.`;
  return [`guarantees ${nounsOf(conditional)} ${ONLY_WITHOUT_FAULTS}. ${CAUSE} ${fault.because}`, never];
}

function isWaitAssumed({ sticky_sessions: isSticky }: ConsistencyRequest, config: ReplicationConfig): boolean {
  const canLag = !['leaderless', 'synchronous'].includes(config.replication) && config.replicas > 1;
  return isSticky === true && config.reads === 'any' && canLag;
}

/** Names the usual reading of the question that the analyzed read path does not cover. */
function readPathNote(input: ConsistencyRequest, config: ReplicationConfig): Text {
  const { product, reads } = input;
  if (config.replication === 'leaderless') return '';
  if (config.replicas === 1)
    return 'This needs each write to be flushed to disk before it is acknowledged. Otherwise a crash loses recent writes.';
  if (config.reads === 'lease') return 'A lease prevents stale reads only while clock drift stays within its bound.';
  if (config.replication === 'synchronous') {
    return product === undefined && config.reads === 'any'
      ? 'This needs every replica to apply a write before it is acknowledged. If "synchronous" replicas only log it, reads can be stale (semi_synchronous).'
      : '';
  }
  if (isWaitAssumed(input, config))
    return text`Pinning a session to a replica does not give read-your-writes. Here, ${arg('sticky_sessions')} also means that it waits until that replica has applied its writes.`;
  const isLeaderAssumed = product !== undefined && reads === undefined && config.reads === 'leader';
  return isLeaderAssumed && config.replication !== 'consensus' && !config.stickySessions
    ? text`Reads from a replica (${arg('reads', 'any')}) can be stale even without faults.`
    : '';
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
  return formatList(models.map((model) => NOUNS[model]));
}

/** Staleness depends on the delays, so the sentence names their source. */
function freshness(config: ReplicationConfig, timing: Findings['timing']): string {
  if (config.replication === 'leaderless' && quorumsIntersect(config)) return INTERSECTION;
  if (timing === undefined) return '';
  const { immediateConsistency, visibilityMs } = timing.estimate;
  if (quorumsIntersect(config)) {
    if (config.replication === 'synchronous' || config.replicas === 1) return INTERSECTION;
    if (immediateConsistency.value === 1) {
      return 'A follower acknowledges a write before it applies it, and the staleness figures do not include that delay.';
    }
  }
  // The default delays were measured in a leaderless store, and say nothing about replication lag.
  if (timing.isAssumed && config.replication !== 'leaderless') return '';
  // Assumed delays justify only two significant digits.
  const digits = (value: number): number => (timing.isAssumed ? Number(value.toPrecision(2)) : roundSignificant(value));
  const share = digits(immediateConsistency.value);
  const readers = `of reads${config.stickySessions ? ' in other sessions' : ''} that start when a write completes see it`;
  const limit = timing.isAssumed ? '. A slow or restarted replica can be stale for much longer' : '';
  // Rounding must not turn rare stale reads into none.
  if (share === 1) return `With ${timing.source}, over 99% ${readers}${limit}${stalenessConditions(config)}.`;
  const laterMs = formatNumber(digits(visibilityMs.p999.value));
  return `With ${timing.source},${timing.isAssumed ? ' about' : ''} ${formatPercent(share)} ${readers}, and 99.9% of those that start ${laterMs} ms later${limit}${stalenessConditions(config)}.`;
}

/** Names the optimistic assumptions of a leader-based staleness estimate. */
function stalenessConditions({ replication, replicas, writeQuorum, readsSkipLeader }: ReplicationConfig): string {
  if (replication === 'leaderless') return '';
  const conditions = [
    readsSkipLeader !== true && `the leader serves 1 in ${replicas} reads`,
    writeQuorum > 1 && 'a write is visible on a follower once that follower acknowledges it',
  ].filter((condition) => condition !== false);
  return conditions.length === 0 ? '' : `. These figures assume that ${conditions.join(', and that ')}`;
}

/** States where the guarantees end, if any of them depends on the session. */
function sessionBoundaryOf(config: ReplicationConfig): string {
  if (!config.stickySessions) return '';
  const inSession = analyzeGuarantees(config);
  const outside = analyzeGuarantees({ ...config, stickySessions: false });
  const dependsOnSession =
    inSession.guarantees.length > outside.guarantees.length ||
    inSession.guaranteesWithoutFaults.length > outside.guaranteesWithoutFaults.length;
  if (!dependsOnSession) return '';
  return `The guarantees end with the session: ${NEW_SESSION_REMEDY}.`;
}

const NEW_SESSION_REMEDY =
  "a new session or another client can read older data, unless it is given the earlier session's token (its last version or log position)";

const READ_SOURCES: Readonly<Record<ReplicationConfig['reads'], string>> = {
  any: 'any replica',
  leader: 'the leader',
  lease: 'a leader with a lease',
  confirmed: 'a confirmed leader',
};

const MODE_NAMES = {
  asynchronous: 'Asynchronous',
  semi_synchronous: 'Semi-synchronous',
  synchronous: 'Synchronous',
  consensus: 'Consensus',
} as const;

function nameOf(
  { replication, replicas, readQuorum, writeQuorum, reads, readsSkipLeader }: ReplicationConfig,
  product: Findings['product'],
): string {
  const title = product?.title;
  const quorums = `N = ${replicas}, R = ${readQuorum}, W = ${writeQuorum}`;
  if (replication === 'leaderless') return title === undefined ? quorums : `${title} with ${quorums}`;
  const mode = `${MODE_NAMES[replication]} replication`;
  // Outside consensus groups, "replicas" often means the followers only.
  const nodes =
    replication === 'consensus'
      ? `on ${plural(replicas, 'replica')}`
      : `(leader and ${plural(replicas - 1, 'follower')})`;
  const source = readsSkipLeader === true ? 'followers' : READ_SOURCES[reads];
  // Many products let a follower serve a confirmed read.
  const path = reads === 'confirmed' ? 'quorum-confirmed reads' : `reads from ${source}`;
  return `${title ?? mode} ${nodes} with ${product?.readPathNames?.[reads] ?? path}`;
}

export function evidenceOf({ config, analysis, timing }: Findings): Evidence[] {
  const counterexamples = [...new Set(analysis.violates.map(({ history }) => history))];
  const histories = counterexamples.map((history): Evidence => {
    const models = analysis.violates.filter((each) => each.history === history).map(({ model }) => model);
    return {
      kind: 'history',
      claim: `not ${models.join(', ')}: ${describeSteps(SHORT_HISTORIES[history]).join('; ')}`,
      method: 'history checker',
      result: `violated: ${checkShortHistory(history).sentence}`,
    };
  });
  const intersection: Evidence = {
    kind: 'computation',
    claim: `every read ${quorumsIntersect(config) ? 'reaches' : 'does not reach'} a replica that has the last completed write`,
    method: `R + W > N${config.sloppyQuorum ? ' without a sloppy quorum' : ''}`,
    result: `R = ${config.readQuorum}, W = ${config.writeQuorum}, N = ${config.replicas}`,
  };
  const simulated: Evidence[] =
    timing === undefined
      ? []
      : [
          {
            kind: 'simulation',
            claim: 'latency and staleness of reads',
            method: `WARS model, ${timing.source}`,
            result: `${timing.estimate.trials} trials${timing.stopReason === undefined ? '' : `; ${timing.stopReason}`}`,
          },
        ];
  return [...histories, ...(config.replication === 'leaderless' ? [intersection] : []), ...simulated];
}

function assumptionsOf({ config, analysis, timing, cheapest, product }: Findings): Note[] {
  const implied = violatedThroughMonotonicReads(analysis);
  const { replication, reads, versions, sloppyQuorum, stickySessions } = config;
  const hasLeader = replication !== 'leaderless';
  const all: readonly (readonly [boolean, Note])[] = [
    [true, 'Replicas can crash, be partitioned and recover with their data, but are not Byzantine.'],
    [true, minor('The models apply to single reads and writes, not to transactions.')],
    [
      implied.length > 0,
      `The counterexample for ${implied.join(' and ')} shows no reordered write: the definition used here includes monotonic-reads.`,
    ],
    [!hasLeader && versions === 'wall_clock', "A client's clock never goes backward."],
    [hasLeader, 'A new leader has the longest log of a majority. Writes that only the old leader had are lost.'],
    [
      blocksOnAnyFollower(config),
      'Writes stop while a follower is down. If it is dropped instead, replication is semi-synchronous.',
    ],
    [reads === 'lease', 'Clock drift stays within the bound that the lease assumes.'],
    [stickySessions, 'A session blocks or fails while no replica has all its earlier reads and writes.'],
    [
      timing?.isAssumed === true && hasLeader,
      text`staleness uses default network delays, and is no estimate of replication lag. Pass ${arg('latency.lag_ms')} for one.`,
    ],
    [timing !== undefined, minor('Staleness ignores read repair and anti-entropy, which make reads fresher.')],
    [timing !== undefined && sloppyQuorum, minor('Staleness assumes that no fallback node is needed.')],
    [timing !== undefined && hasLeader, minor('Latency and staleness count the leader as one of the replicas.')],
    [
      cheapest.length > 0 && product === undefined,
      'Cheapest means the fewest responses to wait for, with as many reads as writes. One of three or more replicas may fail.',
    ],
  ];
  return all.filter(([applies]) => applies).map(([, note]) => note);
}

function blocksOnAnyFollower({ replication, productHazard }: ReplicationConfig): boolean {
  return replication === 'synchronous' && productHazard === undefined;
}

export function referencesOf({ config, timing }: Findings): ConsistencyReport['references'] {
  const ids: readonly ReferenceId[] = [
    'herlihy1990',
    'terry1994',
    'abadi2012',
    ...(config.replication === 'leaderless' ? (['gifford1979', 'attiya1995'] as const) : []),
    ...(timing === undefined ? [] : (['bailis2012'] as const)),
  ];
  return ids.map(reference);
}

function nextSteps(findings: Findings): Note[] {
  const { missing, cheapest, analysis, required, config, product } = findings;
  const best = closestConfig(findings);
  const steps: Note[] = leaderReadAdvice(findings);
  // If only faults cause the violation, a remedy must survive faults, and must not stop writes when a follower fails.
  const remedy = product?.remedy;
  const isNoBetter =
    remedy !== undefined &&
    (!remedy.toleratesFaults || blocksOnAnyFollower(remedy.config)) &&
    missing.every(({ needsFault }) => needsFault);
  if (missing.length > 0 && product !== undefined && !isNoBetter) steps.push(productAdvice(product, required, config));
  else if (missing.length > 0 && product === undefined && best !== undefined) {
    steps.push(
      `${steps.length === 0 ? 'Switch' : 'Or switch'} to the ${best === cheapest[0] ? 'first' : 'second'} configuration in cheapest, which guarantees ${formatList(required)}${best.config.stickySessions ? ' within one session' : ''}.`,
    );
  }
  if (required.length === 0 && analysis.violates.length > 0)
    steps.push(
      minor(text`Set e.g. ${arg('required', ['linearizable'])} to get the cheapest configuration that guarantees it.`),
    );
  if (config.replication === 'leaderless')
    steps.push(minor(text`Call ${call('analyze_quorum')} for the availability and load of these quorums.`));
  return [
    ...steps,
    minor(
      text`Record a history and call ${call('check_history')} to see whether the real store satisfies these models.`,
    ),
  ];
}

/** Reading from the leader is the usual fix, and costs less than a new replication mode. */
function leaderReadAdvice({ missing, cheapest: [best], required, config, product }: Findings): string[] {
  const remedy = product?.remedy?.config;
  const isCostly =
    product === undefined ? best !== undefined : remedy?.replication === 'synchronous' && remedy.reads === 'any';
  const isLagging =
    config.replication !== 'leaderless' && config.reads === 'any' && missing.some(({ needsFault }) => !needsFault);
  if (!isCostly || !isLagging) return [];
  const { guaranteesWithoutFaults } = analyzeGuarantees({ ...config, reads: 'leader' });
  return required.every((model) => guaranteesWithoutFaults.includes(model))
    ? [`Send the reads that need ${nounsOf(required)} to the leader, which suffices except during a failover.`]
    : [];
}

function productAdvice(
  product: NonNullable<Findings['product']>,
  required: readonly ObjectModel[],
  current: ReplicationConfig,
): string {
  const { title, remedy, isRoutedByClient } = product;
  const models = nounsOf(required);
  if (remedy === undefined) return `No modeled setting of ${title} guarantees ${models}.`;
  const changes = formatList(Object.entries(remedy.changes).map(([name, value]) => `${name}=${value}`));
  const configuration = nameOf(remedy.config, product);
  if (remedy.toleratesFaults) {
    const cost = blocksOnAnyFollower(remedy.config) ? ' Writes then stop while any follower is down.' : '';
    const scope = remedy.config.stickySessions ? ' within one session' : '';
    return changes === ''
      ? `Use ${configuration}, which guarantees ${models}${scope}.`
      : `Set ${changes}, and keep the other settings: ${configuration} then guarantees ${models}${scope}.${cost}`;
  }
  // In other products, the changed setting selects the read path.
  const needsRouting = isRoutedByClient === true && remedy.config.reads !== current.reads;
  const path = needsRouting ? `, with reads from ${READ_SOURCES[remedy.config.reads]},` : '';
  const subject = changes === '' ? configuration : `Setting ${changes}${path}`;
  return `${subject} guarantees ${models} except under ${formatList(faultsViolating(remedy.config, required), 'or')}.`;
}
