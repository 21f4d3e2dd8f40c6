/**
 * Builds the answer from the verdict of all runs and the record of the worst one.
 */

import { answeredDuring, tookEffect } from '../../src/engines/harness/coverage.ts';
import { describeFault } from '../../src/engines/harness/describe-fault.ts';
import { blamedFor, describeOperation, type Finding } from '../../src/engines/harness/findings/finding.ts';
import { statisticsOf } from '../../src/engines/harness/statistics.ts';
import type { StruckFault } from '../../src/engines/harness/test-record.ts';
import { WORKLOADS } from '../../src/engines/harness/workloads/catalogue.ts';
import { plural } from '../../src/kernel/format.ts';
import type { Verdict } from '../../src/kernel/verdict.ts';
import { recordedHistory } from './judge-recorded.ts';
import type { JudgedTrial } from './judge-trial.ts';
import type { TrialReport, TrialRequest } from './schema.ts';

export function reportTrials(
  verdict: Verdict,
  judged: JudgedTrial,
  repeats: TrialReport['repeats'],
  request: TrialRequest,
): TrialReport {
  const { findings, history, plan, record } = judged;
  const { nodes } = plan;
  const figures = statisticsOf(record);
  const inMs = (ms: number): number => Math.max(0, Math.round(ms - record.startMs));
  return {
    ...verdict,
    history,
    repeats,
    findings: findings.map((finding) => ({
      kind: finding.kind,
      blame: blamedFor(finding, record),
      text: finding.text,
      others: finding.others,
      at_ms: inMs(finding.atMs),
      nodes: finding.nodes.map((node) => nodes[node] ?? ''),
      ...(finding.operation !== undefined && { operation: describeOperation(finding.operation) }),
      ...faultAt(record.faults, finding.atMs),
      log_lines: logLines(judged, finding),
    })),
    faults: record.faults.map((fault) => ({
      what: describeFault(fault.kind, fault.target, nodes),
      from_ms: inMs(fault.fromMs),
      to_ms: inMs(fault.toMs),
      messages_struck: fault.messagesStruck,
      answers: answeredDuring(fault, record.operations).length,
      acknowledged_by: [fault.acknowledgedBefore, fault.acknowledgedAfter].flatMap((node) => nodes[node ?? -1] ?? []),
    })),
    statistics: {
      ok: figures.ok,
      failed: figures.failed,
      unknown: figures.unknown,
      ...(figures.messagesPerOperation !== undefined && {
        messages_per_operation: rounded(figures.messagesPerOperation),
      }),
      latency_ms: { p50: rounded(figures.latencyMs.p50), p99: rounded(figures.latencyMs.p99) },
      ...(figures.stableLatencyMs !== undefined && {
        stable_latency_ms: { p50: rounded(figures.stableLatencyMs.p50), max: rounded(figures.stableLatencyMs.max) },
      }),
    },
    replay: { seed: plan.seed, faults: record.faults.map(replayed) },
    ...(request.include.includes('history') && { recorded: recordedHistory(judged) }),
    ...(request.include.includes('log') && { log: wholeLog(judged) }),
    evidence: [
      {
        kind: 'history',
        claim: `The clients ${WORKLOADS[plan.workload].asks}.`,
        method: `the program ran on ${plural(nodes.length, 'node')}, with ${plural(record.faults.length, 'fault')}`,
        result: `${figures.ok} operations were answered, ${figures.failed} refused, ${figures.unknown} without an answer`,
      },
    ],
    assumptions: assumptionsOf(judged),
    references: [],
    next_steps: [...stepsForOthers(judged), ...nextSteps(verdict, judged, repeats)],
  };
}

/** What was not looked at, where the workload would need it. */
function assumptionsOf({ plan, record }: JudgedTrial): string[] {
  const isFollowed = record.operations.some(({ knownBy }) => knownBy !== undefined);
  return [
    'the program keeps its own time, so the same faults need not give the same run',
    ...(WORKLOADS[plan.workload].needsMajority && !isFollowed
      ? ['the answers alone were judged, not whether a majority knew of them']
      : []),
    ...(record.faults.some(({ kind }) => kind === 'kill')
      ? [
          'kill ends processes, not the machine: writes that were never synced to disk survive, so a missing fsync goes unnoticed',
        ]
      : []),
    ...((record.clockSpeed ?? 1) === 1
      ? []
      : ['clock_speed affects only programs that read the time through the C library, which Go programs do not']),
  ];
}

