/** Tests the crash points of a single server: records one run and a restart, and recovers from its crash states. */

import { completeState } from '../../../../kernel/disk-model/crash-state.ts';
import { imageOf } from '../../../../kernel/disk-model/disk-image.ts';
import { type Recording, SUPERVISOR_COMMANDS } from '../../../../kernel/disks.ts';
import { plural } from '../../../../kernel/format.ts';
import { hasAcknowledgedWrite, writeRequests } from '../../checks/coverage.ts';
import { NodeNotReady } from '../../cluster.ts';
import { describeCause, recordingLimits } from '../../crashes/describe-cause.ts';
import { type SearchResult, searchStates } from '../../crashes/search-states.ts';
import { usableRecording } from '../../crashes/usable-recording.ts';
import { successes } from '../../operation-log.ts';
import type { TestPlan } from '../../test-plan.ts';
import type { TestRecord } from '../../test-record.ts';
import type { RunnerServices } from '../real-time/live-run.ts';
import { crashTimeMs, type RecordedServer, serverRecovery } from './crash-recovery.ts';
import { openServers, serversOf } from './driver.ts';
import type { ServerNemesis } from './nemesis.ts';
import { powerOff } from './power-loss.ts';
import { readBack } from './read-back.ts';

export interface CrashPointOptions {
  readonly isViolated: (record: TestRecord) => boolean;
  /** Replaces the time budget. */
  readonly statesMax: number | undefined;
  readonly threads: number | undefined;
}

export interface CrashPointResult extends SearchResult<TestRecord> {
  readonly calls: number;
  /** Sentences about the cause of the failure, or else about the limits of the recording. */
  readonly notes: readonly string[];
  readonly kept: readonly string[];
}

const RECORDING_MAX_MS = 20_000;
const SEARCH_MIN_MS = 10_000;
const PATIENCE_MIN_MS = 1_000;
const CONTROL_PATIENCE_MS = 15_000;
/** A recovery may take this many times as long as one from intact data. */
const SLOWDOWN_MAX = 3;
const WORKERS_DEFAULT_MAX = 8;

/** Returns a clause that says why if the crash points cannot be tested. */
export async function testCrashPoints(
  plan: TestPlan,
  services: RunnerServices,
  options: CrashPointOptions,
): Promise<CrashPointResult | string> {
  const opened: ServerNemesis[] = [];
  const open = (): ServerNemesis => {
    const server = openServers({ ...plan, command: { ...serversOf(plan), keepsLogs: false } }, services);
    opened.push(server);
    return server;
  };
  try {
    const main = open();
    if (main.run.source.readAll === undefined) return `the workload ${plan.workload.name} cannot read all data back`;
    const recorded = await recordServer(main);
    if (typeof recorded === 'string') return recorded;
    const result = await search(main, open, recorded, options);
    if (typeof result === 'string') return result;
    const { history } = recorded;
    const state = main.group.plan.keepsCrashes === true ? result.failure?.state : undefined;
    const kept =
      state === undefined ? [] : plan.nodes.map((name) => main.group.disks.keep(name, imageOf(history, state)));
    const notes = result.failure === undefined ? recordingLimits(history) : describeCause(history, result.failure);
    return { ...result, calls: history.calls.length, notes, kept };
  } catch (error) {
    if (error instanceof NodeNotReady) return 'the server did not start';
    throw error;
  } finally {
    for (const { run, group } of opened) {
      run.clients.stop();
      group.close();
    }
  }
}

async function recordServer(server: ServerNemesis): Promise<(RecordedServer & Recording) | string> {
  const { run, group } = server;
  const { plan, clients } = run;
  await server.start();
  const startMs = run.nowMs();
  clients.start();
  await server.awaitService();
  if (!hasAcknowledgedWrite(run.snapshot())) return 'no write was acknowledged';
  const durationMs = Math.min(plan.durationMs, RECORDING_MAX_MS);
  // Slow syncs expose early acknowledgments.
  group.tellSupervisors([0], SUPERVISOR_COMMANDS.slowSyncs);
  await run.until(() => group.hasExited(), durationMs, 'recording file operations');
  clients.stop();
  await run.until(
    () => clients.log.operations.every(({ outcome, error }) => outcome !== 'open' || error !== undefined),
    run.timeoutMs,
  );
  if (group.hasExited()) return 'the server exited';
  const recorder = await powerOff(0, group, run.services.programs);
  // A pending write must not reach a recovered server.
  await group.clients.restart();
  const operations = [...clients.log.operations];
  // The recording continues through a restart, so that it also has the crash points of the recovery.
  const restartMs = run.nowMs();
  await group.startNode(0, recorder);
  const untilMs = run.nowMs() + server.recoveryTimeoutMs();
  const reads = await readBack(run, () => group.hasExited() || run.services.signal.aborted || run.nowMs() > untilMs);
  if (reads === undefined) return 'the server did not return its data in time after a restart';
  await powerOff(0, group, run.services.programs);
  const recording = usableRecording(await recorder.finish());
  group.isRecorded = false;
  if (typeof recording === 'string') return recording;
  const record: TestRecord = {
    ...(await server.finish()),
    startMs,
    operations,
    log: [...group.journal.log],
    faults: [],
    nodeErrors: [],
    invalidResponses: [],
    finalReads: [],
    messages: undefined,
    peerTraffic: 0,
  };
  return { ...recording, record, restartMs, restartReads: reads, endMs: run.nowMs() };
}

