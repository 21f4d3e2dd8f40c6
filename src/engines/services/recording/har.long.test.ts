import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { projectWith } from '../../../../tools/test-service/testdata/project.ts';
import { readRecordingFile } from '../../../runtime/services/recording-file.ts';
import { HarReader } from './har.ts';
import type { Recording } from './recording.ts';

const APP = 'https://app.shop.test';

function entry(method: string, url: string, request: object = {}, content: object = {}): object {
  return { request: { method, url, ...request }, response: { status: 200, content } };
}

function readHar(entries: readonly unknown[]): Recording {
  const reader = new HarReader(new Map(), []);
  for (const each of entries) reader.add(each);
  return reader.finish();
}

async function readFile(name: string, content: string | Buffer): Promise<unknown[]> {
  const directory = projectWith({});
  writeFileSync(join(directory, name), content);
  const entries: unknown[] = [];
  await readRecordingFile(join(directory, name), { directory, isConfined: true, path: '' }, (each) =>
    entries.push(each),
  );
  return entries;
}

test('a header without a name does not cost the others', () => {
  const headers = [null, { name: null, value: 'x' }, { name: 'authorization', value: 'ann' }];
  expect(readHar([entry('POST', `${APP}/cart`, { headers })]).entries).toMatchObject([
    { action: { headers: { authorization: 'ann' } } },
  ]);
});

test('every entry of a browser session is used or accounted for', () => {
  const headers = Object.entries({
    ':authority': 'app.shop.test',
    Host: 'app.shop.test',
    'Accept-Encoding': 'br',
    Origin: APP,
  });
  const postData = { mimeType: 'application/x-www-form-urlencoded', params: [{ name: 'note', value: '$5 off' }] };
  const recording = readHar([
    entry('GET', `${APP}/`, {}, { mimeType: 'text/html' }),
    entry('GET', `${APP}/main.js?v=1`),
    entry('POST', `${APP}/cart`, { headers: headers.map(([name, value]) => ({ name, value })), postData }),
    entry('POST', `${APP}/photo`, { headers: [{ name: 'Content-Length', value: '900' }] }),
    entry('POST', 'https://billing.shop.test/pay'),
    ...Array.from({ length: 3 }, () => entry('POST', 'https://analytics.test/event')),
    entry('GET', 'data:image/png;base64,AAAA'),
  ]);
  expect(recording.entries.map((each) => 'action' in each && each.action)).toEqual([
    { method: 'GET', path: '/', headers: {} },
    {
      method: 'POST',
      path: '/cart',
      headers: { origin: '$SERVICE_URL', 'content-type': postData.mimeType },
      form: { note: '$$5 off' },
    },
  ]);
  expect(recording.describeIgnored()).toEqual([
    'static assets: 1',
    'requests to analytics.test: 3',
    'requests to no host: 1',
  ]);
  expect(recording.unused).toEqual([
    '4. POST /photo: the recording lacks its body, which quorate record would keep',
    expect.stringContaining('set scan.origin'),
  ]);
});

test('a user keeps the session whose cookie an asset renewed', () => {
  const withCookie = (method: string, path: string, sent: string, renewed: string): object => ({
    request: { method, url: APP + path, headers: [{ name: 'Cookie', value: `a=1; sid=${sent}` }] },
    response: { status: 200, headers: [{ name: 'Set-Cookie', value: `sid=${renewed}; Path=/` }] },
  });
  const { entries } = readHar([
    withCookie('GET', '/a.png', 'ann1', 'ann2'),
    withCookie('GET', '/b.png', 'ann2', 'ann3'),
    withCookie('POST', '/vote', 'bob1', 'bob2'),
    withCookie('POST', '/vote', 'ann3', 'ann4'),
  ]);
  expect(entries.map((each) => 'action' in each && each.action.headers.cookie)).toEqual([
    'a=1; sid=bob1',
    'a=1; sid=ann1',
  ]);
});

test('content beyond the memory limits is dropped and reported', () => {
  const text = 'x'.repeat(30_000_000);
  const post = entry('POST', `${APP}/a`, { postData: { text } }, { text });
  const recording = readHar([entry('GET', `${APP}/a.js`, {}, { text }), ...Array.from({ length: 5 }, () => post)]);
  expect(recording.entries.map((each) => 'response' in each && each.response.body.length)).toEqual([text.length, 0, 0]);
  expect(recording.describeIgnored()).toContain('long response bodies after the first 50 MB: 2');
  expect(recording.unused).toEqual([expect.stringContaining('5. This request and the later ones were skipped')]);
});

test.each([gzipSync, brotliCompressSync, (text: string) => Buffer.from(text)])(
  'a response in base64 is decoded, and an uploaded archive is not (%#)',
  async (encode) => {
    const [content, postData] = [encode('{"id":7}'), gzipSync('a')].map((bytes) => ({
      encoding: 'base64',
      text: bytes.toString('base64'),
    }));
    const entries = [entry('POST', APP, { postData }, content)];
    expect(await readFile('session.har', JSON.stringify({ log: { entries } }))).toMatchObject([
      { request: { postData: { bytes: gzipSync('a') } }, response: { content: { text: '{"id":7}' } } },
    ]);
  },
);

test.each([gzipSync, (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'), (text: string) => text])(
  'the stream gives the entries that JSON.parse gives (%#)',
  async (encode) => {
    const entries = [
      null,
      [1],
      ...Array.from({ length: 3 }, () =>
        entry('GET', APP, {}, { text: 'ü€😀"\n'.repeat(9_000), log: { entries: [1] } }),
      ),
    ];
    const text = JSON.stringify({ log: { pages: [{ id: 1 }], entries }, other: { entries: [2] } });
    expect(await readFile('session.har', encode(text))).toEqual(entries);
  },
);

test.each([
  ['cut.har', '{"log":{"entries":[{},{"a":"b', 'it is truncated after entry 1'],
  ['cut.har.gz', gzipSync('{"log":{}}').subarray(0, 15), 'Z_BUF_ERROR'],
  ['tab.yaml', '- post: /a\n  json:\n\tpassword: secret', 'line 3: Tabs are not allowed as indentation'],
])('%s is rejected with its cause', async (name, content, message) => {
  await expect(readFile(name, content)).rejects.toThrow(message);
});
