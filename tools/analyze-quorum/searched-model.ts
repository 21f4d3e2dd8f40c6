/** Builds the model for a search request, where the quorum system is the best one found. */

import { nodesOfRequest } from '../../src/deployment/survival/nodes.ts';
import { MODEL_DEFAULTS, type QuorumModel } from '../../src/deployment/survival/quorum-model.ts';
import { searchQuorumSystems } from '../../src/engines/quorum/search/search.ts';
import type { StrategyResult } from '../../src/engines/quorum/strategies/strategy.ts';
import type { Budget, Progress } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail } from '../../src/kernel/failure.ts';
import { suggestCall } from '../../src/kernel/suggested-call.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { goalOf, requireLatencies } from './describe-strategy.ts';
import type { QuorumReport, QuorumRequest } from './schema.ts';

export interface SearchedModel {
  readonly model: QuorumModel;
  readonly strategy: StrategyResult;
  readonly search: NonNullable<QuorumReport['search']>;
}

export function modelOfSearch(request: QuorumRequest, budget: Budget, progress: Progress): SearchedModel {
  const nodes = nodesOfRequest(request) ?? failOnMissingNodes();
  const goal = goalOf(request);
  requireLatencies(nodes, goal);
  const minimumResilience = Math.max(request.minimum_resilience, request.failure_tolerance ?? 0);
  const { best, exhaustive, candidates, stoppedBy } = searchQuorumSystems({
    nodes,
    zones: request.zones,
    minimumResilience,
    ...goal,
    budget,
    progress,
  });
  if (best === undefined) return failOnNothingFound(exhaustive, candidates, stoppedBy);
  return {
    model: {
      ...MODEL_DEFAULTS,
      system: best.system,
      formula: `best of ${exhaustive ? 'all ' : ''}${candidates} systems that use each node at most once; writes are the dual of reads`,
      requestedTolerance: minimumResilience,
      assumptions: [
        'The search covers systems whose read expression uses each node at most once. Writes are their dual.',
      ],
      references: ['whittaker2021', 'naor1998'],
    },
    strategy: best.strategy,
    search: defined({ exhaustive, candidates, stopped_by: stoppedBy }),
  };
}

function failOnMissingNodes(): never {
  return fail('input/missing', {
    message: 'a search requires nodes',
    path: 'nodes',
    expected: 'nodes or node_count',
    ...suggestCall('For example', 'analyze_quorum', { search: true, node_count: 5, minimum_resilience: 1 }),
  });
}

function failOnNothingFound(exhaustive: boolean, candidates: number, stoppedBy: string | undefined): never {
  return exhaustive
    ? fail('quorum/infeasible', {
        message: `none of the ${candidates} quorum systems on these nodes meets the limits and the requested resilience`,
        expected: 'limits that some system meets',
        nextStep: text`Loosen ${arg('load_limit')}, ${arg('network_limit')}, ${arg('latency_limit_ms')} or ${arg('minimum_resilience')}, or add nodes.`,
      })
    : fail('time/exceeded', {
        message: `the search ended before any system met the limits: ${stoppedBy ?? 'budget exhausted'}`,
        expected: 'a longer search or a smaller problem',
        nextStep: text`Raise ${arg('time_limit_ms')}, or use fewer nodes.`,
      });
}
