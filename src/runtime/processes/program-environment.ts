/**
 * The environment of a program under test: the inherited environment without quorate's settings and credentials. The
 * program's log is returned to the caller and must not leak the server's token.
 */
import { faketimeEnvironment } from './faketime.ts';

/** Matches by prefix, to also cover variables that quorate or the Anthropic SDK may read in the future. */
const INTERNAL_VARIABLE = /^(?:QUORATE|ANTHROPIC)_/;
const CREDENTIAL_VARIABLES = ['QUORATE_TOKEN', 'ANTHROPIC_API_KEY', 'ANTHROPIC_AUTH_TOKEN'];
/** A shorter secret, such as the password `postgres`, can occur in an unrelated value such as PATH. */
const EMBEDDED_SECRET_LENGTH_MIN = 16;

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
  // A short key is a placeholder, such as `test` for a gateway, and must not remove NODE_ENV=test.
  const credentials = CREDENTIAL_VARIABLES.map((name) => inherited[name] ?? '').filter(
    (key) => key.length >= EMBEDDED_SECRET_LENGTH_MIN,
  );
  const isPassed = ([name, value]: [string, string | undefined]): boolean =>
    !INTERNAL_VARIABLE.test(name) && !holdsSecret(value, credentials);
  return {
    ...Object.fromEntries(Object.entries(inherited).filter(isPassed)),
    ...(temporaryFolder !== undefined && { TMPDIR: temporaryFolder }),
    ...(clockSpeed !== 1 && faketimeEnvironment(clockSpeed, path)),
  };
}

/**
 * Deletes every variable that holds one of `secrets` from the environment of this process, so that no program inherits
 * it under any name. Call it before any thread starts, because each thread copies the environment.
 */
export function removeSecrets(secrets: readonly (string | undefined)[], environment = process.env): void {
  for (const [name, value] of Object.entries(environment)) if (holdsSecret(value, secrets)) delete environment[name];
}

function holdsSecret(value: string | undefined, secrets: readonly (string | undefined)[]): boolean {
  if (value === undefined || value === '') return false;
  return secrets.some(
    (secret = '') => value === secret || (secret.length >= EMBEDDED_SECRET_LENGTH_MIN && value.includes(secret)),
  );
}
