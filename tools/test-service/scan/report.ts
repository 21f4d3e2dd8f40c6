/** Builds the result of a scan. */

import { covers, findingId } from '../../../src/engines/services/findings/finding-id.ts';
import type { ServicePlan } from '../../../src/engines/services/model/service-plan.ts';
import { escapeRequirements } from '../../../src/engines/services/oracles/escapes.ts';
import type { ScanCase } from '../../../src/engines/services/plans/cases.ts';
import { type SavedCase, toSavedCase } from '../../../src/engines/services/plans/saved-cases.ts';
import { describeUnconsumed } from '../../../src/engines/services/recording/queues.ts';
import { isWriting, type Step } from '../../../src/engines/services/recording/step.ts';
import { type Label, labelOf } from '../../../src/engines/services/scan/baseline.ts';
import { REPEATS_MAX } from '../../../src/engines/services/scan/case-search.ts';
import type { Finding, Occurrence, ScanProgress } from '../../../src/engines/services/scan/scan-record.ts';
import { emptyProgress } from '../../../src/engines/services/scan/scan-record.ts';
import { fingerprint } from '../../../src/kernel/canonical-json.ts';
import { formatList, plural } from '../../../src/kernel/format.ts';
import { groupBy } from '../../../src/kernel/group-by.ts';
import { itemAt } from '../../../src/kernel/invariant.ts';
import {
  type CodedRequirement,
  type CodedUnusedInput,
  type CodedVerdict,
  holdsOrUnknown,
  unknownBecause,
} from '../../../src/kernel/services/coded-verdict.ts';
import type { Reason } from '../../../src/kernel/services/reason-codes.ts';
import type { Escape } from '../../../src/kernel/services/testbed.ts';
import { describeUnused, violated, withNotes } from '../../../src/kernel/verdict.ts';
import type { TestReport } from '../../testing/schema.ts';
import { describeNote } from '../report/describe-violation.ts';
import { singleStepNotes } from '../report/vacuity.ts';
import {
  type ChangeResult,
  changeRemarks,
  changeRequirements,
  describeBound,
  describeUntested,
} from '../since/describe-bound.ts';
import { summarizeFindings } from './consequence.ts';
import type { SavedFinding } from './save-finding.ts';
import type { ScanCoverage, ScanDetails } from './schema.ts';
import type { Selection } from './select-cases.ts';

const ASSUMPTIONS = [
  'two requests race at a time, or three after a refusal that writes, in the likely schedules with one preemption',
  `a request races with itself, also at a limit that ${REPEATS_MAX} repetitions reach, for another user, with another unique value and with the fields of a PATCH split, and with the next conflicting request or job of each operation`,
  'two requests that change different data conflict in the same way for every user who sends them',
  'the serial orders are correct',
  'a request is killed between its writes and paused under a lock, and gets the other faults only if it changes something at a stub',
];

export interface ScanResult extends Selection {
  readonly plan: ServicePlan;
  /** The scan has only the cases of a finding, all of which its fix may have removed. */
  readonly isVerification?: boolean;
  steps: readonly Step[];
  cases?: readonly ScanCase[];
  /** The names of the cases of all shards. */
  planned?: readonly string[];
  notReplayed: string[];
  ignored: string[];
  coverage?: ScanCoverage | undefined;
  /** Covers the cases of all shards. */
  planDigest?: string;
  /** The value of `since`. */
  readonly revision?: string | undefined;
  readonly change?: ChangeResult | undefined;
  progress?: ScanProgress<SavedFinding> | undefined;
  /** The reason why the scan ended early. */
  obstacle?: Reason | undefined;
}

export type ScanReport = CodedVerdict &
  Pick<TestReport, 'evidence' | 'assumptions' | 'references' | 'next_steps' | 'cost'> & { scan: ScanDetails };

