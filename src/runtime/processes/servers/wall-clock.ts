/** Gives a server a wall clock that can be offset while it runs. */

import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fail } from '../../../kernel/failure.ts';
import type { WallClock } from '../../../kernel/server-services.ts';
import { COMPILER_PACKAGES, type CommandError, compileC, describeCommandError } from '../../native/compile-c.ts';
import { failWithoutLinux } from '../../needs-linux.ts';
import { SKEW_SOURCES } from './skew-sources.generated.ts';

export async function openWallClock(folder: string, env: NodeJS.ProcessEnv): Promise<WallClock> {
  if (process.platform !== 'linux') failWithoutLinux('the fault clock-skew');
  const build = { name: 'clock-skew', sources: SKEW_SOURCES, args: ['-shared', '-fPIC', 'skew.c', '-ldl'] };
  const compiled = await compileC(build, env, folder).catch((error: CommandError) =>
    fail('program/not_started', {
      message: 'the fault clock-skew cannot build its library',
      path: 'faults',
      received: describeCommandError(error),
      expected: 'cc with the headers of the C library',
      nextStep: `Install them (${COMPILER_PACKAGES}), or remove the fault.`,
    }),
  );
  const [library, file] = [join(folder, '.quorate-skew.so'), join(folder, '.quorate-skew')];
  // A server that runs as nobody cannot read root's cache.
  copyFileSync(compiled, library);
  writeFileSync(file, new Int32Array(2));
  return {
    env: { LD_PRELOAD: library, QUORATE_SKEW_FILE: file },
    // Truncating the file would crash the processes that map it.
    setOffset: (seconds) => writeFileSync(file, Int32Array.of(seconds, 0), { flag: 'r+' }),
    skewedReads: () => readFileSync(file).readUInt32LE(4),
  };
}
