/**
 * Handles `analyze_consistency`: the guarantees, staleness and latency of a replication configuration, and the cheapest
 * configuration that meets the requirements.
 */

import { type ProductRemedy, productRemedy } from '../../src/deployment/consistency-remedy.ts';
import type { DeployedProduct } from '../../src/deployment/deployment.ts';
import { mainCaveatOf, readBehaviorOf } from '../../src/deployment/guarantees.ts';
import { describeIgnoredSettings } from '../../src/deployment/ignored-settings.ts';
import { deploymentReport } from '../../src/deployment/report.ts';
import { analyzeGuarantees, type Guarantees } from '../../src/engines/consistency/guarantees/analyze-guarantees.ts';
import { cheapestConfigs, type PricedConfig } from '../../src/engines/consistency/guarantees/cheapest-config.ts';
import { quorumsIntersect } from '../../src/engines/consistency/guarantees/hazards.ts';
import type { ReplicationConfig } from '../../src/engines/consistency/guarantees/replication-config.ts';
import { describeSteps, SHORT_HISTORIES } from '../../src/engines/consistency/guarantees/short-histories.ts';
import { tradeOffOf } from '../../src/engines/consistency/guarantees/trade-off.ts';
import { type Additions, type Answer, addToAnswer } from '../../src/kernel/answer.ts';
import type { Budget } from '../../src/kernel/budget.ts';
import { defined } from '../../src/kernel/defined.ts';
import { type Fact, withRelease } from '../../src/kernel/fact.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { ignoredWhen, unusedArguments } from '../../src/kernel/ignored-arguments.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { holdsIfExercised, type Verdict, violated } from '../../src/kernel/verdict.ts';
import { answerOf, evidenceOf, referencesOf } from './answer.ts';
import { configFrom, productConfig } from './configuration.ts';
import type { Findings } from './findings.ts';
import { remedyCalls } from './remedy-calls.ts';
import type { ConsistencyReport, ConsistencyRequest } from './schema.ts';
import { timingOf } from './timing.ts';

export function handleAnalyzeConsistency(input: ConsistencyRequest, budget: Budget): ConsistencyReport {
  const config = configFrom(input);
  const premises = defined({ premises: premisesOf(input, config) });
  const analysis = analyzeGuarantees(config);
  const { required = [] } = input;
  const missing = analysis.violates.filter(({ model }) => required.includes(model));
  const product = productOf(input);
  const cheapest = required.length === 0 ? [] : cheapestOf(product, config, required);
  const timing = timingOf(config, input, budget);
  const findings: Findings = { config, analysis, required, missing, cheapest, product, timing };
  const calls = remedyCalls(findings, input);
  const answer = answerOf(findings, input, caveatOf(input, config));
  const report: ConsistencyReport = {
    ...(input.required === undefined ? { answer } : verdictOf(findings, answer)),
    guarantees: [...analysis.guarantees],
    guarantees_without_faults: [...analysis.guaranteesWithoutFaults],
    violates: violationRows(analysis),
    pacelc: tradeOffOf(config),
    ...timing?.fields,
    ...(cheapest.length === 0 ? {} : { cheapest: cheapest.map(pricedRow) }),
    ...premises,
    ...defined({ deployment: deploymentReport({ product: input.product }, input.replicas) }),
    evidence: evidenceOf(findings),
    references: referencesOf(findings),
    ...(calls.length === 0 ? {} : { next_calls: calls }),
  };
  return addToAnswer(report, ...ignoredInput(input, config));
}

function caveatOf({ product, replicas }: ConsistencyRequest, config: ReplicationConfig): string {
  // Quorums that do not intersect explain the stale reads by themselves.
  if (product === undefined || (config.replication === 'leaderless' && !quorumsIntersect(config))) return '';
  // The caveats of a leader-based product concern its followers.
  if (config.replication !== 'leaderless' && config.replicas === 1) return '';
  // A fixed read behavior does not depend on the input, so it is only a premise.
  const row = readFactOf(product, config);
  if (row !== undefined) return row === product.readBehavior ? '' : row.text;
  // The replicas of one shard may be too few for a whole cluster.
  const caveat = attempt(() => mainCaveatOf(product, replicas));
  return caveat.ok ? caveat.value : '';
}