/** The fault at that time, or the last one before, of those that did something. */
function faultAt(faults: readonly StruckFault[], atMs: number): { readonly fault?: number } {
  const index = faults.findLastIndex((fault) => tookEffect(fault) && fault.fromMs <= atMs);
  return index < 0 ? {} : { fault: index };
}

const LOG_LINES_SHOWN = 5;
/** Indented lines continue the one before, as in a stack trace, whose first line says what happened. */
const BEGINS_ENTRY = /^\S/;

function logLines({ record, plan }: JudgedTrial, { nodes, atMs }: Finding): string[] {
  return record.log
    .filter(({ node, text, atMs: at }) => nodes.includes(node) && at <= atMs && BEGINS_ENTRY.test(text))
    .slice(-LOG_LINES_SHOWN)
    .map(({ node, text }) => `${plan.nodes[node]}: ${text}`);
}

function wholeLog({ record, plan }: JudgedTrial): string {
  return record.log
    .map(({ node, text, atMs }) => `${((atMs - record.startMs) / 1_000).toFixed(3)} ${plan.nodes[node]} ${text}`)
    .join('\n');
}

function replayed({ kind, afterMs, forMs, target }: StruckFault): TrialReport['replay']['faults'][number] {
  const links = target.links.map(([from, to]) => [from, to]);
  return { kind, after_ms: afterMs, for_ms: forMs, aimed_at: target.aimedAt, links, processes: [...target.processes] };
}

/** Of libraries that send a command again by themselves. */
const SETTINGS_OF_LIBRARIES =
  'ioredis: autoResendUnfulfilledCommands false and maxRetriesPerRequest 0; redis-py: retry=None; MongoDB: retryWrites=false; ' +
  'gRPC: grpc.enable_retries 0; OkHttp: retryOnConnectionFailure(false)';

/** Where something else than the program has to change. */
function stepsForOthers({ record, findings, plan }: JudgedTrial): string[] {
  const { clientHabit, latenessMs = 0, clockSpeed = 1 } = record;
  if (findings.some(({ kind }) => kind === 'not-ready')) {
    return [
      'Answer "init" with "init_ok", and flush the output after each line.',
      `If the program only starts slowly, try fewer nodes than ${plan.nodes.length}.`,
    ];
  }
  const isBusy = findings.some((finding) => blamedFor(finding, record) === 'surroundings');
  const lateness = `even our own timers were ${Math.round(latenessMs)} ms late`;
  const calmer = `Try again when the machine is less busy, or with fewer nodes than ${plan.nodes.length}: ${lateness}.`;
  const advice = clockSpeed === 1 ? calmer : 'Try again without clock_speed.';
  return [...(isBusy ? [advice] : []), ...stepsForClient(clientHabit)];
}

function stepsForClient(clientHabit: JudgedTrial['record']['clientHabit']): string[] {
  if (clientHabit === undefined) return [];
  const mend = 'when the connection ends before the answer, the client has to answer "unknown"';
  if (clientHabit === 'denies-writes') return [`Mend the client: ${mend}, not "failed".`];
  return [`Switch off that the client sends a write again: ${mend}. For example ${SETTINGS_OF_LIBRARIES}.`];
}

function nextSteps(
  { verdict }: Verdict,
  { record, findings }: JudgedTrial,
  { runs }: TrialReport['repeats'],
): string[] {
  if (verdict === 'unknown' && findings.length > 0) return [];
  const hasAnswered = record.operations.some(({ outcome }) => outcome === 'ok');
  if (verdict === 'unknown' || !hasAnswered) return ['See the log of the nodes: include ["log"].'];
  if (verdict === 'holds') return runs < 5 ? ['Try more schedules: runs 5.'] : [];
  return [
    ...(runs === 1 ? ['See how often it happens: runs 5.'] : []),
    ...(record.faults.length > 0 ? ['Find the fewest faults that are enough: shrink true.'] : []),
  ];
}

function rounded(value: number): number {
  return Math.round(value * 10) / 10;
}
