/** The fault power-loss on running servers: chooses the moment, cuts the power, and rolls the data folders back. */

import { isData, loseChanges, unsyncedAt } from '../../../../kernel/disk-model/crash-state.ts';
import { imageOf } from '../../../../kernel/disk-model/disk-image.ts';
import type { Change } from '../../../../kernel/disk-model/file-history.ts';
import { MOMENT_REACHED, type Recorder, type Recording, SUPERVISOR_COMMANDS } from '../../../../kernel/disks.ts';
import { invariant, itemAt } from '../../../../kernel/invariant.ts';
import type { Prng } from '../../../../kernel/prng.ts';
import type { Programs } from '../../../../kernel/programs.ts';
import { explainCrash, summarizeLoss, visibleLoss } from '../../crashes/describe-crash.ts';
import type { TestPlan } from '../../test-plan.ts';
import type { DiskEffect, InjectedFault } from '../../test-record.ts';
import type { LiveRun } from '../real-time/live-run.ts';
import type { ServerGroup } from './server-group.ts';

export interface PowerLossAim {
  readonly moment: 'sync' | 'rename' | 'restart' | 'idle';
  readonly loses: 'everything' | 'data' | 'some';
}

/** The length is odd, so that each aim meets both of the alternating targets. */
const AIMS: readonly PowerLossAim[] = [
  { moment: 'sync', loses: 'everything' },
  { moment: 'rename', loses: 'data' },
  { moment: 'restart', loses: 'data' },
  { moment: 'idle', loses: 'everything' },
  { moment: 'sync', loses: 'some' },
];
const MOMENT_WAIT_MS = 1_000;
/** The time for replies to reach the clients while the syncs are held. */
const REPLY_MS = 150;
/** The supervisor only kills processes and scans mappings, so this limit detects a hang. */
const POWER_OFF_TIMEOUT_MS = 20_000;

export function hasFault({ faults }: Pick<TestPlan, 'faults'>, kind: InjectedFault['kind']): boolean {
  return faults.some((fault) => (typeof fault === 'string' ? fault : fault.kind) === kind);
}

export function nextAim(earlier: readonly InjectedFault[]): PowerLossAim {
  return itemAt(AIMS, earlier.filter(({ kind }) => kind === 'power-loss').length % AIMS.length);
}

/** Returns at the moment for the power loss. No sync completes after it, so none can repair an earlier omission. */
export async function awaitMoment(
  { moment }: PowerLossAim,
  nodes: readonly number[],
  group: ServerGroup,
  run: LiveRun,
): Promise<void> {
  if (moment === 'restart' && run.clients.isPaused) return;
  const startMs = run.nowMs();
  const isReached = (): boolean =>
    group.journal.log.some(({ atMs, text }) => atMs >= startMs && text.endsWith(MOMENT_REACHED));
  const activity = 'aiming the power loss';
  run.clients.isPaused = moment === 'idle';
  if (moment === 'rename') group.tellSupervisors(nodes, SUPERVISOR_COMMANDS.awaitRename);
  if (moment === 'rename' || moment === 'idle') await run.until(isReached, MOMENT_WAIT_MS, activity);
  if (moment === 'idle') return;
  group.tellSupervisors(nodes, SUPERVISOR_COMMANDS.holdSyncs);
  await run.until(isReached, MOMENT_WAIT_MS, activity);
  await run.until(() => false, REPLY_MS, activity);
}

/** Stops a running server, and leaves its folder as it is. */
export async function powerOff(node: number, group: ServerGroup, programs: Programs): Promise<Recorder> {
  const timers: (() => void)[] = [];
  await group.killAndWait(node, (program) => {
    program.write(SUPERVISOR_COMMANDS.powerOff);
    // An overlapping fault may have paused the supervisor.
    program.resume();
    timers.push(programs.after(POWER_OFF_TIMEOUT_MS, () => program.kill()));
  });
  for (const cancel of timers) cancel();
  const recorder = group.recorders.get(node);
  invariant(recorder !== undefined, 'the server ran under the supervisor');
  return recorder;
}

interface PowerLossEnvironment {
  readonly group: ServerGroup;
  readonly programs: Programs;
  readonly rng: Prng;
  readonly aim?: PowerLossAim | undefined;
}

/** Stops the servers at the same time, and drops their unsynced changes. */
export async function losePower(nodes: readonly number[], environment: PowerLossEnvironment): Promise<DiskEffect> {
  const { group, programs } = environment;
  const running = nodes.filter((node) => group.isRunning(node));
  const recordings = await Promise.all(running.map(async (node) => (await powerOff(node, group, programs)).finish()));
  const results = recordings.map((recording, index) =>
    typeof recording === 'string' ? recording : rollBack(itemAt(running, index), recording, environment),
  );
  const rollbacks = results.filter((result) => typeof result !== 'string');
  const loss = summarizeLoss(rollbacks.flatMap(({ lost }) => lost));
  return {
    text: loss ?? 'no unsynced data',
    isLossless: loss === undefined,
    hasData: recordings.some((each) => typeof each !== 'string' && each.history.changes.some(isData)),
    limitation: results.find((result) => typeof result === 'string'),
    explanation: (rollbacks.find(({ lost }) => lost.length > 0) ?? rollbacks[0])?.explanation,
    kept: rollbacks.flatMap(({ kept }) => kept),
  };
}

interface Rollback {
  readonly lost: readonly Change[];
  readonly explanation: string;
  readonly kept: readonly string[];
}

function rollBack(node: number, recording: Recording, { group, rng, aim }: PowerLossEnvironment): Rollback | string {
  const { history } = recording;
  const point = history.calls.length;
  const unsynced = unsyncedAt(history, point);
  const choices = { everything: () => true, data: isData, some: () => rng.nextInt(unsynced.length + 1) < 2 };
  const state = { point, lost: loseChanges(history.model, unsynced, choices[aim?.loses ?? 'data']) };
  const image = imageOf(history, state);
  const obstacle = recording.rollBack(image);
  if (obstacle !== undefined) return `${obstacle} changed in a way that the supervisor did not observe`;
  const { name } = itemAt(group.commands.servers, node);
  const { lost } = visibleLoss(state, image);
  return {
    lost,
    explanation: `${name} lost power ${explainCrash(history, { point, lost })}`,
    kept: group.plan.keepsCrashes === true ? [group.disks.keep(name, image)] : [],
  };
}
