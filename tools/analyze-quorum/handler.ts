/** Handler for `analyze_quorum`: builds the quorum system of a request, analyzes it and assembles the report. */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import { settingsOfChoices } from '../../src/deployment/deciding-settings.ts';
import { quorumDiagram } from '../../src/deployment/picture/cluster-diagram.ts';
import { drawCluster } from '../../src/deployment/picture/draw-cluster.ts';
import { planReport } from '../../src/deployment/plan/judge-plan.ts';
import { planDiagram } from '../../src/deployment/plan/plan-diagram.ts';
import { deploymentReport } from '../../src/deployment/report.ts';
import { decidingDefaults } from '../../src/deployment/survival/alternatives.ts';
import { settingsDecidingSurvival, survivalVerdict } from '../../src/deployment/survival/assumed-values.ts';
import { withBudget } from '../../src/deployment/survival/budgeted-model.ts';
import { modelOf } from '../../src/deployment/survival/build-model.ts';
import {
  currentState,
  membershipNow,
  remainingSystem,
  restartOf,
} from '../../src/deployment/survival/current-state.ts';
import { describeStructure } from '../../src/deployment/survival/describe-structure.ts';
import { withRolesApplied } from '../../src/deployment/survival/nodes.ts';
import { checksOf } from '../../src/deployment/survival/properties.ts';
import { findRemedies } from '../../src/deployment/survival/remedy.ts';
import type { SurvivalRequest } from '../../src/deployment/survival/request.ts';
import { keepsWrites } from '../../src/deployment/survival/write-loss.ts';
import { addToAnswer } from '../../src/kernel/answer.ts';
import { LISTED_QUORUMS_DEFAULT } from '../../src/kernel/argument-defaults.ts';
import { type Budget, type Progress, stepBudget, subBudget } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { WithVerdict } from '../../src/kernel/verdict.ts';
import type { Draw } from '../../src/runtime/registry/define-tool.ts';
import { isCustomized } from './brief-report.ts';
import { exposedChecks, orderOfChange, reportOfPlan } from './change-plan.ts';
import { availabilityOf, describeAvailability, describeDurability } from './describe-availability.ts';
import { asksForLoad, describeStrategy, isStrategyOptional, strategyOf } from './describe-strategy.ts';
import type { QuorumFindings } from './findings.ts';
import { describeIgnoredInput } from './ignored.ts';
import { gatherQuorumEvidence } from './quorum-evidence.ts';
import { unavailableReport } from './reports-without-quorums.ts';
import type { AnyQuorumReport, QuorumRequest } from './schema.ts';
import { modelOfSearch } from './searched-model.ts';
import { verdictOf } from './verdict.ts';
import { premisesOf } from './voter-removal.ts';

interface AnalysisOptions {
  readonly isUndecided?: boolean | undefined;
  readonly isBrief?: boolean | undefined;
}

type QuorumResult = WithVerdict<Omit<AnyQuorumReport, 'reproduce'>> & { readonly draw?: Draw };

const AVAILABILITY_STEPS = 25_000_000;
const OPTIONAL_STRATEGY_STEPS = 1_000_000;
const STEPS_AFTER_SEARCH = 2_000_000;

export function handleAnalyzeQuorum(
  request: QuorumRequest,
  budget: Budget,
  progress: Progress,
  options: AnalysisOptions = {},
): QuorumResult {
  if (request.plan !== undefined) return reportOfPlan(request, request.plan, budget);
  return unavailableReport(request) ?? analyzeModel(request, budget, progress, options);
}

