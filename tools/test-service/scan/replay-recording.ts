/** Replays a recording, after running the command that produces it. */
import type { ClientRequest } from '../../../src/engines/services/plans/service-plan.ts';
import type { Recording } from '../../../src/engines/services/recording/recording.ts';
import type { Player, Replay } from '../../../src/engines/services/recording/replay.ts';
import { isWriting } from '../../../src/engines/services/recording/step.ts';
import type { IsolatedTestbeds, ServiceCommand } from '../../../src/kernel/testbed.ts';
import { recordCommand } from './record-command.ts';

export type RecordingInput = Recording | { readonly command: ServiceCommand };

/** `onRequests` is called before the replay, whose messages may quote them. */
export async function replayRecording(
  input: RecordingInput,
  testbeds: IsolatedTestbeds,
  openPlayer: (needsFresh?: boolean) => Promise<Player>,
  onRequests: (requests: readonly ClientRequest[]) => void,
): Promise<Replay & { readonly ignored: readonly string[] }> {
  const { recording, writers } =
    'command' in input
      ? await recordCommand(input.command, testbeds, await openPlayer())
      : { recording: input, writers: [] };
  const entries = recording.replayable();
  onRequests(entries.map((entry) => ('request' in entry ? entry.request : { ...entry.action, save: {} })));
  const failuresOf = ({ failures, steps }: Replay): string[] => [
    ...failures,
    ...steps
      .filter((step) => writers.includes(step.number) && !isWriting(step) && !step.hasFailed)
      .map(({ number }) => `${number}. The request wrote only when it was recorded`),
  ];
  let replay = await (await openPlayer()).replay(entries);
  // The processes may remember the command's own run, as a rate limiter or a cache does.
  if ('command' in input && failuresOf(replay).length > 0) replay = await (await openPlayer(true)).replay(entries);
  return { ...replay, failures: [...recording.unused, ...failuresOf(replay)], ignored: recording.describeIgnored() };
}
