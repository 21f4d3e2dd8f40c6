/** Restarts a single server on a crash state, and checks its data against the history up to that crash. */

import type { CrashState } from '../../../../kernel/disk-model/crash-state.ts';
import type { FileHistory } from '../../../../kernel/disk-model/file-history.ts';
import { explainCrash, listCalls, summarizeLoss, visibleLoss } from '../../crashes/describe-crash.ts';
import type { Recover } from '../../crashes/recovery.ts';
import type { ClientOperation } from '../../operation-log.ts';
import type { DiskEffect, InjectedFault, TestRecord } from '../../test-record.ts';
import { readServer } from './final-state.ts';
import type { ServerNemesis } from './nemesis.ts';
import { readOptions } from './read-back.ts';

export interface RecordedServer {
  readonly history: FileHistory;
  /** The run without a crash. */
  readonly record: TestRecord;
  /** The server was killed after the workload, and restarted at this time. */
  readonly restartMs: number;
  readonly restartReads: readonly ClientOperation[];
  readonly endMs: number;
}

export interface RecoveryRules {
  readonly isViolated: (record: TestRecord) => boolean;
  readonly isCancelled: () => boolean;
  readonly timeoutMs: number;
  /** A server may answer before it has loaded everything, so a wrong read is repeated for this long. */
  readonly patienceMs: number;
}

const POLL_MIN_MS = 5;
/** The pause between reads as a share of the time so far. */
const BACKOFF = 0.25;

export function crashTimeMs({ history, endMs }: RecordedServer, point: number): number {
  return history.calls[point]?.atMs ?? endMs;
}

export function serverRecovery(
  { run, group }: ServerNemesis,
  recorded: RecordedServer,
  rules: RecoveryRules,
): Recover<TestRecord> {
  const { journal } = group;
  return async (state, image) => {
    const crashed = recordUntilCrash(recorded, visibleLoss(state, image));
    const options = { ...readOptions(run), requests: run.source.readAll?.(crashed.operations) ?? [] };
    group.disks.restore(group.folderOf(0), image);
    for (const list of [journal.nodeErrors, journal.log, run.clients.log.operations]) list.length = 0;
    const startMs = run.nowMs();
    // The recovery appears in the history just after the crash.
    const shift = (ms: number): number => ms - startMs + crashTimeMs(recorded, state.point) + 1;
    let wrongSinceMs = Infinity;
    let isClientFresh = false;
    await group.startNode(0);
    try {
      for (;;) {
        await run.sleep(Math.max(POLL_MIN_MS, BACKOFF * (run.nowMs() - startMs)));
        if (rules.isCancelled()) return { outcome: 'cancelled' };
        const reads = await readServer(0, options);
        const isRead = reads.every(({ outcome }) => outcome === 'ok');
        const finalReads = reads.map((read) => ({
          ...read,
          startMs: shift(read.startMs),
          endMs: shift(read.endMs ?? run.nowMs()),
        }));
        const evidence: TestRecord = {
          ...crashed,
          finalReads,
          operations: [...crashed.operations, ...finalReads],
          nodeErrors: journal.nodeErrors.map((error) => ({ ...error, atMs: shift(error.atMs) })),
          log: [...crashed.log, ...journal.log.map((line) => ({ ...line, atMs: shift(line.atMs) }))],
        };
        if (group.hasExited()) return { outcome: 'failed', evidence };
        if (isRead && !rules.isViolated(evidence)) return { outcome: 'passed' };
        if (isRead) wrongSinceMs = Math.min(wrongSinceMs, run.nowMs());
        if (isRead && run.nowMs() - wrongSinceMs >= rules.patienceMs) return { outcome: 'failed', evidence };
        if (!isRead && run.nowMs() - startMs >= rules.timeoutMs) return { outcome: 'hung', evidence };
        if (isClientFresh || !(isRead || run.nowMs() - startMs >= rules.patienceMs)) continue;
        // A client may remember a later state, as ZooKeeper's does.
        await group.clients.restart();
        isClientFresh = true;
      }
    } finally {
      await group.killAndWait(0);
    }
  };
}

/** The requests that were pending at the crash become indeterminate. */
function recordUntilCrash(recorded: RecordedServer, state: CrashState): TestRecord {
  const { record } = recorded;
  const crashMs = crashTimeMs(recorded, state.point);
  const operations = record.operations
    .filter(({ startMs }) => startMs < crashMs)
    .map((operation): ClientOperation => {
      const { process, node, f, key, input, startMs, endMs = Infinity } = operation;
      return endMs < crashMs ? operation : { process, node, f, key, input, startMs, outcome: 'open' };
    });
  const fault: InjectedFault = {
    kind: 'power-loss',
    target: { targetNode: 0, processes: [0], links: [] },
    afterMs: Math.round(crashMs - record.startMs),
    forMs: 1,
    fromMs: crashMs,
    toMs: crashMs + 1,
    messagesAffected: 0,
    acknowledgedBefore: 0,
    acknowledgedAfter: 0,
    disk: describeEffect(recorded, state),
  };
  return { ...record, operations, faults: [fault], log: record.log.filter(({ atMs }) => atMs < crashMs) };
}

/** Unless the restart has changed a file, the crash is described without it: its sync is not the one that came late. */
function describeEffect({ history, restartMs }: RecordedServer, { point, lost }: CrashState): DiskEffect {
  const { changes } = history;
  const earlier = history.calls.filter(({ atMs }) => atMs < restartMs);
  const isInRestart = changes.some(({ call }) => call >= earlier.length && call < point);
  const calls = isInRestart ? history.calls : earlier;
  const state = { point: Math.min(point, calls.length), lost };
  return {
    text: summarizeLoss(lost) ?? 'no unsynced data',
    hasData: true,
    explanation: `${isInRestart ? 'After a kill and a restart, the' : 'The'} power failed ${explainCrash({ calls, changes }, state)}`,
    calls: listCalls({ calls, changes }, state),
  };
}
