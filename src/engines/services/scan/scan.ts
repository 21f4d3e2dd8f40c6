/** Runs the cases of a recording on one deployment, and groups their violations by cause. */
import { canonicalJson, fingerprint } from '../../../kernel/canonical-json.ts';
import { FailureError } from '../../../kernel/failure.ts';
import { PreludeError } from '../execution/explorer.ts';
import type { Cause } from '../findings/cause.ts';
import { describeCase, planCases, type ScanCase } from '../plans/cases.ts';
import type { Action, ServicePlan } from '../plans/service-plan.ts';
import { isGet, isWriting, type Step } from '../recording/step.ts';
import type { DeviationKind } from '../schedule.ts';
import { type CaseContext, type Evidence, Undecided } from './case-search.ts';
import { searchEffects } from './effects.ts';
import { searchRaces } from './races.ts';

/** The state of a scan as plain JSON, from which a later call resumes it. */
export interface ScanProgress<Finding> {
  readonly planDigest: string;
  readonly cases: number;
  finished: number;
  /** The finished cases whose requests could not race. */
  inapplicable: number;
  schedules: number;
  /** The schedules of the current case that passed. */
  covered: string[];
  readonly findings: Finding[];
  /** The cases in which each cause appeared, by its id. */
  readonly causes: Record<string, string[]>;
  readonly undecided: string[];
  readonly ignored: string[];
}

export interface ScanOptions<Finding> extends Pick<CaseContext, 'explorer' | 'housekeeping'> {
  readonly faults: readonly DeviationKind[];
  readonly accepted: readonly string[];
  readonly resume: ScanProgress<Finding> | undefined;
  readonly describe: (cause: Cause, evidence: Evidence, current: string) => Finding;
  /** Throws `Inconclusive` to stop the scan. */
  readonly onProgress: (progress: ScanProgress<Finding>, current?: string) => void;
}

/** `base` has the environment and the setup of the test file, with replicas for the actors A and B. */
export async function scanSteps<Finding>(
  base: ServicePlan,
  steps: readonly Step[],
  options: ScanOptions<Finding>,
): Promise<void> {
  const { resume, faults, onProgress } = options;
  const cases = planCases(steps, faults.length === 0 ? [] : Object.keys(base.testbed.stubs));
  const planDigest = fingerprint(cases.map((each) => [each.first.number, describeCase(each)]));
  const counts = { cases: cases.length, finished: 0, inapplicable: 0, schedules: 0 };
  const progress =
    resume?.planDigest === planDigest
      ? resume
      : { planDigest, ...counts, covered: [], findings: [], causes: {}, undecided: [], ignored: [] };
  for (const each of cases.slice(progress.finished)) {
    const name = describeCase(each);
    onProgress(progress, name);
    const [plan, context] = [planOf(base, steps, each), contextOf(name, progress, options)];
    try {
      const isApplicable = await (each.second === undefined
        ? searchEffects(plan, { faults, retry: base.retry }, context)
        : searchRaces(plan, context));
      progress.inapplicable += Number(!isApplicable);
    } catch (error) {
      if (error instanceof PreludeError) {
        progress.inapplicable += 1;
        context.ignore('the requests that prepare the second one fail without the first');
      } else if (error instanceof Undecided) progress.undecided.push(`${name}: ${error.message}`);
      else if (error instanceof FailureError) progress.undecided.push(`${name}: ${error.failure.message}`);
      else throw error;
    }
    progress.finished += 1;
    progress.covered = [];
  }
  onProgress(progress);
}

function planOf(base: ServicePlan, steps: readonly Step[], { first, second = first, prelude }: ScanCase): ServicePlan {
  const earlier = steps.filter((step) => step.number < first.number && !isPlainRead(step));
  return {
    ...base,
    setup: [...base.setup, ...earlier.map(({ request }) => request)],
    prelude: prelude.map(({ request }) => request),
    actions: [actionOf('A', first), actionOf('B', second)],
    retry: { attempts: 1, statuses: [] },
  };
}

function isPlainRead(step: Step): boolean {
  const { request, setsCookie } = step;
  return isGet(step) && !isWriting(step) && !setsCookie && Object.keys(request.save).length === 0;
}

/** A form that redirects on success shows its errors with status 200. A request that was refused may win the race. */
function actionOf(actor: string, step: Step): Action {
  const status = isWriting(step) && (step.status ?? 0) >= 300 ? step.status : undefined;
  const requests = [{ ...step.request, status, save: {}, waitMs: undefined }];
  return { actor, requests, identity: canonicalJson(requests) };
}

function contextOf<Finding>(name: string, progress: ScanProgress<Finding>, options: ScanOptions<Finding>): CaseContext {
  const { explorer, housekeeping, accepted, describe, onProgress } = options;
  return {
    explorer,
    housekeeping,
    covered: progress.covered,
    beforeSchedule: () => {
      onProgress(progress, name);
      progress.schedules += 1;
    },
    ignore: (reason) => {
      if (!progress.ignored.includes(`${name}: ${reason}`)) progress.ignored.push(`${name}: ${reason}`);
    },
    isKnown: ({ id }) => id in progress.causes || accepted.includes(id),
    report: (cause, evidence) => {
      if (evidence !== undefined) progress.findings.push(describe(cause, evidence, name));
      progress.causes[cause.id] = [...new Set([...(progress.causes[cause.id] ?? []), name])];
    },
  };
}
