/** Compiles the power-loss supervisor into the user's cache, and checks that this machine can run it. */

import { fail } from '../../../kernel/failure.ts';
import {
  COMPILER_PACKAGES,
  type CommandError,
  compileC,
  describeCommandError,
  runCommand,
} from '../../native/compile-c.ts';
import { howToReachLinux } from '../../needs-linux.ts';
import { SUPERVISOR_SOURCES } from './supervisor-sources.generated.ts';

const ALTERNATIVE = 'or use the fault kill, which keeps unsynced writes.';

/** `scratchFolder` is used for the check, and instead of the cache if that is not writable. */
export async function buildSupervisor(
  env: NodeJS.ProcessEnv,
  scratchFolder: string,
  platform: NodeJS.Platform = process.platform,
): Promise<string> {
  if (platform !== 'linux' || !['x64', 'arm64'].includes(process.arch)) {
    return failUnavailable('is not available on this system', {
      received: `${platform} on ${process.arch}`,
      expected: 'Linux on x86-64 or arm64',
      nextStep: platform === 'linux' ? `Use such a machine, ${ALTERNATIVE}` : howToReachLinux(platform),
    });
  }
  const build = { name: 'power-loss', sources: SUPERVISOR_SOURCES, args: ['supervisor.c'] };
  const program = await compileC(build, env, scratchFolder).catch((error: CommandError) =>
    failUnavailable('needs a C compiler once, to build its helper program', {
      received: describeCommandError(error),
      expected: 'cc, with the headers of the C library and of Linux 5.5 or newer',
      nextStep: `Install them (${COMPILER_PACKAGES}), ${ALTERNATIVE}`,
    }),
  );
  await runCommand(program, [scratchFolder, '/dev/null', '-', '/bin/sh', '-c', 'echo'], scratchFolder, env).catch(
    (error: CommandError) =>
      failUnavailable('cannot observe system calls on this machine', {
        received: describeCommandError(error),
        expected: 'Linux 5.5 or newer, outside any debugger or sandbox that uses or forbids ptrace',
        nextStep: `Run the test outside the sandbox or in a virtual machine, ${ALTERNATIVE}`,
      }),
  );
  return program;
}

function failUnavailable(problem: string, details: { received: string; expected: string; nextStep: string }): never {
  return fail('program/not_started', { message: `the fault power-loss ${problem}`, path: 'faults', ...details });
}
