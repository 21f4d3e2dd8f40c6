/**
 * Assembles the answer. The outcome is the main problem of the settings, or else says how far the settings are
 * safe and what they do.
 */

import type { Additions, Answer } from '../../src/kernel/answer.ts';
import { ignoredWhen, unusedArguments } from '../../src/kernel/ignored-arguments.ts';
import { joinText, sentenceText, type Text, text } from '../../src/kernel/text.ts';
import { budgetSteps, duplicateFindings, limitNotes, optionalActions, requiredActions, targetFacts } from './advice.ts';
import { choiceNotes } from './choice-notes.ts';
import type { Analysis, Finding } from './finding.ts';
import { dedupWindowFindings, reliesOnKey } from './key-window.ts';
import { hedgingFindings, herdFindings, layerFindings, overloadFindings, successFindings } from './load-findings.ts';
import { otherLayerNotes, outageFindings } from './outage.ts';
import { lostWriteNotes } from './outage-errors.ts';
import { describeFailingCall, describeSafety, describeSingleAttempt, nameSettings } from './overview.ts';
import { PROBLEMS } from './problems.ts';
import { deadlineFindings, slowAttemptFindings } from './timing-findings.ts';

/** In the order of their severity. */
export function findingsOf(analysis: Analysis): Finding[] {
  const hasRetries = analysis.behavior.most.policy.maxAttempts > 1;
  return [
    duplicateFindings,
    outageFindings,
    dedupWindowFindings,
    slowAttemptFindings,
    layerFindings,
    ...(hasRetries ? RETRY_CHECKS : []),
  ].flatMap((check) => check(analysis));
}

const RETRY_CHECKS = [deadlineFindings, herdFindings, overloadFindings, hedgingFindings, successFindings];

/** Settings are not returned if they are unsafe, miss the outage, or do harm through a value that quorate chose. */
export function isWithheld({ isGiven }: Analysis, findings: readonly Finding[]): boolean {
  return findings.some(({ problem }) => problem !== undefined && !PROBLEMS[problem].acceptedWith.some(isGiven));
}

export function answerOf(analysis: Analysis, findings: readonly Finding[]): Answer {
  const [problem, ...otherProblems] = findings.filter(({ harm }) => harm !== undefined);
  const results = findings.filter(({ harm, isUndecided }) => !harm && !isUndecided).map(({ outcome }) => outcome);
  const undecided = findings.filter(({ isUndecided }) => isUndecided).map(({ outcome }) => sentenceText(outcome));
  const further = otherProblems.flatMap((each) => [describeFurtherProblem(each, findings), remedyOf(each)]);
  if (problem !== undefined && isWithheld(analysis, findings))
    return {
      outcome: joinText([describeProblem(problem), ...undecided]),
      facts: results.map((result) => text`With these settings, ${result}.`),
      remedy: text`No settings are returned. ${remedyOf(problem)}`,
      conditions: [...lostWriteNotes(analysis), ...further, ...otherLayerNotes(analysis)],
    };
  const { outcome, facts = [] } =
    problem === undefined ? answerWithoutProblem(analysis, results) : answerWithProblem(analysis, problem, results);
  const { remedy, conditions = [], nextSteps = [] } = actionsOf(analysis, problem);
  const chosen = choiceNotes(analysis);
  const isWindowUsed = reliesOnKey(analysis) || Object.values(analysis.choices).includes('short_dedup_window');
  return {
    outcome: joinText(problem === undefined ? [...undecided, outcome] : [outcome, ...undecided]),
    facts: [...facts, ...chosen.facts],
    details: targetFacts(analysis),
    remedy,
    conditions: [
      ...lostWriteNotes(analysis),
      ...further,
      ...otherLayerNotes(analysis),
      ...chosen.conditions,
      ...conditions,
      ...limitNotes(analysis, problem !== undefined),
    ],
    ignored: unusedArguments(analysis.request, () =>
      ignoredWhen(!isWindowUsed, ['dedup_window_seconds'], 'no retry of these settings relies on an idempotency key'),
    ),
    nextSteps: [...nextSteps, ...budgetSteps(analysis)],
  };
}

function describeFurtherProblem(problem: Finding, findings: readonly Finding[]): Text {
  const isRepeated = findings.find(({ harm }) => harm === problem.harm) !== problem;
  const opening = isRepeated ? 'There is another reason why' : 'In addition,';
  return text`${opening} the settings ${problem.harm ?? ''}. ${sentenceText(problem.outcome)}`;
}

function answerWithProblem(analysis: Analysis, problem: Finding, results: readonly Text[]): Answer {
  return {
    outcome: describeProblem(problem),
    facts: [...results.map((result) => text`With these settings, ${result}.`), ...describeSettings(analysis)],
  };
}

function describeProblem({ isRequested, harm = '', outcome }: Finding): Text {
  return text`${isRequested ? 'The requested settings' : 'The settings'} ${harm}. ${sentenceText(outcome)}`;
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
