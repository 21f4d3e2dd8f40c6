/** Builds the evidence, assumptions, references and next steps of a `plan_transaction` result. */

import { reference } from '../../src/catalog/knowledge/bibliography.ts';
import type { ReferenceId } from '../../src/catalog/knowledge/knowledge.generated.ts';
import type { EvaluatedPattern } from '../../src/engines/transactions/choice/choose-pattern.ts';
import { decidedPart } from '../../src/engines/transactions/decided-part.ts';
import { safeStepOrder } from '../../src/engines/transactions/lint/safe-step-order.ts';
import { isAtomicCommit, isSaga, type PatternName, titleOf } from '../../src/engines/transactions/pattern.ts';
import { TIMEOUT_MS_DEFAULT } from '../../src/engines/transactions/plan.ts';
import type { Requirements } from '../../src/engines/transactions/requirements.ts';
import type { Step } from '../../src/engines/transactions/step.ts';
import { formatList, formatNumber, plural } from '../../src/kernel/format.ts';
import { arg, call, type Text, text } from '../../src/kernel/text.ts';
import { type Analysis, runsOf, unknownToPrepare } from './analysis.ts';
import { COMMIT_PARTICIPANTS_MAX } from './fault-report.ts';
import { targetsFor } from './generate-definitions.ts';
import type { TransactionReport } from './schema.ts';

const PROTOCOLS: Readonly<Record<PatternName, string>> = {
  local: '',
  '2pc': 'two-phase commit',
  '3pc': 'three-phase commit',
  paxos_commit: 'two-phase commit',
  tcc: 'try-confirm-cancel',
  saga: 'the orchestrated saga',
  choreographed_saga: 'the orchestrated saga',
  outbox: 'the orchestrated saga with the first step as its pivot',
};

export function evidenceOf({ choice, matrix, situation, requestedPattern }: Analysis): TransactionReport['evidence'] {
  const { chosen, others } = choice;
  const rejected = others.filter(({ objections }) => objections.length > 0).length;
  return [
    {
      kind: 'computation',
      claim:
        requestedPattern === undefined
          ? `${titleOf(chosen.pattern)} is the cheapest of the patterns that leave the fewest requirements unmet.`
          : `${titleOf(chosen.pattern)} leaves ${plural(chosen.objections.length, 'requirement')} unmet.`,
      method: 'each pattern checked against the steps, participants and requirements',
      result: `${plural(chosen.objections.length, 'objection')}; ${rejected} of the ${others.length} other patterns do not fit`,
    },
    ...(matrix.length === 0
      ? []
      : [
          {
            kind: 'simulation' as const,
            claim: 'crash_matrix shows the outcome of the transaction under each single fault.',
            method: `${PROTOCOLS[chosen.pattern]}, ${plural(situation.steps.length, 'step')}, run with one fault at each of its messages`,
            result: runsOf(matrix),
          },
        ]),
  ];
}

/** Differences between the simulated protocol and the pattern. */
const MODEL_NOTES: Partial<Record<PatternName, string>> = {
  paxos_commit:
    'The runs use two-phase commit, which is Paxos Commit with F = 0: read "coordinator" as a majority of the 2F + 1 acceptors.',
  choreographed_saga: 'The runs use an orchestrator, whose log represents the outboxes of the services.',
  outbox: 'In the runs, the relay is the coordinator and the outbox is its log.',
  '2pc': 'To isolated participants, a partition is indistinguishable from a coordinator crash.',
};

