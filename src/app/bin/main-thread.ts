/**
 * Runs the command in this process's arguments.
 */
import { quickServeOptions } from '../cli/commands/serve-options.ts';
import { EXIT, type ExitCode } from '../cli/exit-code.ts';
import { listedTools } from './listed-tools.ts';

/** Threads are started from the file `program`. */
export async function runInMainThread(program: string): Promise<void> {
  const args = process.argv.slice(2);
  endQuietlyWithReader(args);
  try {
    process.exitCode = await run(args, program);
  } catch (error) {
    process.stderr.write(`internal/invariant: ${error instanceof Error ? error.stack : String(error)}\n`);
    process.stderr.write('Next: this is a bug in quorate, not in your input; please report it with the command.\n');
    process.exitCode = EXIT.internal;
  }
}

/**
 * Hosts start `quorate serve` for every session and wait for it, so it loads neither the command line nor the tools.
 */
async function run(args: readonly string[], program: string): Promise<ExitCode> {
  const served = quickServeOptions(args, listedTools);
  if (served !== undefined) {
    const { serveInProcess } = await import('./serve.ts');
    await serveInProcess(served, program);
    return EXIT.done;
  }
  const [{ runCommandLine }, { commandLineOfProcess }] = await Promise.all([
    import('../cli/command-line.ts'),
    import('./command-line-of-process.ts'),
  ]);
  return runCommandLine(args, commandLineOfProcess(program));
}

/** Time for a command that has printed its answer to clean up and set the exit code. */
const EXIT_GRACE_MS = 1_000;

/**
 * In `quorate … | head`, a closed pipe is not an error, and it must not turn a violation into exit code 0 either. A
 * command that was cut off before its verdict exits as `unknown`; a stream of calls has no last answer to wait for.
 */
function endQuietlyWithReader(args: readonly string[]): void {
  const isStream = args[0] === 'serve' || args.includes('--jsonl');
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
    if (isStream) process.exit(EXIT.done);
    setTimeout(() => process.exit(process.exitCode ?? EXIT.unknown), EXIT_GRACE_MS).unref();
  });
}
