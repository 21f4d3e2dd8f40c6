/**
 * Model-checks a protocol on a small cluster: two to four nodes, one or two operations, a crash and a few timeouts.
 * Most bugs show up at that size. Larger clusters are not covered, and the result says so.
 *
 * The outcome depends only on the protocol, so `npm run codegen` computes it once and stores it next to this file. A
 * test checks that the stored results are current.
 */

import type { ProtocolId } from '../../../src/catalog/knowledge/knowledge.generated.ts';
import { Check } from '../../../src/engines/model-checker/check.ts';
import { DEFAULT_SEARCH } from '../../../src/engines/model-checker/check-request.ts';
import { NO_FAULTS } from '../../../src/engines/model-checker/cluster/cluster-request.ts';
import type { AnyDefinition, SmallCluster } from '../../../src/engines/protocols/definition.ts';
import { defaultSettings } from '../../../src/engines/protocols/settings.ts';
import { stepBudget } from '../../../src/kernel/budget.ts';
import { plural } from '../../../src/kernel/format.ts';
import { invariant } from '../../../src/kernel/invariant.ts';
import type { Exploration } from './exploration.ts';
import { EXPLORATIONS } from './explorations.generated.ts';
import type { SolveContext } from './plan.ts';

/** Limit on generated successor states. Every small cluster needs fewer. */
const STEPS_MAX = 1_000_000;

/** Undefined if the protocol defines no small cluster. */
export function precomputedExploration(card: ProtocolId, { isBrief = false }: SolveContext): Exploration | undefined {
  return isBrief ? undefined : EXPLORATIONS[card];
}

/** Explores the cluster's state space exhaustively. */
export function explore(definition: AnyDefinition, cluster: SmallCluster): Exploration {
  const protocol = definition.name;
  const { nodes, bounds, crashes, operations } = cluster;
  const settings = defaultSettings(definition.settings);
  const check = new Check({
    subject: {
      kind: 'protocol',
      cluster: {
        protocol,
        nodes,
        settings,
        network: 'unordered_non_duplicating',
        bounds: { ...bounds, messagesPerLinkMax: 1, attemptsMax: 1 },
        faults: { ...NO_FAULTS, crashes },
        operations,
        checksHistory: definition.history(definition.configure({ nodes, settings })) === 'linearizable',
      },
    },
    search: DEFAULT_SEARCH,
    properties: [],
    fairness: 'none',
  });
  invariant(check.run(stepBudget(STEPS_MAX)), `the small cluster of ${protocol} is explored exhaustively`);
  const namesWithStatus = (status: string): string[] =>
    check.properties.filter((property) => property.status === status).map(({ name }) => name);
  return {
    protocol: definition.title,
    isExhaustive: check.isExhaustive,
    states: check.statistics.unique,
    held: namesWithStatus('holds'),
    broken: namesWithStatus('violated'),
    bounds: describe(cluster),
    call: callFor(protocol, cluster),
  };
}

function describe({ nodes, bounds, crashes, operations }: SmallCluster): string {
  const { termMax, timeoutsMax, lateStepsMax } = bounds;
  return [
    plural(nodes, 'node'),
    ...(termMax === undefined ? [] : [`terms up to ${termMax}`]),
    plural(operations.flat().length, 'operation'),
    plural(timeoutsMax, 'timeout'),
    ...(crashes === 0 ? [] : [`${crashes} crash`]),
    ...(lateStepsMax === undefined ? [] : [`${lateStepsMax} late broadcasts`]),
  ].join(', ');
}

function callFor(protocol: string, { nodes, bounds, crashes, operations }: SmallCluster): string {
  const { termMax, timeoutsMax, lateStepsMax } = bounds;
  const call = {
    protocol,
    nodes,
    bounds: { max_term: termMax, timeouts: timeoutsMax, late_steps: lateStepsMax },
    faults: { crashes },
    operations,
  };
  return `check_model ${JSON.stringify(call)}`;
}
