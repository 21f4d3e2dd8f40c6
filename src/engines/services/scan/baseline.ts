/** Searches the case of each violation on the base revision, to tell a new bug from one that the revision has too. */

import { fingerprint } from '../../../kernel/canonical-json.ts';
import { type CaseEvidence, NO_EVIDENCE } from '../changes/case-evidence.ts';
import type { Executor } from '../execution/executor.ts';
import type { ServiceSchedule } from '../model/schedule.ts';
import { digestOf, type ScanCase } from '../plans/cases.ts';
import { isAmong, type Race } from './race-identity.ts';
import { Scan, type ScanOptions } from './scan.ts';
import { type BaseAnswer, emptyProgress, type Finding, type ScanProgress, type Sighting } from './scan-record.ts';

export type Label = 'new' | 'existing';

interface BaseRace extends Race {
  readonly damage?: readonly string[];
}

/** The confirmed violations of one case on the revision. */
export interface BaseResult {
  /** By the fingerprint of their symptom. */
  readonly races: Readonly<Record<string, readonly BaseRace[]>>;
  /** The schedules of an unfinished search that need not run again. */
  readonly covered?: readonly string[];
  readonly evidence?: CaseEvidence | undefined;
  /** `undecided` is the end of a case that the revision cannot run, such as one of a new route. */
  readonly end?: 'finished' | 'undecided' | undefined;
}

/** Each question continues the search where the previous one ended, also if that was in an earlier call. */
export class BaseSearch {
  private readonly scan: Scan<true>;
  private readonly races: Record<string, readonly BaseRace[]>;
  private wanted: Sighting | undefined;
  private preferred: string | undefined;
  private schedulesMax = Infinity;

  /** `options` are those of the scan, with the plan of the revision and the faults of the failing schedule. */
  constructor(
    subject: ScanCase,
    options: Pick<ScanOptions<never>, 'plan' | 'steps' | 'faults' | 'hasBudget'>,
    earlier?: BaseResult,
  ) {
    this.races = { ...earlier?.races };
    this.scan = new Scan<true>({
      ...options,
      cases: [subject],
      accepted: [],
      isBaseline: true,
      needsEvidence: () => true,
      resume: {
        ...emptyProgress(digestOf([subject]), [subject.name]),
        covered: [...(earlier?.covered ?? [])],
        evidence: [earlier?.evidence ?? NO_EVIDENCE],
      },
      hasBudget: () =>
        options.hasBudget() &&
        this.scan.progress.schedules < this.schedulesMax &&
        !(this.wanted && occursIn({ races: this.races }, this.wanted)),
      isPreferred: (schedule) => statementKeyOf(schedule) === this.preferred,
      describe: () => true,
      onEvent: (event) => {
        if (event.type !== 'violation' || event.cause.race === undefined) return;
        const key = fingerprint(event.cause.symptom);
        this.races[key] = [...(this.races[key] ?? []), { ...event.cause.race, damage: damageOf(event.cause.symptom) }];
      },
    });
  }

  /**
   * Searches until the sighting occurs or `schedulesMax` further schedules have run. An existing bug mostly shows in the
   * same `schedule` as in the work tree.
   */
  async lookFor(
    executor: Executor,
    sighting: Sighting | undefined,
    schedule?: ServiceSchedule,
    schedulesMax = Infinity,
  ): Promise<BaseResult> {
    this.preferred = schedule && statementKeyOf(schedule);
    this.wanted = sighting;
    this.schedulesMax = this.scan.progress.schedules + schedulesMax;
    await this.scan.work(executor);
    const { finished, undecided, covered, evidence } = this.scan.progress;
    const end = undecided.length > 0 ? 'undecided' : 'finished';
    const result = { races: { ...this.races }, covered: [...covered], evidence: evidence?.[0] };
    return { ...result, ...(finished.length > 0 && { end }) };
  }
}

/** Identifies a schedule in two revisions, whose other statements may differ. */
function statementKeyOf({ order, deviations }: ServiceSchedule): string {
  return JSON.stringify([order, deviations.map(({ kind, actor, at, occurrence }) => [kind, actor, at, occurrence])]);
}

/** Undefined if the search has not gone far enough. */
export function occursIn(result: BaseResult | undefined, { symptom, race }: Sighting): BaseAnswer | undefined {
  const known = result?.races[fingerprint(symptom)] ?? [];
  // A partial fix leaves the same stale read and write, with a part of their damage.
  const own = race && withIndirect(race).pairs.length > 0 ? damageOf(symptom) : [];
  const worse = Object.values(result?.races ?? {})
    .flat()
    .filter(({ damage }) => own.length > 0 && own.every((each) => damage?.includes(each)));
  const occurs = race
    ? isAmong(race, known) || isAmong(withIndirect(race), [...known, ...worse].map(withIndirect))
    : known.length > 0;
  return occurs || result?.end ? { occurs, hasSymptom: known.length > 0 } : undefined;
}

function withIndirect(race: Race): Race {
  return { ...race, pairs: [...race.pairs, ...(race.indirect ?? [])] };
}

function damageOf({ kind, details }: Sighting['symptom']): string[] {
  return details.map((each) => fingerprint([kind, each]));
}

/** A finding is new if the revision lacks any of its symptoms or races. */
export function labelOf(
  { symptoms }: Pick<Finding<unknown>, 'symptoms'>,
  progress: Pick<ScanProgress<unknown>, 'baseline'>,
): Label | undefined {
  const results = symptoms.flatMap((symptom) => {
    const entries = progress.baseline?.filter((each) => fingerprint(each.symptom) === fingerprint(symptom)) ?? [];
    return entries.length === 0 ? [undefined] : entries.map(({ occurs }) => occurs);
  });
  return results.includes(false) ? 'new' : results.includes(undefined) ? undefined : 'existing';
}
