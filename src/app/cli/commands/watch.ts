/** `--watch`: repeats a command after each change to the files of its project. */
import { setTimeout } from 'node:timers/promises';
import { FailureError, renderFailure } from '../../../kernel/failure.ts';
import { projectState } from '../../../runtime/programs/project-state.ts';
import type { CommandContext } from '../context.ts';
import { exitCodeOf } from '../exit-code.ts';

export const WATCH = 'repeat after each change to the project, until Ctrl-C';
const POLL_MS_MIN = 500;
/** The fingerprint of a large project takes seconds, so the wait grows with it. */
const WAIT_FACTOR = 4;

/** `outputPaths` are the files that the command itself writes. */
export async function repeatOnChange(
  cli: CommandContext,
  testFile: string,
  outputPaths: readonly string[],
  run: () => Promise<void>,
): Promise<void> {
  const { terminal } = cli;
  const signal = cli.interruption();
  // A repository with too many files may still have a small project.
  const scope = projectState(testFile, outputPaths).code('repository') === undefined ? 'project' : 'repository';
  const fingerprint = (): string | undefined => projectState(testFile, outputPaths).code(scope);
  const warm = await cli.keepWarm();
  try {
    while (!signal.aborted) {
      const before = fingerprint();
      await run().catch((error: unknown) => {
        if (!(error instanceof FailureError)) throw error;
        terminal.err.write(`${renderFailure(error.failure)}\n`);
        cli.setExitCode(exitCodeOf({ ok: false, failure: error.failure }));
      });
      if (before === undefined) return terminal.err.write('The project has too many files to detect a change.\n');
      if (!signal.aborted) terminal.err.write('Waiting for a change. Press Ctrl-C to stop.\n');
      while (!signal.aborted) {
        const startMs = terminal.nowMs();
        if (fingerprint() !== before) break;
        const waitMs = Math.max(POLL_MS_MIN, WAIT_FACTOR * (terminal.nowMs() - startMs));
        await setTimeout(waitMs, undefined, { signal }).catch(() => {});
      }
    }
  } finally {
    await warm.clear();
  }
}
