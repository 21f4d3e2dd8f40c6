/**
 * Where the nodes of a design stand, what is down, and which product runs on them: what follows from that, for the tools
 * that ask for a design or judge one.
 */
import { type Budget, stepBudget } from '../../src/kernel/budget.ts';
import type { DistributedProblem } from '../../src/runtime/schemas/problem.ts';
import { modelOf } from './build-model.ts';
import { describeStructure } from './describe-structure.ts';
import { presentSentence, siteSentence } from './outlook.ts';
import { presentState } from './present-state.ts';
import type { QuorumRequest } from './schema.ts';

export interface Situation {
  /** Sites that may be lost, whichever they are; undefined where no sites are given. */
  readonly sitesSurvived: number | undefined;
  /** Nodes that may fail, whichever they are; undefined where that was not decided. */
  readonly failuresSurvived: number | undefined;
  /** Whether writes succeed with what is down; undefined where nothing is. */
  readonly isWritable: boolean | undefined;
  readonly sentences: readonly string[];
  readonly assumptions: readonly string[];
}

const PLAIN_REQUEST = {
  fault_model: 'crash',
  byzantine_quorums: 'dissemination',
  optimize: 'load',
  resilient_to: 0,
  search: false,
  minimum_resilience: 0,
  time_limit_ms: 0,
  response_format: 'concise',
} as const satisfies QuorumRequest;

const STEPS = 2_000_000;
const QUORUMS_LISTED = 1;

/** Undefined where neither sites, nor failed nodes, nor a product are given. */
export function situationOf(
  { nodes, sites, down, system, settings, network_assumptions: network }: DistributedProblem,
  budget: Budget = stepBudget(STEPS),
): Situation | undefined {
  if (sites === undefined && down === undefined && system === undefined) return undefined;
  const request: QuorumRequest = {
    ...PLAIN_REQUEST,
    ...(system === undefined && network?.byzantine_tolerance === true ? { fault_model: 'byzantine' } : {}),
    node_count: nodes,
    sites,
    down,
    system,
    settings,
  };
  const model = modelOf(request);
  const structure = describeStructure(model, QUORUMS_LISTED, budget);
  const now = presentState(model, request, budget);
  const findings = { model, structure, now };
  const { remarks = [], scope, assumptions } = model;
  return {
    sitesSurvived: structure.resilience.zones,
    failuresSurvived: structure.failure_tolerance,
    isWritable: now?.writes,
    sentences: [presentSentence(request, findings), siteSentence(request, findings)].filter(
      (sentence) => sentence !== '',
    ),
    assumptions: [...remarks, ...(scope === undefined ? [] : [scope]), ...assumptions],
  };
}
