/** The variables that a service inherits or loads from `.env` files, and the secrets among them. */
import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { unescape as percentDecode } from 'node:querystring';
import { parseEnv } from 'node:util';
import { readText } from './paths.ts';

/** The supervisor reports every read of a file whose name has `.env`. */
export const ENV_FILE = /(?:^|\/)(?:\.env(?:rc|[.-](?!example|sample|template)[\w.-]+)?|[\w.-]+\.env)$/;
const SECRET_NAME =
  /SECRET|TOKEN|PASSW|PASSPHRASE|CREDENTIAL|KEYS?(?:_|\d*$)|._PWD$|(?:^|_)(?:PASS|PW|PAT|AUTH|AUTHORIZATION|BEARER|JWT|SALT|PEPPER|COOKIE|SIG|SIGNATURE|PRIVATE)(?:_|$)/i;
const SETTING_NAME =
  /_(?:FILE|PATH|DIR|SOCK|HOST|DOMAIN|PORT|NAME|PREFIX|HEADER|TYPE|TTL|MS|SECONDS|EXPIRY|ALGORITHM)$|^GIT_CONFIG_KEY_/i;
/** Well-known formats are secret under any name. */
const SECRET_VALUE = /^(?:[sr]k[_-]|whsec_|gh[pousr]_|github_pat_|xox\w-|AKIA|SG\.|eyJ|-----BEGIN )\S{3}/;
const URL_PARTS = /^[a-z][\w+.:-]*:\/\/(?:([^:/@]*)(?::(.*))?@)?[^/?]*([^?]*)/i;
const TOKEN_LENGTH_MIN = 16;

export interface Variable {
  readonly name: string;
  readonly value: string;
  /** For example `.env:3`. */
  readonly place?: string;
}

export function envFilesIn(directory: string): string[] {
  return readdirSync(directory)
    .filter((name) => ENV_FILE.test(name))
    .map((name) => join(directory, name));
}

export function readVariables(env: NodeJS.ProcessEnv, envFiles: Iterable<string>, directory: string): Variable[] {
  const fromFiles = [...envFiles].flatMap((path) => {
    const text = readText(path);
    const names = text.split('\n').map((line) => /^\s*(?:export\s+)?([^\s=]+)/.exec(line)?.[1]);
    return Object.entries(parseEnv(text)).map(([name, value = '']) => ({
      name,
      value,
      place: `${relative(directory, path)}:${names.lastIndexOf(name) + 1}`,
    }));
  });
  return [...Object.entries(env).map(([name, value = '']) => ({ name, value })), ...fromFiles];
}

/** Only the credentials of a URL or connection string are secret, so that messages can name its address. */
export function secretsOf({ name, value }: Variable): string[] {
  const parameters = [...value.matchAll(/(\w+)=([^\s&;]+)/g)].flatMap(([, key = '', text = '']) =>
    SECRET_NAME.test(`x_${key}`) ? text : [],
  );
  const [url, user = '', password, path = ''] = URL_PARTS.exec(value) ?? [];
  const isSecret = (SECRET_NAME.test(name) && !SETTING_NAME.test(name)) || SECRET_VALUE.test(value);
  if (url === undefined) return isSecret ? [value] : parameters;
  const tokens = [user, ...(isSecret || /HOOK/i.test(name) ? path.split('/') : [])].filter(
    ({ length }) => length >= TOKEN_LENGTH_MIN,
  );
  return [password ?? [], tokens, parameters].flat().flatMap((text) => [text, percentDecode(text)]);
}
