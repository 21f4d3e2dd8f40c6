/** The `Programs` of a call that may start none. A call that needs only these does not load the code that starts programs. */
import { performance } from 'node:perf_hooks';
import { fail } from '../../kernel/failure.ts';
import type { Programs } from '../../kernel/programs.ts';
import { command, text } from '../../kernel/text.ts';

export const NO_PROGRAMS: Programs = {
  nowMs: () => performance.now(),
  calledMs: 0,
  clockSpeed: 1,
  after: () => () => {},
  start: failNotAllowed,
  openSimulator: async ({ command }) => failNotAllowed(command),
  loadWorkload: async (path) => failNotAllowed([path]),
  freePort: async () => (await import('../processes/relay.ts')).freePort(),
  folder: () => '',
  relay: async (port) => (await import('../processes/relay.ts')).openRelay(port, () => false),
};

function failNotAllowed([name = '']: readonly string[]): never {
  return fail('program/not_allowed', {
    message: 'starting programs is not allowed on this server',
    path: 'program',
    received: JSON.stringify(name),
    nextStep: text`The operator can allow it with ${command('quorate serve --run FOLDER')}, or you can run ${command('quorate test PROGRAM')} yourself.`,
  });
}
