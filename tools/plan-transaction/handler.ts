/**
 * Answers `plan_transaction`: interprets the description, chooses the pattern unless it is given, checks the steps,
 * runs the faults on the protocol, and writes the plan for the targets.
 */

import { choosePattern } from '../../src/engines/transactions/choice/choose-pattern.ts';
import { decidedSituation } from '../../src/engines/transactions/choice/situation.ts';
import { lintSteps } from '../../src/engines/transactions/lint/lint-steps.ts';
import { type Activity, planTransaction } from '../../src/engines/transactions/plan.ts';
import { runFaults } from './fault-report.ts';
import { readAsked } from './reading/read-asked.ts';
import type { TransactionReport, TransactionRequest } from './schema.ts';
import { unusedInputNotes } from './unused-input.ts';
import { assumptionsOf, evidenceOf, nextStepsOf, referencesOf, summaryOf } from './wording.ts';
import { writtenDefinitions } from './written-definitions.ts';

export function answerTransaction(request: TransactionRequest): TransactionReport {
  const asked = readAsked(request);
  const { situation, wanted } = asked;
  const choice = choosePattern(situation, wanted);
  const { pattern, givesUp, objections } = choice.chosen;
  const { crash_matrix: matrix, blocking } = runFaults(pattern, decidedSituation(pattern, situation));
  const lint = lintSteps(pattern, situation);
  const plan = planTransaction('transaction', pattern, situation.steps);
  const answer = { ...asked, choice, matrix, lint, plan };
  return {
    summary: [summaryOf(answer), ...unusedInputNotes(asked, plan)].join(' '),
    pattern,
    unmet: [...objections],
    gives_up: givesUp,
    plan: plan.activities.map(planned),
    lint: lint.map(({ step, rule, severity, why, fix }) => ({ step, rule, severity, why, fix })),
    crash_matrix: matrix,
    blocking,
    definitions: writtenDefinitions(request.targets, plan),
    alternatives: choice.others.map((each) => ({
      pattern: each.pattern,
      gives_up: each.givesUp,
      why_not: [...each.objections],
    })),
    evidence: evidenceOf(answer),
    assumptions: assumptionsOf(answer),
    references: referencesOf(pattern),
    next_steps: nextStepsOf(answer),
  };
}

function planned(activity: Activity): TransactionReport['plan'][number] {
  const { name, participant, kind, action, compensation, timeoutMs, retry, idempotencyKey } = activity;
  return {
    step: name,
    participant,
    kind,
    action,
    ...(compensation === undefined ? {} : { compensation }),
    timeout_ms: timeoutMs,
    ...(retry.maxAttempts === undefined ? {} : { max_attempts: retry.maxAttempts }),
    idempotency_key: idempotencyKey,
  };
}
