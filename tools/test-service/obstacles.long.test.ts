import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { callerIn, projectWith, run, scanIn } from './testdata/project.ts';

const SERVER = `
const redis = new (require('ioredis'))(process.env.REDIS_URL).on('error', () => {});
const outside = {
  '/prices': () => fetch(process.env.STRIPE_URL + '/v1/coupons'),
  '/report': () => fetch('http://reports.example').catch(() => {}),
};
require('http').createServer(async ({ url }, out) => {
  await outside[url]?.();
  await redis.set(url, Number(await redis.get(url)) + 1);
  out.end();
}).listen(process.env.PORT);`;
const MAILER = `
const socket = require('net').connect(process.env.MAIL_PORT).setEncoding('utf8');
const lines = ['EHLO a', 'MAIL FROM:<a@a>', 'RCPT TO:<b@b>', 'DATA', 'hello\\r\\n.', 'QUIT'];
socket.on('data', (reply) => (/AUTH/.test(reply) ? process.exit(1) : lines.length && socket.write(lines.shift() + '\\r\\n')));`;
const MAIL = {
  service: undefined,
  actions: [{ run: 'node mail.cjs' }],
  never: { twice: 'twice.ts' },
  faults: ['loss'],
};

test('an unsupported call and a refusal cost only the cases of their requests', async () => {
  const recording = [{ post: '/prices' }, { post: '/report' }, { post: '/votes' }];
  const document = { redis: true, stubs: { stripe: { type: 'stripe' } }, faults: [], scan: { recording } };
  const directory = projectWith(document, { 'service.cjs': SERVER });
  const { verdict, scan } = await scanIn(directory);
  expect([verdict, scan.findings.map(({ requests }) => requests[0])]).toEqual(['violated', ['POST /votes twice']]);
  expect(scan.undecided.join('\n')).toMatch(/POST \/prices twice.*does not implement GET \/v1\/coupons/);
  expect(scan.undecided.join('\n')).toMatch(/POST \/report twice.*tried to reach reports.example/);
  const { file, steps } = parse(readFileSync(join(directory, scan.findings[0]!.scenario_file!), 'utf8'));
  expect(await callerIn(directory).resultOf({ file, scenario: { steps } })).toMatchObject({ verdict: 'violated' });
});

test('a change stream and a rejected certificate cost only the cases of their requests', async () => {
  const server = `const items = new (require('mongodb').MongoClient)(process.env.MONGODB_URL).db().collection('items');
    const outside = {
      '/watch': () => items.watch().tryNext().catch(() => {}),
      '/pinned': () => new Promise((resolve) => require('https').get('https://bank.example', { ca: [] }).on('error', resolve)),
    };
    require('http').createServer(async ({ url }, out) => {
      await outside[url]?.();
      if ((await items.findOne({ url })) === null) await items.insertOne({ url });
      out.end();
    }).listen(process.env.PORT);`;
  const recording = [{ post: '/watch' }, { post: '/pinned' }, { post: '/votes' }];
  const document = { mongodb: true, stubs: { bank: { host: 'bank.example' } }, faults: [], scan: { recording } };
  const { verdict, scan } = await scanIn(projectWith(document, { 'service.cjs': server }));
  expect([verdict, scan.findings.map(({ requests }) => requests[0])]).toEqual(['violated', ['POST /votes twice']]);
  expect(scan.undecided.join('\n')).toMatch(/POST \/watch twice.*a change stream/);
  expect(scan.undecided.join('\n')).toMatch(/POST \/pinned twice.*pins its certificate/);
});

test('a refusal at startup affects every case', async () => {
  const files = { 'service.cjs': `fetch('http://flags.example').catch(() => {}); ${SERVER}` };
  const report = await scanIn(projectWith({ redis: true, scan: { recording: [{ post: '/votes' }] } }, files));
  expect(report).toMatchObject({ verdict: 'unknown', summary: expect.stringContaining('flags.example') });
});

test('a mail client that fails at the offer of AUTH gets none, also with a space in TMPDIR', async () => {
  const folder = join(projectWith({}), 'a b');
  mkdirSync(folder);
  vi.stubEnv('TMPDIR', folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  const files = { 'mail.cjs': MAILER };
  const document = { ...MAIL, redis: true, retry: { attempts: 1 }, depth: 'quick' };
  const { summary, assumptions } = await run({ ...document, stubs: { mail: { type: 'smtp' } } }, {}, files);
  expect(summary).toContain('auth: false in stubs.mail');
  expect([summary, ...assumptions].join(' ')).toContain('Stub calls: mail MAIL');
  const offered = await run({ ...document, stubs: { mail: { type: 'smtp', auth: true } } }, {}, files);
  expect(offered.summary).toContain('No request succeeded');
});
