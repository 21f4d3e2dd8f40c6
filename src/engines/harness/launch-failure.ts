/** Tells a command that never ran from a program that crashed. Only the crash is evidence about the program. */
import type { Failure } from '../../kernel/failure.ts';
import { quoteLastLines } from './quote-output.ts';

/** POSIX shells, `env` and the dynamic loader exit with these: not executable, and not found. */
const LAUNCH_EXIT = /^(?:exit code 12[67]$|cannot be started)/;
/** Node and Python have no exit code of their own for a missing script or package. */
const MISSING_CODE = /code: '(?:ERR_)?MODULE_NOT_FOUND'|ModuleNotFoundError: |: can't open file .*\[Errno \d+\]/;

/** `reason` is that of `ProgramListener.ended`, for a command that has never responded. */
export function launchFailureOf(subject: string, reason: string, output: readonly string[]): Failure | undefined {
  const lacksCode = /^exit code [12]$/.test(reason) && output.some((line) => MISSING_CODE.test(line));
  if (!lacksCode && !LAUNCH_EXIT.test(reason)) return undefined;
  return {
    code: 'program/not_started',
    message: `${subject} could not be started, so there is no verdict`,
    received: `${reason}${quoteLastLines(output)}`,
    expected: 'a program whose script, interpreter and libraries exist, and whose shebang ends with LF, not CRLF',
    nextStep: lacksCode
      ? 'Check the path of the script, build it, and install its dependencies.'
      : 'Install what is missing, or put its absolute path in the shebang: an MCP host may have a shorter PATH than your shell. A JavaScript node needs no interpreter in mode simulated.',
  };
}
