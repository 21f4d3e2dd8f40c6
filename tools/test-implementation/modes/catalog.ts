/** The test modes. A new mode needs a folder with its record, a line here, and a line in the handler. */
import type { IgnoredArgument } from '../../../src/kernel/ignored-arguments.ts';
import { SERVICE_MODE } from '../../test-service/mode.ts';
import { hasArgument, type TestMode } from '../../testing/test-mode.ts';
import { CRASH_MODE } from './crashes/mode.ts';
import { NODE_MODE } from './nodes/mode.ts';
import { SERVER_MODE } from './servers/mode.ts';
import { SIMULATED_MODE } from './simulated/mode.ts';

/** In the order of detection. */
export const MODES: readonly TestMode[] = [SERVICE_MODE, CRASH_MODE, NODE_MODE, SERVER_MODE, SIMULATED_MODE];

/** The schema of servers reports what is wrong with a file that no mode recognizes. */
export function modeOfFile(document: unknown): TestMode {
  if (typeof document !== 'object' || document === null) return SERVER_MODE;
  return MODES.find((mode) => mode.describes?.(document)) ?? SERVER_MODE;
}

/** The arguments that only other modes use. The last mode that has an argument supplies its first reason. */
export function foreignArguments(mode: TestMode): IgnoredArgument[] {
  return MODES.toReversed().flatMap((other) =>
    other.arguments.filter((path) => !hasArgument(mode, path)).map((path) => ({ path, reason: other.whyUnused })),
  );
}
