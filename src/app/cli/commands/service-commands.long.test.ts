/** Runs record, scan, sweep and test of the bundle on one service. */
import { execFile, spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { builtProgram } from '../../../../scripts/build/testdata/built-program.ts';
import type { ScanDetails } from '../../../../tools/test-service/scan/schema.ts';

const PHOTO = Buffer.concat([Buffer.from('89504e470d0a1a0a', 'hex'), Buffer.from('$name\r\n--\xff\x00', 'latin1')]);
const ANN = { name: 'ann', password: 'correct-horse' };
const REQUESTS = [
  { post: '/signup', form: ANN, save: { token: { stub: 'mail', match: 'verify/(\\w+)' } } },
  { get: '/verify/$token' },
  { post: '/login', form: ANN },
  { get: '/photos', save: { csrf: { form: 'csrf' } } },
  { post: '/photos', multipart: { csrf: '$csrf', title: 'Cat', photo: { file: 'cat.png' } } },
  { post: '/likes', form: { csrf: '$csrf' } },
];

async function openAlbum() {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-album-'));
  const state = mkdtempSync(join(tmpdir(), 'quorate-state-'));
  onTestFinished(() => {
    for (const folder of [cwd, state]) rmSync(folder, { recursive: true });
  });
  cpSync(new URL('../../../../tools/test-service/scan/testdata/album', import.meta.url), cwd, { recursive: true });
  const program = join(await builtProgram(), 'quorate.mjs');
  const options = { cwd, env: { ...process.env, XDG_STATE_HOME: state } };
  const run = (...args: string[]) =>
    new Promise<{ code: unknown; out: string; err: string }>((resolve) => {
      execFile(process.execPath, [program, ...args], options, (error, out, err) =>
        resolve({ code: error?.code ?? 0, out, err }),
      );
    });
  return {
    cwd,
    run,
    json: async (...args: string[]) => JSON.parse((await run(...args, '--json')).out),
    start: (...args: string[]) => spawn(process.execPath, [program, ...args], options),
    write: (name: string, content: string | Buffer) => writeFileSync(join(cwd, name), content),
  };
}

test('a recorded signup and upload replay, and the saved findings share the environment', async () => {
  const { cwd, run, json, start, write } = await openAlbum();
  const recorder = start('record');
  onTestFinished(() => void recorder.kill());
  let notices = '';
  recorder.stderr.on('data', (text) => {
    notices += text;
  });
  const origin = /http\S+/.exec(String(await once(recorder.stdout, 'data')))![0];
  const post = (path: string, body: FormData | URLSearchParams, cookie = '') =>
    fetch(origin + path, { method: 'POST', body, headers: { cookie, origin }, redirect: 'manual' });
  await post('/signup', new URLSearchParams(ANN));
  await expect.poll(() => notices).toContain(`${origin}/verify/`);
  expect((await fetch(/http\S+\/verify\/\w+/.exec(notices)![0])).url).toBe(`${origin}/login`);
  const [setCookie] = (await post('/login', new URLSearchParams(ANN))).headers.getSetCookie();
  expect(setCookie).toMatch(/Max-Age=(?:599|600)$/);
  const cookie = setCookie!.split(';')[0]!;
  const page = async () => (await fetch(`${origin}/photos`, { headers: { cookie } })).text();
  const form = new FormData();
  form.set('csrf', /value="(\w+)"/.exec(await page())![1]!);
  form.set('title', '$5');
  form.set('photo', new Blob([PHOTO], { type: 'image/png' }), 'cat.png');
  await post('/photos', form, cookie);
  expect(await page()).toContain(createHash('sha256').update(PHOTO).digest('hex'));
  expect((await (await fetch(`${origin}/logo.png`)).arrayBuffer()).byteLength).toBe(264);
  recorder.kill('SIGINT');
  expect(await once(recorder, 'close')).toEqual([0, null]);
  expect((await run('record')).err).toContain('the recording already exists');

  const scan: ScanDetails = (await json('scan', 'quorate-recording.har', '--only', '/photos', '--threads', '1')).scan;
  expect(scan).toMatchObject({
    not_replayed: [],
    findings: [{ requests: ['POST /photos twice'], secrets: [] }],
    coverage: { unwritten_tables: ['reports'], missing_operations: ['DELETE /photos/{id}', 'POST /likes'] },
  });
  const uploads = join(cwd, 'quorate-findings/uploads');
  expect(readdirSync(uploads).map((name) => readFileSync(join(uploads, name)))).toEqual([PHOTO]);
  expect(readFileSync(join(cwd, scan.findings[0]!.test_file!), 'utf8')).not.toMatch(/server\.py|correct-horse/);
  expect((await run('test', '--scenario', scan.findings[0]!.scenario_file!)).code).toBe(1);

  write('FIXED', '');
  expect(await json('test', '.')).toMatchObject({ verdict: 'holds', tests: [{}], skipped: ['quorate.yaml'] });
  write('quorate-findings/broken.yaml', 'actions: [');
  const broken = await run('test', 'quorate-findings', '--junit', 'junit.xml');
  expect([broken.code, broken.out]).toEqual([2, expect.stringContaining('2 tests: 1 holds, 1 unknown')]);
  expect(readFileSync(join(cwd, 'junit.xml'), 'utf8')).toMatch(/broken\.yaml.*<error/s);
});

test('the shards of a sweep give the findings of one scan, and hold together after the fix', async () => {
  const { json, write } = await openAlbum();
  write('cat.png', PHOTO);
  write('requests.yaml', JSON.stringify(REQUESTS));
  const sweep = (shards: number) =>
    json('sweep', 'test_service', 'scan=requests.yaml', 'only=/photos', '--shards', String(shards));
  const summarize = ({
    verdict,
    exercised,
    scan,
  }: {
    verdict: string;
    exercised: { cases: number };
    scan: ScanDetails;
  }) => [verdict, exercised.cases, scan.findings.map(({ id, requests }) => [id, requests.toSorted()])];
  const single = await json('scan', 'requests.yaml', '--only', '/photos', '--threads', '1');
  expect(single.verdict).toBe('violated');
  expect(summarize(await sweep(2))).toEqual(summarize(single));
  write('FIXED', '');
  expect(await sweep(2)).toMatchObject({ verdict: 'holds', basis: 'sampled' });
});

test('a recorded command reaches the recorder at its PORT and at the fixed port', async () => {
  const { cwd, json, write } = await openAlbum();
  write('quorate.yaml', `${readFileSync(join(cwd, 'quorate.yaml'), 'utf8')}port: 28417\n`);
  write(
    'client.mjs',
    "for (const port of [process.env.APP_PORT, 28417]) await fetch('http://localhost:' + port + '/signup', { method: 'POST', body: 'name=ann&password=x' })",
  );
  const { scan } = await json('scan', '--schedules', '1', 'node client.mjs');
  expect(scan.coverage.writes).toEqual(
    [1, 2].map((number) => ({ number, operation: 'POST /signup', status: 200, changed: ['users', 'mail'] })),
  );
});
