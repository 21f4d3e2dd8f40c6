/**
 * Checks several configurations in one call, each merged over the base. They run in parallel and share time and memory
 * evenly. The base gets a full report, and each other configuration a summary row.
 */

import { Check } from '../../src/engines/model-checker/check.ts';
import { prepareSubject } from '../../src/engines/model-checker/subject.ts';
import { addToAnswer } from '../../src/kernel/answer.ts';
import type { Budget, Progress } from '../../src/kernel/budget.ts';
import type { PartsRunner } from '../../src/kernel/call-services.ts';
import { attempt, fail, type Result } from '../../src/kernel/failure.ts';
import { plural } from '../../src/kernel/format.ts';
import { summaryOf } from '../../src/kernel/render-answer.ts';
import { text } from '../../src/kernel/text.ts';
import { holdsIfExercised, unknown, VERDICT_STATUSES, type Verdict, violated } from '../../src/kernel/verdict.ts';
import { reportOf, statesOf } from './report.ts';
import { checkRequestFrom, withQuickBounds } from './request.ts';
import type { ModelCheckReport, ModelCheckToolRequest } from './schema.ts';
import { withVariantDefaults } from './variant-defaults.ts';
import { verdictOf } from './verdict.ts';

type SweepRow = NonNullable<ModelCheckReport['sweep']>[number];
type Variation = NonNullable<ModelCheckToolRequest['sweep']>[number];

interface SweepPart {
  readonly input: ModelCheckToolRequest;
  /** This part's fraction of the call's memory limit. */
  readonly share: number;
  /** Undefined for the base configuration. */
  readonly configuration?: string;
}

interface SweepContext {
  readonly progress: Progress;
  readonly inParts: PartsRunner;
}

export async function reportOnSweep(
  { sweep = [], ...base }: ModelCheckToolRequest,
  { progress, inParts }: SweepContext,
): Promise<ModelCheckReport> {
  const share = 1 / (sweep.length + 1);
  const completed = [base, ...sweep.map((variation) => mergeVariation(base, variation))].map((input) =>
    withVariantDefaults(withQuickBounds(input)),
  );
  const parts = completed.map(
    ({ input }, index): SweepPart =>
      index === 0 ? { input, share } : { input, share, configuration: JSON.stringify(sweep[index - 1]) },
  );
  for (const [index, { input }] of parts.entries()) validateConfiguration(input, index - 1);
  const reportProgress = (done: number): void =>
    progress(done, parts.length, `${done} of ${parts.length} configurations`);
  const results = (await inParts(parts, reportProgress, 'evenly')) as readonly Result<ModelCheckReport | SweepRow>[];
  const [report, ...rows] = results.map((result) =>
    result.ok ? result.value : fail(result.failure.code, result.failure),
  );
  const combined = withRows(report as ModelCheckReport, rows as SweepRow[]);
  return addToAnswer(combined, { conditions: completed.map(({ note }) => note) });
}

/**
 * Checks one configuration, possibly in a worker thread. Failures are returned as values, because exceptions lose their
 * type between threads.
 */
export function checkPart(part: unknown, budget: Budget): Result<ModelCheckReport | SweepRow> {
  const { input, share, configuration } = part as SweepPart;
  return attempt(() => {
    const request = checkRequestFrom(input);
    const check = new Check({
      ...request,
      search: { ...request.search, bytesMax: Math.floor(request.search.bytesMax * share) },
    });
    check.run(budget);
    if (configuration !== undefined) return rowOf(check, budget, configuration);
    return reportOf(check, budget, check.canResume ? NO_CHECKPOINT : {});
  });
}

const NO_CHECKPOINT = {
  note: 'A sweep creates no checkpoints: check a configuration on its own to continue it later.',
};

function rowOf(check: Check, budget: Budget, configuration: string): SweepRow {
  const { verdict, answer } = verdictOf(check, budget);
  return {
    configuration,
    verdict,
    ...(verdict === 'unknown' && { reason: summaryOf({ answer }) }),
    states: statesOf(check.statistics),
    exhaustive: check.isExhaustive,
    violated: check.properties.flatMap(({ name, status, text }) =>
      status === 'violated' ? [`${name}: ${text ?? ''}`] : [],
    ),
  };
}

/** Merges a variation over the base. Object fields are merged key by key. */
function mergeVariation(base: ModelCheckToolRequest, variation: Variation): ModelCheckToolRequest {
  const { bounds, faults, settings, config, ...rest } = variation;
  return {
    ...base,
    ...rest,
    ...(bounds === undefined ? {} : { bounds: { ...base.bounds, ...bounds } }),
    ...(faults === undefined ? {} : { faults: { ...base.faults, ...faults } }),
    ...(settings === undefined ? {} : { settings: { ...base.settings, ...settings } }),
    ...(config === undefined ? {} : { config: { ...base.config, ...config } }),
  };
}

/** Rejects an invalid configuration before any check starts. */
function validateConfiguration(input: ModelCheckToolRequest, index: number): void {
  const prepared = attempt(() => prepareSubject(checkRequestFrom(input)));
  if (prepared.ok) return;
  const { code, ...details } = prepared.failure;
  const at =
    index === -1
      ? details.path
      : [`sweep[${index}]`, ...((details.path ?? []).length === 0 ? [] : [details.path])].join('.');
  fail(code, { ...details, ...(at === undefined ? {} : { path: at }) });
}

function withRows(report: ModelCheckReport, rows: readonly SweepRow[]): ModelCheckReport {
  const tally = VERDICT_STATUSES.flatMap((status) => {
    const count = rows.filter(({ verdict }) => verdict === status).length;
    return count === 0 ? [] : [`${count} ${status}`];
  });
  const verdict = addToAnswer(worstVerdict(report, rows), {
    conditions: [`Of ${plural(rows.length, 'additional configuration')}: ${tally.join(', ')}.`],
  });
  return { ...report, ...verdict, sweep: [...rows] };
}

/** The verdict is `holds` only if every configuration holds. The summary starts with the worst one. */
function worstVerdict(base: ModelCheckReport, rows: readonly SweepRow[]): Verdict {
  const states = rows.reduce((sum, row) => sum + row.states.unique, base.states.unique);
  const exercised = { ...base.exercised, states, configurations: rows.length + 1 };
  const evidence = { ...base.answer, basis: base.basis, exercised };
  if (base.verdict === 'violated') return violated(evidence);
  const failed = rows.find(({ verdict }) => verdict === 'violated');
  if (failed !== undefined) {
    const outcome = `${failed.configuration} violates ${failed.violated.join(', and ')}.`;
    const facts = [text`Base configuration: ${base.answer.outcome}`];
    return violated({ ...evidence, outcome, facts, remedy: undefined });
  }
  if (base.verdict === 'unknown') return unknown(evidence);
  const undecided = rows.find(({ verdict }) => verdict === 'unknown');
  const requirement = {
    isMet: undecided === undefined,
    missing: `${undecided?.configuration} is undecided`,
    remedy: 'see its reason in sweep, and check it on its own',
  };
  return holdsIfExercised({ ...evidence, requires: [requirement], unused: [] });
}
