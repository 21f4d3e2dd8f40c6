/** The address, the credential and the TLS settings of a store. They come only from the operator's files and environment. */

import { readFileSync } from 'node:fs';
import { Agent } from 'undici';
import { decodeText } from '../files/text-decoder.ts';
import { credentialIn } from './credential-variables.ts';
import type { HttpConfig, SourceConfig } from './sources-schema.ts';
import { type Access, StoreError } from './store.ts';

export async function accessOf(config: SourceConfig, signal: AbortSignal): Promise<Access> {
  if (config.kind === 'kubernetes') return (await import('./kubeconfig.ts')).clusterAccess(config, signal);
  const [ca, cert, key] = (['ca', 'cert', 'key'] as const).map(
    (name) => config[name] && readSetting(name, config[name]),
  );
  const { headers, secrets } = authenticationOf(config);
  const fixed = Object.entries(config.headers ?? {}).map(([name, value]) => [name, String(value)]);
  return {
    url: config.url,
    headers: { ...Object.fromEntries(fixed), ...headers },
    secrets,
    dispatcher: new Agent({ connect: { ca, cert, key } }),
  };
}

function authenticationOf({ credential }: HttpConfig): Pick<Access, 'headers' | 'secrets'> {
  if (credential === undefined) return { headers: {}, secrets: [] };
  const { env, file, user, scheme = 'Bearer', header } = credential;
  const secret = (
    file === undefined ? credentialIn(process.env, env as string) : readSetting('credential.file', file)
  ).trim();
  // The name is not quoted, because the operator may have put the token itself there.
  if (secret === '')
    throw new StoreError(
      `the ${file === undefined ? 'variable of credential.env is not set' : 'file of credential.file is empty'}`,
      'Set it where quorate starts. An MCP host may not pass your variables on, so prefer credential.file there.',
    );
  const encoded = user === undefined ? secret : Buffer.from(`${user}:${secret}`).toString('base64');
  if (!/^[ -~]+$/.test(encoded))
    throw new StoreError('the credential has a line break or a character outside ASCII', 'Store only the token.');
  const value = header === undefined ? `${user === undefined ? scheme : 'Basic'} ${encoded}` : encoded;
  return { headers: { [header ?? 'Authorization']: value }, secrets: [secret, encoded, encodeURIComponent(secret)] };
}

function readSetting(setting: string, path: string): string {
  try {
    return decodeText(readFileSync(path));
  } catch (error) {
    throw new StoreError(
      `the file of ${setting} cannot be read (${(error as NodeJS.ErrnoException).code})`,
      'Correct its path. A relative path starts at the folder of the sources file.',
    );
  }
}
