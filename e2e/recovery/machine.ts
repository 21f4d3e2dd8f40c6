/**
 * A machine of a cluster, as far as recovery needs one: a folder with its own home, services and backups, and an
 * address of its own on the loopback network. `systemctl`, `ssh` and `scp` are stand-ins that act on it; every other
 * program is the real one.
 */
import { chmodSync, cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expectThat } from '../check.ts';
import { type ProgramResult, runProgram } from '../run-program.ts';
import { PROGRAM_FOLDERS } from './program-folders.ts';

const SYSTEMCTL = fileURLToPath(new URL('./systemctl.sh', import.meta.url));
/** All machines share one disk, so a file that is copied to the same path is there already. */
const ON_THE_SAME_DISK: Readonly<Record<string, string>> = {
  scp: '#!/bin/sh\ntest -e "$1"\n',
  ssh: '#!/bin/sh\nshift\nexec "$@"\n',
};
const COMMAND_TIMEOUT_MS = 120_000;

export interface Machine {
  readonly name: string;
  readonly address: string;
  readonly folder: string;
  readonly env: Readonly<Record<string, string>>;
}

/** Program and, where its start is waited for, a command that succeeds when it is up. */
export interface Unit {
  readonly run: string;
  readonly ready?: string;
}

/** Machines called `name`-1, `name`-2 and so on, in a new folder under `scratch`. */
export function createMachines(scratch: string, name: string, count: number): readonly Machine[] {
  const bin = join(scratch, 'bin');
  mkdirSync(bin, { recursive: true });
  cpSync(SYSTEMCTL, join(bin, 'systemctl'));
  for (const [program, text] of Object.entries(ON_THE_SAME_DISK)) writeFileSync(join(bin, program), text);
  for (const program of readdirSync(bin)) chmodSync(join(bin, program), 0o755);
  return Array.from({ length: count }, (_, index): Machine => {
    const folder = join(scratch, `${name}-${index + 1}`);
    for (const inner of ['units', 'run', 'tmp']) mkdirSync(join(folder, inner), { recursive: true });
    // Some servers give up being root.
    chmodSync(join(folder, 'tmp'), 0o1777);
    const env = {
      MACHINE: folder,
      HOME: folder,
      TMPDIR: join(folder, 'tmp'),
      PATH: [bin, ...PROGRAM_FOLDERS].join(delimiter),
    };
    return { name: `${name}-${index + 1}`, address: `127.0.0.${FIRST_ADDRESS + index}`, folder, env };
  });
}

const FIRST_ADDRESS = 11;

export function installUnit({ folder }: Machine, name: string, { run, ready }: Unit): void {
  const write = (file: string, text: string): void =>
    writeFileSync(join(folder, 'units', file), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  write(name, run);
  if (ready !== undefined) write(`${name}.ready`, ready);
}

export function runOn({ folder, env }: Machine, command: string): Promise<ProgramResult> {
  return runProgram('bash', ['-c', command], { cwd: folder, env, timeoutMs: COMMAND_TIMEOUT_MS });
}

export async function expectSuccess(machine: Machine, command: string): Promise<void> {
  const { exitCode, ...output } = await runOn(machine, command);
  expectThat(exitCode === 0, complaint(machine, command, output));
}

export async function expectOutput(machine: Machine, command: string, expected: string): Promise<void> {
  const output = await runOn(machine, command);
  expectThat(output.stdout.includes(expected), complaint(machine, command, output));
}

type Output = Pick<ProgramResult, 'stdout' | 'stderr'>;

function complaint({ name }: Machine, command: string, { stdout, stderr }: Output): string {
  return `${name} $ ${command.slice(0, 300)}\n${stdout.slice(-1500)}${stderr.slice(-1500)}`;
}

/** Pulls the plug: everything that runs on these machines is gone at once. */
export function crash(machines: readonly Machine[]): void {
  for (const { folder } of machines) {
    const run = join(folder, 'run');
    if (!existsSync(run)) continue;
    for (const file of readdirSync(run).filter((name) => name.endsWith('.pid'))) {
      const pid = Number(readFileSync(join(run, file), 'utf8'));
      if (pid > 0) kill(-pid);
    }
  }
}

/** Of a negative number, the group of that leader. */
export function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It had ended already.
  }
}