export function assumptionsOf(analysis: Analysis): string[] {
  const { inferences, unread, situation, choice, matrix } = analysis;
  const unverified = formatList(unknownToPrepare(analysis));
  const { steps, participants } = situation;
  const { pattern } = choice.chosen;
  const modelNote = MODEL_NOTES[pattern];
  const hasRuns = matrix.length > 0;
  const isCommit = isAtomicCommit(pattern);
  return [
    ...inferences,
    unverified !== '' && `Not verified: ${unverified} can prepare a transaction (XA, PREPARE TRANSACTION).`,
    hasRuns && !choice.chosen.isPossible && 'The runs use participants that support the pattern, unlike these.',
    ...latencyAssumption(situation.requirements, choice.chosen),
    ...(isSaga(pattern) || pattern === 'outbox' ? inferredKindsNote(steps) : []),
    ...deferredStepsNote(pattern, steps),
    steps.some(({ timeoutMs }) => timeoutMs === undefined) && `Steps without a timeout get ${TIMEOUT_MS_DEFAULT} ms.`,
    pattern !== 'local' && !hasRuns && 'A single step is a local transaction, so no faults were simulated.',
    !isCommit &&
      hasRuns &&
      steps.some(({ isIdempotent }) => isIdempotent === undefined) &&
      'The runs assume that steps are idempotent unless specified otherwise.',
    hasRuns && 'Each run has one fault. Combinations may behave differently.',
    modelNote !== undefined && modelNote,
    isCommit &&
      participants.length > COMMIT_PARTICIPANTS_MAX &&
      `The runs include the first ${COMMIT_PARTICIPANTS_MAX} of ${participants.length} participants. The rest behave the same way.`,
    unread.length > 0 && `Not recognized, so ignored: ${unread.join(', ')}.`,
  ].filter((sentence) => sentence !== false);
}

/** A latency limit cannot be checked without the round-trip time between the participants. */
function latencyAssumption({ latencyMs, roundTripMs }: Requirements, { roundTrips }: EvaluatedPattern): string[] {
  if (latencyMs === undefined || roundTripMs !== undefined || roundTrips === 0) return [];
  const longestMs = formatNumber(Math.floor((10 * latencyMs) / roundTrips) / 10);
  return [
    `A round trip takes at most ${longestMs} ms, so that ${roundTrips} fit into ${latencyMs} ms. Set rtt_ms to check this.`,
  ];
}

function deferredStepsNote(pattern: PatternName, steps: readonly Step[]): string[] {
  const names = decidedPart(pattern, steps).afterwards.map(({ name }) => name);
  return names.length === 0 ? [] : [`Performed through an outbox after the commit decision: ${names.join(', ')}.`];
}

function inferredKindsNote(steps: readonly Step[]): string[] {
  const inferredSteps = steps.filter(({ isKindGiven }) => !isKindGiven);
  if (inferredSteps.length === 0) return [];
  return [`Step types inferred: ${inferredSteps.map(({ name, kind }) => `${name} ${kind}`).join(', ')}.`];
}

const SAGA: readonly ReferenceId[] = ['garciamolina1987', 'richardson2018'];

const REFERENCES: Readonly<Record<PatternName, readonly ReferenceId[]>> = {
  local: [],
  '2pc': ['gray1978', 'skeen1983'],
  '3pc': ['skeen1981', 'skeen1983'],
  paxos_commit: ['gray2006', 'skeen1983'],
  tcc: ['helland2007'],
  saga: SAGA,
  choreographed_saga: SAGA,
  outbox: ['helland2007', 'richardson2018'],
};

export function referencesOf(pattern: PatternName): TransactionReport['references'] {
  return REFERENCES[pattern].map((id) => reference(id));
}

export function nextStepsOf({ lint, plan, choice, requestedPattern, situation, isOpen }: Analysis): Text[] {
  const [worst] = lint;
  const safeOrder = isSaga(plan.pattern) && !isOpen ? safeStepOrder(situation.steps) : undefined;
  const targets = targetsFor(plan).map(({ name }) => name);
  return [
    worst?.severity === 'error' && `Fix ${worst.step} first. ${worst.fix}`,
    safeOrder !== undefined &&
      `In this order the saga can always continue or compensate: ${safeOrder.map(({ name }) => name).join(', ')}.`,
    !choice.isFeasible && requestedPattern === undefined && 'Drop one of the requirements listed in unmet.',
    targets.length === 0 && plan.pattern !== 'local' && explainNoDefinition(plan.pattern),
    targets.length > 1 && text`Set ${arg('targets')} to get a definition for ${targets.join(', ')}.`,
    text`Once the code exists, test it under lost responses and crashes: ${call('test_service')} with its test file.`,
  ].filter((sentence) => sentence !== false);
}

function explainNoDefinition(pattern: PatternName): Text {
  return pattern === 'choreographed_saga'
    ? text`There is no definition of the whole saga: each service has an outbox and an inbox. Use ${arg('pattern', 'outbox')} to generate them.`
    : 'There are no definitions: distributed databases have this built in, and workflow engines do not support it.';
}
