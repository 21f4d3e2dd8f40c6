/** Starts a real Kubernetes API server. A stand-in for the kubelet serves the logs, and the statuses are written by hand. */
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { formatThousands } from '../../src/kernel/format-time.ts';
import { shopRecords } from '../../src/runtime/sources/testdata/shop-records.ts';
import { forwardTo } from '../../src/runtime/sources/testdata/test-server.ts';
import { freePort } from '../redis-server.ts';
import { runToSuccess } from '../run-program.ts';
import { answers, condaPackages, startServer } from './programs.ts';
import type { StartStore, StoreContext } from './running-store.ts';

export const POD_SECRET = 'hunter2-of-the-database';
const TOKENS = { admin: 'token-of-the-admin', reader: 'token-of-the-reader', stranger: 'token-of-the-stranger' };
const secondOf = (ms: number): string => new Date(ms).toISOString().replace(/\.\d+/, '');

type Logs = ReadonlyMap<string, readonly string[]>;

/** Follows the documentation of `PodLogOptions`. */
async function startKubelet({ stack, folder }: StoreContext, logs: Logs): Promise<number> {
  const [key, cert] = ['key.pem', 'cert.pem'].map((name) => readFileSync(join(folder, name)));
  const server = createServer({ key, cert }, (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '', 'https://kubelet');
    const { previous, sinceTime = '1970', limitBytes = Infinity } = Object.fromEntries(searchParams);
    const lines = logs.get(`${pathname.split('/')[3]}${previous === 'true' ? ' previous' : ''}`) ?? [];
    const kept = lines.filter((line) => Date.parse(line.slice(0, line.indexOf(' '))) >= Date.parse(sinceTime));
    response.end(Buffer.from(kept.map((line) => `${line}\n`).join('')).subarray(0, Number(limitBytes)));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  stack.defer(() => server.close().closeAllConnections());
  return (server.address() as AddressInfo).port;
}

async function startControlPlane({ stack, folder }: StoreContext) {
  const bin = join(await condaPackages('kubernetes-server', 'kubernetes-client', 'etcd'), 'bin');
  const options = { cwd: folder, env: { PATH: process.env.PATH ?? '', HOME: folder } };
  const subject = '-subj /CN=local -addext subjectAltName=IP:127.0.0.1';
  await runToSuccess(
    'openssl',
    `req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem ${subject}`.split(' '),
    options,
  );
  const [etcd, peer] = [await freePort(), await freePort()].map((port) => `http://127.0.0.1:${port}`);
  const urls = `--listen-client-urls=${etcd} --advertise-client-urls=${etcd} --listen-peer-urls=${peer}`.split(' ');
  await startServer(stack, [join(bin, 'etcd'), ...urls], { folder, isReady: answers(`${etcd}/health`) });
  const users = Object.entries(TOKENS).map(
    ([name, token]) => `${token},${name},${name}${name === 'admin' ? ',system:masters' : ''}\n`,
  );
  writeFileSync(join(folder, 'tokens.csv'), users.join(''));
  const port = await freePort();
  const url = `https://127.0.0.1:${port}`;
  const kubectl = async (...words: string[]): Promise<string> => {
    const access = [`--server=${url}`, '--certificate-authority=cert.pem', `--token=${TOKENS.admin}`];
    return (await runToSuccess(join(bin, 'kubectl'), [...access, ...words], options)).stdout;
  };
  const flags =
    `--etcd-servers=${etcd} --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port=${port} --endpoint-reconciler-type=none ` +
    '--tls-cert-file=cert.pem --tls-private-key-file=key.pem --token-auth-file=tokens.csv --authorization-mode=RBAC ' +
    '--service-account-key-file=key.pem --service-account-signing-key-file=key.pem --service-account-issuer=local ' +
    '--disable-admission-plugins=ServiceAccount --service-cluster-ip-range=10.96.0.0/24';
  await startServer(stack, [join(bin, 'kube-apiserver'), ...flags.split(' ')], {
    folder,
    isReady: async () => (await kubectl('get', '--raw=/readyz')) === 'ok',
  });
  return { url, kubectl };
}

/** A rollout lowers the memory limit of `orders`, whose pods are then killed. */
function objectsOf({ period: { fromMs, sinceMs } }: StoreContext, pods: readonly string[], kubeletPort: number) {
  const specOf = (name: string, memory: string) => ({
    containers: [
      { name, image: `${name}:1`, resources: { limits: { memory } }, env: [{ name: 'DSN', value: POD_SECRET }] },
    ],
  });
  const metadataOf = (name: string, app: string) => ({ name, namespace: 'shop', labels: { app } });
  const sets = ['512Mi', '96Mi'].map((memory, at) => ({
    ...{ apiVersion: 'apps/v1', kind: 'ReplicaSet' },
    metadata: {
      ...metadataOf(`orders-${at === 0 ? '5c6d7b8f9' : '7d9f8b6c5'}`, 'orders'),
      annotations: { 'deployment.kubernetes.io/revision': `${at + 1}` },
      ownerReferences: [{ apiVersion: 'apps/v1', kind: 'Deployment', name: 'orders', uid: '1' }],
    },
    spec: {
      selector: { matchLabels: { app: 'orders' } },
      template: { metadata: { labels: { app: 'orders' } }, spec: specOf('orders', memory) },
    },
  }));
  const killed = {
    terminated: {
      reason: 'OOMKilled',
      exitCode: 137,
      startedAt: secondOf(fromMs),
      finishedAt: secondOf(sinceMs + 120_000),
    },
  };
  const ofPods = pods.map((pod) => {
    const [name = ''] = pod.split('-');
    const state = { running: { startedAt: secondOf(name === 'orders' ? sinceMs + 120_000 : fromMs) } };
    const restarts = name === 'orders' ? { restartCount: 1, lastState: killed } : { restartCount: 0 };
    return {
      ...{
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: metadataOf(pod, name),
        spec: { nodeName: 'worker-1', ...specOf(name, '96Mi') },
      },
      status: {
        phase: 'Running',
        containerStatuses: [{ name, image: name, imageID: name, ready: true, state, ...restarts }],
      },
    };
  });
  const events = Array.from({ length: 40 }, (_, at) => ({
    ...{
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name: `event-${at}`, namespace: 'shop' },
      type: 'Warning',
      count: 1,
    },
    involvedObject: { kind: 'Pod', namespace: 'shop', name: pods.find((pod) => pod.startsWith('orders')) },
    ...{ reason: 'Unhealthy', message: `Readiness probe failed: attempt ${at}` },
    ...{ firstTimestamp: secondOf(sinceMs + 121_000), lastTimestamp: secondOf(sinceMs + 121_000) },
  }));
  const status = {
    addresses: [{ type: 'InternalIP', address: '127.0.0.1' }],
    daemonEndpoints: { kubeletEndpoint: { Port: kubeletPort } },
  };
  return {
    pods: ofPods,
    others: [{ apiVersion: 'v1', kind: 'Node', metadata: { name: 'worker-1' }, status }, ...sets, ...events],
  };
}

