/** Replays what the real stores answered, and changes single replies as their documentation describes. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readRecording } from '../../src/runtime/sources/testdata/recorded-store.ts';
import { shopRecords, totalsOf } from '../../src/runtime/sources/testdata/shop-records.ts';
import { type SeenRequest, startTestServer } from '../../src/runtime/sources/testdata/test-server.ts';
import { createFetching, SHOP, timesOf } from './testdata/fetching.ts';

const { root, withStores, remove } = createFetching();
afterAll(remove);

function settingsOf(kind: string, url: string): object {
  if (kind !== 'kubernetes') return { url, ...(kind === 'opensearch' && { index: 'logs-*' }) };
  const kubeconfig = join(root, 'kubeconfig');
  const clusters = [{ name: 'a', cluster: { server: url, 'insecure-skip-tls-verify': true } }];
  writeFileSync(kubeconfig, JSON.stringify({ clusters, contexts: [{ name: 'a', context: { cluster: 'a' } }] }));
  return { context: 'a', kubeconfig };
}

async function replay(kind: string, change: (body: string, request: SeenRequest) => string = (body) => body) {
  const { handler, period, count } = readRecording(kind);
  await using store = await startTestServer(async (request) => {
    const reply = await handler(request);
    return { ...reply, body: change(reply.body ?? '', request) };
  });
  const stores = withStores({ store: { kind, page_size: 7, ...settingsOf(kind, store.url) } });
  return { count, ...(await stores.call({ ...SHOP, ...timesOf(period) })) };
}

const { period } = readRecording('victorialogs');
const FAILED = `${totalsOf(shopRecords({ period, requests: 1500, failingOneIn: 2 }), period).errors} of \\d+ requests to orders failed`;

test.each([
  ['kubernetes', new RegExp(`${FAILED}.*OOM`)],
  ['prometheus', /160 of 360 requests to orders failed/],
  ['opensearch', new RegExp(FAILED)],
  ['victorialogs', new RegExp(FAILED)],
  ['jaeger', /\d+ of \d+ requests to storefront failed .* first in orders/],
])('%s gives as much as it counts', async (kind, impact) => {
  const { count, summary, assumptions } = await replay(kind);
  expect(summary).toMatch(impact);
  expect(assumptions.join()).toContain(`: ${count} from store.`);
});

const withField = (field: string) => (body: string) => body.replace(/^\{"status":"success"/, `$&,${field}`);
const onPages = (change: (body: string) => string) => (body: string) =>
  /"_source"|"_msg"/.test(body) ? change(body) : body;

test.each([
  [
    'prometheus',
    withField('"warnings":["results truncated due to limit"]'),
    'the store warns "results truncated due to limit"',
  ],
  ['prometheus', withField('"isPartial":true'), 'the reply says that it is partial'],
  [
    'prometheus',
    (body: string) => body.replace(/\{"metric":\{"__name__":"threads","namespace".*?\]\]\},/, ''),
    'series that it counts, but did not return',
  ],
  ['opensearch', onPages((body) => body.replace('"timed_out":false', '"timed_out":true')), 'the search timed out'],
  ['opensearch', onPages((body) => body.replace('"successful":3', '"successful":2')), '1 of 3 shards failed'],
  [
    'opensearch',
    onPages(() => '{"responses":[{"error":{"reason":"no shard available"},"status":500}]}'),
    'HTTP 500 "no shard available"',
  ],
  [
    'victorialogs',
    onPages((body) => `${body}cannot execute query: timeout`),
    'the reply broke off with "cannot execute query: timeout"',
  ],
  ['victorialogs', onPages((body) => body.replace(/^.*\n/, '')), '2 records that it counts, but did not return'],
  [
    'jaeger',
    (body: string) => (body.includes('POST /checkout') ? `${body}\n{"error":{"message":"storage failed"}}` : body),
    'storage failed',
  ],
  [
    'kubernetes',
    (body: string, { url }: SeenRequest) =>
      url.searchParams.get('previous') === 'true' ? 'unable to retrieve container logs' : body,
    '2 pod logs',
  ],
])('%s does not pass for complete, case %#', async (kind, change, reason) => {
  const text = await replay(kind, change).then(
    ({ complete, summary }) => (complete === false ? summary : 'complete'),
    ({ message }) => message,
  );
  expect(text).toContain(reason);
});