export function reportScan(result: ScanResult, accepted: readonly string[], escapes: readonly Escape[]): ScanReport {
  const scan = detailsOf(result, accepted);
  const { findings } = scan;
  const isWhole = result.obstacle === undefined && !isPartial(result);
  const stale = isWhole ? accepted.filter((id) => !scan.accepted.includes(id)) : [];
  const notes = [
    ...(result.change ? changeRemarks(result.change, result.revision ?? '') : []),
    scan.since?.existing.length
      ? `${result.revision} has ${plural(scan.since.existing.length, 'finding')} of these cases too.`
      : '',
    describeUnconsumed(scan.coverage?.unconsumed_queues ?? []),
    describeGaps(scan.coverage),
    ...singleStepNotes(result.progress?.singleSteps ?? []),
    scan.notes.length > 0 ? `${plural(scan.notes.length, 'note')} would fail only a strict scan.` : '',
    scan.accepted.length > 0 ? `${plural(scan.accepted.length, 'accepted finding')} occurred.` : '',
    stale.length > 0 ? `scan.accepted lists ${formatList(stale)}, which did not occur.` : '',
    scan.broad_ids.length > 0
      ? `Replace ${formatList(scan.broad_ids.map(({ id }) => id))} by the narrower ids, or other bugs may hide behind the same statement.`
      : '',
  ];
  const isSaved = findings.some((finding) => finding.test_file !== undefined);
  const retest = isSaved ? 'pass the id as verify, or run quorate scan --verify ID' : 'scan again';
  const { verdict, remarks } = verdictOf(result, scan, escapes);
  return {
    ...withNotes(verdict, result.change ? describeUntested(result.change) : []),
    scan: {
      ...scan,
      remarks: [...remarks, ...notes].filter(Boolean),
      ...(result.shard && { shard: shardOf(result, scan, escapes) }),
    },
    evidence: [],
    assumptions: ASSUMPTIONS,
    references: [],
    next_steps:
      findings.length === 0
        ? []
        : [`After a fix, ${retest}. To accept a finding, list its id under scan.accepted in the test file.`],
  };
}

/** The summary stays short, so further sentences go below it. */
export function withRemarks<Report extends { readonly scan: ScanDetails }>(
  report: Report,
  remarks: readonly string[],
): Report {
  return { ...report, scan: { ...report.scan, remarks: [...(report.scan.remarks ?? []), ...remarks.filter(Boolean)] } };
}

export function describeGaps(coverage: ScanCoverage | undefined): string {
  const { unwritten_tables: tables = [], missing_operations: operations = [] } = coverage ?? {};
  const gaps = [
    ...(tables.length > 0 ? [`wrote nothing to ${plural(tables.length, 'table')}`] : []),
    ...(operations.length > 0 ? [`lacks ${plural(operations.length, 'writing operation')} of scan.openapi`] : []),
  ];
  return gaps.length === 0 ? '' : `The recording ${gaps.join(', and ')}.`;
}

function detailsOf(result: ScanResult, accepted: readonly string[]): ScanDetails {
  const progress = result.progress ?? emptyProgress('', []);
  const idOf = ({ symptom, subject }: Occurrence): string => findingId(symptom.kind, subject, [symptom]);
  const broad = progress.accepted.filter(({ id, symptom }) => !covers(id, symptom));
  return {
    findings: rankedFindings(result).map(({ kind, subject, symptoms, cases, details }) => ({
      id: findingId(kind, subject, symptoms),
      kind,
      requests: cases,
      ...details,
    })),
    ...(result.revision !== undefined && { since: sinceOf(result, result.revision) }),
    accepted: accepted.filter((id) => progress.accepted.some((each) => each.id === id)),
    broad_ids: [...groupBy(broad, ({ id }) => id)].map(([id, group]) => ({
      id,
      covers: group.map((each) => [each.case, each.symptom.details.join(', ')].filter(Boolean).join(': ')),
      narrower: group.map(idOf),
    })),
    notes: progress.notes.map((note) => `${note.case}: ${describeNote(note.reason, note.violation)} [${idOf(note)}]`),
    ...(result.coverage && { coverage: result.coverage }),
    not_compared: [
      ...progress.inexact.random.toSorted(),
      ...progress.inexact.time.toSorted().map((field) => `${field} (time)`),
    ],
    cases: { planned: progress.cases.length, finished: progress.finished.length },
    not_reached: [...new Set(progress.cases.filter((_, index) => !progress.finished.includes(index)))],
    not_replayed: result.notReplayed,
    undecided: progress.undecided,
    ignored: [...result.ignored, ...progress.ignored],
  };
}

