import { join } from 'node:path';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { projectWith } from '../../../../tools/test-service/testdata/project.ts';
import { readRecordingFile } from '../../../runtime/services/recording-file.ts';
import { readHar } from './har.ts';

const APP = 'https://app.shop.test';

function entry(method: string, url: string, request: object = {}, content: object = {}): object {
  return { request: { method, url, ...request }, response: { status: 200, content } };
}

test('every entry of a browser session is used or accounted for', () => {
  const headers = Object.entries({
    ':authority': 'app.shop.test',
    Host: 'app.shop.test',
    'Accept-Encoding': 'br',
    Origin: APP,
  });
  const postData = { mimeType: 'application/x-www-form-urlencoded', params: [{ name: 'note', value: '$5 off' }] };
  const recording = readHar(
    [
      entry('GET', `${APP}/`, {}, { mimeType: 'text/html' }),
      entry('GET', `${APP}/main.js?v=1`),
      entry('POST', `${APP}/cart`, { headers: headers.map(([name, value]) => ({ name, value })), postData }),
      entry('POST', `${APP}/photo`, { headers: [{ name: 'Content-Length', value: '900' }] }),
      entry('POST', 'https://billing.shop.test/pay'),
      ...Array.from({ length: 3 }, () => entry('POST', 'https://analytics.test/event')),
      entry('GET', 'data:image/png;base64,AAAA'),
    ],
    new Map(),
    undefined,
  );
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
    '4. POST /photo: the recording lacks its body',
    expect.stringContaining('set scan.origin'),
  ]);
});

test.each([gzipSync, brotliCompressSync, (text: string) => Buffer.from(text)])(
  'a body in base64 is decoded (%#)',
  (encode) => {
    const content = { mimeType: 'application/json', encoding: 'base64', text: encode('{"id":7}').toString('base64') };
    const directory = projectWith({}, { 'session.har': JSON.stringify({ content }) });
    expect(readRecordingFile(join(directory, 'session.har'), { directory, isConfined: true, path: '' })).toMatchObject({
      content: { text: '{"id":7}' },
    });
  },
);
