/** Tells a command that never ran from a program that crashed. Only the crash is evidence about the program. */
import type { Failure } from '../../kernel/failure.ts';
import { quoteLastLines } from './quote-output.ts';

/** POSIX shells, `env` and the dynamic loader exit with these: not executable, and not found. */
const LAUNCH_EXIT = /^(?:exit code 12[67]$|cannot be started)/;

/** `reason` is that of `ProgramListener.ended`, for a command that has never responded. */
export function launchFailureOf(subject: string, reason: string, output: readonly string[]): Failure | undefined {
  if (!LAUNCH_EXIT.test(reason)) return undefined;
  return {
    code: 'program/not_started',
    message: `${subject} could not be started, so there is no verdict`,
    received: `${reason}${quoteLastLines(output)}`,
    expected: 'a program whose interpreter and libraries are installed, and whose shebang ends with LF, not CRLF',
    nextStep:
      'Install what is missing, or put its absolute path in the shebang: an MCP host may have a shorter PATH than your shell. A JavaScript node needs no interpreter in mode simulated.',
  };
}