function readFactOf(product: DeployedProduct, { reads }: ReplicationConfig): Fact | undefined {
  return (reads === 'any' ? product.replicaReads : undefined) ?? readBehaviorOf(product);
}

function premisesOf({ product }: ConsistencyRequest, config: ReplicationConfig): Fact[] | undefined {
  return product && withRelease(product.facts.concat(readFactOf(product, config) ?? []), product.versions);
}

function productOf(input: ConsistencyRequest): Findings['product'] {
  const { product, replicas, required = [] } = input;
  if (product === undefined) return undefined;
  if (required.length === 0) return { ...product, remedy: undefined };
  const remedyWith = (reads?: ReplicationConfig['reads']) => productRemedy(product, replicas, required, reads);
  // Advice keeps the caller's read path if any setting makes it work.
  const keepingReads = input.reads === undefined ? undefined : remedyWith(input.reads);
  const remedy = keepingReads ?? remedyWith();
  return { ...product, remedy: remedy && withRestoredDefaults(remedy, input) };
}

/** A remedy is computed from the product's settings alone, so it must also undo the arguments that weaken them. */
function withRestoredDefaults(remedy: ProductRemedy, input: ConsistencyRequest): ProductRemedy {
  if (remedy.config.replication !== 'leaderless') return remedy;
  const restored = defined({
    read_repair: input.read_repair === 'none' && remedy.config.readRepair === 'blocking' ? 'blocking' : undefined,
    sloppy_quorum: input.sloppy_quorum === true ? false : undefined,
  });
  return { ...remedy, changes: { ...remedy.changes, ...restored } };
}

/** For a product, only a configuration that its settings can express. */
function cheapestOf(
  product: Findings['product'],
  { replicas }: ReplicationConfig,
  required: Findings['required'],
): Findings['cheapest'] {
  if (product === undefined) return cheapestConfigs(replicas, required);
  return product.remedy?.toleratesFaults === true ? [product.remedy] : [];
}

function ignoredInput(input: ConsistencyRequest, config: ReplicationConfig): Additions[] {
  const ignored = unusedArguments(input, () => [
    ...ignoredWhen(config.replication !== 'leaderless', ['versions'], 'a leader orders the writes'),
    ...ignoredWhen(
      config.reads !== 'any',
      ['latency'],
      'staleness and latency are simulated only for reads from any replica',
    ),
  ]);
  return [
    { ignored },
    describeIgnoredSettings(
      input.product,
      (product) => [
        configFrom({ ...input, product }),
        caveatOf({ ...input, product }, config),
        // The argument `reads` would hide the effect of a setting that selects the same read path.
        productConfig(product, input.replicas).reads,
      ],
      'the guarantees',
    ),
  ];
}

/** The basis is `proof`: each guarantee follows from an argument in `hazards.ts`, each violation from a history. */
function verdictOf({ required, missing }: Findings, answer: Answer): Verdict {
  const evidence = { ...answer, basis: 'proof', exercised: { consistency_models: new Set(required).size } } as const;
  if (missing.length > 0) return violated(evidence);
  const requirement = {
    isMet: required.length > 0,
    missing: 'The list of required models is empty',
    remedy: text`name the models to check, e.g. ${arg('required', ['linearizable'])}, or omit ${arg('required')}`,
  };
  const verdict = holdsIfExercised({ ...evidence, requires: [requirement], unused: [] });
  return verdict.verdict === 'holds'
    ? verdict
    : addToAnswer(verdict, { facts: [answer.outcome, ...(answer.facts ?? [])] });
}

/** Groups the violated models by the counterexample that they share. */
function violationRows({ violates }: Guarantees): ConsistencyReport['violates'] {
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

function pricedRow({
  config,
  readWaits,
  writeWaits,
}: PricedConfig): NonNullable<ConsistencyReport['cheapest']>[number] {
  const isLeaderless = config.replication === 'leaderless';
  return {
    replication: config.replication,
    read_quorum: config.readQuorum,
    write_quorum: config.writeQuorum,
    ...defined({
      reads: isLeaderless ? undefined : config.reads,
      read_repair: isLeaderless ? config.readRepair : undefined,
      versions: isLeaderless ? config.versions : undefined,
    }),
    sticky_sessions: config.stickySessions,
    read_waits: readWaits,
    write_waits: writeWaits,
  };
}
