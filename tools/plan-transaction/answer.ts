/** Assembles the answer of `plan_transaction`. */

import { EXTERNAL_DUPLICATE } from '../../src/engines/transactions/lint/delivery-rules.ts';
import type { Finding } from '../../src/engines/transactions/lint/rule.ts';
import { isKnownDatabase, lacksTransactions } from '../../src/engines/transactions/local-transactions.ts';
import { outboxCondition } from '../../src/engines/transactions/outbox-steps.ts';
import { isAtomicCommit, isSaga, type PatternName, titleOf } from '../../src/engines/transactions/pattern.ts';
import { isUntyped, type Step } from '../../src/engines/transactions/step.ts';
import { type Additions, type Answer, mergeAdditions, minor, present } from '../../src/kernel/answer.ts';
import { capitalize, formatList, formatNumber, plural } from '../../src/kernel/format.ts';
import type { Shortfall } from '../../src/kernel/verdict.ts';
import { type Analysis, runsOf, unknownToPrepare } from './analysis.ts';
import { assumedFieldNotes } from './assumed-fields.ts';
import { caveatsOf, impossiblePatternCaveats, providerCaveats, startsWithSend, unverifiedDatabase } from './caveats.ts';
import { describeOpenChoice, rejectableNames } from './open-choice.ts';
import type { ParsedRequest } from './parsing/parse-request.ts';
import { isOutboxConditional } from './pattern-condition.ts';
import { assumptionsOf, nextStepsOf } from './report.ts';
import { unusedInputNotes } from './unused-input.ts';

const DUAL_WRITE = [
  'A dual write (best-effort one-phase or last-resource commit) is not atomic: a crash between the commits applies only the first.',
  'It loses nothing only if the trigger is redelivered, its acknowledgement commits last, and every step is idempotent.',
  'The rest describes a replacement.',
];

const ONE_TRANSACTION_MANAGER =
  'This assumes one transaction manager that reaches every participant: if separate services own these systems, or the later writes may follow with a delay, use an outbox or a saga.';

const SEPARATE_SYSTEMS =
  'This assumes a separate system for each step: steps that use one database belong in one local transaction, so set participant on each step to correct this.';

const EVENTUAL_ATOMICITY =
  'With compensations, atomicity is eventual and gives no isolation. An atomic commit (requirement: isolation) needs participants that can prepare.';

export function answerOf(analysis: Analysis): Answer {
  const { choice, lint, unread, situation, isOpen } = analysis;
  const { pattern } = choice.chosen;
  const checks: Additions = isOpen ? { conditions: firstError(lint) } : describeChecks(analysis);
  // If the caller asked for something impossible, the answer says so before it describes a replacement.
  const [outcome = '', ...conditions] = [
    ...(analysis.replacesDualWrite ? DUAL_WRITE : []),
    ...describeImpossibleCommit(analysis),
    ...(isOpen ? describeOpenChoice(situation) : describeFit(analysis)),
    ...(isOpen ? [] : retriableCondition(pattern, situation.steps)),
    ...present(checks.conditions),
    unread.length > 0 && `Not checked: ${unread.map((path) => path.replace(/^requirements\./, '')).join(', ')}.`,
    analysis.unprepared.length === 0 && analysis.isAtomicByCompensation && EVENTUAL_ATOMICITY,
    localAlternative(analysis),
    analysis.requestedPattern === undefined &&
      unknownToPrepare(analysis).length > 0 &&
      choice.isFeasible &&
      'An atomic commit needs a prepare operation (XA) in every participant, which services and APIs rarely have.',
    analysis.isIsolationAssumed && isAtomicCommit(pattern) && ONE_TRANSACTION_MANAGER,
    isSeparationAssumed(analysis) && SEPARATE_SYSTEMS,
    ...assumedFieldNotes(pattern, analysis, isOpen || isOutboxConditional(analysis, choice.chosen)),
    ...mainCaveat(analysis),
  ].filter((sentence) => sentence !== false);
  const notes = {
    facts: checks.facts,
    conditions,
    details: [...allCaveats(analysis), ...assumptionsOf(analysis)],
    nextSteps: nextStepsOf(analysis).map(minor),
  };
  return { ...mergeAdditions(notes, unusedInputNotes(analysis, analysis.plan)), outcome };
}

/** The caller's design is violated if it was impossible and is replaced, misses a requirement, or has a defect. */
export function shortfallOf(analysis: Analysis): Shortfall {
  const { choice, replacesDualWrite, unprepared, isOpen } = analysis;
  if (replacesDualWrite || unprepared.length > 0) return 'violated';
  if (isOpen || isOutboxConditional(analysis, choice.chosen)) return undefined;
  return choice.chosen.objections.length > 0 || countDefects(analysis) > 0 ? 'violated' : undefined;
}

function countDefects(analysis: Analysis): number {
  return lacksOperations(analysis) ? 0 : analysis.lint.filter(({ severity }) => severity === 'error').length;
}

