/** Tests fixed hosts, webhooks, mock servers and SMTP with real processes. Every host is under the reserved `.example`. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { resolveStubRequest, stubsOf } from './file/load-stubs.ts';
import { serviceFileSchema } from './file/service-file-schema.ts';
import { CHARGE, run } from './testdata/project.ts';

const FILES = {
  'shipper.cjs': readFileSync(new URL('./testdata/shipper.cjs', import.meta.url), 'utf8'),
  'carrier.ts': `export default (_, { choose, webhook }) => {
    const status = choose('accepted', 'refused');
    if (status === 'accepted') for (const type of ['shipped', 'delivered']) webhook({ type, json: type });
    return { json: { status } };
  };`,
};

/** `forbidden` matches the sequence of the customer's notifications. */
function ship(forbidden: string, faults: string[], BUG = '', input = {}): ReturnType<typeof run> {
  const document = {
    service: 'node shipper.cjs',
    env: { BUG },
    stubs: { carrier: { host: 'api.carrier.example', module: 'carrier.ts', webhook: '/events' }, customer: null },
    actions: [{ post: '/buy' }],
    never: { wrong: 'wrong.mjs' },
    faults,
  };
  const check = `export default ({ calls }) =>
    /${forbidden}/.exec(calls.flatMap((call) => (call.stub === 'customer' && !call.replayed ? call.path.slice(1) : [])).join())?.[0];`;
  return run(document, { depth: 'quick', ...input }, { ...FILES, 'wrong.mjs': check });
}

test.each([
  ['refused', [], "A's POST /labels had the outcome refused"],
  ['^shipped', [], "a webhook arrived before the response to A's POST /labels"],
  ['delivered,shipped', ['delay'], 'the webhook shipped#1 arrived late'],
])('the search finds the notifications %s, and their scenario replays', async (forbidden, faults, cause) => {
  const { summary, replay } = await ship(forbidden, faults);
  expect(summary).toContain(`wrong: ${cause}`);
  expect((await ship(forbidden, faults, '', { replay })).summary).toContain(`wrong: ${cause}`);
});

test('a repeated webhook keeps its id', async () => {
  expect((await ship('shipped.*shipped', ['loss'], 'repeats')).summary).toContain('carrier sent the webhook again');
  const { verdict, summary, assumptions } = await ship('shipped.*shipped', ['loss']);
  expect(verdict).toBe('holds');
  expect([summary, ...assumptions].join(' ')).toContain('Webhooks: delivered and shipped.');
});

test.each([
  ['pinned', 'pins its certificate'],
  ['rejects', 'rejected all 6 attempts of the webhook shipped (500 bad signature)'],
])('a service with the bug %s gets no verdict', async (bug, message) => {
  expect(await ship('never', [], bug)).toMatchObject({ verdict: 'unknown', summary: expect.stringContaining(message) });
});

test.each([
  [
    "let n = 0; require('http').createServer((_, r) => r.end(String(++n))).listen(process.env.PORT)",
    'charged twice: the response to',
  ],
  ['process.exit(3)', 'The mock server provider ended with exit code 3'],
])('a mock server is reset, gets faults, and is blamed for its own exit (%#)', async (source, message) => {
  const files = {
    'mock.cjs': source,
    'twice.ts': 'export default ({ calls }) => calls.filter(({ response }) => response > 1);',
  };
  expect(
    (await run({ ...CHARGE, stubs: { provider: { run: 'node mock.cjs' } }, faults: ['loss'] }, {}, files)).summary,
  ).toContain(message);
});

