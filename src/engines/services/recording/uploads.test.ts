import { expect, test } from 'vitest';
import { buildRequest } from '../execution/clients/build-request.ts';
import { rewriteFields, toAction } from './request-fields.ts';

const BINARY = Uint8Array.from({ length: 512 }, (_, index) => index % 256);
const SESSION = { variables: new Map([['token', 'live']]), cookies: new Map() };

test('a multipart upload keeps its bytes, its repeated names and its order, and its fields are rewritten', async () => {
  const formWith = (token: string): FormData => {
    const form = new FormData();
    form.append('tag', 'für $5');
    form.append('files[]', new Blob([BINARY], { type: 'image/png' }), 'a "$b".png');
    form.append('tag', '');
    form.append('files[]', new Blob(['\ufeffa,b\r\n'], { type: 'text/csv' }), 'ü.csv');
    form.append('csrf', token);
    return form;
  };
  const partsOf = (form: FormData) =>
    Promise.all(
      [...form].map(async ([name, value]) => [
        name,
        typeof value === 'string' ? value : [value.name, value.type, Buffer.from(await value.arrayBuffer())],
      ]),
    );
  const sent = new Response(formWith('recorded'));
  const uploads = new Map();
  const headers = { 'content-type': sent.headers.get('content-type')! };
  const chunks = [new Uint8Array(await sent.arrayBuffer())];
  const action = rewriteFields(
    toAction({ method: 'POST', path: '/', headers, body: '', chunks }, uploads),
    ({ name }) => (name === 'csrf' ? '$token' : undefined),
  );
  const built = buildRequest(action, SESSION, uploads);
  const received = await new Response(Buffer.concat(built.chunks!), { headers: built.headers }).formData();
  expect(await partsOf(received)).toEqual(await partsOf(formWith('live')));
  expect([...uploads.values()]).toEqual([BINARY]);
});

test.each(['image/png', 'multipart/form-data; boundary=absent'])(
  'a binary body of type %s is sent as it is',
  (type) => {
    const uploads = new Map();
    const request = { method: 'PUT', path: '/', headers: { 'content-type': type }, body: '', chunks: [BINARY] };
    expect(buildRequest(toAction(request, uploads), SESSION, uploads)).toMatchObject({
      headers: request.headers,
      chunks: [BINARY],
    });
  },
);