function sinceOf(result: ScanResult, revision: string): ScanDetails['since'] {
  const { change, progress } = result;
  const listed = (label: Label | undefined): NonNullable<ScanDetails['since']>['existing'] =>
    labeled(result, label).map(({ kind, subject, symptoms, details }) => ({
      id: findingId(kind, subject, symptoms),
      text: details.text,
    }));
  return {
    revision,
    ...(change && { differences: [...change.differences], not_loaded: [...change.unloaded] }),
    existing: [
      ...(progress?.existing ?? []).map(({ kind, subject, symptoms, details: text }) => ({
        id: findingId(kind, subject, symptoms),
        text,
      })),
      ...listed('existing'),
    ],
    not_compared: listed(undefined),
    not_run: [...(change?.notRun ?? [])],
  };
}

/** Without a revision, every finding is new. */
function labeled({ progress }: ScanResult, label: Label | undefined): Finding<SavedFinding>[] {
  return progress?.findings.filter((each) => (progress.baseline ? labelOf(each, progress) : 'new') === label) ?? [];
}

function isPartial({ only, isVerification = false, shard, revision }: ScanResult): boolean {
  return isVerification || (only ?? shard ?? revision) !== undefined;
}

function rankedFindings(result: ScanResult): Finding<SavedFinding>[] {
  return labeled(result, 'new').toSorted((a, b) => a.rank - b.rank || b.cases.length - a.cases.length);
}

export function recordedCasesOf(
  { indexes }: { readonly indexes?: readonly number[] | undefined },
  { cases = [], steps }: ScanResult,
): SavedCase[] | undefined {
  return indexes?.toSorted((a, b) => a - b).map((index) => toSavedCase(itemAt(cases, index), steps));
}

function shardOf(result: ScanResult, scan: ScanDetails, escapes: readonly Escape[]): ScanDetails['shard'] {
  return {
    plan: result.planDigest ?? '',
    passed: verdictOf(result, scan, escapes, false).verdict.verdict === 'holds',
    causes: rankedFindings(result).map(({ kind, subject, rank, keys, read, indexes, cases: [name = ''] }) => ({
      prefix: findingId(kind, subject, []),
      rank,
      position: result.planned?.indexOf(name),
      recorded: recordedCasesOf({ indexes }, result),
      keys: [...keys, ...(read === undefined ? [] : [read])].map(fingerprint),
    })),
    unused: (result.only ?? result.revision) === undefined ? idleTargets(result) : [],
  };
}

/** The stubs and stores of the test file that the scan never used. */
function idleTargets({ plan: { testbed }, steps, progress }: ScanResult): string[] {
  const used = [...(progress?.targets ?? []), ...steps.flatMap(({ work }) => work.map(({ target }) => target))];
  const stores = Object.keys(testbed.stores).filter((name) => testbed.stores[name]?.isExposed);
  return [...Object.keys(testbed.stubs), ...stores].filter((name) => !used.includes(name));
}

export function unusedTargets(idle: readonly string[]): CodedUnusedInput[] {
  if (idle.length === 0) return [];
  return [
    {
      what: `No request or job used ${formatList(idle)}`,
      harmlessBecause: 'that code was not scanned, so record it or add its worker',
    },
  ];
}

