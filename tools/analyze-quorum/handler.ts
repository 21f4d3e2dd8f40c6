/** Handler for `analyze_quorum`: builds the quorum system of a request, analyzes it and assembles the report. */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import { addToAnswer } from '../../src/kernel/answer.ts';
import { LISTED_QUORUMS_DEFAULT } from '../../src/kernel/argument-defaults.ts';
import { type Budget, type Progress, stepBudget, subBudget } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { applyInputRules, type InputRule } from '../../src/kernel/input-rules.ts';
import type { WithVerdict } from '../../src/kernel/verdict.ts';
import type { Draw } from '../../src/runtime/registry/define-tool.ts';
import { listSettings } from '../audit-cluster/wording.ts';
import { decidingDefaults } from './alternatives.ts';
import { isCustomized } from './brief-report.ts';
import { withBudget } from './budgeted-model.ts';
import { modelOf } from './build-model.ts';
import { currentState, membershipNow, remainingSystem, restartOf } from './current-state.ts';
import { availabilityOf, describeAvailability, describeDurability } from './describe-availability.ts';
import { asksForLoad, describeStrategy, isStrategyOptional, strategyOf } from './describe-strategy.ts';
import { describeStructure } from './describe-structure.ts';
import type { QuorumFindings } from './findings.ts';
import { describeIgnoredInput } from './ignored.ts';
import { withRolesApplied } from './node-roles.ts';
import { quorumDiagram } from './picture/cluster-diagram.ts';
import { drawCluster } from './picture/draw-cluster.ts';
import { checksOf } from './properties.ts';
import { gatherQuorumEvidence } from './quorum-evidence.ts';
import { findRemedies } from './remedy.ts';
import { unavailableReport, unmodeledReport, unmodeledSettingsReport } from './reports-without-quorums.ts';
import { topicsOf } from './requirements.ts';
import type { AnyQuorumReport, QuorumRequest } from './schema.ts';
import { modelOfSearch } from './searched-model.ts';
import { namesOf, unmodeledSettings } from './unmodeled-settings.ts';
import { verdictOf } from './verdict.ts';
import { premisesOf } from './voter-removal.ts';
import { keepsWrites } from './write-loss.ts';

interface AnalysisOptions {
  readonly isUndecided?: boolean | undefined;
  readonly isBrief?: boolean | undefined;
  /** The input rules that a remedy must pass. Without them, no remedy is sought. */
  readonly rules?: readonly InputRule<QuorumRequest>[];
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
  const unmodeled = unmodeledReport(request) ?? unmodeledSettingsReport(request);
  const analyze = (): QuorumResult => unavailableReport(request) ?? analyzeModel(request, budget, progress, options);
  if (unmodeled === undefined) return analyze();
  // A setting such as fsync=off only weakens durability, so it cannot remove a violation.
  const { decisive } = unmodeledSettings(request, topicsOf(request));
  if (decisive.length === 0 || decisive.some(({ topic }) => topic !== 'durability')) return unmodeled;
  const result = analyze();
  const what = `The model lacks ${listSettings(namesOf(decisive))}`;
  const ignored = [{ what, harmlessBecause: 'weaker durability cannot remove a violation' }];
  return result.verdict === 'violated' ? addToAnswer(result, { ignored }) : unmodeled;
}

function analyzeModel(
  request: QuorumRequest,
  budget: Budget,
  progress: Progress,
  { isUndecided = false, isBrief = false, rules }: AnalysisOptions,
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
  const findings: QuorumFindings = {
    model: { ...model, membership: membershipNow(model, request, now) },
    structure,
    strategy,
    isStrategyCurrent: remaining !== undefined,
    availability: availabilityOf(model.system, subBudget(analysisBudget, AVAILABILITY_STEPS)),
    durability: request.durability === undefined ? undefined : describeDurability(request.durability),
    search: searched?.search,
    now,
    keepsWrites: request.no_write_loss ? keepsWrites(request, model, structure) : undefined,
    defaults: decidingDefaults(model, request),
    remedies: rules
      ? findRemedies(request, { model, structure, now }, (changed) => !isUndecided && holds(changed, rules, budget))
      : {},
  };
  return addToAnswer(assemble(request, findings), ...describeIgnoredInput(request, model));
}

/** Analyzes a remedy as the tool would, apart from the figures that no verdict depends on. */
function holds(changed: QuorumRequest, rules: readonly InputRule<QuorumRequest>[], budget: Budget): boolean {
  const result = attempt(() => {
    const request = { ...changed, node_availability: undefined, list_limit: 1 };
    const { input, undecided } = applyInputRules<QuorumRequest>(request, rules, budget);
    return (
      undecided.length === 0 && handleAnalyzeQuorum(input, budget, () => {}, { isBrief: true }).verdict === 'holds'
    );
  });
  return result.ok && result.value;
}

/** Maps search progress to the first 60%, because the search is the longest phase. */
function searchProgress(progress: Progress): Progress {
  return (done, total, message) => progress(Math.floor((60 * done) / total), 100, message);
}

function assemble(request: QuorumRequest, findings: QuorumFindings): QuorumResult {
  const { model, structure, strategy, availability, durability, search, now } = findings;
  const { membership } = model;
  return {
    ...verdictOf(request, findings),
    checks: checksOf(request, findings),
    ...describeStrategy(model.system, strategy, request),
    node_count: model.system.nodes.length,
    formula: model.formula,
    ...structure,
    ...defined({ now, restart: restartOf(model, request), membership, search, durability }),
    ...defined({ availability: availability && describeAvailability(availability) }),
    ...defined({ premises: premisesOf(request, findings) }),
    evidence: gatherQuorumEvidence(findings),
    references: [...new Set(model.references)].map((id) => reference(id)),
    draw: drawCluster(() => quorumDiagram(request, findings)),
  };
}
