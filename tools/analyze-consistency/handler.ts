/**
 * Answers `analyze_consistency`: what a replication set-up keeps and breaks, how stale and how slow it is, and what
 * would do.
 */

import { remarkOn, settingsOf, systemNamed } from '../../src/catalog/products/catalogue.ts';
import { cheapestSetUps, type PricedSetUp } from '../../src/engines/consistency/guarantees/cheapest-set-up.ts';
import { judgeSetUp, type SetUpJudgement } from '../../src/engines/consistency/guarantees/judge-set-up.ts';
import { completeSetUp, type GivenSetUp, type SetUp } from '../../src/engines/consistency/guarantees/set-up.ts';
import { describeSteps, SHORT_HISTORIES } from '../../src/engines/consistency/guarantees/short-histories.ts';
import { tradeOffOf } from '../../src/engines/consistency/guarantees/trade-off.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { ignoredWhen, withIgnored } from '../../src/kernel/ignored-when.ts';
import { holdsIfExercised, type Verdict, violated, withNotes } from '../../src/kernel/verdict.ts';
import { ignoredSettingNotes } from '../analyze-quorum/ignored-settings.ts';
import type { Findings } from './findings.ts';
import type { ConsistencyReport, ConsistencyRequest } from './schema.ts';
import { timingOf } from './timing.ts';
import { assumptionsOf, evidenceOf, nextSteps, referencesOf, summaryOf } from './wording.ts';

export function answerConsistency(input: ConsistencyRequest, budget: Budget): ConsistencyReport {
  const setUp = setUpFrom(input);
  const judgement = judgeSetUp(setUp);
  const { required = [] } = input;
  const missing = judgement.violates.filter(({ model }) => required.includes(model));
  const cheapest = required.length === 0 ? [] : cheapestSetUps(setUp.replicas, required);
  const timing = timingOf(setUp, input, budget);
  const findings: Findings = { setUp, judgement, required, missing, cheapest, timing };
  const summary = `${summaryOf(findings)} ${remarkOn(input.system, input.settings, input.replicas)}`.trim();
  const report: ConsistencyReport = {
    ...(input.required === undefined ? { summary } : verdictOf(findings, summary)),
    guarantees: [...judgement.guarantees],
    guarantees_without_faults: [...judgement.guaranteesWithoutFaults],
    violates: violationRows(judgement),
    pacelc: tradeOffOf(setUp),
    ...timing?.fields,
    ...(cheapest.length === 0 ? {} : { cheapest: cheapest.map(pricedRow) }),
    evidence: evidenceOf(findings),
    assumptions: assumptionsOf(findings),
    references: referencesOf(findings),
    next_steps: nextSteps(findings),
  };
  return withIgnoredArguments(report, input, setUp);
}

function withIgnoredArguments(report: ConsistencyReport, input: ConsistencyRequest, setUp: SetUp): ConsistencyReport {
  const { system, replicas } = input;
  const isOverridden = system !== undefined && productSetUp(system, input).replication !== setUp.replication;
  const named = withIgnored(report, input, [
    ...ignoredWhen(setUp.replication !== 'leaderless', ['versions'], 'a leader orders the writes'),
    ...ignoredWhen(
      setUp.reads !== 'any',
      ['latency'],
      'staleness and latency are simulated only for reads from any replica',
    ),
  ]);
  return withNotes(named, [
    ...(isOverridden
      ? [`replication ${setUp.replication} overrides system: this is not how ${system} replicates.`]
      : []),
    ...ignoredSettingNotes(
      input,
      (settings) => [setUpFrom({ ...input, settings }), remarkOn(system, settings, replicas)],
      'the guarantees',
    ),
  ]);
}

/** The basis is `proof`: each guarantee follows from an argument in `hazards.ts`, each violation from a history. */
function verdictOf({ required, missing }: Findings, summary: string): Verdict {
  const evidence = { summary, basis: 'proof', exercised: { consistency_models: new Set(required).size } } as const;
  if (missing.length > 0) return violated(evidence);
  const requirement = {
    isMet: required.length > 0,
    missing: 'The list of required models is empty',
    remedy: 'name the models to check, e.g. ["linearizable"], or leave required out',
  };
  const verdict = holdsIfExercised({ ...evidence, requires: [requirement] });
  return verdict.verdict === 'holds' ? verdict : withNotes(verdict, [summary]);
}

/** As the product replicates, where one is meant, but for what the caller says otherwise. */
function setUpFrom(input: ConsistencyRequest): SetUp {
  const product = input.system === undefined ? undefined : productSetUp(input.system, input);
  const given = defined({
    replication: input.replication,
    readQuorum: input.read_quorum,
    writeQuorum: input.write_quorum,
    reads: input.reads,
    readRepair: input.read_repair,
    versions: input.versions,
    sloppyQuorum: input.sloppy_quorum,
    stickySessions: input.sticky_sessions,
  });
  return completeSetUp({ replication: 'leaderless', ...product, ...given, replicas: input.replicas });
}

function productSetUp(name: string, { settings, replicas }: ConsistencyRequest): Omit<GivenSetUp, 'replicas'> {
  const product = systemNamed(name, 'replication');
  const { title, consistency } = product;
  if (consistency !== undefined) return consistency(settingsOf(product, settings), replicas);
  return fail('input/invalid', {
    message: `${title} keeps no registers that clients read and write`,
    path: 'system',
    received: renderReceived(name),
    expected: 'a store',
    nextStep: `Call run_simulation {"system":"${name}"} to see what it keeps.`,
  });
}

/** One history often speaks against several models. */
function violationRows({ violates }: SetUpJudgement): ConsistencyReport['violates'] {
  const first = violates.filter(
    (each, index) => violates.findIndex(({ history }) => history === each.history) === index,
  );
  return first.map(({ history, because, needsFault }) => ({
    models: violates.filter((each) => each.history === history).map(({ model }) => model),
    because,
    needs_fault: needsFault,
    history: describeSteps(SHORT_HISTORIES[history]),
  }));
}

function pricedRow({ setUp, readWaits, writeWaits }: PricedSetUp): NonNullable<ConsistencyReport['cheapest']>[number] {
  const isLeaderless = setUp.replication === 'leaderless';
  return {
    replication: setUp.replication,
    read_quorum: setUp.readQuorum,
    write_quorum: setUp.writeQuorum,
    ...defined({
      reads: isLeaderless ? undefined : setUp.reads,
      read_repair: isLeaderless ? setUp.readRepair : undefined,
      versions: isLeaderless ? setUp.versions : undefined,
    }),
    sticky_sessions: setUp.stickySessions,
    read_waits: readWaits,
    write_waits: writeWaits,
  };
}
