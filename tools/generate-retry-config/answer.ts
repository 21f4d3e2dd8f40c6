/**
 * Assembles the answer. The outcome is the main problem of the settings, or else says how far the settings are
 * safe and what they do. A correction of ours comes only after the problem, in the remedy.
 */

import type { Additions, Answer } from '../../src/kernel/answer.ts';
import { ignoredWhen, unusedArguments } from '../../src/kernel/ignored-arguments.ts';
import { joinText, sentenceText, type Text, text } from '../../src/kernel/text.ts';
import {
  duplicateFindings,
  limitNotes,
  optionalActions,
  redeliveryFindings,
  requiredActions,
  targetFacts,
} from './advice.ts';
import { unusedDeadlineFindings } from './default-notes.ts';
import type { Analysis, Finding } from './finding.ts';
import { hedgingFindings, herdFindings, layerFindings, overloadFindings, successFindings } from './load-findings.ts';
import { describeFailingCall, describeSafety, describeSingleAttempt, nameSettings } from './overview.ts';
import { POLICY_ARGUMENTS } from './request.ts';
import { deadlineFindings, dedupWindowFindings, isSentOnce, slowAttemptFindings } from './timing-findings.ts';

/** In the order of their severity. */
export function findingsOf(analysis: Analysis): Finding[] {
  const hasRetries = analysis.behavior.most.policy.maxAttempts > 1;
  return [
    duplicateFindings,
    redeliveryFindings,
    dedupWindowFindings,
    slowAttemptFindings,
    layerFindings,
    ...(hasRetries ? RETRY_CHECKS : []),
  ].flatMap((check) => check(analysis));
}

const RETRY_CHECKS = [
  deadlineFindings,
  herdFindings,
  overloadFindings,
  unusedDeadlineFindings,
  hedgingFindings,
  successFindings,
];

export function answerOf(analysis: Analysis, findings: readonly Finding[]): Answer {
  const [problem, ...otherProblems] = findings.filter(({ harm }) => harm !== undefined);
  const results = findings.filter(({ harm }) => harm === undefined).map(({ outcome }) => outcome);
  const { outcome, facts, details } =
    problem === undefined
      ? answerWithoutProblem(analysis, results)
      : answerWithProblem(
          analysis,
          problem,
          results,
          findings.some(({ fix }) => fix !== undefined),
        );
  const { remedy, conditions = [], nextSteps } = actionsOf(analysis, problem);
  return {
    outcome,
    facts,
    details: [...(details ?? []), ...targetFacts(analysis)],
    remedy,
    conditions: [
      ...otherProblems.flatMap((each) => [describeFurtherProblem(each, findings), remedyOf(each)]),
      ...conditions,
      ...limitNotes(analysis, problem !== undefined),
    ],
    ignored: unusedArguments(analysis.request, () =>
      ignoredWhen(isSentOnce(analysis), ['dedup_window_seconds'], 'this layer does not retry the call'),
    ),
    nextSteps,
  };
}

function describeFurtherProblem(problem: Finding, findings: readonly Finding[]): Text {
  const isRepeated = findings.find(({ harm }) => harm === problem.harm) !== problem;
  const opening = isRepeated ? 'There is another reason why' : 'In addition,';
  return text`${opening} the settings ${problem.harm ?? ''}. ${sentenceText(problem.outcome)}`;
}

function answerWithProblem(
  analysis: Analysis,
  problem: Finding,
  results: readonly Text[],
  isCorrected: boolean,
): Answer {
  // Beside a correction, the figures of a broken policy would be mistaken for those of the corrected settings.
  const description = isCorrected ? [] : describeSettings(analysis);
  // The returned settings omit unsafe retries, so their description must not follow that of the requested ones.
  const isRewritten = problem.problem === 'duplicates';
  return {
    outcome: text`${subjectOf(analysis, problem)} ${problem.harm ?? ''}. ${sentenceText(problem.outcome)}`,
    facts: [...results.map((result) => text`With these settings, ${result}.`), ...(isRewritten ? [] : description)],
    details: isRewritten ? description : [],
  };
}

/** Never attributes a default to the caller. */
function subjectOf({ isOmitted }: Analysis, { isRequested }: Finding): string {
  if (isRequested) return 'The requested settings';
  return POLICY_ARGUMENTS.every(isOmitted) ? 'quorate’s default settings' : 'The settings';
}

/** `results` are the figures that the caller asked for, so they take the place of the description. */
function answerWithoutProblem(analysis: Analysis, results: readonly Text[]): Answer {
  const asked = joinText(results.map(sentenceText));
  if (analysis.behavior.most.policy.maxAttempts === 1)
    return { outcome: joinText([`${describeSingleAttempt(analysis)}.`, asked]) };
  const conclusion = describeSafety(analysis);
  if (results.length > 0) return { outcome: text`${conclusion}. ${asked}`, facts: describeSettings(analysis) };
  const { behavior, facts } = describeFailingCall(analysis);
  return { outcome: text`${conclusion}. A failing call ${behavior}`, facts };
}

function describeSettings(analysis: Analysis): Text[] {
  if (analysis.behavior.most.policy.maxAttempts === 1) return [`${describeSingleAttempt(analysis)}.`];
  const { behavior, facts } = describeFailingCall(analysis);
  return [
    text`With ${analysis.configs.length === 0 ? 'these' : 'the'} ${nameSettings(analysis)}, a failing call ${behavior}`,
    ...facts,
  ];
}

/** An optional action reaches the summary only if nothing else has to be done. */
function actionsOf(analysis: Analysis, problem: Finding | undefined): Additions {
  const [remedy, ...conditions] = [...(problem === undefined ? [] : [remedyOf(problem)]), ...requiredActions(analysis)];
  const optional = optionalActions(analysis, problem !== undefined);
  return remedy === undefined
    ? { remedy: optional[0], nextSteps: optional.slice(1) }
    : { remedy, conditions, nextSteps: optional };
}

function remedyOf({ remedy = '' }: Finding): Text {
  return text`${remedy}.`;
}
