/** Runs the command given in the process arguments. */
import { EXIT, type ExitCode } from '../cli/exit-code.ts';
import { listedTools } from './listed-tools.ts';

/** `program` is the entry file for worker threads. */
export async function runInMainThread(program: string): Promise<void> {
  const args = process.argv.slice(2);
  handleClosedPipe(args);
  // If the event loop empties before the command has a result, exit code 0 would mean `holds`.
  process.once('beforeExit', () => {
    process.exitCode ??= EXIT.internal;
  });
  try {
    process.exitCode = await run(args, program);
  } catch (error) {
    process.stderr.write(`internal/invariant: ${error instanceof Error ? error.stack : String(error)}\n`);
    process.stderr.write('Next: this is a bug in quorate, not in your input; please report it with the command.\n');
    process.exitCode = EXIT.internal;
  }
}

/**
 * Hosts start `quorate serve` for every session and wait for it, so it takes a fast path that loads neither the CLI nor
 * the tools.
 */
async function run(args: readonly string[], program: string): Promise<ExitCode> {
  const serveOptions =
    args[0] === 'serve'
      ? (await import('../cli/commands/serve-options.ts')).quickServeOptions(args, listedTools)
      : undefined;
  if (serveOptions !== undefined) {
    const { serveInProcess } = await import('./serve.ts');
    await serveInProcess(serveOptions, program);
    return EXIT.done;
  }
  if (args[0] === 'bridge') {
    await (await import('./bridge.ts')).runBridge(program);
    return EXIT.done;
  }
  const [{ runCommandLine }, { createProcessContext }] = await Promise.all([
    import('../cli/command-line.ts'),
    import('./process-context.ts'),
  ]);
  return runCommandLine(args, createProcessContext(program));
}

/** Grace period for a command that has printed its result to clean up and set the exit code. */
const EXIT_GRACE_MS = 1_000;

/**
 * In `quorate … | head`, a closed pipe is not an error, but it must not turn a violation into exit code 0 either. A
 * command that has no verdict yet exits as `unknown`. Streaming commands have no final result, so they exit
 * immediately.
 */
function handleClosedPipe(args: readonly string[]): void {
  const isStream = args[0] === 'serve' || args.includes('--jsonl');
  // In `quorate retry … 2>&1 | head`, the report on standard error has lost its reader too.
  process.stderr.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    // A terminal that has hung up gives EIO.
    if (error.code !== 'EPIPE' && !(error.code === 'EIO' && process.stdout.isTTY)) throw error;
    if (isStream) process.exit(EXIT.done);
    setTimeout(() => process.exit(process.exitCode ?? EXIT.unknown), EXIT_GRACE_MS).unref();
  });
}