test("the SMTP stub decodes the mail of Python's smtplib, with and without TLS", async () => {
  const files = {
    'send.py': String.raw`import email.message, os, smtplib, ssl
context = ssl.create_default_context()
context.verify_flags |= ssl.VERIFY_X509_STRICT
upgraded = smtplib.SMTP("smtp.mail.example", 587, "test")
upgraded.starttls(context=context)
for client in smtplib.SMTP(os.environ["MAIL_HOST"], os.environ["MAIL_PORT"], "test"), upgraded, smtplib.SMTP_SSL("smtp.mail.example", 465, "test", context=context):
    message = email.message.EmailMessage()
    message["From"], message["Bcc"], message["Subject"] = "shop@mail.example", "ann@mail.example", "Grüße"
    message.set_content(".\nä", cte="quoted-printable")
    client.login("user", "password")
    client.send_message(message)
    client.quit()`,
    'mail.mjs': String.raw`export default ({ calls }) => calls.filter(({ body }) =>
      body.to === 'ann@mail.example' && body.subject === 'Grüße' && body.text.trim() === '.\nä').slice(2);`,
  };
  const stubs = { mail: { type: 'smtp', host: 'smtp.mail.example' } };
  const document = {
    service: undefined,
    stubs,
    actions: [{ run: 'python3 send.py' }],
    retry: { attempts: 1 },
    never: { 'three mails': 'mail.mjs' },
  };
  expect((await run(document, {}, files)).summary).toContain('three mails: the actors ran one after another');
});

const load = (stubs: unknown) => stubsOf(serviceFileSchema.parse({ service: 'node shop.js', stubs }));

test.each([[['stripe']], [{ stripe: null }], [{ stripe: {} }], [{ stripe: { 'POST /v1/charges': {} } }]])(
  '%j is a plain stub',
  (stubs) => {
    expect(load(stubs).stubOptions.size).toBe(0);
  },
);

test.each([
  [{ a: { webhook: '/events' } }, 'a stub without a module has no webhook'],
  [{ a: { module: 'a.ts', run: 'node a.js' } }, 'a stub with a module has no run'],
  [{ a: { host: 'https://a.example/v1' } }, 'not the address'],
  [{ a: { host: 'localhost' } }, 'not the address'],
  [{ a: { host: '*.example' }, b: { host: 'b.example' } }, 'listed twice'],
  [{ stripe: { webhook: 'orders/events' } }, 'no endpoint of a service'],
  [{ stripe: { webhook: { to: '/events', header: 'X' } } }, 'plain HMAC'],
  [{ stripe: { api_version: 'basil' } }, 'a version such as'],
  [{ a: { module: 'a.ts', webhook: { to: '/', api_version: '2024-06-20' } } }, 'only the Stripe stub'],
])('%j is rejected', (stubs, message) => {
  expect(() => load(stubs)).toThrow(message);
});

test.each([
  [{ api_version: '2025-03-31.basil', webhook: '/' }, 'violated'],
  [{ api_version: '2025-03-31.basil', webhook: { to: '/', api_version: '2024-06-20' } }, 'holds'],
])("with the API versions of %j, a check of an event's removed field gives %s", async (stripe, verdict) => {
  const document = {
    service: 'node endpoint.cjs',
    stubs: { stripe },
    actions: [{ stub: 'stripe', post: '/v1/payment_intents', json: { amount: 5, currency: 'usd' }, times: 2 }],
    never: { removed: 'removed.mjs' },
    faults: [],
  };
  const files = {
    'endpoint.cjs': "require('node:http').createServer((_, out) => out.end()).listen(process.env.PORT, '127.0.0.1');",
    'removed.mjs': "export default ({ events }) => events.filter(({ body }) => !('invoice' in body.data.object));",
  };
  const result = await run(document, { depth: 'quick' }, files);
  expect(result.verdict, result.summary).toBe(verdict);
});

test('renew is a request to the Stripe stub', () => {
  const file = serviceFileSchema.parse({ service: 'node shop.js', stubs: { stripe: { webhook: '/' } } });
  expect(resolveStubRequest({ renew: '$id' }, 'actions', file)).toEqual({
    stub: 'stripe',
    post: '/test/renew',
    json: { id: '$id' },
  });
  expect(() => resolveStubRequest({ pay: '$id', renew: '$id' }, 'actions', file)).toThrow('separate steps');
});

test('webhooks are signed with the secret that env gives the service', () => {
  const file = { service: 'node shop.js', env: { STRIPE_WEBHOOK_SECRET: 'own' }, stubs: { stripe: { webhook: '/' } } };
  expect(stubsOf(serviceFileSchema.parse(file)).stubOptions.get('stripe')?.webhook?.secret).toBe('own');
});
