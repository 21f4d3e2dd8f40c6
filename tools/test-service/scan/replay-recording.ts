/** Replays a recording, after running the command that produces it. */

import type { ExecutorOptions } from '../../../src/engines/services/execution/deployment/deployment.ts';
import { Executor } from '../../../src/engines/services/execution/executor.ts';
import type { ClientRequest, ServicePlan, Uploads } from '../../../src/engines/services/model/service-plan.ts';
import type { Operation } from '../../../src/engines/services/recording/openapi.ts';
import type { Recording } from '../../../src/engines/services/recording/recording.ts';
import { Player, type Replay } from '../../../src/engines/services/recording/replay.ts';
import { isWriting } from '../../../src/engines/services/recording/step.ts';
import type { Catalog } from '../../../src/kernel/services/migration.ts';
import type { IsolatedTestbeds, ServiceCommand } from '../../../src/kernel/services/testbed.ts';
import type { OperationSource } from './coverage.ts';
import { recordCommand } from './record-command.ts';

export interface RecordingInput {
  readonly recording: Recording | { readonly command: ServiceCommand };
  /** Those of the plan. */
  readonly uploads: Uploads | undefined;
  readonly operations: OperationSource | undefined;
}

export function openForReplay(
  plan: ServicePlan,
  testbeds: Pick<IsolatedTestbeds, 'open'>,
  options: ExecutorOptions,
): Promise<Executor> {
  return Executor.open({ ...plan, retry: { attempts: 1, statuses: [] } }, testbeds, {
    ...options,
    isScan: true,
  });
}

/** A table lock that a process still holds would block the query. */
export async function readCatalog({ testbed }: Executor): Promise<Catalog> {
  const tables = (await testbed.isLocked()) ? [] : await testbed.catalog();
  return new Map([...tables, ...(await testbed.collections())]);
}

/** `onRequests` is called before the replay, whose messages may quote them. */
export async function replayRecording(
  { recording: input, uploads, operations }: RecordingInput,
  testbeds: IsolatedTestbeds,
  executor: Executor,
  onRequests: (requests: readonly ClientRequest[], recording: Recording) => void,
): Promise<
  Replay & {
    /** `steps`, and those of each repetition. */
    readonly replays: readonly Replay['steps'][];
    readonly ignored: readonly string[];
    readonly tables: string[];
    readonly unconsumed: string[];
    readonly operations: readonly Operation[] | undefined;
  }
> {
  const { recording, writers } =
    'command' in input
      ? await executor.playOnce((start) => recordCommand(input.command, testbeds, new Player(start), uploads))
      : { recording: input, writers: [] };
  const entries = recording.replayable();
  onRequests(
    entries.map((entry) => ('request' in entry ? entry.request : { ...entry.action, save: {} })),
    recording,
  );
  const failuresOf = ({ failures, steps }: Replay): string[] => [
    ...failures,
    ...steps
      .filter((step) => writers.includes(step.number) && !isWriting(step) && !step.hasFailed)
      .map(({ number }) => `${number}. The request wrote only when it was recorded`),
  ];
  const replays: Replay[] = [];
  const replay = await executor.play(async (start) => {
    const player = new Player(start);
    const each = await player.replay(entries);
    replays.push(each);
    executor.testbed.traceSources(false);
    const unconsumed = await player.unconsumedQueues(each.steps);
    return { ...each, unconsumed, tables: player.tables(), operations: await operations?.(player) };
  });
  return {
    ...replay,
    replays: replays.map(({ steps }) => steps),
    failures: [...recording.unused, ...failuresOf(replay)],
    ignored: recording.describeIgnored(),
  };
}