/** The conditions of the result, most important first. The assumptions list those that the summary omits. */
function allCaveats({ choice: { chosen }, situation, isOpen }: Analysis): string[] {
  if (isOpen) return providerCaveats(situation);
  return (chosen.isPossible ? caveatsOf : impossiblePatternCaveats)(chosen.pattern, situation);
}

function mainCaveat(analysis: Analysis): string[] {
  const { lint } = analysis;
  const error = lint.find(({ severity }) => severity === 'error');
  const duplicate = lint.find(({ why }) => why === EXTERNAL_DUPLICATE.why);
  if (duplicate !== undefined && duplicate !== error) return [duplicate.why, duplicate.fix];
  if (error !== undefined) return [];
  return lint.some(({ rule }) => rule === 'exactly-once')
    ? ['Exactly-once has conditions: see lint.']
    : allCaveats(analysis).slice(0, 1);
}

/** A requested pattern can fit although it is unnecessary. */
function localAlternative({ choice, situation: { steps, participants } }: Analysis): string | false {
  const [only, ...others] = participants;
  const isOneDatabase = only !== undefined && others.length === 0 && isKnownDatabase(only);
  return (
    isOneDatabase &&
    steps.length > 1 &&
    choice.chosen.pattern !== 'local' &&
    steps.every(({ participant }) => participant === only.name) &&
    `All steps use ${only.name}: if they use one instance, and one local transaction can cover them, use that transaction instead.`
  );
}

/** An outbox with two steps already states that its first step must be the database transaction. */
function isSeparationAssumed({ isUnassigned, requestedPattern, choice, situation }: Analysis): boolean {
  const { pattern } = choice.chosen;
  const needsNote =
    pattern === 'outbox' ? situation.steps.length > 2 : pattern !== 'local' && requestedPattern === undefined;
  return isUnassigned && choice.isFeasible && needsNote;
}

const TCC_CONDITION =
  'It is possible only if every participant offers reserve, confirm and cancel operations. Otherwise give up isolation, and use a saga or an outbox.';

function describeFit(analysis: Analysis): string[] {
  const { pattern, objections } = analysis.choice.chosen;
  const title = titleOf(pattern);
  if (isOutboxConditional(analysis, analysis.choice.chosen))
    return [
      `${title} fits unless ${rejectableNames(analysis.situation.steps)} can be rejected (a permanent failure, not an outage), which needs a saga.`,
    ];
  if (objections.length > 0)
    return analysis.requestedPattern === undefined
      ? [
          `No pattern meets all requirements. ${title} comes closest: ${objections.join('. Also, ')}.`,
          ...(pattern === 'tcc' ? [TCC_CONDITION] : []),
        ]
      : [`${title} does not meet all requirements: ${objections.join('. Also, ')}.`];
  const [only, ...others] = analysis.situation.participants;
  if (pattern === 'local' && only !== undefined && others.length === 0) {
    if (lacksTransactions(only))
      return [`A single call to ${only.name} needs no commit protocol, but no transaction of yours can roll it back.`];
    if (analysis.situation.steps.length === 1 && !isKnownDatabase(only))
      return [`A single step needs no commit protocol. It is atomic only if ${only.name} makes it so.`];
  }
  const defects = countDefects(analysis);
  return [
    defects === 0
      ? `${title} ${describeMet(analysis, pattern)}${conditionOf(analysis)}.`
      : `The lint found ${plural(defects, 'error')}. ${title}, once corrected, ${describeMet(analysis, pattern)}${conditionOf(analysis)}.`,
    ...(unknownToPrepare(analysis).length === 0
      ? []
      : ['Check this, and set xa to true or false. Without XA, use a saga or an outbox, without isolation.']),
  ];
}

/** An untyped step after the pivot is retriable only by position, and the checks pass only because of that default. */
function retriableCondition(pattern: PatternName, steps: readonly Step[]): string[] {
  const index = steps.findIndex(({ kind }) => kind === 'pivot');
  const pivot = steps[index];
  if (pivot === undefined || !(isSaga(pattern) || (pattern === 'outbox' && pivot.isKindGiven))) return [];
  const names = steps
    .slice(index + 1)
    .filter((step) => isUntyped(step) && !step.hasExternalEffect && step.isMessage !== true)
    .map(({ name }) => name);
  return names.length === 0
    ? []
    : [
        `The checks apply only if ${formatList(names)} cannot be rejected: a step that can be rejected must precede ${pivot.name}, unless each earlier step has a compensation.`,
      ];
}

/** These rules fail for every bare step name, which shows an omission in the input rather than a defect of the design. */
const MISSING_OPERATION_RULES = ['missing-compensation', 'missing-confirm', 'missing-cancel'];

function isMissingOperation({ rule }: Finding): boolean {
  return MISSING_OPERATION_RULES.includes(rule);
}

function lacksOperations({ lint, situation }: Analysis): boolean {
  const isBare = situation.steps.every((step) => isUntyped(step) && step.confirmation === undefined);
  return isBare && lint.some((finding) => finding.severity === 'error' && isMissingOperation(finding));
}

