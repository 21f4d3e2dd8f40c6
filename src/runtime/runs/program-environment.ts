/**
 * The environment of a program under test: ours without our own settings and credentials. The program's log goes back to
 * the caller, who must not learn the server's token from it.
 */
import { environmentOfFasterClock } from './faster-clock.ts';

/** Whole prefixes, so that a variable that quorate or the Anthropic SDK reads in the future is covered too. */
const OWN_VARIABLE = /^(?:QUORATE|ANTHROPIC)_/;

interface ProgramSettings {
  readonly temporaryFolder?: string | undefined;
  readonly clockSpeed?: number;
  /** Folders with the system's commands, as in PATH. */
  readonly path?: string;
}

export function programEnvironment(
  inherited: NodeJS.ProcessEnv,
  { temporaryFolder, clockSpeed = 1, path = '' }: ProgramSettings = {},
): NodeJS.ProcessEnv {
  return {
    ...Object.fromEntries(Object.entries(inherited).filter(([name]) => !OWN_VARIABLE.test(name))),
    ...(temporaryFolder !== undefined && { TMPDIR: temporaryFolder }),
    ...(clockSpeed !== 1 && environmentOfFasterClock(clockSpeed, path)),
  };
}
