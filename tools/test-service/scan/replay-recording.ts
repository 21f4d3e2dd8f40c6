/** Replays a recording, after running the command that produces it. */
import type { ClientRequest, Uploads } from '../../../src/engines/services/model/service-plan.ts';
import type { Recording } from '../../../src/engines/services/recording/recording.ts';
import type { Player, Replay } from '../../../src/engines/services/recording/replay.ts';
import { isWriting } from '../../../src/engines/services/recording/step.ts';
import type { IsolatedTestbeds, ServiceCommand } from '../../../src/kernel/testbed.ts';
import type { OperationSource } from './coverage.ts';
import { recordCommand } from './record-command.ts';

export interface RecordingInput {
  readonly recording: Recording | { readonly command: ServiceCommand };
  /** Those of the plan. */
  readonly uploads: Uploads | undefined;
  readonly operations: OperationSource | undefined;
}

/** `onRequests` is called before the replay, whose messages may quote them. */
export async function replayRecording(
  { recording: input, uploads }: RecordingInput,
  testbeds: IsolatedTestbeds,
  openPlayer: (needsFresh?: boolean) => Promise<Player>,
  onRequests: (requests: readonly ClientRequest[]) => void,
): Promise<Replay & { readonly ignored: readonly string[]; readonly player: Player }> {
  const { recording, writers } =
    'command' in input
      ? await recordCommand(input.command, testbeds, await openPlayer(), uploads)
      : { recording: input, writers: [] };
  const entries = recording.replayable();
  onRequests(entries.map((entry) => ('request' in entry ? entry.request : { ...entry.action, save: {} })));
  const failuresOf = ({ failures, steps }: Replay): string[] => [
    ...failures,
    ...steps
      .filter((step) => writers.includes(step.number) && !isWriting(step) && !step.hasFailed)
      .map(({ number }) => `${number}. The request wrote only when it was recorded`),
  ];
  let player = await openPlayer();
  let replay = await player.replay(entries);
  // The processes may remember the command's own run, as a rate limiter or a cache does.
  if ('command' in input && failuresOf(replay).length > 0) {
    player = await openPlayer(true);
    replay = await player.replay(entries);
  }
  return {
    ...replay,
    player,
    failures: [...recording.unused, ...failuresOf(replay)],
    ignored: recording.describeIgnored(),
  };
}
