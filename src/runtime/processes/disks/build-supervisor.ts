/** Compiles the power-loss supervisor into the user's cache, and checks that this machine can run it. */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { accessSync, constants, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { promisify } from 'node:util';
import { fail } from '../../../kernel/failure.ts';
import { SUPERVISOR_SOURCES } from './supervisor-sources.generated.ts';

const TIMEOUT_MS = 120_000;
const OUTPUT_LINES_MAX = 5;
const ALTERNATIVE = 'or use the fault kill, which keeps unsynced writes.';

interface CommandError {
  readonly code?: unknown;
  readonly stderr?: string;
  readonly message: string;
}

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
      nextStep: `Run the test in a Linux container or virtual machine, ${ALTERNATIVE}`,
    });
  }
  const hash = createHash('sha256').update(JSON.stringify(SUPERVISOR_SOURCES)).digest('hex').slice(0, 16);
  const cache = writableCache(env) ?? scratchFolder;
  const program = join(cache, `power-loss-${process.arch}-${hash}`);
  if (!existsSync(program)) await compile(program, cache, env);
  await run(program, [scratchFolder, '/bin/sh', '-c', 'echo'], scratchFolder, env).catch((error: CommandError) =>
    failUnavailable('cannot observe system calls on this machine', {
      received: lastLines(error),
      expected: 'Linux 5.5 or newer, outside any sandbox that uses or forbids seccomp user notifications',
      nextStep: `Run the test outside the sandbox or in a virtual machine, ${ALTERNATIVE}`,
    }),
  );
  return program;
}

function writableCache({ XDG_CACHE_HOME: xdg = '', HOME: home }: NodeJS.ProcessEnv): string | undefined {
  try {
    const cache = join(isAbsolute(xdg) ? xdg : join(home || homedir(), '.cache'), 'quorate');
    mkdirSync(cache, { recursive: true, mode: 0o700 });
    accessSync(cache, constants.W_OK);
    return cache;
  } catch {
    return undefined;
  }
}

/** The result is renamed into place, because several runs may compile at once. */
async function compile(program: string, cache: string, env: NodeJS.ProcessEnv): Promise<void> {
  const folder = mkdtempSync(join(cache, 'build-'));
  try {
    for (const [name, text] of Object.entries(SUPERVISOR_SOURCES)) writeFileSync(join(folder, name), text);
    await run('cc', ['-O2', '-o', 'supervisor', 'supervisor.c'], folder, env).catch((error: CommandError) =>
      failUnavailable('needs a C compiler once, to build its helper program', {
        received: error.code === 'ENOENT' ? 'no cc in PATH' : lastLines(error),
        expected: 'cc, with the headers of the C library and of Linux 5.5 or newer',
        nextStep: `Install them (Debian: apt install gcc libc6-dev; Alpine: apk add build-base linux-headers), ${ALTERNATIVE}`,
      }),
    );
    renameSync(join(folder, 'supervisor'), program);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function run(file: string, args: readonly string[], cwd: string, env: NodeJS.ProcessEnv): Promise<unknown> {
  return promisify(execFile)(file, args, { cwd, env, timeout: TIMEOUT_MS });
}

function lastLines({ stderr = '', message }: CommandError): string {
  return (stderr.trim() || message).split('\n').slice(-OUTPUT_LINES_MAX).join('\n');
}

function failUnavailable(problem: string, details: { received: string; expected: string; nextStep: string }): never {
  return fail('program/not_started', { message: `the fault power-loss ${problem}`, path: 'faults', ...details });
}
