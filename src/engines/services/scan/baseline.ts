/** Searches the case of each violation on the base revision, to tell a new bug from one that the revision has too. */
import { fingerprint } from '../../../kernel/canonical-json.ts';
import type { Executor } from '../execution/executor.ts';
import type { Symptom } from '../findings/cause.ts';
import type { ServiceSchedule } from '../model/schedule.ts';
import type { ScanCase } from '../plans/cases.ts';
import { Scan, type ScanOptions } from './scan.ts';
import { baselineOf, type Finding, type ScanProgress } from './scan-record.ts';

export type Label = 'new' | 'existing';

/** The symptoms that one case has shown on the revision, as fingerprints. */
export interface BaseResult {
  readonly symptoms: readonly string[];
  /** `undecided` is the end of a case that the revision cannot run, such as one of a new route. */
  readonly end?: 'finished' | 'undecided' | undefined;
}

/** Each question continues the search where the previous one ended. */
export class BaseSearch {
  private readonly scan: Scan<true>;
  private readonly symptoms = new Set<string>();
  private wanted = '';
  private preferred: string | undefined;

  /** `options` are those of the scan, with the plan of the revision. */
  constructor(subject: ScanCase, options: Pick<ScanOptions<never>, 'plan' | 'steps' | 'faults' | 'hasBudget'>) {
    this.scan = new Scan({
      ...options,
      cases: [subject],
      accepted: [],
      isBaseline: true,
      resume: undefined,
      hasBudget: () => options.hasBudget() && !this.symptoms.has(this.wanted),
      isPreferred: (schedule) => statementKeyOf(schedule) === this.preferred,
      describe: () => true,
      onEvent: (event) => {
        if (event.type === 'violation') this.symptoms.add(fingerprint(event.cause.symptom));
      },
    });
  }

  /** An existing bug mostly shows in the same `schedule` as in the work tree. */
  async lookFor(executor: Executor, symptom: Symptom, schedule?: ServiceSchedule): Promise<BaseResult> {
    this.preferred = schedule && statementKeyOf(schedule);
    this.wanted = fingerprint(symptom);
    await this.scan.work(executor);
    const { finished, undecided } = this.scan.progress;
    const end = undecided.length > 0 ? 'undecided' : 'finished';
    return { symptoms: [...this.symptoms], ...(finished.length > 0 && { end }) };
  }
}

/** Identifies a schedule in two revisions, whose other statements may differ. */
function statementKeyOf({ order, deviations }: ServiceSchedule): string {
  return JSON.stringify([order, deviations.map(({ kind, actor, at, occurrence }) => [kind, actor, at, occurrence])]);
}

/** Undefined if the search has not gone far enough. */
export function occursIn(result: BaseResult | undefined, symptom: Symptom): boolean | undefined {
  return result?.symptoms.includes(fingerprint(symptom)) || (result?.end && false);
}

/** A finding is new if the revision lacks any of its symptoms. */
export function labelOf(
  { symptoms }: Pick<Finding<unknown>, 'symptoms'>,
  progress: Pick<ScanProgress<unknown>, 'baseline'>,
): Label | undefined {
  const results = symptoms.map((symptom) => baselineOf(progress, symptom)?.occurs);
  return results.includes(false) ? 'new' : results.includes(undefined) ? undefined : 'existing';
}
