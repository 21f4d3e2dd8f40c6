/** Adjusts requests that lack a measurement, or whose product, cluster size or timeout cannot be tuned. */

import { findProduct, productsNamedIn } from '../../src/catalog/products/catalog.ts';
import type { Topic } from '../../src/catalog/products/configuration.ts';
import { outageTopics } from '../../src/catalog/products/decisive-settings.ts';
import { productSlug } from '../../src/catalog/products/product-slug.ts';
import { voters } from '../../src/catalog/products/voting.ts';
import type { Detector } from '../../src/deployment/deployment.ts';
import { findDetector } from '../../src/deployment/detector.ts';
import { failoverOf } from '../../src/deployment/failover.ts';
import { mayNotResume } from '../../src/deployment/leader-loss.ts';
import { membersOf } from '../../src/deployment/members.ts';
import { readDeployment } from '../../src/deployment/read.ts';
import { splitTimers } from '../../src/deployment/timers.ts';
import { type ClassifiedProduct, requireModeled } from '../../src/deployment/unmodeled-settings.ts';
import { listSettings } from '../../src/deployment/wording.ts';
import { timeoutSettingOf } from '../../src/engines/elections/election-system.ts';
import { defaultSettings } from '../../src/engines/elections/fitted-settings.ts';
import { P99_TO_MEDIAN_MAX, samplePercentiles } from '../../src/engines/elections/round-trips.ts';
import { configuredTimeoutMs } from '../../src/engines/elections/tune.ts';
import type { SettingValues } from '../../src/engines/protocols/settings.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { fail } from '../../src/kernel/failure.ts';
import { formatNumber } from '../../src/kernel/format.ts';
import type { Adjustment, Adjustments, InputRule } from '../../src/kernel/input-rules.ts';
import { invariant } from '../../src/kernel/invariant.ts';
import { arg, call, text } from '../../src/kernel/text.ts';
import { OTHER_FORMS, type TimeoutRequest } from './schema.ts';
import { findNamedSetting, isTextbookRaft, scopeNotes } from './scope.ts';

type Adjusted = Adjustment<TimeoutRequest> | undefined;

export const TIMEOUT_INPUT_RULES: readonly InputRule<TimeoutRequest>[] = [
  nameTextbookRaft,
  assumeUsualTimeout,
  convertSettingUnit,
  resolveSettingName,
  read,
  describeScope,
  resolveSetting,
  questionLongSetting,
  assumeRoundTrip,
  raiseZeroRoundTrip,
  summarizeSamplesWithOutlier,
  treatOutlierAsPause,
  addThirdVoter,
  omitDerivedMaximum,
];

const LOCAL_RTT_MS = 1;
const LOOPBACK_RTT_MS = 0.1;

function nameTextbookRaft({ system }: TimeoutRequest): Adjusted {
  return isTextbookRaft(system) ? { change: { system: 'raft' } } : undefined;
}

/** Runs before `resolveSettingName`, which reduces `zookeeper syncLimit` to the bare product name. */
function assumeUsualTimeout({ system, setting_ms: settingMs }: TimeoutRequest): Adjusted {
  const isBareName = /^(?:apache-)?[a-z]+(?:-v?\d+)*$/.test(productSlug(system));
  const usual = settingMs !== undefined && isBareName ? findDetector(system)?.usualTimeout : undefined;
  return usual === undefined
    ? undefined
    : { change: { system: usual }, conditions: [text`Assumed: ${arg('setting_ms')} is the timeout of ${usual}.`] };
}

function resolveSettingName({ system, setting_ms: settingMs }: TimeoutRequest): Adjusted {
  const named = findNamedSetting(system);
  if (named === undefined) return undefined;
  if (named.isTimeout || settingMs === undefined) return { change: { system: named.modelId } };
  return {
    change: { system: named.modelId, setting_ms: undefined },
    conditions: [
      text`${arg('setting_ms')} had no effect, because ${named.setting} cannot be checked alone: compare it with the value in config.`,
    ],
  };
}

