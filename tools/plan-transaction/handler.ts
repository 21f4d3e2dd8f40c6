/**
 * Handles `plan_transaction`: parses the description, chooses a pattern unless one is given, lints the steps, runs the
 * fault matrix, and generates definitions for the targets.
 */

import { choosePattern } from '../../src/engines/transactions/choice/choose-pattern.ts';
import { decidedSituation } from '../../src/engines/transactions/choice/situation.ts';
import { lintSteps } from '../../src/engines/transactions/lint/lint-steps.ts';
import { type Activity, planTransaction } from '../../src/engines/transactions/plan.ts';
import { withShortfall } from '../../src/kernel/verdict.ts';
import { answerOf, shortfallOf } from './answer.ts';
import { providerFacts } from './caveats.ts';
import { runFaults } from './fault-report.ts';
import { generateDefinitions } from './generate-definitions.ts';
import { isOpenChoice, openChoiceLint } from './open-choice.ts';
import { parseRequest } from './parsing/parse-request.ts';
import { isOutboxConditional, patternCondition, withCondition } from './pattern-condition.ts';
import { evidenceOf, referencesOf } from './report.ts';
import type { TransactionReport, TransactionRequest } from './schema.ts';

export function handlePlanTransaction(request: TransactionRequest): TransactionReport {
  const parsed = parseRequest(request);
  const { situation, requestedPattern } = parsed;
  const choice = choosePattern(situation, requestedPattern);
  const { pattern, givesUp, objections } = choice.chosen;
  const { crash_matrix: matrix, blocking } = runFaults(pattern, decidedSituation(pattern, situation));
  const isOpen = isOpenChoice(parsed, choice.chosen);
  const findings = lintSteps(pattern, situation);
  const lint = isOpen ? openChoiceLint(findings) : findings;
  const plan = planTransaction('transaction', pattern, situation.steps);
  const analysis = { ...parsed, choice, matrix, lint, plan, isOpen };

  const premises = providerFacts(situation);
  const report = {
    ...withShortfall(answerOf(analysis), shortfallOf(analysis), { basis: 'proof', exercised: { patterns: 1 } }),
    pattern,
    unmet: isOutboxConditional(parsed, choice.chosen) ? [] : [...objections],
    gives_up: givesUp,
    plan: plan.activities.map(toPlanRow),
    lint: lint.map(({ step, rule, severity, why, fix }) => ({ step, rule, severity, why, fix })),
    crash_matrix: matrix,
    blocking,
    definitions: generateDefinitions(request.targets, plan, situation.participants),
    alternatives: choice.others.map((each) => ({
      pattern: each.pattern,
      gives_up: each.givesUp,
      why_not: [...each.objections],
    })),
    ...(premises.length > 0 && { premises }),
    evidence: evidenceOf(analysis),

    references: referencesOf(pattern),
  };
  return withCondition(report, patternCondition(analysis));
}

function toPlanRow(activity: Activity): TransactionReport['plan'][number] {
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
