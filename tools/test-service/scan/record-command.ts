/** Records the requests that a command sends to `$SERVICE_URL`. */

import type { Uploads } from '../../../src/engines/services/model/service-plan.ts';
import { isStream, NO_RESPONSE, Recording } from '../../../src/engines/services/recording/recording.ts';
import type { Player } from '../../../src/engines/services/recording/replay.ts';
import { isWriting } from '../../../src/engines/services/recording/step.ts';
import { fail } from '../../../src/kernel/failure.ts';
import { plural } from '../../../src/kernel/format.ts';
import type { IsolatedTestbeds, ServiceCommand } from '../../../src/kernel/services/testbed.ts';
import { oneLine } from '../../../src/render/diagrams/describe-event.ts';

const OUTPUT_LENGTH_MAX = 300;

/** Also returns the numbers of the requests that wrote. */
export async function recordCommand(
  command: ServiceCommand,
  testbeds: IsolatedTestbeds,
  player: Player,
  uploads: Uploads | undefined,
): Promise<{ readonly recording: Recording; readonly writers: readonly number[] }> {
  const recording = new Recording(uploads);
  const writers: number[] = [];
  let count = 0;
  const { exit, refused } = await testbeds.record(command, async (received, service) => {
    count += 1;
    if (isStream(received)) {
      recording.unused.push(`${count}. A WebSocket or event stream was refused`);
      return undefined;
    }
    const request = { ...received, headers: { cookie: '', ...received.headers } };
    const { step, response } = await player.forward(count, request, service);
    recording.add({ number: count, request, response: response ?? NO_RESPONSE, service, calls: [] });
    if (isWriting(step)) writers.push(count);
    return response;
  });
  const output = oneLine(exit.output.slice(-OUTPUT_LENGTH_MAX), OUTPUT_LENGTH_MAX) || 'no output';
  if (count === 0)
    fail('input/invalid', {
      message: `the command sent no request to $SERVICE_URL, and ended with ${exit.reason}`,
      path: 'recording',
      received: refused.length === 0 ? output : `refused access to ${refused.join(', ')}; ${output}`,
      expected: 'a command that takes the address of the service from SERVICE_URL or PORT',
      nextStep: 'If it reads another variable, map that in the test file: env: { BASE_URL: $SERVICE_URL }.',
    });
  if (!exit.isSuccess)
    recording.unused.push(`The command failed with ${exit.reason} after ${plural(count, 'request')}: ${output}`);
  for (const target of refused) {
    if (target.startsWith('127.'))
      recording.unused.push(`The command called ${target} instead of $SERVICE_URL, and was refused`);
    else recording.ignore(`refused access of the command to ${target}`);
  }
  return { recording, writers };
}
