/** A caller chooses only values, a credential stays with its store, and a fetch is off without the operator's file. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { programEnvironment } from '../../src/runtime/processes/program-environment.ts';
import { credentialIn, hideCredentials } from '../../src/runtime/sources/credential-variables.ts';
import { readSourcesFile } from '../../src/runtime/sources/sources-file.ts';
import { lokiEntryOf, lokiStandIn } from '../../src/runtime/sources/testdata/loki-stand-in.ts';
import { shopRecords } from '../../src/runtime/sources/testdata/shop-records.ts';
import { startTestServer } from '../../src/runtime/sources/testdata/test-server.ts';
import { createFetching, lokiAt, PERIOD, SHOP } from './testdata/fetching.ts';

const { root, call, withStores, remove } = createFetching();
afterAll(remove);

const entriesOf = (namespace: string) =>
  [...shopRecords({ period: PERIOD, requests: 60, failingOneIn: 1, namespace })].map(lokiEntryOf);
const SECRET = 'plain words of a password';
const secretFile = join(root, 'secret');
writeFileSync(secretFile, `${SECRET}\n`);

test('without the file, a scope is refused', async () => {
  await expect(call(SHOP)).rejects.toThrow('source/not_configured');
});

test.each(['.*', 'shop"} or {a="b', 'shop|other', 'a\\', '`', 'a\nb'])(
  'the namespace %j selects only itself',
  async (namespace) => {
    await using store = await startTestServer(
      lokiStandIn({ team: [...entriesOf('shop'), ...entriesOf(namespace).slice(0, 5)] }),
    );
    const { rows } = await withStores({ logs: lokiAt(store) }).call({
      scope: { namespace },
      query: { sql: 'SELECT count(*) FROM logs' },
    });
    expect(rows).toEqual([[5]]);
  },
);

test('a namespace cannot change the path of a request to Kubernetes', async () => {
  await using store = await startTestServer(() => ({ body: '{"kind":"NamespaceList","items":[],"metadata":{}}' }));
  const kubeconfig = join(root, 'kubeconfig');
  const clusters = [{ name: 'a', cluster: { server: store.url, 'insecure-skip-tls-verify': true } }];
  writeFileSync(kubeconfig, JSON.stringify({ clusters, contexts: [{ name: 'a', context: { cluster: 'a' } }] }));
  const stores = withStores({ cluster: { kind: 'kubernetes', context: 'a', kubeconfig } });
  await expect(stores.call({ scope: { namespace: 'shop/secrets?' } })).rejects.toThrow('source/empty_scope');
  expect(store.requests.map(({ url }) => url.pathname)).toEqual(['/api/v1/namespaces']);
});

test.each([
  [{}, 'authorization', `Bearer ${SECRET}`],
  [{ scheme: 'ApiKey' }, 'authorization', `ApiKey ${SECRET}`],
  [{ user: 'me' }, 'authorization', `Basic ${btoa(`me:${SECRET}`)}`],
  [{ header: 'X-Key' }, 'x-key', SECRET],
])('the credential %j is sent, and no reply brings it back', async (form, header, value) => {
  const credential = { file: secretFile, ...form };
  const logged = entriesOf('shop').map((entry) => ({
    ...entry,
    line: entry.line.replace('ECONNREFUSED', `saw ${value}`),
  }));
  await using store = await startTestServer(lokiStandIn({ team: logged }));
  await using other = await startTestServer(({ headers }) => ({
    status: 401,
    body: `unknown ${String(headers[header])}`,
  }));
  const stores = withStores({
    logs: lokiAt({ url: `${store.url}/api/datasources/proxy/uid/a/` }, { credential }),
    metrics: { kind: 'prometheus', url: other.url, credential },
  });
  const report = await stores.call({ ...SHOP, response_format: 'detailed', include: ['page_html'] });
  expect(store.requests[0]).toMatchObject({
    url: { pathname: '/api/datasources/proxy/uid/a/loki/api/v1/labels' },
    headers: { [header]: value },
  });
  const files = readdirSync(stores.folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const all =
    JSON.stringify(report) + files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8')).join();
  expect([report.summary.includes('HTTP 401'), all.includes(SECRET), all.includes(btoa(`me:${SECRET}`))]).toEqual([
    true,
    false,
    false,
  ]);
});

test.each([
  ['tokenFile', { tokenFile: 'secret' }],
  ['a relative plugin', { exec: { command: './plugin.sh', provideClusterInfo: true } }],
])('a kubeconfig with %s works as in kubectl', async (_, user) => {
  await using store = await startTestServer(() => ({ status: 401 }));
  const script = `#!/bin/sh\ncase $KUBERNETES_EXEC_INFO in *${store.url}*) echo '{"status":{"token":"${SECRET}"}}' ;; esac\n`;
  writeFileSync(join(root, 'plugin.sh'), script, { mode: 0o700 });
  const files = [user, { token: 'of a later file' }].map((each, at) => {
    const clusters = [{ name: 'a', cluster: { server: store.url, 'insecure-skip-tls-verify': true } }];
    const contexts = [{ name: 'a', context: { cluster: 'a', user: 'a' } }];
    writeFileSync(
      join(root, `config-${at}`),
      JSON.stringify({ clusters, contexts, users: [{ name: 'a', user: each }] }),
    );
    return join(root, `config-${at}`);
  });
  vi.stubEnv('KUBECONFIG', [join(root, 'missing'), ...files].join(delimiter));
  onTestFinished(() => void vi.unstubAllEnvs());
  await expect(withStores({ cluster: { kind: 'kubernetes', context: 'a' } }).call()).rejects.toThrow('HTTP 401');
  expect(store.requests[0]?.headers.authorization).toBe(`Bearer ${SECRET}`);
});

test('a credential plugin whose child hangs costs only its own store', async () => {
  await using store = await startTestServer(lokiStandIn({ team: entriesOf('shop') }));
  writeFileSync(join(root, 'hang.sh'), '#!/bin/sh\nsleep 600\necho late\n', { mode: 0o700 });
  const kubeconfig = join(root, 'hanging');
  const clusters = [{ name: 'a', cluster: { server: store.url, 'insecure-skip-tls-verify': true } }];
  const users = [{ name: 'a', user: { exec: { command: './hang.sh' } } }];
  writeFileSync(
    kubeconfig,
    JSON.stringify({ clusters, users, contexts: [{ name: 'a', context: { cluster: 'a', user: 'a' } }] }),
  );
  const cluster = { kind: 'kubernetes', context: 'a', kubeconfig, max_seconds: 1 };
  const { summary, totals } = await withStores({ cluster, logs: lokiAt(store) }).call();
  expect(summary).toContain(
    'Not fetched from cluster: everything (the credential plugin of the context did not finish)',
  );
  expect(totals?.records).toBeGreaterThan(0);
});

test('a redirect is followed only within the origin', async () => {
  const loki = lokiStandIn({ team: entriesOf('shop') });
  await using other = await startTestServer(loki);
  await using store = await startTestServer((request) => {
    const [, prefix, rest] = /^\/(old|away)(.*)/.exec(request.url.pathname + request.url.search) ?? [];
    return prefix === undefined
      ? loki(request)
      : { status: 307, headers: { Location: `${prefix === 'away' ? other.url : ''}${rest}` } };
  });
  expect((await withStores({ logs: lokiAt({ url: `${store.url}/old` }) }).call()).complete).toBeUndefined();
  await expect(withStores({ logs: lokiAt({ url: `${store.url}/away` }) }).call()).rejects.toThrow(
    'redirects to another origin',
  );
  expect(other.requests).toEqual([]);
});

test.each([
  ['sources: {a: {kind: loki, url: "http://me:hunter2@logs"}}', 'sources.a.url: expected no user, password or query'],
  [
    'sources: {a: {kind: loki, url: "http://logs", headers: {Authorization: hunter2}}}',
    'expected no secret: use credential',
  ],
  [
    'sources: {a: {kind: loki, url: "http://logs", credential: {env: hunter2!}}}',
    'expected the name of an environment variable',
  ],
  ['sources: {a: {kind: loki, url: "http://logs", password: hunter2}}', 'Unrecognized key: "password"'],
  ['sources:\n  a: {kind: loki, url: "hunter2}', 'line 2 is not valid YAML'],
  ['sources: {a: {kind: tempo, url: "http://traces"}}', 'victorialogs'],
  ['sources: {../a: {kind: loki, url: "http://logs"}}', 'expected a name of lowercase letters'],
  ['', 'sources: expected record'],
])('the file %j is refused without quoting a value', async (text, reason) => {
  const { message } = (await withStores(text)
    .call()
    .catch((error) => error)) as Error;
  expect([message.includes(reason), message.includes('hunter2')], message).toEqual([true, false]);
});

test('a program under test does not inherit the variable of a credential', () => {
  const environment = { LOKI_TOKEN: SECRET, COPY: SECRET, HOME: '/home' };
  hideCredentials(
    readSourcesFile(withStores({ logs: lokiAt({ url: 'http://logs' }, { credential: { env: 'LOKI_TOKEN' } }) }).file),
    environment,
  );
  expect([programEnvironment(environment), credentialIn(environment, 'LOKI_TOKEN')]).toEqual([
    { HOME: '/home' },
    SECRET,
  ]);
});
