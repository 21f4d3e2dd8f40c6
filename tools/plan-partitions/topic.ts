/**
 * Computes the partition count of a Kafka topic or Kinesis stream: enough for the producer rate, and one partition per required consumer.
 *
 * The caller supplies Kafka's limits, because they depend on record sizes, acknowledgments and consumer processing.
 */

import { resolveAlgorithmName } from '../../src/engines/partitioning/create-placement.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { formatNumber, plural } from '../../src/kernel/format.ts';
import { arg, text } from '../../src/kernel/text.ts';
import type { Findings } from './answer.ts';
import { isKafka } from './kafka-clients.ts';
import { KINESIS } from './kinesis.ts';
import { hasGivenKeys } from './request-keys.ts';
import type { RequestLoad } from './request-load.ts';
import { hasGivenNodes } from './request-nodes.ts';
import type { PartitionReport, PartitionRequest } from './schema.ts';
import { requestHash, requestPartitions } from './settings.ts';

/** Returns undefined unless the request is about sizing a topic. */
export function planTopic(request: PartitionRequest): PartitionReport | undefined {
  const terms = termsOf(request);
  return terms && sizeTopic(request, terms, request.partitions);
}

function sizeTopic(
  request: PartitionRequest,
  terms: Terms,
  partitions: number | undefined,
): PartitionReport | undefined {
  const { requests_per_second: rate, limit_per_second: produced, consumer_limit_per_second: consumed } = request;
  if (rate === undefined) return undefined;
  if (produced === undefined && consumed === undefined) return reportWithoutLimits(rate, partitions);
  const needs = [
    ...(produced === undefined ? [] : [{ of: 'writing', limit: produced }]),
    ...(consumed === undefined ? [] : [{ of: 'reading', limit: consumed }]),
  ].map((need) => ({ ...need, count: Math.ceil(rate / need.limit) }));
  const count = Math.max(...needs.map((need) => need.count));
  const reasons = needs
    .map((need) => `${need.count} for ${need.of}${need.of === 'reading' ? ', with as many consumers' : ''}`)
    .join(', ');
  const missing = produced === undefined ? 'writing' : consumed === undefined ? 'reading' : undefined;
  const comparison =
    partitions === undefined
      ? undefined
      : `A count of ${partitions} is ${partitions < count ? 'too low' : `enough if ${terms.condition}`}.`;
  return {
    answer: {
      outcome: `The ${terms.log} needs at least ${plural(count, terms.unit)}: ${reasons}.`,
      conditions: [comparison, missing && `The limit for ${missing} was not checked.`],
      details: ['Load is spread evenly over the partitions. A hot key violates this assumption.'],
      nextSteps: terms.advice,
    },
    lookups: [],
    evidence: needs.map(({ of, limit, count: requiredCount }) => ({
      kind: 'computation',
      claim: `${requiredCount} partitions are enough for ${of}.`,
      method: 'rate of the topic / rate of one partition, rounded up',
      result: `${formatNumber(rate)} / ${formatNumber(limit)}`,
    })),

    references: [],
  };
}

/** Sizes a Kafka topic for a request that also has nodes, keys or a change. */
export function describeTopicSize(
  request: PartitionRequest,
  algorithm: string,
  { workload }: RequestLoad,
): Findings | undefined {
  const hasLimit = (request.limit_per_second ?? request.consumer_limit_per_second) !== undefined;
  if (!isKafka(algorithm) || request.system !== undefined || (!hasLimit && workload !== undefined)) return undefined;
  const { answer } = sizeTopic(request, TOPIC, request.change?.partitions ?? requestPartitions(request)) ?? {};
  return answer && { results: [answer.outcome], remedy: answer.remedy, conditions: answer.conditions };
}

interface Terms {
  readonly log: string;
  readonly unit: string;
  /** The condition under which the computed count suffices. */
  readonly condition: string;
  readonly advice: readonly string[];
}

const TOPIC: Terms = {
  log: 'topic',
  unit: 'partition',
  condition: 'the load is even',
  advice: [
    'Leave room for growth: adding partitions later moves keys and breaks their record order.',
    'Within a group, each partition has at most one consumer, so consumers beyond the partition count are idle.',
  ],
};

const STREAM: Terms = {
  log: 'stream',
  unit: 'shard',
  condition: 'the load is even and no shard gets more than 1 MB per second',
  advice: [
    'Reads are throttled separately: a shard serves 5 GetRecords calls and 2 MB per second to all polling consumers together.',
  ],
};

function termsOf(request: PartitionRequest): Terms | undefined {
  const resolved = attempt(() => resolveAlgorithmName(request.algorithm));
  if (request.system !== undefined || !resolved.ok || !hasOnlyRates(request)) return undefined;
  if (resolved.value === KINESIS) return STREAM;
  return isKafka(resolved.value) ? TOPIC : undefined;
}

/** True if the request has a rate and nothing to look up or place. A change or a distribution needs partitions. */
export function hasOnlyRates(request: PartitionRequest): boolean {
  return (
    request.requests_per_second !== undefined &&
    !hasGivenKeys(request) &&
    !hasGivenNodes(request) &&
    (requestPartitions(request) === undefined ||
      (request.change ?? request.key_distribution ?? requestHash(request)) === undefined)
  );
}

function reportWithoutLimits(rate: number, partitions: number | undefined): PartitionReport {
  const share =
    partitions === undefined
      ? undefined
      : `With ${plural(partitions, 'partition')} and even load, each partition and its consumer must sustain ${formatNumber(Math.ceil(rate / partitions))} records per second.`;
  return {
    answer: {
      outcome: 'Without a limit per partition, the rate alone gives no partition count.',
      remedy: text`Divide the rate by the measured rate of one partition (${arg('limit_per_second')}) and of one consumer (${arg('consumer_limit_per_second')}), and take the larger result.`,
      facts: [share],
      nextSteps: TOPIC.advice,
    },
    lookups: [],
    evidence: [],

    references: [],
  };
}
