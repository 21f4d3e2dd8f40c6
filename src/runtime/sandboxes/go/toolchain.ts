/** Runs the user's `go` command. */
import { execFile } from 'node:child_process';
import { NotSimulatable } from '../../../kernel/sandbox.ts';
import type { Launch } from '../language.ts';

const QUOTED_ERROR_LINES = 3;

export interface GoInvocation {
  /** The `go` command: a path, or a name to look up in PATH. */
  readonly go: string;
  readonly directory: string;
  readonly variables: Readonly<Record<string, string>>;
}

function firstErrors(stderr: string): string {
  const lines = stderr.split('\n').map((line) => line.trim());
  const errors = lines.filter((line) => line !== '' && !/^(#|go: downloading)/.test(line));
  return errors.slice(0, QUOTED_ERROR_LINES).join('; ');
}

/** Returns the standard output. If the command fails, throws `NotSimulatable` with `failure` and the first errors. */
export function runGo(
  launch: Launch,
  invocation: GoInvocation,
  args: readonly string[],
  failure: string,
): Promise<string> {
  const options = {
    cwd: invocation.directory,
    env: {
      ...launch.environment,
      ...invocation.variables,
      PWD: invocation.directory,
      TMPDIR: launch.scratchDirectory,
    },
    signal: launch.signal,
    maxBuffer: 64 * 2 ** 20,
  };
  return new Promise((resolve, reject) => {
    execFile(invocation.go, args, options, (error, stdout, stderr) => {
      if (error === null) return resolve(stdout);
      if (launch.signal?.aborted === true) return reject(new NotSimulatable('its build was interrupted'));
      let clause = `${failure} (${firstErrors(stderr) || error.message.trim()})`;
      if (error.code === 'ENOENT') clause = 'the go command is not in PATH; install Go 1.21 or later';
      reject(new NotSimulatable(clause));
    });
  });
}
