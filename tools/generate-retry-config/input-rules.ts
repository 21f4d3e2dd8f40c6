/** Adjusts requests with a library that has no generator, or with settings under which the policy cannot work. */

import { ATTEMPTS_MAX, DEFAULT_POLICY } from '../../src/engines/retry/policy.ts';
import { RETRY_TARGETS } from '../../src/engines/retry/targets/catalog.ts';
import { isMisspelling } from '../../src/kernel/closest-name.ts';
import { formatList, formatNumber, formatPercent } from '../../src/kernel/format.ts';
import type { Adjustment, InputRule } from '../../src/kernel/input-rules.ts';
import { ALL_NAMES, findName, lookUp } from '../../src/kernel/names.ts';
import { slugify } from '../../src/kernel/slugify.ts';
import { arg, text } from '../../src/kernel/text.ts';
import type { RetryRequest } from './schema.ts';
import { targetNames } from './target-configs.ts';

type Adjusted = Adjustment<RetryRequest> | undefined;

export const RETRY_INPUT_RULES: readonly InputRule<RetryRequest>[] = [
  listTargets,
  chooseAmongTargets,
  resolveTargets,
  limitAttempts,
  readZeroAttempts,
  convertJitterFromMs,
  noteTimeoutAboveDeadline,
];

const TARGET_ALIASES: Readonly<Record<string, string>> = {
  axios: 'axios-retry',
  requests: 'urllib3',
  botocore: 'boto3',
  aws: 'aws-config',
  'aws-sdk': 'aws-config',
  kafka: 'kafka-producer',
  retryablehttp: 'go-retryablehttp',
  'react-query': 'tanstack-query',
  'grpc-go': 'grpc',
  'grpc-java': 'grpc',
  'grpc-python': 'grpc',
  'grpc-js': 'grpc',
  'grpc-dotnet': 'grpc',
  'aws-sdk-go-v2': 'aws-config',
  'aws-cli': 'aws-config',
  'microsoft-extensions-http-resilience': 'dotnet-http-resilience',
  'aws-sdk-js-v3': 'aws-sdk-js',
  'k8s-job': 'kubernetes-job',
  'temporal-typescript': 'temporal',
};

/** Names that several targets share. The first target is the one that such a name returns. */
const SHARED_NAMES: Readonly<Record<string, readonly string[]>> = {
  spring: ['spring-retry', 'spring-framework', 'resilience4j'],
  'spring-boot': ['spring-retry', 'spring-framework', 'resilience4j'],
  kubernetes: ['kubernetes-job', 'gateway-api'],
  k8s: ['kubernetes-job', 'gateway-api'],
};

/** Libraries to suggest if a target names a language. */
const LANGUAGE_TARGETS: ReadonlyMap<string, string> = new Map([
  ['python', 'tenacity'],
  ['javascript', 'p-retry'],
  ['typescript', 'p-retry'],
  ['node', 'p-retry'],
  ['go', 'cenkalti-backoff'],
  ['java', 'resilience4j'],
  ['csharp', 'polly'],
  ['dotnet', 'polly'],
  ['rust', 'backon'],
]);

const INT32_MAX = 2 ** 31 - 1;
const UNLIMITED = { meaning: 'unlimited attempts', change: { max_attempts: -1 } };
const NO_RETRIES = { meaning: 'no retries', change: { max_attempts: 1 } };

/** Temporal reads 0 as unlimited, and Istio as no retries. Elsewhere, a caller who gives waits expects retries. */
function readZeroAttempts(request: RetryRequest): Adjusted {
  if (request.max_attempts !== 0) return undefined;
  const targets = RETRY_TARGETS.filter(({ name, zeroAttempts }) => zeroAttempts && request.targets.includes(name));
  const meanings = new Set(targets.map(({ zeroAttempts }) => zeroAttempts));
  const hasWaits = request.initial_delay_ms !== DEFAULT_POLICY.initialDelayMs || request.max_delay_ms !== undefined;
  const isUnlimited = meanings.size === 0 ? hasWaits : !meanings.has('no retries');
  const [chosen, other] = isUnlimited ? [UNLIMITED, NO_RETRIES] : [NO_RETRIES, UNLIMITED];
  const source = meanings.size === 1 ? `, as in ${targets[0]?.title}` : '';
  return {
    change: chosen.change,
    conditions: [text`${arg('max_attempts', 0)} is read as ${chosen.meaning}${source}.`],
    otherReadings: [other],
  };
}

