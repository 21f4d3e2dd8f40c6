/** Measures a whole process with GNU time, and a running one through `/proc`. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { median } from './topic.ts';

export const MS_PER_TICK = 10;
/** Precedes a command whose every round must read its logs. */
export const UNCACHED = ['env', 'QUORATE_LOG_CACHE=off'];

export interface Usage {
  readonly wallMs: number;
  readonly cpuMs: number;
  readonly megabytes: number;
  readonly output: string;
}

export function measure(command: readonly string[]): Usage {
  const { stdout, stderr, error } = spawnSync('/usr/bin/time', ['-f', '%e %U %S %M', ...command], { encoding: 'utf8' });
  if (error !== undefined || stdout === '' || stdout.startsWith('Partial'))
    throw new Error(`${command.join(' ')} gave no complete result: ${error?.message ?? stdout + stderr}`);
  const [wall = 0, user = 0, system = 0, kilobytes = 0] = (stderr.trim().split('\n').at(-1) ?? '')
    .split(' ')
    .map(Number);
  return {
    wallMs: 1000 * wall,
    cpuMs: Math.round(1000 * (user + system)),
    megabytes: Math.round(kilobytes / 1000),
    output: stdout,
  };
}

export function medianOf(usages: readonly Usage[]): Usage {
  const of = (name: 'wallMs' | 'cpuMs' | 'megabytes'): number => median(usages.map((usage) => usage[name]));
  return { wallMs: of('wallMs'), cpuMs: of('cpuMs'), megabytes: of('megabytes'), output: '' };
}

/** User and system time, from fields 14 to 17 of `/proc/PID/stat`. */
export function cpuMsOf(pid: number, whose: 'own' | 'children'): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/^.*\) /s, '')
    .split(' ');
  const first = whose === 'own' ? 11 : 13;
  return (Number(fields[first]) + Number(fields[first + 1])) * MS_PER_TICK;
}