function describeExtent({ steps, progress }: ScanResult): string {
  if (progress === undefined) return '';
  const { inapplicable, schedules, faults, cases, finished } = progress;
  const skipped = inapplicable === 0 ? '' : `; ${inapplicable} of these cases did not apply`;
  return `The scan replayed ${plural(steps.length, 'request')}, of which ${steps.filter(isWriting).length} wrote, and finished ${finished.length} of ${plural(cases.length, 'case')} in ${plural(schedules, 'schedule')} with ${plural(faults, 'fault')}${skipped}.`;
}

function verdictOf(
  result: ScanResult,
  scan: ScanDetails,
  escapes: readonly Escape[],
  needsCase = !result.isVerification,
): { readonly verdict: CodedVerdict; readonly remarks: readonly string[] } {
  const { plan, steps, progress, obstacle, only, shard, change } = result;
  const { inapplicable = 0, schedules = 0, faults = 0, finished = [] } = progress ?? {};
  const idle = unusedTargets(isPartial(result) ? [] : idleTargets(result));
  const writes = steps.filter(isWriting).length;
  const exercised = {
    requests: steps.length,
    writing_requests: writes,
    cases: finished.length - inapplicable,
    schedules,
    faults,
  };
  const evidence = { basis: 'sampled', exercised } as const;
  const unused = [
    {
      code: 'scan/not_replayed' as const,
      count: scan.not_replayed.length,
      noun: 'part',
      what: 'of the recording could not be replayed',
      remedy: 'correct the first that is listed, since later ones may depend on it',
    },
    {
      code: 'scan/undecided' as const,
      count: scan.undecided.length,
      noun: 'case',
      what: 'had no result',
      remedy: 'see the undecided cases',
    },
  ].flatMap(({ code, count, noun, what, remedy }) =>
    count === 0 ? [] : { code, what: `${plural(count, noun)} ${what}`, remedy },
  );
  const gaps = unused.map(describeUnused);
  const [first] = scan.findings;
  if (first !== undefined) {
    const [gap = '', ...others] = obstacle ? [obstacle.message, ...gaps] : [...gaps, ...idle.map(describeUnused)];
    const verdict = violated({ ...evidence, summary: summarizeFindings(first, scan.findings.length) });
    return { verdict: withNotes(verdict, [gap]), remarks: [describeExtent(result), ...others] };
  }
  const related = [...unused.map(({ code }) => code), ...(progress?.undecidedCodes ?? [])];
  if (obstacle !== undefined)
    return { verdict: unknownBecause(obstacle, evidence, related), remarks: [describeExtent(result), ...gaps] };
  const hasWrite: CodedRequirement = {
    isMet: writes > 0,
    code: 'scan/no_case',
    missing: 'No replayed request wrote to a store or stub',
    remedy: 'record a session that changes data',
  };
  const hasCase: CodedRequirement = {
    // A change may affect no case that applies.
    isMet:
      !needsCase || writes === 0 || exercised.cases > 0 || (change !== undefined && change.sharedFile === undefined),
    code: 'scan/no_case',
    missing: 'No case applied',
    remedy: shard === undefined ? 'record an HTTP request that changes data' : 'use fewer shards',
  };
  const scope = `${only === undefined ? '' : ` of ${only}`}${shard === undefined ? '' : `, shard ${shard.index}/${shard.count}`}`;
  const summary =
    exercised.cases === 0 && change
      ? 'The recording replays, and no race of its requests involves the change.'
      : `No new finding in a quick search${scope}: two requests at a time on ${plan.hasOneReplica ? 'one replica' : 'separate replicas'}, in the likely schedules with one preemption${faults > 0 ? ' or fault' : ''}.${change ? ` ${describeBound(change)}` : ''}`;
  const requires = [
    hasWrite,
    hasCase,
    ...(change ? changeRequirements(change) : []),
    ...escapeRequirements(escapes),
  ] as const;
  const verdict = holdsOrUnknown({ ...evidence, summary, requires, unused: [...unused, ...idle] }, related);
  return { verdict, remarks: [describeExtent(result)] };
}
