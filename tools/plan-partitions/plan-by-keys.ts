/**
 * Plans that follow from the keys themselves: ranges of them, or tenants that their names begin with.
 */

import { balanceOf } from '../../src/engines/partitioning/balance.ts';
import type { PlacementNode } from '../../src/engines/partitioning/placement.ts';
import { isolateTenants, tenantsOf } from '../../src/engines/partitioning/tenants.ts';
import type { Workload } from '../../src/engines/partitioning/workload.ts';
import { fail } from '../../src/kernel/failure.ts';
import { plural } from '../../src/kernel/format.ts';
import { type AskedLoad, limitEvidence, partitionsNeeded } from './asked-load.ts';
import { numberedNodes } from './asked-nodes.ts';
import { drawLoads } from './charts.ts';
import { percent, rounded } from './figures.ts';
import { findHotKeys } from './hot-keys.ts';
import { type KeyPlan, planRanges } from './ranges.ts';
import type { PartitionReport, PartitionRequest } from './schema.ts';

export function planByKeys(
  request: PartitionRequest,
  load: AskedLoad,
  nodes: readonly PlacementNode[],
  partitions: number | undefined,
): PartitionReport {
  const { scheme, charts } = request;
  const { workload } = load;
  if (workload === undefined) return scheme === 'range' ? countRanges(load) : failWithoutKeys(scheme);
  const isByRange = scheme === 'range';
  if (isByRange && workload.requests === undefined) return failWithoutKeys(scheme);
  const plan = isByRange ? planRanges(workload, load, nodes, partitions) : planTenants(workload, nodes, partitions);
  const { holders, shares } = plan;
  const hot = findHotKeys(workload, { nodes: holders.length, loadMax: load.loadMax });
  const { peakToMean, cv, fullest } = balanceOf(
    shares,
    holders.map(({ weight }) => weight),
  );
  return {
    summary: `${plan.what}; the fullest of ${holders.length} has ${rounded(peakToMean)} times its fair share of the requests.`,
    placement: {
      algorithm: scheme,
      nodes: holders.map(({ id }, index) => ({ node: id, share: rounded(shares[index] as number) })),
    },
    balance: {
      peak_to_mean: rounded(peakToMean),
      cv: rounded(cv),
      fullest: holders[fullest]?.id ?? '',
      of: 'requests',
    },
    ...plan.report,
    hot_keys: [...hot.rows],
    ...(charts && { charts: { load_svg: drawLoads(holders, shares, true) } }),
    lookups: [],
    evidence: [
      ...limitEvidence(load),
      {
        kind: 'computation',
        claim: `${plan.what}.`,
        method:
          scheme === 'range'
            ? 'ranges filled from the left, then evened out'
            : 'largest tenants first, the others by jump hash',
        result: workload.requests === undefined ? 'from the distribution' : `from ${plural(workload.requests, 'key')}`,
      },
    ],
    assumptions: [...plan.assumptions],
    references: [],
    next_steps: [...hot.advice, ...plan.advice],
  };
}

/** Without keys their number is known, and not where they begin. */
function countRanges(load: AskedLoad): PartitionReport {
  const needed = partitionsNeeded(load);
  if (needed === undefined) return failWithoutKeys('range');
  return {
    summary: `${needed.text} Where to split them follows from the keys.`,
    lookups: [],
    evidence: limitEvidence(load),
    assumptions: ['Data and requests are spread evenly over the ranges.'],
    references: [],
    next_steps: ['Send a random sample of keys, or the path of a file with one per line, to get the split points.'],
  };
}

function planTenants(workload: Workload, nodes: readonly PlacementNode[], partitions = nodes.length): KeyPlan {
  if (partitions === 0) {
    return fail('input/missing', {
      message: 'the number of partitions is missing',
      path: 'partitions',
      expected: 'partitions, or nodes',
      nextStep: 'For example partitions=64.',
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
    `Give ${largest} partitions of their own (${percent(1 - others.share)} of the requests): the fullest partition ` +
    `then has ${rounded(partitions * Math.max(...loads))} times the mean instead of ${rounded(hashedPeakToMean)}.`;
  return {
    what: `${plural(isolated.length, 'tenant')} of ${isolated.length + others.tenants} with partitions of their own`,
    report: { tenants },
    holders: numberedNodes(partitions),
    shares: loads,
    advice: isolated.length === 0 ? [] : [advice],
    assumptions: isSample ? ['A key begins with its tenant, up to the first of : / | #.'] : [],
  };
}

function failWithoutKeys(scheme: string): never {
  return fail('input/missing', {
    message: `scheme="${scheme}" is planned from the keys themselves`,
    path: 'keys',
    expected: 'a sample of keys, each repeated as often as it is requested, or the path of a file with one per line',
    nextStep: 'For example keys=["acme:order:17","globex:order:4"]; a thousand drawn at random say more.',
  });
}