/** Leaves only the timers in `settings`. The product of a client or of a substitute is the one that has its detector. */
function read(request: TimeoutRequest, _: Budget, provided: readonly string[] = []): Adjustments<TimeoutRequest> {
  const { system, settings, nodes: count } = request;
  const named = findDetector(system);
  if (named === undefined) return undefined;
  const id = findProduct(named.id, 'replication')?.id;
  if (id === undefined)
    return [{ change: { detector: named } }, classify(named, { id: named.id }, settings ?? {}, request)];
  const name = findProduct(system, 'replication')?.id === id ? system : id;
  const size = provided.includes('nodes') ? count : undefined;
  const { deployment, notes } = readDeployment({ system: name, settings, node_count: size }, { sizeArgument: 'nodes' });
  const { product } = deployment;
  invariant(product !== undefined, 'a product was named');
  const detector = name === system && product.detector?.id === named.id ? product.detector : named;
  const nodes = deployment.nodes === undefined ? count : voters(membersOf(deployment)).length;
  const isOwn = failoverOf(product, 0)?.detector.title === detector.title;
  const unused = isOwn ? [] : Object.values(product.stated).flatMap(({ spelling }) => spelling ?? []);
  const harmlessBecause = 'only the timers decide how long a failover takes';
  return [
    {
      change: { deployment, detector, nodes, system: name === system ? product.name : system },
      ignored:
        unused.length === 0 ? [] : [{ what: `${listSettings([...new Set(unused)])} had no effect`, harmlessBecause }],
    },
    isOwn && mayNotResume(deployment) ? flagNoFailover(product.title) : undefined,
    // The other notes are about replication.
    ...notes.filter(({ undecided }) => undecided !== undefined && !productsNamedIn(system, 'replication')[1]),
    classify(detector, product, product.otherSettings, request, isOwn ? outageTopics(false) : []),
  ];
}

function flagNoFailover(title: string): Adjusted {
  return {
    remedy: text`Use ${call('analyze_quorum')} to see which failure stops it.`,
    undecided: {
      reason: `With these members and settings, ${title} does not survive every failure of one node, so writes may not resume.`,
      assumption: 'a failover is possible',
    },
  };
}

function classify(
  detector: Detector,
  product: ClassifiedProduct,
  settings: SettingValues,
  request: TimeoutRequest,
  topics: readonly Topic[] = [],
): Adjusted {
  const { timers, others } = splitTimers(detector, settings);
  // A configuration without a timer has the default ones, unless another argument gives the timeout.
  const isConfigured =
    Object.keys(request.settings ?? {}).some((name) => name !== 'version') &&
    OTHER_FORMS.every((name) => request[name] === undefined);
  const change = { settings: isConfigured || Object.keys(timers).length > 0 ? timers : undefined };
  return { change, ...requireModeled(product, others, ['timing', 'automatic failover', ...topics]) };
}

function describeScope({ system }: TimeoutRequest): Adjusted {
  return { conditions: scopeNotes(system) };
}

/** A value below this is never meant as milliseconds by a user of a setting that counts in seconds or ticks. */
const SHORTEST_TIMEOUT_MS = 100;

/**
 * Callers copy a value such as `ttl: 30` or `phi_convict_threshold: 12` from their configuration. The product cannot
 * take so few milliseconds, but a number of ticks could also be seconds.
 */
function convertSettingUnit({ system, setting_ms: value = 0 }: TimeoutRequest): Adjusted {
  const named = findNamedSetting(system);
  const model = findDetector(named?.modelId ?? system);
  if (model === undefined || named?.isTimeout === false || value === 0 || value > SHORTEST_TIMEOUT_MS) return undefined;
  const { name = '', unit, max = Infinity } = timeoutSettingOf(model) ?? {};
  const isTick = typeof unit === 'string';
  const unitMs = isTick ? defaultSettings(model).duration({ [unit]: 1 }) : (unit ?? 1);
  if (unitMs <= SHORTEST_TIMEOUT_MS || value > max) return undefined;
  const asMs = { meaning: `${value} ms`, change: { setting_ms: undefined, election_timeout_min_ms: value } };
  const asSeconds = { meaning: `${value} s`, change: { setting_ms: value * 1000 } };
  return {
    change: { setting_ms: value * unitMs },
    conditions: [
      text`Assumed: ${arg('setting_ms')} means ${name}=${value}, which is ${formatNumber(Math.round(value * unitMs))} ms${isTick ? ` with the default ${unit}` : ''}.`,
    ],
    otherReadings: [
      ...(value === SHORTEST_TIMEOUT_MS ? [asMs] : []),
      ...(isTick && unitMs !== 1000 && named === undefined ? [asSeconds] : []),
    ],
  };
}

/** For most products, the timeout setting is the minimum time without a heartbeat. */
function resolveSetting(request: TimeoutRequest): Adjusted {
  const { detector, setting_ms: settingMs, election_timeout_min_ms: minMs, node_timeouts_ms: nodeTimeouts } = request;
  if (settingMs === undefined) return undefined;
  if (nodeTimeouts !== undefined || (minMs ?? settingMs) !== settingMs) {
    return fail('input/conflict', {
      message: 'election timeouts are specified twice',
      path: 'setting_ms',
      expected: 'only one of setting_ms, election_timeout_min_ms and node_timeouts_ms',
      nextStep: text`Omit ${arg(nodeTimeouts === undefined ? 'election_timeout_min_ms' : 'setting_ms')}.`,
    });
  }
  return detector?.mainSetting === undefined
    ? { change: { setting_ms: undefined, election_timeout_min_ms: settingMs } }
    : { change: { election_timeout_min_ms: undefined } };
}

const LONG_SETTING_MS = 300_000;
const LONG_SETTING_TO_DEFAULT = 20;

