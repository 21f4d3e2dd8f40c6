/**
 * The access of a kubeconfig's context. The official client handles TLS, proxies and credential plugins. It differs from
 * kubectl in how it merges files, and in three fields, so those are prepared here.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import type { Cluster, User } from '@kubernetes/client-node';
import { KubeConfig } from '@kubernetes/client-node/dist/config.js';
import { Agent, type Dispatcher } from 'undici';
import { parse } from 'yaml';
import { trySyscall } from '../files/file-failures.ts';
import { decodeText } from '../files/text-decoder.ts';
import { homeDirectory } from '../files/user-account.ts';
import type { ConfigOf } from './sources-schema.ts';
import { type Access, StoreError, someOf } from './store.ts';

const IN_CLUSTER = 'in-cluster';

export async function clusterAccess(
  { context, kubeconfig }: ConfigOf<'kubernetes'>,
  signal: AbortSignal,
): Promise<Access> {
  const config = new KubeConfig();
  Object.assign(Reflect.get(config, 'execAuth'), {
    execFn: (command: string, words: string[], options: object) => runPlugin(command, words, options, signal),
  });
  if (context === IN_CLUSTER) config.loadFromCluster();
  else config.loadFromOptions({ ...readFiles(kubeconfig), currentContext: context });
  const cluster = config.getCurrentCluster();
  if (cluster === null) {
    const others = someOf(config.getContexts().map(({ name }) => name));
    throw new StoreError(
      `the kubeconfig has no context ${context} with a cluster`,
      `Its contexts are: ${others || 'none'}.`,
    );
  }
  const user = config.getCurrentUser();
  if (user?.exec !== undefined) addPluginInfo(user, cluster);
  const headers: Record<string, string> = {};
  let dispatcher: Dispatcher | undefined;
  const request = {
    setHeaderParam: (name: string, value: string) => Object.assign(headers, { [name]: value.trim() }),
    setDispatcher: (chosen: Dispatcher) => (dispatcher = chosen),
  };
  await config.applySecurityAuthentication(request as never).catch(({ code }: NodeJS.ErrnoException) => {
    if (signal.aborted)
      throw new StoreError(
        'the credential plugin of the context did not finish',
        `It may wait for a login: run kubectl --context ${context} get pods first.`,
      );
    // The message has the output of the plugin, which may have a secret.
    throw new StoreError(
      `the context gives no credential${code === undefined ? '' : ` (${code})`}`,
      `Check that kubectl --context ${context} get pods works, with the same PATH. A remote address needs https.`,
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

/** A plugin that waits for a login must end with the fetch, and so must its children, which share its output. */
function runPlugin(command: string, words: string[], options: object, signal: AbortSignal): ChildProcess {
  const detached = process.platform !== 'win32';
  const plugin = spawn(command, words, { ...options, signal, detached, stdio: ['ignore', 'pipe', 'pipe'] });
  const end = (): void => {
    if (detached && plugin.pid !== undefined) trySyscall(() => process.kill(-(plugin.pid as number), 'SIGKILL'));
    for (const output of [plugin.stdout, plugin.stderr]) output.destroy();
  };
  signal.addEventListener('abort', end);
  return plugin.on('close', () => signal.removeEventListener('abort', end));
}

/** The first entry of a name counts, and `KUBECONFIG` may list files that do not exist. */
function readFiles(kubeconfig: string | undefined): Pick<KubeConfig, 'clusters' | 'users' | 'contexts'> {
  const listed = process.env.KUBECONFIG
    ? process.env.KUBECONFIG.split(delimiter)
    : [join(homeDirectory(), '.kube/config')];
  const configs = (kubeconfig === undefined ? listed.filter(existsSync) : [kubeconfig]).map(readFile);
  return {
    clusters: configs.flatMap(({ clusters }) => clusters),
    users: configs.flatMap(({ users }) => users),
    contexts: configs.flatMap(({ contexts }) => contexts),
  };
}

interface FileUser {
  tokenFile?: string;
  'auth-provider'?: object;
  exec?: { command: string };
}

function readFile(path: string): KubeConfig {
  try {
    const document = (parse(decodeText(readFileSync(path))) ?? {}) as { users?: { user?: FileUser }[] };
    for (const { user = {} } of document.users ?? []) {
      const { tokenFile, exec } = user;
      if (tokenFile !== undefined)
        user['auth-provider'] = { name: 'tokenFile', config: { tokenFile: resolve(dirname(path), tokenFile) } };
      if (exec !== undefined && /[\\/]/.test(exec.command)) exec.command = resolve(dirname(path), exec.command);
    }
    const config = new KubeConfig();
    config.loadFromString(JSON.stringify(document), { onInvalidEntry: 'filter' });
    config.makePathsAbsolute(dirname(path));
    return config;
  } catch (error) {
    // The message of a syntax error quotes the file, with its keys.
    const reason = (error as NodeJS.ErrnoException).syscall ? (error as NodeJS.ErrnoException).code : 'it is not valid';
    throw new StoreError(`the kubeconfig cannot be read (${reason})`, 'Check it with kubectl config get-contexts.');
  }
}

function addPluginInfo({ exec }: User, { server, caData, caFile }: Cluster): void {
  const authority = caData ?? (caFile && existsSync(caFile) ? readFileSync(caFile, 'base64') : undefined);
  const cluster = exec.provideClusterInfo ? { server, 'certificate-authority-data': authority } : undefined;
  const value = JSON.stringify({
    apiVersion: exec.apiVersion,
    kind: 'ExecCredential',
    spec: { cluster, interactive: false },
  });
  exec.env = [...(exec.env ?? []), { name: 'KUBERNETES_EXEC_INFO', value }];
}