/** The reader gets exactly the rights that the manual lists. */
function roleInManual(): string {
  const manual = readFileSync(new URL('../../docs/operate/sources.md', import.meta.url), 'utf8');
  return /```yaml\n(apiVersion: rbac[^`]*)```/.exec(manual)?.[1] ?? '';
}

function configOf(folder: string, user: keyof typeof TOKENS) {
  return (server: string) => {
    const cluster = server.startsWith('https')
      ? { server, 'certificate-authority': 'cert.pem' }
      : { server, 'insecure-skip-tls-verify': true };
    // The token comes from a credential plugin, as in a managed cluster.
    const credential = {
      apiVersion: 'client.authentication.k8s.io/v1',
      kind: 'ExecCredential',
      status: { token: TOKENS[user] },
    };
    const exec = { apiVersion: credential.apiVersion, command: 'echo', args: [JSON.stringify(credential)] };
    const kubeconfig = join(folder, `${user}.kubeconfig`);
    const contexts = [{ name: 'prod', context: { cluster: 'prod', user } }];
    writeFileSync(
      kubeconfig,
      JSON.stringify({ clusters: [{ name: 'prod', cluster }], users: [{ name: user, user: { exec } }], contexts }),
    );
    return { kind: 'kubernetes', context: 'prod', kubeconfig };
  };
}

export const kubernetes: StartStore = async (context) => {
  const { folder, period } = context;
  const { url, kubectl } = await startControlPlane(context);
  const records = [...shopRecords({ period, requests: 1500, failingOneIn: 2, burst: 400 })].sort(
    (a, b) => a.timeMs - b.timeMs,
  );
  const byRun = Map.groupBy(
    records,
    ({ pod, service, timeMs }) =>
      `${pod}${service === 'orders' && timeMs < period.sinceMs + 120_000 ? ' previous' : ''}`,
  );
  const logs = new Map(
    [...byRun].map(([run, own]) => [
      run,
      own.map(
        ({ timeMs, level, message, status }) =>
          `${new Date(timeMs).toISOString()} ${JSON.stringify({ level, message, status })}`,
      ),
    ]),
  );
  const { pods, others } = objectsOf(
    context,
    [...new Set(records.map(({ pod }) => pod))].sort(),
    await startKubelet(context, logs),
  );
  await kubectl('create', 'namespace', 'shop');
  writeFileSync(
    join(folder, 'objects.json'),
    JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...others, ...pods] }),
  );
  writeFileSync(join(folder, 'role.yaml'), roleInManual());
  await kubectl('create', '-f', 'objects.json', '-f', 'role.yaml');
  await kubectl('create', 'clusterrolebinding', 'quorate', '--clusterrole=quorate', '--user=reader');
  const exported: string[] = [];
  for (const { metadata, status } of pods) {
    await kubectl(
      '-n',
      'shop',
      'patch',
      'pod',
      metadata.name,
      '--subresource=status',
      '-p',
      JSON.stringify({ status }),
    );
    for (const previous of metadata.labels.app === 'orders' ? [true, false] : [false])
      exported.push(
        await kubectl('-n', 'shop', 'logs', metadata.name, '--prefix', '--timestamps', `--previous=${previous}`),
      );
  }
  const objects = await kubectl('-n', 'shop', 'get', 'events,pods,replicasets,controllerrevisions,nodes', '-o', 'json');
  return {
    url,
    handler: forwardTo(url, readFileSync(join(folder, 'cert.pem'), 'utf8')),
    configAt: configOf(folder, 'reader'),
    wrongTenantAt: configOf(folder, 'stranger'),
    isPage: (request) => request.url.searchParams.has('continue'),
    count: `${JSON.parse(objects).items.length} objects and ${formatThousands(records.length)} lines`,
    exports: { 'store.json': objects, 'store.log': exported.join('') },
  };
};