async function search(
  main: ServerNemesis,
  open: () => ServerNemesis,
  recorded: RecordedServer & Recording,
  { isViolated, statesMax, threads = WORKERS_DEFAULT_MAX }: CrashPointOptions,
): Promise<SearchResult<TestRecord> | string> {
  const { run, group } = main;
  const { plan, services } = run;
  const { history, record, restartReads } = recorded;
  const isCancelled = (): boolean => services.signal.aborted;
  const rules = { isViolated, isCancelled, timeoutMs: main.recoveryTimeoutMs(), patienceMs: CONTROL_PATIENCE_MS };
  const intact = completeState(history);
  const failedWith = (evidence: TestRecord): SearchResult<TestRecord> => ({
    states: 1,
    isExhaustive: false,
    failure: { state: intact, outcome: 'failed', evidence },
  });
  if (isViolated(record)) return { ...failedWith(record), states: 0 };
  const controlStartMs = run.nowMs();
  let checks = 0;
  const counting = { ...rules, isViolated: (each: TestRecord) => ++checks > 0 && isViolated(each) };
  const control = await serverRecovery(main, recorded, counting)(intact, imageOf(history, intact));
  if (control.outcome === 'cancelled') return 'the time ran out';
  const restarted = { ...record, operations: [...record.operations, ...restartReads], finalReads: restartReads };
  if (control.outcome === 'failed' && isViolated(restarted)) return failedWith(control.evidence);
  if (control.outcome !== 'passed') return 'the server does not work on a copy of its data folder';
  const controlMs = run.nowMs() - controlStartMs;
  // A second check means that the server answered before it had loaded everything.
  const patienceMs = PATIENCE_MIN_MS + (checks > 1 ? SLOWDOWN_MAX : 1) * controlMs;
  const searchMs = Math.max(SEARCH_MIN_MS, plan.durationMs);
  const mayCopy = !recorded.containsOwnPath() && (statesMax !== undefined || SLOWDOWN_MAX * controlMs < searchMs);
  const copies = await startCopies(mayCopy ? Math.min(threads, group.disks.cores) - 1 : 0, open);
  const workerOf = (server: ServerNemesis) => serverRecovery(server, recorded, { ...rules, patienceMs });
  const acknowledgedMs = successes(writeRequests({ plan, record }))
    .map(({ endMs = Infinity }) => endMs)
    .sort((a, b) => a - b);
  const startMs = run.nowMs();
  return searchStates({
    history,
    // Before the first acknowledgment, `setup` may not have created the table that the client reads.
    firstPoint: history.calls.filter(({ atMs }) => atMs <= (acknowledgedMs[0] ?? 0)).length,
    acknowledgedAt: (point) => acknowledgedMs.findLastIndex((ms) => ms < crashTimeMs(recorded, point)) + 1,
    rng: run.rng.fork('crash states'),
    programs: services.programs,
    isRepeatable: false,
    workers: [workerOf(main), ...copies.map(workerOf)],
    hasBudget: (states) =>
      !isCancelled() && (statesMax === undefined ? run.nowMs() - startMs < searchMs : states < statesMax),
    onProgress: (states) => {
      const doneMs = Math.round(run.nowMs() - run.createdMs);
      services.progress(doneMs, doneMs + searchMs, plural(states, 'crash state'));
    },
  });
}

/** Each copy has its own folder and network. A copy that does not start is left out. */
async function startCopies(count: number, open: () => ServerNemesis): Promise<ServerNemesis[]> {
  const results = await Promise.allSettled(
    Array.from({ length: count }, async () => {
      const copy = open();
      await copy.group.start();
      await copy.group.killAndWait(0);
      return copy;
    }),
  );
  return results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
}
