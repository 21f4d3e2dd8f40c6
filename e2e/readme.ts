/** Runs the commands on the README's first screen, as a new user does after installing. */
import { readFileSync } from 'node:fs';
import { expectThat } from './check.ts';
import { type ProgramOptions, runToSuccess } from './run-program.ts';

/** The start of a command, its exit code, and a pattern of its output. */
const EXPECTED = [
  ['quorate test ', 1, /violates leader completeness/],
  ['quorate solve ', 0, /Raft on 5 nodes/],
] as const;

/** `quorate` must be in the PATH of `options`. */
export async function followReadme(path: string, options: ProgramOptions): Promise<string> {
  const [firstScreen = ''] = readFileSync(path, 'utf8').split(/^## /m);
  const lines = firstScreen.split('\n').map((line) => line.trim().replace(/^\$ /, ''));
  for (const [start, exitCode, pattern] of EXPECTED) {
    const command = lines.find((line) => line.startsWith(start));
    expectThat(command !== undefined, `the first screen of ${path} has no command "${start}…"`);
    const { stdout } = await runToSuccess('sh', ['-c', command], options, exitCode);
    expectThat(pattern.test(stdout), `${command}\ndid not print ${pattern}:\n${stdout}`);
  }
  return "the README's commands find the bug and solve the example";
}