function analyzeModel(
  request: QuorumRequest,
  budget: Budget,
  progress: Progress,
  { isUndecided = false, isBrief = false }: AnalysisOptions,
): QuorumResult {
  const searched = request.search
    ? modelOfSearch(withRolesApplied(request), budget, searchProgress(progress))
    : undefined;
  const model = searched?.model ?? withBudget(modelOf(request), budget);
  // A search may use up the budget, but the system that it finds is small enough to analyze with a fixed allowance.
  const analysisBudget = searched === undefined ? budget : stepBudget(STEPS_AFTER_SEARCH);
  progress(60, 100, 'quorums');
  const listLimit = request.list_limit ?? (isBrief && !isCustomized(request) ? undefined : LISTED_QUORUMS_DEFAULT);
  const structure = describeStructure(model, listLimit, analysisBudget);
  const now = currentState(model, request, analysisBudget);
  progress(70, 100, 'strategy');
  const strategyBudget = isStrategyOptional(request)
    ? subBudget(analysisBudget, OPTIONAL_STRATEGY_STEPS)
    : analysisBudget;
  const system = model.oneGroup ?? model.system;
  // A search designs quorums for all nodes, and a sample placement may not include the nodes that are down.
  const followsOutage = now !== undefined && asksForLoad(request) && searched === undefined && model.isPlaced !== true;
  const remaining = followsOutage ? remainingSystem(system, request) : undefined;
  const strategy = searched?.strategy ?? strategyOf(remaining ?? system, request, strategyBudget);
  progress(90, 100, 'availability');
  const deciding = isUndecided ? settingsDecidingSurvival(request, budget) : undefined;
  const decidingSettings = Object.keys(settingsOfChoices(deciding?.passing.choices ?? []));
  const holds = (changed: SurvivalRequest): boolean =>
    !isUndecided && meetsRequest(Object.assign({}, request, changed), budget);
  const findings: QuorumFindings = {
    model: { ...model, membership: membershipNow(model, request, now) },
    structure,
    strategy,
    isStrategyCurrent: remaining !== undefined,
    availability: availabilityOf(model.system, subBudget(analysisBudget, AVAILABILITY_STEPS)),
    durability: request.durability === undefined ? undefined : describeDurability(request.durability),
    search: searched?.search,
    now,
    order:
      request.product === undefined && model.membership?.one_step_is_safe ? undefined : orderOfChange(request, budget),
    keepsWrites: request.no_write_loss ? keepsWrites(request, model, structure) : undefined,
    decidingSettings,
    defaults: decidingDefaults(model, request, decidingSettings),
    remedies: findRemedies(request, { model, structure, now }, holds),
  };
  return addToAnswer(assemble(request, findings), ...describeIgnoredInput(request, model));
}

/** A remedy must also leave a strategy within the limits. */
function meetsRequest(request: QuorumRequest, budget: Budget): boolean {
  if (survivalVerdict(request, budget) !== 'holds') return false;
  const { oneGroup, system } = modelOf(request);
  return isStrategyOptional(request) || strategyOf(oneGroup ?? system, request, budget).feasible === true;
}

/** Maps search progress to the first 60%, because the search is the longest phase. */
function searchProgress(progress: Progress): Progress {
  return (done, total, message) => progress(Math.floor((60 * done) / total), 100, message);
}

function assemble(request: QuorumRequest, findings: QuorumFindings): QuorumResult {
  const { model, structure, strategy, availability, durability, search, now, order } = findings;
  const { membership } = model;
  return {
    ...verdictOf(request, findings),
    checks: { ...checksOf(request, findings), ...(request.product && order && exposedChecks(order)) },
    ...describeStrategy(model.system, strategy, request),
    node_count: model.system.nodes.length,
    formula: model.formula,
    ...structure,
    ...defined({
      now,
      restart: restartOf(model, request),
      membership,
      plan: order && planReport(order),
      search,
      durability,
    }),
    ...defined({ availability: availability && describeAvailability(availability) }),
    ...defined({
      premises: premisesOf(request, findings),
      deployment: deploymentReport(request, model.system.nodes.length),
    }),
    evidence: gatherQuorumEvidence(findings),
    references: [...new Set(model.references)].map((id) => reference(id)),
    draw: drawCluster(() => (order === undefined ? quorumDiagram(request, findings) : planDiagram(order))),
  };
}
