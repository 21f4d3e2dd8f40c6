/** Declines a fault or a deployment of a product before any run, if no run could give a verdict about it. */

import { calibrationOf } from '../../src/deployment/detector.ts';
import { isPlanned } from '../../src/engines/simulator/faults/fault-traits.ts';
import type { PreparedSimulation } from '../../src/engines/simulator/prepare.ts';
import { present } from '../../src/kernel/answer.ts';
import { arg, text } from '../../src/kernel/text.ts';
import type { Findings, ProductGaps } from './findings.ts';
import { missingMechanism } from './outages.ts';
import { simulationModelOf, TEST_REAL_SERVERS, unmodeledFaults } from './product-gaps.ts';
import type { SimulationToolRequest } from './schema.ts';
import { describeKnownOutage } from './unsimulated.ts';
import { requestedFaults } from './verdict.ts';

type Subject = Pick<Findings, 'product' | 'prepared'>;

/** Undefined if the runs can give a verdict. */
export function gapsBeforeRuns(subject: Subject, input: SimulationToolRequest): ProductGaps | undefined {
  const { product, prepared } = subject;
  if (product === undefined) return undefined;
  const model = simulationModelOf(subject);
  if (isUnmodeledShutdown(subject))
    return {
      unmodeled: [
        `A clean restart or switchover of ${product.title} is not simulated: a shutdown can save data or transfer leadership.`,
      ],
      conditions: [model?.undecidedShutdown?.(prepared.request.settings)],
      remedy: text`For a crash, use ${arg('scenario', 'leader-down')} or ${arg('scenario', 'one-node-down')}.`,
    };
  if (mayBeUnsafe(prepared)) return undefined;
  const faults = unmodeledFaults({ prepared, example: undefined }, product.id, product.title);
  const unmodeled = present([...faults, model?.unmodeled]);
  if (unmodeled.length === 0) return undefined;
  const conditions = input.down === undefined ? [] : describeKnownOutage(input, prepared.request.nodes);
  return { unmodeled, conditions, remedy: faults.length > 0 ? TEST_REAL_SERVERS : undefined };
}

/** Only a calibrated product has a model of its shutdown. The scenario `rolling-restart` kills each node. */
function isUnmodeledShutdown(subject: Subject): boolean {
  const { product, prepared } = subject;
  const isModeled = calibrationOf(product?.detector) !== undefined && missingMechanism(subject) === undefined;
  return prepared.request.scenario === 'rolling-restart' || (!isModeled && requestedFaults(prepared).some(isPlanned));
}

/** Such settings can violate a property through the behavior that the model does have. */
function mayBeUnsafe({ definition, config, request }: PreparedSimulation): boolean {
  const hasLeader = definition.failoverTimeoutMs !== undefined;
  const isLossy = definition.acknowledgesEarly?.(config) === true || definition.allowsLossyFailover?.(config) === true;
  return !hasLeader || isLossy || request.variant !== undefined;
}
