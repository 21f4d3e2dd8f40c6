import { expect, test } from 'vitest';
import type { HttpRequest, HttpResponse } from '../../../kernel/services/testbed.ts';
import { buildRequest } from '../execution/clients/build-request.ts';
import { Correlator } from './correlator.ts';
import { toAction } from './request-fields.ts';

const RECORDED = { user: 1, order: 1, token: 'r3c0rd3d/t0ken+aa', slug: 'f81d4fae7dec' };
const LIVE = { user: 8, order: 31, token: 'l1v3/t0ken+bbbbbb', slug: '00a0c91e6bf6' };
const FORM = { 'content-type': 'application/x-www-form-urlencoded' };
const json = JSON.stringify;

type Conversation = (values: typeof LIVE) => [Partial<HttpRequest>, Partial<HttpResponse>?][];

const CONVERSATIONS: Record<string, Conversation> = {
  'equal ids of two tables': ({ user, order }) => [
    [{ path: '/users' }, { body: json({ id: user }) }],
    [{ path: '/orders', body: json({ userId: user, quantity: 1 }) }, { body: json({ data: { id: order } }) }],
    [{ path: `/users/${user}/orders/${order}?page=1`, body: json({ order_ids: [`${order}`], note: '$user' }) }],
  ],
  'a bearer token': ({ token }) => [
    [{}, { body: json({ token }) }],
    [{ headers: { authorization: `Bearer ${token}` } }],
  ],
  'a token in Base64 credentials': ({ slug }) => [
    [{}, { body: json({ result: [1, slug] }) }],
    [{ headers: { authorization: `Session ${btoa(`admin:1:${slug}`)}` } }],
    [{ headers: { authorization: `Basic ${btoa(`${slug}:`)}` } }],
  ],
  'a token in a query': ({ slug }) => [
    [{}, { body: json({ link: `/verify?t=${slug}` }) }],
    [{ path: `/verify?t=${slug}` }],
  ],
  'a cookie that a header repeats decoded': ({ token }) => {
    const cookie = `XSRF=${encodeURIComponent(token)}`;
    return [[{}, { cookies: [cookie], headers: { 'set-cookie': cookie } }], [{ headers: { cookie, 'x-xsrf': token } }]];
  },
  'cookies that are named after the origin': ({ token, slug }) => {
    const cookies = [`auth_${slug}=${encodeURIComponent(token)}`, `auth_seen_${slug}=1`];
    return [
      [{}, { cookies, headers: { 'set-cookie': cookies.join() } }],
      [{ headers: { cookie: cookies.join('; ') } }],
    ];
  },
  'a hidden field, a redirect and a link': ({ token, order, slug }) => [
    [{}, { body: `<input type="hidden" name="state" value="${token}"> <a href="/files/${slug}/edit">` }],
    [{ headers: FORM, body: `state=${encodeURIComponent(token)}` }, { headers: { location: `/orders/${order}/` } }],
    [{ path: `/orders/${order}/attach/${slug}` }],
  ],
  'a short link': ({ slug }) => [[{}, { body: json({ link: `http://app.test/${slug}` }) }], [{ path: `/${slug}` }]],
  'a GraphQL argument': ({ order }) => [
    [{}, { body: json({ data: { createOrder: { id: order } } }) }],
    [{ body: json({ query: `mutation { pay(orderId: ${order}, amount: 1) }` }) }],
  ],
  'a multipart field': ({ token }) => [
    [{}, { body: json({ token }) }],
    [{ body: `--b\r\nContent-Disposition: form-data; name="t"\r\n\r\n${token}\r\n--b--` }],
  ],
};

test.each(Object.entries(CONVERSATIONS))('the replay sends what the client would have sent: %s', (_, conversation) => {
  const correlator = new Correlator();
  const live = conversation(LIVE);
  const complete = (response = {}): HttpResponse => ({ status: 200, body: '', cookies: [], ...response });
  for (const [index, [sent, received]] of conversation(RECORDED).entries()) {
    const request = correlator.correlate(
      toAction({ method: 'POST', path: '/', headers: {}, body: undefined, ...sent }),
    );
    expect(buildRequest(request, { variables: correlator.variables, cookies: new Map() })).toMatchObject(
      live[index]![0],
    );
    correlator.learn(request, complete(received), complete(live[index]![1]));
  }
});

type Mail = (values: typeof LIVE) => [text: string, request: Partial<HttpRequest>];

const MAILS: Record<string, Mail> = {
  'a link at the end of a sentence': ({ slug }) => [
    `Open http://app.test/verify?t=${slug}${slug}.`,
    { path: `/verify?t=${slug}${slug}` },
  ],
  'two values in a path': ({ slug, order }) => [
    `http://app.test/reset/${slug}/${order}.${slug}x/ `,
    { path: `/reset/${slug}/${order}.${slug}x/` },
  ],
  'a short code': ({ user }) => [
    `Order 91${user}234 has the code 1${user}23.`,
    { body: json({ code: `1${user}23`, year: 2026 }) },
  ],
};

function replayMail(mail: Mail, hasRecordedCalls: boolean): HttpRequest {
  const correlator = new Correlator();
  const correlate = (sent: Partial<HttpRequest>) =>
    correlator.correlate(toAction({ method: 'POST', path: '/', headers: {}, body: undefined, ...sent }));
  const callsOf = (values: typeof LIVE) => [
    { stub: 'mail', body: { text: `In 2026: ${mail(values)[0]}` } },
    { stub: 'mail', body: { text: 'Welcome' } },
  ];
  const response = { status: 200, body: '', cookies: [] };
  const calls = { recorded: hasRecordedCalls ? callsOf(RECORDED) : undefined, live: callsOf(LIVE) };
  correlator.learn(correlate({}), response, response, calls);
  return buildRequest(correlate(mail(RECORDED)[1]), { variables: correlator.variables, cookies: new Map() });
}

test.each(Object.entries(MAILS))('the replay takes a token from its own mail: %s', (_, mail) => {
  expect(replayMail(mail, true)).toMatchObject(mail(LIVE)[1]);
});

test("a browser's recording lacks the mail, so a link is matched by the name and length of its token", () => {
  const mail = MAILS['a link at the end of a sentence']!;
  expect(replayMail(mail, false)).toMatchObject(mail(LIVE)[1]);
});
