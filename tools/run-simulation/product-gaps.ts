/** States where the simulated protocol does not behave like the named product. */

import { UNMODELED_FAULTS } from '../../src/catalog/products/calibration.ts';
import type { SimulationModel } from '../../src/catalog/products/replication.ts';
import { countOf, isPlanned, mostCrashed, traitsOf } from '../../src/engines/simulator/faults/fault-traits.ts';
import { mergeAdditions, present } from '../../src/kernel/answer.ts';
import { call, text } from '../../src/kernel/text.ts';
import type { Findings, ProductGaps } from './findings.ts';
import { simulationOf } from './product-model.ts';
import type { SimulationToolRequest } from './schema.ts';
import { staleReads } from './stale-reads.ts';
import { requestedFaults } from './verdict.ts';
import { checkCrashes, checkPartition, checkSiteLoss } from './voting-rules.ts';

export const TEST_REAL_SERVERS = text`Test this on real servers with ${call('test_implementation')}.`;

export function simulationModelOf({
  product,
  prepared,
}: Pick<Findings, 'product' | 'prepared'>): SimulationModel | undefined {
  return simulationOf(product, prepared.request.nodes);
}

export function productGaps(findings: Findings, input: SimulationToolRequest): ProductGaps {
  const { product, calibration } = findings;
  const model = simulationModelOf(findings);
  if (product === undefined || model === undefined) return staleReads(findings);
  const { title } = product;
  // The calibration covers the faults, except for their effect on a coordinator that runs on the same nodes.
  const isCovered = calibration !== undefined && model.failoverVotes === undefined;
  const quorums =
    findings.siteLoss?.analysis === undefined
      ? [
          checkCrashes(findings, product, input, isCovered || losesUnsavedData(findings)),
          checkPartition(findings, title, model),
        ]
      : [checkSiteLoss(findings, title)];
  const reads = staleReads(findings);
  const faults = isCovered ? [] : unmodeledFaults(findings, product.id, title);
  const inModel = [model.unmodeled, undecidedShutdown(findings, model)];
  const unmodeled = present([...[...quorums, reads].flatMap((gaps) => gaps.unmodeled), ...faults, ...inModel]);
  const isStated = model.differs !== undefined && model.unmodeled === undefined && calibration === undefined;
  const differences = isStated ? [`The simulation differs from ${title}: ${model.differs}.`] : [];
  // Without a violation or an acknowledged write, there is no verdict that they could change.
  const isDecisive =
    findings.example !== undefined || findings.runs.some(({ acknowledgedWrites }) => acknowledgedWrites > 0);
  return {
    ...mergeAdditions(...quorums, reads, {
      remedy: faults.length > 0 ? TEST_REAL_SERVERS : undefined,
      ...(isDecisive ? { conditions: differences } : { details: differences }),
    }),
    unmodeled,
    ignoresViolations: quorums.some((gaps) => gaps.ignoresViolations),
    isNotLinearizable: reads.isNotLinearizable === true,
    staleReads: reads.staleReads,
  };
}

/** Servers that save nothing lose their data when all of them restart, with or without a failover. */
function losesUnsavedData({ prepared, example }: Findings): boolean {
  const { nodes, settings } = prepared.request;
  const restarts = requestedFaults(prepared).filter((fault) => isPlanned(fault) && fault.untilMs !== undefined);
  const savesNothing = settings.shutdown_snapshot === 'false' && settings.persistent === 'false';
  return savesNothing && example !== undefined && countOf(mostCrashed(restarts, nodes), nodes) >= nodes;
}

function undecidedShutdown({ prepared, example }: Findings, model: SimulationModel): string | undefined {
  const hasShutdown = requestedFaults(prepared).some((fault) => fault.kind === 'crash' && isPlanned(fault));
  return hasShutdown && example === undefined ? model.undecidedShutdown?.(prepared.request.settings) : undefined;
}

export function unmodeledFaults(
  { prepared, example }: Pick<Findings, 'prepared' | 'example'>,
  id: string,
  title: string,
): string[] {
  const traits = traitsOf(requestedFaults(prepared), prepared.request.nodes);
  // A violation already shows the loss that a restart would add.
  const open = example === undefined ? traits : { ...traits, leader_restart: false, other_restart: false };
  return UNMODELED_FAULTS.filter(
    ({ trait, products }) => open[trait] && (products === 'all' || products.includes(id)),
  ).map(({ subject }) => `The simulation of ${title} does not model ${subject}.`);
}
