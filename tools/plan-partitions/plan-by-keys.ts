/** Plans derived from the keys themselves: key ranges, or tenants identified by key prefix. */

import { balanceOf, peakOf } from '../../src/engines/partitioning/balance.ts';
import type { PlacementNode } from '../../src/engines/partitioning/placement.ts';
import { isolateTenants, tenantsOf } from '../../src/engines/partitioning/tenants.ts';
import type { Workload } from '../../src/engines/partitioning/workload.ts';
import { fail } from '../../src/kernel/failure.ts';
import { plural } from '../../src/kernel/format.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { answerOf } from './answer.ts';
import { renderLoadChart } from './charts.ts';
import { percent, rounded } from './format.ts';
import { describeKeyLimit, findHotKeys } from './hot-keys.ts';
import { type KeyPlan, planRanges, SEQUENTIAL_CAVEAT } from './ranges.ts';
import { limitEvidence, partitionsNeeded, type RequestLoad } from './request-load.ts';
import { numberedNodes } from './request-nodes.ts';
import type { PartitionReport, PartitionRequest } from './schema.ts';

/** A plan places every tenant again for each number of isolated tenants. */
const TENANT_PARTITIONS_MAX = 50_000;

export function planByKeys(
  request: PartitionRequest,
  load: RequestLoad,
  nodes: readonly PlacementNode[],
  partitions: number | undefined,
): PartitionReport {
  const { scheme, charts } = request;
  const { workload } = load;
  const isByRange = scheme === 'range';
  if (isByRange && workload?.requests === undefined) return countRanges(load);
  const tenantPartitions = partitions ?? (nodes.length || (partitionsNeeded(load)?.count ?? 0));
  if (workload === undefined) return describeTenants(partitions ?? nodes.length);
  const plan = isByRange ? planRanges(workload, load, nodes, partitions) : planTenants(workload, tenantPartitions);
  const { targets, shares } = plan;
  const hot = findHotKeys(workload, { nodes: targets.length, loadMax: load.loadMax });
  const { peakToMean, cv, fullest } = balanceOf(
    shares,
    targets.map(({ weight }) => weight),
  );
  const peak = `peak load over ${plural(targets.length, targets === nodes ? 'node' : 'partition')} is ${rounded(peakToMean)} times the fair share of ${workload.requests === undefined ? '' : 'the sampled '}requests`;
  const managed = isByRange ? undefined : load.system;
  return {
    ...answerOf(
      {
        failures: [describeKeyLimit(load)],
        results: [`${plan.description}. With this plan, ${peak}.`],
        conditions: [
          managed &&
            `${managed.title} assigns partitions by itself, so this plan only shows which tenants need several keys.`,
        ],
        nextSteps: hot.advice,
      },
      plan.notes,
    ),
    placement: {
      algorithm: scheme,
      nodes: targets.map(({ id }, index) => ({ node: id, share: rounded(shares[index] as number) })),
    },
    balance: {
      peak_to_mean: rounded(peakToMean),
      cv: rounded(cv),
      fullest: targets[fullest]?.id ?? '',
      of: 'requests',
    },
    ...plan.report,
    hot_keys: [...hot.rows],
    ...(charts && { charts: { load_svg: renderLoadChart(targets, shares, true) } }),
    lookups: [],
    evidence: [
      ...limitEvidence(load),
      {
        kind: 'computation',
        claim: `${plan.description}.`,
        method:
          scheme === 'range'
            ? 'greedy split from the left, then rebalanced'
            : 'largest tenants first, the others by jump hash',
        result: workload.requests === undefined ? 'from the distribution' : `from ${plural(workload.requests, 'key')}`,
      },
    ],

    references: [],
  };
}

/** Without keys, only the number of ranges can be computed, not the split points. */
function countRanges(load: RequestLoad): PartitionReport {
  const needed = partitionsNeeded(load);
  return {
    ...answerOf({
      results: [needed?.text, 'Split points and the balance require a key sample.'],
      conditions: [needed && load.requestsNote, SEQUENTIAL_CAVEAT],
      details: ['Data and requests are spread evenly over the ranges.'],
      nextSteps: [
        text`Send a random sample of ${arg('keys')}, or the ${arg('path')} of a file with one per line, to get the split points.`,
      ],
    }),
    lookups: [],
    evidence: limitEvidence(load),

    references: [],
  };
}

/** Without tenant sizes, only the size at which a tenant overloads a partition can be computed. */
function describeTenants(partitions: number): PartitionReport {
  const threshold = partitions > 1 ? `${percent(1 / partitions)} of the requests` : 'the fair share of one partition';
  return {
    answer: {
      outcome: `Hashing by tenant keeps each tenant on one partition. Therefore, a tenant with more than ${threshold} causes skew under any placement, unless it is split by a second key.`,
      conditions: ['A plan requires the tenant sizes.'],
      nextSteps: [
        text`Give the request counts by tenant, e.g. ${arg('keys', { acme: 900, globex: 40 })}, or set ${arg('key_distribution')}.`,
      ],
    },
    lookups: [],
    evidence: [],

    references: [],
  };
}

function planTenants(workload: Workload, partitions: number): KeyPlan {
  if (partitions === 0) {
    return fail('input/missing', {
      message: 'the number of partitions is missing',
      path: 'partitions',
      expected: 'partitions, or nodes',
      nextStep: text`For example ${arg('partitions', 64)}.`,
    });
  }
  if (partitions > TENANT_PARTITIONS_MAX) {
    return fail('input/too_large', {
      message: 'there are too many partitions for a plan by tenant',
      path: 'partitions',
      received: plural(partitions, 'partition'),
      expected: `at most ${TENANT_PARTITIONS_MAX}`,
      nextStep: text`For example ${arg('partitions', 1024)}.`,
    });
  }
  const isSample = workload.requests !== undefined;
  const plan = isolateTenants(isSample ? tenantsOf(workload) : workload, partitions);
  const { isolated, others, loads, hashedPeakToMean } = plan;
  const largest = isolated.length === 1 ? 'the largest tenant' : `the ${isolated.length} largest tenants`;
  const tenants = {
    isolated: isolated.map((tenant) => ({ ...tenant, share: rounded(tenant.share) })),
    others: { ...others, share: rounded(others.share) },
    hashed_peak_to_mean: rounded(hashedPeakToMean),
  };
  const advice =
    `Give ${largest} dedicated partitions (${percent(1 - others.share)} of the requests): the peak partition load ` +
    `is then ${rounded(partitions * peakOf(loads))} times the mean instead of ${rounded(hashedPeakToMean)}.`;
  return {
    description: `${plural(isolated.length, 'tenant')} of ${isolated.length + others.tenants} with dedicated partitions`,
    report: { tenants },
    targets: numberedNodes(partitions),
    shares: loads,
    notes: {
      nextSteps: isolated.length === 0 ? [] : [advice],
      conditions: isSample ? ['The tenant is the key prefix up to the first of : / | #.'] : [],
    },
  };
}