function describeChecks(analysis: Analysis): Additions {
  const { choice, lint, matrix } = analysis;
  const { pattern, objections, isPossible } = choice.chosen;
  const errors = lint.filter(({ severity }) => severity === 'error');
  if (lacksOperations(analysis)) {
    const needed =
      pattern === 'tcc'
        ? [
            'Each step needs a confirm and a cancel operation.',
            'The input names none, so lint and crash_matrix treat them as missing.',
          ]
        : [
            `A compensation is needed for ${errors.find(isMissingOperation)?.step}, except for steps that only read. A step that cannot be undone must follow every step that can be rejected.`,
            'The input names no compensation, so lint and crash_matrix treat them as missing.',
          ];
    return { conditions: [...needed, ...firstError(errors.filter((error) => !isMissingOperation(error)))] };
  }
  // A clean lint would read as approval of a pattern that the participants rule out.
  if (!isPossible && errors.length === 0) return {};
  // The runs assume participants that support the pattern; those of an outbox also assume that no step is rejected.
  const hasRuns = matrix.length > 0 && isPossible && (pattern !== 'outbox' || objections.length === 0);
  const runs = hasRuns ? runsOf(matrix) : undefined;
  const checked =
    errors.length === 0
      ? `The lint found no errors${runs === undefined ? '' : `. ${capitalize(runs)}`}.`
      : runs && `In the simulation, ${runs}.`;
  const endsInconsistent = matrix.some(({ fault, outcome }) => fault !== 'reordering' && outcome === 'inconsistent');
  // A lint error already explains the inconsistent runs.
  return endsInconsistent && errors.length === 0
    ? { conditions: [checked] }
    : { facts: [checked], conditions: firstError(errors) };
}

function firstError(lint: readonly Finding[]): string[] {
  const error = lint.find(({ severity }) => severity === 'error');
  return error === undefined ? [] : [`Error in ${error.step}: ${error.why}`, error.fix];
}

/** States the capability that the pattern needs and the input does not show. */
function conditionOf(analysis: Analysis): string {
  const { choice, situation } = analysis;
  const { pattern } = choice.chosen;
  const holder = unverifiedDatabase(situation);
  if (pattern === 'outbox' && startsWithSend(situation))
    return ', if one transaction of your own database writes an outbox row for every step';
  if (holder !== undefined && pattern === 'outbox') return `, but ${outboxCondition(holder)}, which is not known`;
  if (holder !== undefined && pattern === 'local')
    return `, but only if ${holder} can commit these steps as one transaction. Otherwise use a saga`;
  if (pattern === 'local' && situation.steps.length > 1)
    return `, provided that every step uses the same database instance (${situation.participants[0]?.name})`;
  const unverified = formatList(unknownToPrepare(analysis));
  return unverified === '' ? '' : `, but only if ${unverified} can prepare a transaction, which is not known`;
}

/** Atomicity does not prevent a race between a read and a write at the usual default isolation levels. */
function isolationCondition(pattern: PatternName): string {
  if (pattern === 'local') return ' only at the serializable level, or with locking reads or conditional writes';
  return isAtomicCommit(pattern) ? ' if reads take locks' : '';
}

/** Mentions only the requirements that were specified or assumed. */
function describeMet({ situation: { requirements }, isIsolationAssumed }: Analysis, pattern: PatternName): string {
  const { isolation, latencyMs, roundTripMs } = requirements;
  const met = [
    isolation !== 'none' &&
      (pattern === 'outbox'
        ? 'all steps or none take effect (the later ones after a delay, without isolation)'
        : `${isolation} isolation${isolationCondition(pattern)}${isIsolationAssumed ? ' (assumed: set isolation to none if it is not needed)' : ''}`),
    requirements.isNonBlocking && 'no blocking',
    requirements.hasPartitions && 'partitions (steps on the other side wait or fail until the partition heals)',
    requirements.isLong && 'long duration',
    requirements.isChoreographed && 'choreography',
    latencyMs !== undefined && roundTripMs !== undefined && `${formatNumber(latencyMs)} ms of latency`,
  ].filter((each) => each !== false);
  return met.length === 0 ? 'fits these steps' : `meets the requirements: ${met.join(', ')}`;
}

function describeImpossibleCommit({ unprepared, situation }: ParsedRequest): string[] {
  const { participants } = situation;
  if (unprepared.length === 0) return [];
  // A product that cannot prepare for an external coordinator may still have transactions of its own.
  const isOneDatabase = participants.every((each) => isKnownDatabase(each) && each.system === participants[0]?.system);
  return [
    `An atomic commit across separate transactions is impossible, because ${formatList(unprepared)} cannot prepare a transaction.`,
    ...(isOneDatabase ? ['If one transaction of the database can cover all steps, use that transaction.'] : []),
    'The rest makes all steps or none take effect eventually, without isolation.',
  ];
}
