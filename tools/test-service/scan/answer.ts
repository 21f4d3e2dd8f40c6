/** The verdict and the answer of a scan. The summary stays short, so further sentences are remarks below it. */

import { escapeRequirements } from '../../../src/engines/services/oracles/escapes.ts';
import { isWriting } from '../../../src/engines/services/recording/step.ts';
import { REPEATS_MAX } from '../../../src/engines/services/scan/case-search.ts';
import { addToAnswer } from '../../../src/kernel/answer.ts';
import { formatList, plural } from '../../../src/kernel/format.ts';
import {
  type CodedRequirement,
  type CodedVerdict,
  holdsOrUnknown,
  unknownBecause,
} from '../../../src/kernel/services/coded-verdict.ts';
import type { Escape } from '../../../src/kernel/services/testbed.ts';
import { arg, text } from '../../../src/kernel/text.ts';
import { violated } from '../../../src/kernel/verdict.ts';
import { ONE_PROCESS } from '../report/answer.ts';
import { changeRequirements, describeBound, describeUntested } from '../since/describe-bound.ts';
import { summarizeFindings } from './consequence.ts';
import type { ScanResult } from './scan-result.ts';
import type { ScanDetails } from './schema.ts';

const ASSUMPTIONS = [
  'two requests race at a time, or three after a refusal that writes, in the likely schedules with one preemption',
  `a request races with itself, also at a limit that ${REPEATS_MAX} repetitions reach, for another user, with another unique value and with the fields of a PATCH split, and with the next conflicting request or job of each operation`,
  'two requests that change different data conflict in the same way for every user who sends them',
  'the serial orders are correct',
  'a request is killed between its writes and paused under a lock, and gets the other faults only if it, or its job within a day, changes something at a stub',
];

interface ScanObservations {
  readonly escapes: readonly Escape[];
  /** The stubs and stores that a whole scan never used. */
  readonly idle: readonly string[];
}

interface ScanAnswer {
  readonly verdict: CodedVerdict;
  readonly remarks: readonly string[];
}

export function scanAnswer(result: ScanResult, scan: ScanDetails, observations: ScanObservations): ScanAnswer {
  const { verdict, remarks } = verdictOf(result, scan, observations);
  const isSaved = scan.findings.some((finding) => finding.test_file !== undefined);
  const nextSteps = [
    isSaved ? text`After a fix, scan with ${arg('verify', 'ID')}.` : 'After a fix, scan again.',
    'To accept a finding, list its id under scan.accepted in the test file.',
  ];
  const untested = result.change ? describeUntested(result.change) : [];
  const additions = {
    conditions: verdict.verdict === 'holds' ? untested : [],
    details: [...(verdict.verdict === 'holds' ? [] : untested), ...ASSUMPTIONS],
    nextSteps: scan.findings.length === 0 ? [] : nextSteps,
  };
  return { verdict: addToAnswer(verdict, additions), remarks };
}

export function describeIdleTargets(idle: readonly string[]): string[] {
  return idle.length === 0
    ? []
    : [`No request or job used ${formatList(idle)}: that code was not scanned, so record it or add its worker.`];
}

function describeExtent({ steps, progress }: ScanResult): string {
  if (progress === undefined) return '';
  const { inapplicable, schedules, faults, cases, finished } = progress;
  const skipped = inapplicable === 0 ? '' : `; ${inapplicable} of these cases did not apply`;
  return `The scan replayed ${plural(steps.length, 'request')}, of which ${steps.filter(isWriting).length} wrote, and finished ${finished.length} of ${plural(cases.length, 'case')} in ${plural(schedules, 'schedule')} with ${plural(faults, 'fault')}${skipped}.`;
}

/** A scan that has stopped still names the first violation and the first lost guard that it has seen. */
function describeUndecided({ since }: ScanDetails): string[] {
  const [violation] = since?.not_compared ?? [];
  const guard = since?.lost_guards?.find(({ status }) => status === 'open');
  return [
    ...(violation ? [`A run had a violation that is not yet known to be new. ${violation.text}`] : []),
    ...(guard ? [`${guard.text}.`] : []),
  ];
}

export function verdictOf(
  result: ScanResult,
  scan: ScanDetails,
  { escapes, idle }: ScanObservations,
  needsCase = !result.isVerification,
): ScanAnswer {
  const { plan, steps, progress, obstacle, only, shard, change } = result;
  const { inapplicable = 0, schedules = 0, faults = 0, finished = [] } = progress ?? {};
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
  const gaps = unused.map(({ what, remedy }) => `${what}: ${remedy}.`);
  const [first] = scan.findings;
  if (first !== undefined) {
    const [gap, ...others] = obstacle ? [obstacle.message, ...gaps] : [...gaps, ...describeIdleTargets(idle)];
    const verdict = violated({ ...evidence, ...summarizeFindings(first, scan.findings.length) });
    return { verdict: addToAnswer(verdict, { conditions: [gap] }), remarks: [describeExtent(result), ...others] };
  }
  const related = [...unused.map(({ code }) => code), ...(progress?.undecidedCodes ?? [])];
  if (obstacle !== undefined) {
    const verdict = addToAnswer(unknownBecause(obstacle, evidence, related), { conditions: describeUndecided(scan) });
    return { verdict, remarks: [describeExtent(result), ...gaps] };
  }
  const hasWrite: CodedRequirement = {
    isMet: writes > 0,
    code: 'scan/no_case',
    missing: 'No replayed request wrote to a store or stub',
    remedy: 'record a session that changes data',
  };
  const hasCase: CodedRequirement = {
    // A change may affect no case that applies.
    isMet: !needsCase || writes === 0 || exercised.cases > 0 || (change !== undefined && change.shared === undefined),
    code: 'scan/no_case',
    missing: 'No case applied',
    remedy: shard === undefined ? 'record an HTTP request that changes data' : 'use fewer shards',
  };
  const scope = `${only === undefined ? '' : ` of ${only}`}${shard === undefined ? '' : `, shard ${shard.index}/${shard.count}`}`;
  const isUninvolved = exercised.cases === 0 && change !== undefined;
  const outcome = isUninvolved
    ? 'The recording replays, and no race of its requests involves the change.'
    : `No new finding in a quick search${scope}: two requests at a time on ${plan.hasOneReplica ? 'one replica' : 'separate replicas'}, in the likely schedules with one preemption${faults > 0 ? ' or fault' : ''}.`;
  const requires = [
    hasWrite,
    hasCase,
    ...(change ? changeRequirements(change) : []),
    ...escapeRequirements(escapes),
  ] as const;
  const verdict = holdsOrUnknown({ ...evidence, outcome, requires, unused }, related);
  const bounds = [change && describeBound(change), plan.isReplicaCountAssumed ? ONE_PROCESS : ''];
  const conditions = verdict.verdict === 'holds' && !isUninvolved ? bounds : [];
  return {
    verdict: addToAnswer(verdict, { conditions: [...conditions, ...describeIdleTargets(idle)] }),
    remarks: [describeExtent(result)],
  };
}