/** Libraries write unlimited attempts as -1 or the largest integer. */
function limitAttempts({ max_attempts: attempts }: RetryRequest): Adjusted {
  if (attempts >= 0 && attempts <= ATTEMPTS_MAX) return undefined;
  if (attempts < 0 || attempts >= INT32_MAX)
    return {
      change: { max_attempts: -1 },
      facts: [text`${arg('max_attempts')} ${attempts} is read as unlimited (1 disables retries).`],
    };
  return {
    change: {},
    conditions: [
      text`${arg('max_attempts')} is outside the supported range, so the figures stop at ${ATTEMPTS_MAX} attempts.`,
    ],
  };
}

/** Up to 100, the value may also be a percentage. */
function convertJitterFromMs({ jitter, jitter_mode: mode, initial_delay_ms: delayMs }: RetryRequest): Adjusted {
  if (jitter <= 1) return undefined;
  const fraction = Math.min(1, Number((jitter / delayMs).toPrecision(2)));
  if (mode !== 'proportional') return { change: { jitter: fraction } };
  const mayBePercent = jitter <= 100 && fraction !== jitter / 100;
  return {
    change: { jitter: fraction },
    conditions: [
      text`${arg('jitter')} is a fraction, so ${formatNumber(jitter)} is read as milliseconds of the first wait: the policy uses ±${formatPercent(fraction)} of each wait, not a fixed time.`,
    ],
    otherReadings: mayBePercent ? [{ meaning: `±${jitter}% of each wait`, change: { jitter: jitter / 100 } }] : [],
  };
}

function listTargets({ targets }: RetryRequest): Adjusted {
  if (!targets.includes(ALL_NAMES)) return undefined;
  const names = targetNames();
  const half = Math.ceil(names.length / 2);
  const [first, second] = [names.slice(0, half).join(', '), names.slice(half).join(', ')];
  return {
    change: { targets: targets.filter((target) => target !== ALL_NAMES) },
    conditions: [`The ${names.length} targets include ${first}. The others are ${second}.`],
  };
}

function chooseAmongTargets({ targets }: RetryRequest): Adjusted {
  const readings = targets.map((target) => lookUp(target, SHARED_NAMES) ?? [target]);
  const chosen = readings.map(([first = '']) => first);
  return {
    change: { targets: chosen },
    conditions: readings.map(([first, ...others], index) =>
      others.length === 0 ? undefined : `Assumed: ${targets[index]} means ${first}, not ${formatList(others, 'or')}.`,
    ),
    otherReadings: readings.flatMap(([, ...others], index) =>
      others.map((name) => ({ meaning: name, change: { targets: chosen.with(index, name) } })),
    ),
  };
}

export function resolveTarget(name: string): string {
  return lookUp(name, TARGET_ALIASES) ?? findName(name, targetNames()) ?? name;
}

function resolveTargets({ targets }: RetryRequest): Adjusted {
  const known = targetNames();
  const names = targets.map(resolveTarget);
  // The handler refuses these names, and shows the valid ones.
  const isRefused = (name: string): boolean => !/[a-z]/i.test(name) || name === 'list';
  const unsupported = names.filter(
    (name) => LANGUAGE_TARGETS.has(slugify(name)) || !(isRefused(name) || isMisspelling(name, known)),
  );
  return {
    change: { targets: names.filter((name) => !unsupported.includes(name)) },
    conditions: unsupported.length === 0 ? [] : [describeUnsupported(unsupported)],
  };
}

function describeUnsupported(names: readonly string[]): string {
  const libraries = names.flatMap((name) => LANGUAGE_TARGETS.get(slugify(name)) ?? []);
  return libraries.length === names.length
    ? `Targets are libraries, not languages: for code, use a target such as ${formatList([...new Set(libraries)])}.`
    : `There is no generator for ${formatList(names, 'or')}, whose own defaults and backoff formula are not modeled and may differ.`;
}

function noteTimeoutAboveDeadline({
  attempt_timeout_ms: timeoutMs = 0,
  deadline_ms: deadlineMs = Infinity,
}: RetryRequest): Adjusted {
  if (timeoutMs <= deadlineMs) return undefined;
  return {
    change: {},
    facts: [
      `The attempt timeout exceeds the deadline of ${formatNumber(deadlineMs)} ms, so the analysis uses the deadline for both.`,
    ],
  };
}
