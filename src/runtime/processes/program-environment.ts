/**
 * The environment of a program under test: the inherited environment without quorate's settings and credentials. The
 * program's log is returned to the caller and must not leak the server's token.
 */
import { faketimeEnvironment } from './faketime.ts';

/** Matches by prefix, to also cover variables that quorate or the Anthropic SDK may read in the future. */
const INTERNAL_VARIABLE = /^(?:QUORATE|ANTHROPIC)_/;

interface ProgramSettings {
  readonly temporaryFolder?: string | undefined;
  readonly clockSpeed?: number;
  /** Search path for system commands, in PATH format. */
  readonly path?: string;
}

export function programEnvironment(
  inherited: NodeJS.ProcessEnv,
  { temporaryFolder, clockSpeed = 1, path = '' }: ProgramSettings = {},
): NodeJS.ProcessEnv {
  return {
    ...Object.fromEntries(Object.entries(inherited).filter(([name]) => !INTERNAL_VARIABLE.test(name))),
    ...(temporaryFolder !== undefined && { TMPDIR: temporaryFolder }),
    ...(clockSpeed !== 1 && faketimeEnvironment(clockSpeed, path)),
  };
}
