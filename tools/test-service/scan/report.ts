/** Builds the result of a scan. */

import { FINDING_KINDS } from '../../../src/engines/services/findings/cause.ts';
import { escapeRequirements } from '../../../src/engines/services/oracles/escapes.ts';
import { isWriting, type Step } from '../../../src/engines/services/recording/step.ts';
import type { ScanProgress } from '../../../src/engines/services/scan/scan.ts';
import { formatList, plural } from '../../../src/kernel/format.ts';
import type { Escape } from '../../../src/kernel/testbed.ts';
import {
  describeUnused,
  holdsIfExercised,
  unknown,
  type Verdict,
  violated,
  withNotes,
} from '../../../src/kernel/verdict.ts';
import type { TestReport } from '../../testing/schema.ts';
import type { ScanDetails, ScanFinding } from './schema.ts';

const ASSUMPTIONS = [
  'two requests race at a time, in the likely schedules with one preemption',
  'a request races with itself, and with the next conflicting request of each route',
  'the serial orders are correct, and only the stored data, the outside calls and the success of each request are compared',
  'faults are injected only into requests that change something at a stub',
];

export interface ScanResult {
  readonly hasOneReplica: boolean;
  steps: readonly Step[];
  notReplayed: string[];
  ignored: string[];
  progress?: ScanProgress<ScanFinding> | undefined;
  /** A sentence that says why the scan ended early. */
  obstacle?: string;
}

export type ScanReport = Verdict &
  Pick<TestReport, 'evidence' | 'assumptions' | 'references' | 'next_steps'> & { scan: ScanDetails };

export function reportScan(result: ScanResult, accepted: readonly string[], escapes: readonly Escape[]): ScanReport {
  const { findings = [], causes = {}, undecided = [], ignored = [] } = result.progress ?? {};
  const scan = {
    findings: findings
      .map((finding) => ({ ...finding, requests: causes[finding.id] ?? [] }))
      .sort(
        (a, b) =>
          FINDING_KINDS.indexOf(a.kind) - FINDING_KINDS.indexOf(b.kind) || b.requests.length - a.requests.length,
      ),
    accepted: accepted.filter((id) => Object.hasOwn(causes, id)),
    not_replayed: result.notReplayed,
    undecided: [...new Set(undecided)],
    ignored: [...result.ignored, ...ignored],
  };
  const stale = result.obstacle === undefined ? accepted.filter((id) => !scan.accepted.includes(id)) : [];
  const notes = [
    scan.accepted.length > 0 ? `${plural(scan.accepted.length, 'accepted finding')} occurred.` : '',
    stale.length > 0 ? `scan.accepted lists ${formatList(stale)}, which did not occur.` : '',
  ];
  return {
    ...withNotes(verdictOf(result, scan, escapes), notes),
    scan,
    evidence: [],
    assumptions: ASSUMPTIONS,
    references: [],
    next_steps:
      findings.length === 0
        ? []
        : [
            'After a fix, run the saved test of the finding. To accept a finding, list its id under scan.accepted in the test file.',
          ],
  };
}

function verdictOf(result: ScanResult, scan: ScanDetails, escapes: readonly Escape[]): Verdict {
  const { steps, progress, obstacle } = result;
  const { cases = 0, finished = 0, inapplicable = 0, schedules = 0 } = progress ?? {};
  const writes = steps.filter(isWriting).length;
  const exercised = { requests: steps.length, writing_requests: writes, cases: finished - inapplicable, schedules };
  const evidence = { basis: 'sampled', exercised } as const;
  const skipped = inapplicable === 0 ? '' : `; ${inapplicable} of these cases did not apply`;
  const extent =
    progress === undefined
      ? ''
      : `The scan replayed ${plural(steps.length, 'request')}, of which ${writes} wrote, and finished ${finished} of ${plural(cases, 'case')} in ${plural(schedules, 'schedule')}${skipped}.`;
  const unused = [
    {
      count: scan.not_replayed.length,
      noun: 'part',
      what: 'of the recording could not be replayed',
      remedy: 'record from the state after the migration and setup, including the login',
    },
    { count: scan.undecided.length, noun: 'case', what: 'had no result', remedy: 'see the undecided cases' },
  ].flatMap(({ count, noun, what, remedy }) => (count === 0 ? [] : { what: `${plural(count, noun)} ${what}`, remedy }));
  const notes = [extent, ...unused.map(describeUnused)];
  const [first] = scan.findings;
  if (first !== undefined) {
    const summary = `${plural(scan.findings.length, 'new finding')}; the most severe is in ${first.requests[0]}.`;
    return withNotes(violated({ ...evidence, summary }), [...notes, obstacle ?? '']);
  }
  if (obstacle !== undefined) return withNotes(unknown({ ...evidence, summary: obstacle }), notes);
  const hasWrite = {
    isMet: writes > 0,
    missing: 'No replayed request wrote to a store or stub',
    remedy: 'record a session that changes data',
  };
  const summary = `No new finding in a quick search: two requests at a time on ${result.hasOneReplica ? 'one replica' : 'separate replicas'}, in the likely schedules with one preemption or fault.`;
  return withNotes(
    holdsIfExercised({ ...evidence, summary, requires: [hasWrite, ...escapeRequirements(escapes)], unused }),
    [extent],
  );
}
