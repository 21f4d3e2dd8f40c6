/** The context of a tool that runs the user's programs. */
import { fail } from '../../src/kernel/failure.ts';
import type { Programs } from '../../src/kernel/programs.ts';
import { command, text } from '../../src/kernel/text.ts';
import type { ToolContext } from '../../src/runtime/registry/define-tool.ts';
import type { HistoryContext } from '../check-history/history-case.ts';

/** The user's program may do anything. */
export const TEST_ANNOTATIONS = {
  readOnlyHint: false,
  destructiveHint: false,
  idempotentHint: false,
  openWorldHint: true,
} as const;

export interface TestContext
  extends HistoryContext,
    Partial<Pick<ToolContext, 'checkpoints' | 'notice' | 'offerPartialResult' | 'outputPaths' | 'seed'>> {
  readonly programs: Programs;
  readonly signal: AbortSignal;
  /** Makes Ctrl-C abort the signal, so that the test can report a partial result. */
  readonly abortOnInterrupt?: (() => void) | undefined;
  readonly providedArguments?: readonly string[];
}

export function requireServers({ servers, failOnPlatform }: Programs): NonNullable<Programs['servers']> {
  if (servers !== undefined) return servers;
  failOnPlatform?.();
  return fail('program/not_allowed', {
    message: 'starting programs is not allowed on this server',
    expected: 'permission to start programs',
    nextStep: text`The operator can allow it with ${command('quorate serve --run FOLDER')}.`,
  });
}
