/**
 * The verdict of a simulation. Runs without a violation hold only if a write was acknowledged and the faults took
 * effect.
 */

import type { Fault } from '../../src/engines/protocols/kit/fault.ts';
import { faultsOfRun } from '../../src/engines/simulator/prepare.ts';
import type { RunSummary } from '../../src/engines/simulator/summary.ts';
import {
  holdsIfExercised,
  type Requirement,
  unknown,
  type Verdict,
  violated,
  withNotes,
} from '../../src/kernel/verdict.ts';
import type { Findings, ProductGaps } from './findings.ts';
import { countFinished, isIncomplete } from './invariants.ts';

export function simulationVerdict(findings: Findings, summary: string, gaps: ProductGaps): Verdict {
  const { prepared, runs, invariants } = findings;
  const { request } = prepared;
  const exercised = {
    runs: countFinished(runs),
    acknowledged_writes: sumOf(runs, ({ acknowledgedWrites }) => acknowledgedWrites),
    fault_kinds: new Set(runs.flatMap(({ effectiveFaults }) => effectiveFaults)).size,
  };
  const evidence = { summary, basis: 'sampled', exercised } as const;
  if (gaps.mayNotFailOver === true) return unknown(evidence);
  if (runs.some(({ violations }) => violations.length > 0)) return violated(evidence);
  if (gaps.unmodeled.length > 0 || isIncomplete(request, runs)) return unknown(evidence);
  const undecided = invariants.find(({ verdict, kind }) => verdict === 'unknown' && kind !== 'sometimes');
  if (undecided !== undefined && exercised.acknowledged_writes > 0)
    return unknown({ ...evidence, summary: `${undecided.name} is ${undecided.first}. ${summary}` });
  const verdict = holdsIfExercised({
    ...evidence,
    requires: [
      bugManifested(findings),
      writeAcknowledged(findings, exercised.acknowledged_writes),
      ...faultsTookEffect(findings),
    ],
    unused: [],
  });
  // Keep the metrics in the summary: they are useful on their own, e.g. for a cluster without a quorum.
  if (verdict.verdict === 'unknown') return withNotes(verdict, [summary]);
  const hadNoRandomFault = request.scenario === 'swarm' && exercised.fault_kinds === 0;
  return withNotes(verdict, hadNoRandomFault ? ['No random fault took effect: raise runs or duration_ms.'] : []);
}

/** Called only if no property was violated, so a seeded bug has not manifested. */
function bugManifested({ prepared }: Findings): Requirement {
  const { protocol, variant } = prepared.request;
  return {
    isMet: variant === undefined,
    missing: `The bug ${variant} did not manifest`,
    remedy: `use conditions that trigger it, with run_simulation ${JSON.stringify({ protocol, variant })}`,
  };
}

function writeAcknowledged({ prepared }: Findings, writes: number): Requirement {
  const { clients, readFraction, operationsMax } = prepared.request.workload;
  const hasWriters = clients > 0 && readFraction < 1 && operationsMax !== 0;
  return {
    isMet: writes > 0,
    missing: 'No write was acknowledged, so safety was not tested',
    remedy: hasWriters
      ? 'leave a quorum reachable for part of the run, or raise duration_ms'
      : 'add clients that write to the workload',
  };
}

const FAULT_REMEDIES: Readonly<Record<Fault['kind'], string>> = {
  partition: 'separate nodes that exchange messages, or lengthen the partition',
  crash: 'name a node that is up at that time',
  pause: 'name a node of the cluster',
  slow: 'set delay_ms above 0, for a node that sends messages at that time',
  'slow-disk': 'set delay_ms above 0, for a node that writes to its disk at that time',
  clock: 'set clock_rate or jump_ms',
  link: 'set loss_probability, duplication_probability or reordering_probability, or lengthen the fault',
  command: 'send a supported command to a node that accepts it, such as the leader',
};

/** Excludes random faults, because the caller did not request a specific kind. */
export function requestedFaults(prepared: Findings['prepared']): readonly Fault[] {
  const { scenario, faults, seed } = prepared.request;
  return scenario === 'swarm' ? faults : faultsOfRun(prepared, seed);
}

function faultsTookEffect({ prepared, runs }: Findings): Requirement[] {
  return [...new Set(requestedFaults(prepared).map(({ kind }) => kind))].map((kind) => ({
    isMet: runs.some(({ effectiveFaults }) => effectiveFaults.includes(kind)),
    missing: `No ${kind} fault took effect`,
    remedy: FAULT_REMEDIES[kind],
  }));
}

function sumOf(runs: readonly RunSummary[], count: (run: RunSummary) => number): number {
  return runs.reduce((sum, run) => sum + count(run), 0);
}
