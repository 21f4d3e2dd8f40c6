/** Keeps the variables with the stores' credentials from the programs that a server tests. */
import { removeSecrets } from '../processes/program-environment.ts';
import type { SourcesConfig } from './sources-schema.ts';

/** No program inherits a variable whose name begins with `QUORATE_`. */
const PREFIX = 'QUORATE_CREDENTIAL_';

/** Call it before any thread starts. */
export function hideCredentials({ sources }: SourcesConfig, environment: NodeJS.ProcessEnv): void {
  const names = Object.values(sources).flatMap((source) => ('credential' in source && source.credential?.env) || []);
  const values = names.map((name) => credentialIn(environment, name));
  removeSecrets(values, environment);
  for (const [at, name] of names.entries()) environment[PREFIX + name] = values[at];
}

export function credentialIn(environment: NodeJS.ProcessEnv, name: string): string {
  return environment[name] ?? environment[PREFIX + name] ?? '';
}
