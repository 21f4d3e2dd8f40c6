/** Adds the field of the test file to the refusal of a command, because the testbed knows only the command. */
import { FailureError, fail, renderReceived } from '../../../src/kernel/failure.ts';
import { COMMAND_PATH } from '../../../src/runtime/services/host/project-commands.ts';

export function rethrowWithField(error: unknown, file: object): never {
  if (!(error instanceof FailureError) || error.failure.path !== COMMAND_PATH) throw error;
  const { code, ...details } = error.failure;
  const [keys] = pathsTo(details.received, file);
  return fail(code, { ...details, ...(keys && { path: `field ${keys.join('.')}` }) });
}

function pathsTo(received: string | undefined, value: unknown): string[][] {
  if (renderReceived(value) === received) return [[]];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, child]) => pathsTo(received, child).map((keys) => [key, ...keys]));
}
