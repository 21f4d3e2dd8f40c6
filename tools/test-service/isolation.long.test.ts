import { expect, onTestFinished, test, vi } from 'vitest';
import { startStandIns } from '../../src/runtime/services/host/isolation/testdata/isolated-project.ts';
import { CHARGE, callerIn, projectWith, run } from './testdata/project.ts';

const SECRETS = { inherited: 'qzjxkvbwmfhdgtnrplcs', file: 'Zk9/q+7Lm2&xT41bQw8Rv' };
const LEAK = /qzjxkv|nrplcs|Zk9|bQw8Rv/;
const JOB = { ...CHARGE, service: undefined, actions: [{ run: 'node job.cjs' }], faults: ['loss'] };
const POST =
  "const post = (url, body) => require('http').request(url, { method: 'POST', agent: false }, (r) => r.resume()).end(body);";

async function failureOf(document: object, files = {}): Promise<string> {
  return JSON.stringify(await callerIn(projectWith(document, files)).failureOf({ file: 'quorate.yaml' }));
}

test.each([
  ['holds', 'ignored'],
  ['violated', 'failed'],
])('a refusal on the error path withholds %s, unless it is expected', async (verdict, output) => {
  const { tcp, contacts } = await startStandIns();
  const files = {
    'failed.mjs': 'export default ({ responses }) => responses.filter(({ body }) => /failed/.test(body));',
    'job.cjs': `${POST} post(process.env.PROVIDER_URL).on('error', () => post('http://127.0.0.1:${tcp}').on('error', () => console.log('${output}')));`,
  };
  const file = { ...JOB, never: { failed: 'failed.mjs' }, retry: { attempts: 1 } };
  expect(await run(file, {}, files)).toMatchObject({
    verdict: 'unknown',
    findings: [],
    summary: expect.stringContaining(`A (node) tried to reach 127.0.0.1:${tcp}`),
  });
  expect(await run({ ...file, expected_refusals: [`localhost:${tcp}`] }, {}, files)).toMatchObject({ verdict });
  expect(contacts()).toBe(0);
});

test('a refused migration names the .env line and the line to add', async () => {
  const { tcp, contacts } = await startStandIns();
  const files = {
    'prod.env': `DATABASE_URL=postgres://localhost:${tcp}/dev\nDIRECT_URL=postgres://ann:${SECRETS.inherited}@localhost:${tcp}/dev`,
    'migrate.cjs':
      "process.loadEnvFile('prod.env'); console.log(process.env.DIRECT_URL); require('net').connect(new URL(process.env.DIRECT_URL).port);",
  };
  const failure = await failureOf({ ...CHARGE, postgres: 'node migrate.cjs' }, files);
  expect(failure).toMatch(/The migration \(node\).*DIRECT_URL \(prod.env:2\).*env: { DIRECT_URL: \$DATABASE_URL }/);
  expect(failure).toContain('ann:***@');
  expect(contacts()).toBe(0);
});

test.each([
  String.raw`\connect 'host=127.0.0.1 port=PORT'`,
  "create extension dblink; select dblink_connect('host=127.0.0.1 port=PORT password=x');",
])('a schema cannot reach another server: %s', async (sql) => {
  const { tcp, contacts } = await startStandIns();
  const failure = await failureOf(
    { ...CHARGE, postgres: 'schema.sql' },
    { 'schema.sql': sql.replace('PORT', `${tcp}`) },
  );
  expect([failure, contacts()]).toEqual([expect.stringContaining(`tried to reach 127.0.0.1:${tcp}`), 0]);
});

test.each(["fetch('http://127.0.0.1:PORT')", 'net.connect(PORT)', "execSync('true')"])(
  'a module check cannot call %s',
  async (call) => {
    const { tcp, contacts } = await startStandIns();
    const check = `import net from 'node:net'; import { execSync } from 'child_process'; export default () => void ${call.replace('PORT', `${tcp}`)};`;
    expect([await failureOf(CHARGE, { 'twice.ts': check }), contacts()]).toEqual([
      expect.stringContaining('a module check cannot use'),
      0,
    ]);
  },
);

test('no output has a secret, and the masked scenario replays', async () => {
  vi.stubEnv('BOT_TOKEN', SECRETS.inherited);
  onTestFinished(() => void vi.unstubAllEnvs());
  const files = {
    '.env': `API_KEY="${SECRETS.file}"`,
    'job.cjs': `${POST} process.loadEnvFile(); const { PROVIDER_URL, BOT_TOKEN, API_KEY } = process.env; console.log(API_KEY);
      post(PROVIDER_URL + '/bot' + BOT_TOKEN + '/send?k=' + encodeURIComponent(API_KEY), API_KEY.repeat(40));`,
  };
  const report = await run(JOB, { include: ['log', 'page_html', 'timeline_svg'] }, files);
  expect(report.page_html).toContain('/bot***/send');
  expect(JSON.stringify(report)).not.toMatch(LEAK);
  expect(await run(JOB, { scenario: report.scenario }, files)).toMatchObject({ verdict: 'violated' });
});

test.each([
  { external_hosts: ['*'] },
  { external_sockets: ['/*'] },
  { writable_paths: ['/'] },
  { expected_refusals: ['https://a.test'] },
])('%o is rejected', async (keys) => {
  expect(await failureOf({ ...CHARGE, ...keys })).toContain('input/invalid');
});

test.each([
  ['a compiled template', 'holds', 'test -f f || { echo page > f.$ACTOR; mv f.$ACTOR f; }; cat f'],
  ['a marker that guards work', 'unknown', 'test -f f || { echo done > f; echo work; }'],
  ['a counter', 'unknown', 'n=0; test -f f && read n < f; echo $((n + 1)) > f'],
  ['the name of the first actor', 'unknown', 'test -f f || echo $ACTOR > f'],
  ['a message to another actor', 'unknown', 'if [ $ACTOR = A ]; then echo hello > f; else test -f f; fi'],
])('a shared file with %s gives %s', async (_, verdict, script) => {
  const files = {
    'job.sh': `${script}\nexec node job.cjs`,
    'job.cjs': `${POST} post(process.env.PROVIDER_URL);`,
  };
  const file = {
    ...JOB,
    actions: [{ run: 'sh job.sh', times: 2 }],
    never: undefined,
    finally: { unsent: 'unsent.mjs' },
  };
  expect(await run(file, { depth: 'quick' }, files)).toMatchObject({
    verdict,
    summary: expect.stringContaining(verdict === 'holds' ? 'shared f as a cache' : 'wrote the file f,'),
  });
});
