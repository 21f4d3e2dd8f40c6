/** Computes the fault tolerance of a deployment, which designs, reviews and simulations quote. */

import { present } from '../../kernel/answer.ts';
import { type Budget, stepBudget } from '../../kernel/budget.ts';
import { toSentence } from '../../kernel/format.ts';
import { spellText } from '../../kernel/text.ts';
import type { CurrentState } from '../../runtime/schemas/cluster.ts';
import { modelOf } from './build-model.ts';
import { currentState } from './current-state.ts';
import {
  describeAssumed,
  describeAssumedSize,
  describeOutage,
  furtherSiteSentence,
  placementAdvice,
  siteLossClause,
} from './describe-outage.ts';
import { describeStructure } from './describe-structure.ts';
import { placementOf } from './remedy.ts';
import type { SurvivalRequest } from './request.ts';

export interface DeploymentAnalysis {
  /** Number of arbitrary site failures tolerated; undefined if no sites are given. */
  readonly sitesSurvived: number | undefined;
  /** Number of arbitrary node failures tolerated; undefined if undecided. */
  readonly failuresSurvived: number | undefined;
  /** True if writes succeed during the given outage; undefined if nothing is down. */
  readonly isWritable: boolean | undefined;
  readonly nodesDown: number;
  /** The failures that are survived on top of the given outage; undefined if nothing is down. */
  readonly furtherFailures: number | undefined;
  /** A smallest set of nodes whose loss stops reads or writes. */
  readonly fatalNodes: readonly string[];
  readonly writeQuorum: number;
  readonly readQuorum: number;
  /** Every request goes through one leader, so the quorums need not intersect. */
  readonly isLed: boolean;
  /** The replicas of one item, if fewer than the nodes. */
  readonly replicas: number | undefined;
  readonly formula: string;
  /** The product's replica count and acknowledgement levels, as a phrase. */
  readonly layout: string | undefined;
  /** An assumption about the product that decides these figures, such as its replication factor. */
  readonly scope: string | undefined;
  /** The same assumption, as clauses. */
  readonly scopeClauses: readonly string[];
  readonly outage: Statement;
  readonly siteLoss: Statement;
  /** The outage and the loss of a site, as one text each. */
  readonly sentences: readonly string[];
  readonly assumptions: readonly string[];
}

export interface Statement {
  /** Has no period, and is empty if the problem does not ask. */
  readonly clause: string;
  /** Whole sentences that qualify it. */
  readonly remarks: readonly string[];
}

const STEPS = 2_000_000;

export function analyzeDeployment(request: SurvivalRequest, budget: Budget = stepBudget(STEPS)): DeploymentAnalysis {
  const model = modelOf(request);
  const structure = describeStructure(model, undefined, budget);
  const now = currentState(model, request, budget);
  const findings = { model, structure, now };
  // A design asks only about outages, which the product's rules decide without the full analysis.
  const placement = placementOf(request, findings, () => true);
  const { remarks = [], assumptions } = model;
  const scope = describeAssumed(model.scope ?? []);
  const { clause, warnings, remark } = describeOutage(request, findings);
  const outage = { clause: clause && `${clause}${describeMargin(now)}`, remarks: warnings };
  const advice = toSentence(placementAdvice(request, model, placement));
  const further = furtherSiteSentence(request, findings);
  const siteLoss = { clause: siteLossClause(request, findings), remarks: present([further, advice]) };
  const paragraphs = [
    [toSentence(outage.clause), ...warnings],
    [further, toSentence(siteLoss.clause), advice],
  ];
  return {
    sitesSurvived: structure.resilience.zones,
    failuresSurvived: structure.failure_tolerance,
    isWritable: now?.writes,
    nodesDown: now?.down.length ?? 0,
    furtherFailures: now && (now.further_failures ?? 0),
    fatalNodes: structure.resilience.fatal,
    writeQuorum: structure.write_quorums.smallest,
    readQuorum: structure.read_quorums.smallest,
    isLed: model.isLed === true,
    replicas: model.product?.rules.groups[0]?.conditions.find(({ placement }) => placement)?.placement?.replicas,
    formula: model.product?.rules.formula ?? model.formula,
    layout: model.product?.rules.layout,
    scope,
    scopeClauses: model.scope ?? [],
    outage,
    siteLoss,
    sentences: present(paragraphs.map((sentences) => present(sentences).join(' '))),
    assumptions: present([remark, ...remarks, scope, describeAssumedSize(model), ...assumptions]).map((each) =>
      spellText(each),
    ),
  };
}

function describeMargin(now: CurrentState | undefined): string {
  if (!now?.reads || !now.writes || now.further_failures === undefined) return '';
  return now.further_failures === 0
    ? ', but one more failure can stop them'
    : `, and ${now.further_failures} more may fail`;
}