/** Products also have timeouts of minutes or hours, such as the delay before the data of a lost node is replicated. */
function questionLongSetting({
  detector: model,
  setting_ms: settingMs,
  election_timeout_min_ms: valueMs = settingMs ?? 0,
}: TimeoutRequest): Adjusted {
  if (model === undefined || valueMs < LONG_SETTING_MS) return undefined;
  if (model.processingLimit !== undefined) {
    return {
      change: {},
      conditions: [
        `If ${formatNumber(valueMs)} ms is your ${model.processingLimit.setting}, it must only exceed the longest processing time, and this answer does not apply to it.`,
      ],
    };
  }
  const defaultMs = configuredTimeoutMs(model, defaultSettings(model));
  if (valueMs < LONG_SETTING_TO_DEFAULT * defaultMs) return undefined;
  return {
    change: {},
    conditions: [
      `${formatNumber(valueMs)} ms is far above the default failure detection timeout of ${formatNumber(Math.round(defaultMs))} ms: if it is the value of another setting, this answer does not apply to it.`,
    ],
  };
}

/** No terrestrial network has a median round trip of half this. */
const NETWORK_P99_MAX_MS = 1000;

/** The answer names the assumed round trip, unless the system has no model. */
function assumeRoundTrip({ rtt_ms: medianMs, rtt_p99_ms: p99Ms, rtt_samples_ms: samplesMs }: TimeoutRequest): Adjusted {
  if ((medianMs ?? samplesMs) !== undefined) return undefined;
  if (p99Ms === undefined || p99Ms >= NETWORK_P99_MAX_MS) return { change: { rtt_ms: LOCAL_RTT_MS } };
  return { change: { rtt_ms: p99Ms / 2 } };
}

function raiseZeroRoundTrip({ rtt_ms: medianMs }: TimeoutRequest): Adjusted {
  if (medianMs !== 0) return undefined;
  return {
    change: { rtt_ms: LOOPBACK_RTT_MS },
    facts: [`Assumed: a median round trip of ${LOOPBACK_RTT_MS} ms instead of 0.`],
  };
}

/** Lets the next rule treat a stall among the samples as a pause. */
function summarizeSamplesWithOutlier({ rtt_ms: givenMs, rtt_samples_ms: samplesMs }: TimeoutRequest): Adjusted {
  if (samplesMs === undefined || givenMs !== undefined) return undefined;
  const { medianMs, p99Ms } = samplePercentiles(samplesMs);
  if (medianMs === 0 || p99Ms <= P99_TO_MEDIAN_MAX * medianMs) return undefined;
  return { change: { rtt_samples_ms: undefined, rtt_ms: medianMs, rtt_p99_ms: p99Ms } };
}

function treatOutlierAsPause({
  rtt_ms: medianMs = 0,
  rtt_p99_ms: p99Ms = 0,
  pause_ms: pauseMs = 0,
}: TimeoutRequest): Adjusted {
  if (medianMs === 0 || p99Ms <= P99_TO_MEDIAN_MAX * medianMs) return undefined;
  return {
    change: { rtt_p99_ms: undefined, pause_ms: Math.max(pauseMs, p99Ms) },
    conditions: [
      `A 99th percentile of ${formatNumber(p99Ms)} ms is a stall rather than latency, so it is treated as a pause. Find its cause.`,
    ],
  };
}

function addThirdVoter({ detector: product, nodes }: TimeoutRequest): Adjusted {
  if (product === undefined || nodes > 2) return undefined;
  const { title, hasExternalCoordinator, hasOwnQuorumRule } = product;
  const assuming = (count: 2 | 3, reason: string, isViolation = true): Adjusted => ({
    change: { nodes: count },
    undecided: { reason, assumption: `there are ${count} members`, isViolation },
  });
  if (nodes === 1) {
    return hasExternalCoordinator
      ? assuming(2, 'A single member has no standby, but an expired timeout still interrupts it.')
      : assuming(3, 'A single member cannot fail over, and a longer election timeout does not help it.');
  }
  if (hasExternalCoordinator) return undefined;
  return hasOwnQuorumRule
    ? assuming(3, `Whether two nodes of ${title} can fail over is not modeled here.`, false)
    : assuming(3, `${title} cannot fail over with two voters, whatever the timeouts: the survivor is not a majority.`);
}

function omitDerivedMaximum({
  detector: product,
  setting_ms: settingMs,
  election_timeout_min_ms: minMs = settingMs,
  election_timeout_max_ms: maxMs,
}: TimeoutRequest): Adjusted {
  if (product === undefined || minMs === undefined || maxMs === undefined) return undefined;
  if (Object.keys(product.timeoutMax ?? {}).some((name) => !(name in product.timeout))) return undefined;
  return {
    change: { election_timeout_max_ms: undefined },
    ignored: [
      {
        what: text`${arg('election_timeout_max_ms')} had no effect`,
        harmlessBecause: `${product.title} has no such setting`,
      },
    ],
  };
}
