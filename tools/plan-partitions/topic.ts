/**
 * How many partitions a topic needs: enough for its producers, and one for each consumer that its readers need.
 *
 * The limits are the caller's: they depend on record sizes, acknowledgements and on what consumers do.
 */
import { fail } from '../../src/kernel/failure.ts';
import { formatNumber, plural } from '../../src/kernel/format.ts';
import type { PartitionReport, PartitionRequest } from './schema.ts';

/** Undefined where the question is not about a topic and its load. */
export function planTopic(request: PartitionRequest): PartitionReport | undefined {
  const { system, requests_per_second: rate, keys, path, nodes, partitions } = request;
  const { limit_per_second: produced, consumer_limit_per_second: consumed } = request;
  const isAsked = rate !== undefined && [keys, path, nodes, partitions].every((each) => each === undefined);
  if (system?.toLowerCase() !== 'kafka' || !isAsked) return undefined;
  if (produced === undefined && consumed === undefined) return failWithoutLimits(rate);
  const needs = [
    ...(produced === undefined ? [] : [{ of: 'writing', limit: produced }]),
    ...(consumed === undefined ? [] : [{ of: 'reading', limit: consumed }]),
  ].map((need) => ({ ...need, count: Math.ceil(rate / need.limit) }));
  const count = Math.max(...needs.map((need) => need.count));
  const reasons = needs.map((need) => `${need.count} for ${need.of}`).join(', ');
  const missing = produced === undefined ? 'writing' : consumed === undefined ? 'reading' : undefined;
  return {
    summary: `The topic needs at least ${plural(count, 'partition')}: ${reasons}.${missing === undefined ? '' : ` What ${missing} needs was not checked.`}`,
    lookups: [],
    evidence: needs.map(({ of, limit, count: partitionsFor }) => ({
      kind: 'computation',
      claim: `${partitionsFor} partitions are enough for ${of}.`,
      method: 'rate of the topic / rate of one partition, rounded up',
      result: `${formatNumber(rate)} / ${formatNumber(limit)}`,
    })),
    assumptions: ['Load is spread evenly over the partitions: a key that is much hotter than others breaks that.'],
    references: [],
    next_steps: [
      'Leave room for growth: partitions added later move keys, so the order of their records breaks.',
      'In a group, at most one consumer reads a partition: more consumers than partitions are idle.',
    ],
  };
}

function failWithoutLimits(rate: number): never {
  return fail('input/missing', {
    message: 'nothing says how much one partition takes; Kafka itself has no such limit',
    path: 'limit_per_second',
    expected:
      'the records per second that producers get into one partition, and that one consumer handles, as measured',
    nextStep: `For example {"system":"kafka","requests_per_second":${rate},"limit_per_second":10000,"consumer_limit_per_second":2000}.`,
  });
}
