/** Starts the log stores, and fills them. */
import { chmodSync, cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { formatThousands } from '../../src/kernel/format-time.ts';
import { lokiEntryOf, lokiStandIn } from '../../src/runtime/sources/testdata/loki-stand-in.ts';
import { fluentBitDocument, type ShopRecord, shopRecords } from '../../src/runtime/sources/testdata/shop-records.ts';
import { forwardTo } from '../../src/runtime/sources/testdata/test-server.ts';
import { expectThat } from '../check.ts';
import { freePort } from '../redis-server.ts';
import { runToSuccess } from '../run-program.ts';
import { answers, condaPackages, goProgram, send, startServer, waitUntil } from './programs.ts';
import type { StartStore, StoreContext } from './running-store.ts';

export interface LogServer {
  readonly url: string;
  readonly config: object;
  readonly load: (records: Iterable<ShopRecord>) => Promise<void>;
}

const BATCH = 20_000;
const NOBODY = 65_534;

function* batchesOf(records: Iterable<ShopRecord>): Generator<string[]> {
  const lines = Iterator.from(records).map((record) => JSON.stringify(fluentBitDocument(record)));
  for (let batch: string[] = [], next = lines.next(); ; next = lines.next()) {
    if (next.done !== true && batch.push(next.value) < BATCH) continue;
    if (batch.length > 0) yield batch;
    if (next.done === true) return;
    batch = [];
  }
}

function smallShop({ period }: StoreContext): ShopRecord[] {
  const options = { period, requests: 1500, failingOneIn: 2, burst: 400 };
  return [
    ...shopRecords(options),
    ...shopRecords({ ...options, requests: 300, failingOneIn: 1, namespace: 'shop-staging' }),
  ];
}

export async function startVictoriaLogs({ stack, folder }: StoreContext): Promise<LogServer> {
  const address = `127.0.0.1:${await freePort()}`;
  const url = `http://${address}`;
  await startServer(stack, [await goProgram('victoria-logs'), `-httpListenAddr=${address}`], {
    folder,
    isReady: answers(`${url}/health`),
  });
  const fields =
    '_time_field=@timestamp&_msg_field=message&_stream_fields=kubernetes.namespace_name,kubernetes.pod_name';
  return {
    url,
    config: { kind: 'victorialogs', url },
    load: async (records) => {
      let count = 0;
      for (const batch of batchesOf(records)) {
        count += batch.length;
        await send(`${url}/insert/jsonline?${fields}`, batch.join('\n'));
      }
      await waitUntil(
        async () => (await send(`${url}/select/logsql/query?query=*|count() n`)).includes(`"${count}"`),
        'the records',
      );
    },
  };
}

export const victoriaLogs: StartStore = async (context) => {
  const { url, config, load } = await startVictoriaLogs(context);
  await load(smallShop(context));
  const query = (pipe: string) => send(`${url}/select/logsql/query?query={kubernetes.namespace_name="shop"}${pipe}`);
  return {
    url,
    handler: forwardTo(url),
    configAt: (at) => ({ ...config, url: at }),
    wrongTenantAt: (at) => ({ ...config, url: at, headers: { AccountID: 7 } }),
    isPage: ({ url: { search } }) => search.includes('delete') && !search.includes('limit'),
    count: `${formatThousands(Number(JSON.parse(await query('|count() n')).n))} records`,
    exports: { 'store.jsonl': await query('') },
  };
};

export async function startOpenSearch({ stack, folder }: StoreContext): Promise<LogServer> {
  const prefix = await condaPackages('opensearch');
  const home = join(prefix, 'libexec/opensearch');
  // The package lacks this folder, and a node does not start without it.
  mkdirSync(join(home, 'plugins'), { recursive: true });
  cpSync(join(home, 'config'), join(folder, 'config'), { recursive: true });
  const port = await freePort();
  const settings = {
    'network.host': '127.0.0.1',
    'http.port': port,
    'transport.port': await freePort(),
    'discovery.type': 'single-node',
    'path.data': join(folder, 'data'),
    'path.logs': join(folder, 'logs'),
    'cluster.routing.allocation.disk.threshold_enabled': false,
  };
  writeFileSync(join(folder, 'config/opensearch.yml'), JSON.stringify(settings));
  writeFileSync(join(folder, 'config/jvm.options'), '-Xms2g\n-Xmx2g\n21-:-javaagent:agent/opensearch-agent.jar\n');
  const uid = process.getuid?.() === 0 ? NOBODY : undefined;
  if (uid !== undefined) {
    chmodSync(dirname(folder), 0o755);
    await runToSuccess('chown', ['-R', `${uid}`, folder], { cwd: folder, env: { PATH: process.env.PATH ?? '' } });
  }
  const url = `http://127.0.0.1:${port}`;
  const env = {
    OPENSEARCH_JAVA_HOME: join(prefix, 'lib/jvm'),
    OPENSEARCH_PATH_CONF: join(folder, 'config'),
    OPENSEARCH_TMPDIR: folder,
  };
  await startServer(stack, [join(home, 'bin/opensearch')], {
    folder,
    env,
    uid,
    isReady: answers(`${url}/_cluster/health`),
  });
  const index = { settings: { number_of_shards: 3, number_of_replicas: 0, refresh_interval: -1 } };
  for (const name of ['logs-shop', 'other-team']) await send(`${url}/${name}`, index, { method: 'PUT' });
  return {
    url,
    config: { kind: 'opensearch', url, index: 'logs-*' },
    load: async (records) => {
      for (const batch of batchesOf(records)) {
        const reply = await send(
          `${url}/logs-shop/_bulk?filter_path=errors`,
          batch.map((line) => `{"create":{}}\n${line}\n`).join(''),
        );
        expectThat(reply === '{"errors":false}', `OpenSearch refused records: ${reply}`);
      }
      await send(`${url}/_refresh`);
    },
  };
}

export const openSearch: StartStore = async (context) => {
  const { url, config, load } = await startOpenSearch(context);
  await load(smallShop(context));
  const query = { term: { 'kubernetes.namespace_name.keyword': 'shop' } };
  return {
    url,
    handler: forwardTo(url),
    configAt: (at) => ({ ...config, url: at }),
    wrongTenantAt: (at) => ({ ...config, url: at, index: 'other-*' }),
    isPage: ({ body }) => body.includes('"sort"') && !body.includes('"size":20,'),
    count: `${formatThousands(JSON.parse(await send(`${url}/logs-*/_count`, { query })).count)} records`,
    exports: { 'store.json': await send(`${url}/logs-*/_search`, { query, size: 10_000 }) },
  };
};

export const loki: StartStore = async (context) => {
  const entries = smallShop(context).map(lokiEntryOf);
  const own = entries.filter(({ labels }) => labels.namespace === 'shop');
  const result = own.map(({ labels, ns, line }) => ({ stream: labels, values: [[`${ns}`, line]] }));
  const configOf = (tenant: string) => (url: string) => ({ kind: 'loki', url, headers: { 'X-Scope-OrgID': tenant } });
  return {
    handler: lokiStandIn({ team: entries }),
    configAt: configOf('team'),
    wrongTenantAt: configOf('other'),
    isPage: ({ url }) => url.pathname.endsWith('query_range') && url.searchParams.get('limit') !== '20',
    count: `${formatThousands(own.length)} records`,
    exports: { 'store.json': JSON.stringify({ status: 'success', data: { resultType: 'streams', result } }) },
  };
};
