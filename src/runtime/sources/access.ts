/** The address, the credential and the TLS settings of a store. They come only from the operator's files and environment. */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { Agent, type Dispatcher } from 'undici';
import { maskedStart } from '../../kernel/credentials/mask.ts';
import { decodeText } from '../files/text-decoder.ts';
import { credentialIn } from './credential-variables.ts';
import type { ConfigOf, HttpConfig, SourceConfig } from './sources-schema.ts';
import { StoreError, someOf } from './store.ts';

export interface Access {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly dispatcher: Dispatcher;
  /** Each form in which a reply could repeat the credential. */
  readonly secrets: readonly string[];
  /** The namespace of a kubeconfig's context. */
  readonly namespace?: string | undefined;
}

export async function accessOf(config: SourceConfig, signal: AbortSignal): Promise<Access> {
  if (config.kind === 'kubernetes') return clusterAccess(config, signal);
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

const IN_CLUSTER = 'in-cluster';

/** The official client reads the kubeconfig, and runs its credential plugin. */
async function clusterAccess({ context, kubeconfig }: ConfigOf<'kubernetes'>, signal: AbortSignal): Promise<Access> {
  const { KubeConfig } = await import('@kubernetes/client-node/dist/config.js');
  const config = new KubeConfig();
  // A plugin that waits for a login must end with the fetch.
  Object.assign(Reflect.get(config, 'execAuth'), {
    execFn: (command: string, words: string[], options: object) =>
      spawn(command, words, { ...options, signal, stdio: ['ignore', 'pipe', 'pipe'] }),
  });
  try {
    if (context === IN_CLUSTER) config.loadFromCluster();
    else if (kubeconfig === undefined) config.loadFromDefault();
    else config.loadFromFile(kubeconfig);
  } catch (error) {
    // The message of a syntax error quotes the file, with its keys.
    const reason = (error as NodeJS.ErrnoException).code ?? 'it is not valid';
    throw new StoreError(`the kubeconfig cannot be read (${reason})`, 'Check it with kubectl config get-contexts.');
  }
  if (context !== IN_CLUSTER) config.setCurrentContext(context);
  const cluster = config.getCurrentCluster();
  if (cluster === null) {
    const others = config.getContexts().flatMap(({ name }) => (name === 'loaded-context' ? [] : [name]));
    throw new StoreError(`the kubeconfig has no context ${context}`, `Its contexts are: ${someOf(others) || 'none'}.`);
  }
  const headers: Record<string, string> = {};
  let dispatcher: Dispatcher | undefined;
  const request = {
    setHeaderParam: (name: string, value: string) => Object.assign(headers, { [name]: value }),
    setDispatcher: (chosen: Dispatcher) => (dispatcher = chosen),
  };
  await config.applySecurityAuthentication(request as never).catch((error: Error) => {
    signal.throwIfAborted();
    // A syntax error quotes the output of the plugin.
    const reason = error instanceof SyntaxError ? 'its plugin printed no credential' : maskedStart(error.message, 200);
    throw new StoreError(
      `the context gives no credential: ${reason.trim()}`,
      `Log in, until kubectl --context ${context} get pods works.`,
    );
  });
  return {
    url: cluster.server,
    headers,
    dispatcher: dispatcher ?? new Agent(),
    secrets: (headers.Authorization ?? '').split(' ').slice(1),
    namespace: config.getContextObject(config.getCurrentContext())?.namespace?.trim(),
  };
}
