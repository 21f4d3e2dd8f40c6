/** The contract of every way to run a tool: the verdict, the finding ids and the saved files equal those of a local call. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { registry } from '../../../tools/index.ts';
import { counterFiles, createProject, ECHO_FILES, type Files, startCommand, writeFiles } from './testdata/project.ts';
import { isRequired, program, startQueue } from './testdata/queue-server.ts';

const example = (name: string) => readFileSync(`examples/vouchers/${name}`, 'utf8');
/** The two routes have one bug, so the shards find parts of one finding. */
const VOUCHERS = {
  'server.py': example('server.py'),
  'schema.sql': `${example('schema.sql')}insert into vouchers (code, amount) values ('SPRING', 5);`,
  'quorate.yaml': 'service: python3 server.py\nsqlite: { path: app.db, schema: schema.sql }',
  'race.yaml': `environment: quorate.yaml\nfaults: []\n${example('quorate.yaml').replace(/.*(?=actions)/s, '')}`,
  'requests.yaml': '[{ post: /redeem/WELCOME }, { post: /gift/SPRING }]',
};
const FIX = { 'server.py': VOUCHERS['server.py'].replace('# db.execute', 'db.execute') };
const SCAN = ['test_service', 'scan=requests.yaml', 'threads=1'];
const ECHO = [
  'test_implementation',
  'program=./echo.cjs',
  'workload=echo',
  'nodes=1',
  'faults=[]',
  'mode=simulated',
  'schedules=5',
];
const SUBJECTS = [
  { name: 'a scan', args: SCAN, files: VOUCHERS, fix: FIX, shards: ['--shards', '2'] },
  {
    name: 'a service test',
    args: ['test_service', 'file=race.yaml', 'threads=1'],
    files: VOUCHERS,
    fix: FIX,
    shards: ['--shards', '2'],
  },
  {
    name: 'a simulation',
    args: ECHO,
    files: { ...ECHO_FILES, 'reply.cjs': 'module.exports = () => 0;' },
    fix: ECHO_FILES,
    shards: [],
  },
  {
    name: 'a specification',
    args: ['check_specification', 'path=Counter.tla', 'constants.N=3'],
    files: counterFiles(1),
    fix: counterFiles(9),
    shards: [],
  },
];

async function quorate(folder: string, args: readonly string[], variables = {}) {
  const { out, err } = await startCommand(program, folder, [...args, '--json'], variables).ended;
  expect(out, err).not.toBe('');
  return JSON.parse(out);
}

function prefix() {
  const bin = createProject({ quorate: `#!/bin/sh\nexec ${process.execPath} ${program} "$@"` });
  return { QUORATE_LINUX: `env PATH=${bin}:${process.env.PATH} QUORATE_STATE_DIR=${bin}` };
}

/** The order of the cases of a finding depends on their shards. */
function savedIn(folder: string, pattern: string) {
  return globSync(pattern, { cwd: folder })
    .sort()
    .map((path) => {
      const saved = parse(readFileSync(join(folder, path), 'utf8'));
      for (const cases of [saved.finding?.cases, saved.finding?.recorded])
        cases?.sort((a: unknown, b: unknown) => JSON.stringify(a).localeCompare(JSON.stringify(b)));
      return { path, saved };
    });
}

async function observe(files: Files, args: readonly string[], variables = {}) {
  const folder = createProject(files);
  const { verdict, scan, summary } = await quorate(folder, args, variables);
  const ids = scan?.findings.map(({ id, test_file }: Record<string, string>) => [id, test_file]);
  return { folder, summary, result: { verdict, ids, saved: savedIn(folder, 'quorate-findings/*') } };
}

describe.runIf(isRequired)('every way to run', () => {
  describe.each(SUBJECTS)('$name', ({ args, files: broken, fix, shards }) => {
    test.each(['violated', 'holds'])('%s', async (verdict) => {
      const files = verdict === 'holds' ? { ...broken, ...fix } : broken;
      const { url, startWorker } = await startQueue();
      await startWorker(files, '--run', '.', '--files', '.');
      const local = await observe(files, ['call', ...args]);
      const forwarded = await observe(files, ['call', ...args], prefix());
      const swept = await observe(files, ['sweep', ...args, ...shards]);
      const queued = await observe(files, ['sweep', ...args, ...shards, '--queue', url]);
      expect(local.result.verdict, local.summary).toBe(verdict);
      for (const { result, summary } of [forwarded, swept, queued]) expect(result, summary).toEqual(local.result);
      expect(savedIn(queued.folder, 'quorate-*.yaml')).toEqual(savedIn(swept.folder, 'quorate-*.yaml'));
      for (const [id] of queued.result.ids ?? []) {
        expect((await quorate(queued.folder, ['scan', '--verify', id])).verdict).toBe('violated');
        writeFiles(queued.folder, fix);
        expect((await quorate(queued.folder, ['scan', '--verify', id])).verdict).toBe('holds');
      }
    });
  });

  test('a worker with another recording gives no verdict', async () => {
    const { url, startWorker } = await startQueue();
    await startWorker({ ...VOUCHERS, 'requests.yaml': '[{ post: /redeem/NONE }]' }, '--run', '.');
    const { failure } = await quorate(createProject(VOUCHERS), ['sweep', ...SCAN, '--queue', url]);
    expect(failure.message).toContain('requests.yaml differs');
  });

  const computations = registry.tools.filter(({ name, startsPrograms }) => !startsPrograms && name !== 'read_run');
  test.each(computations)('$name: an example and a wrong input', async ({ name, examples }) => {
    const { url, startWorker } = await startQueue();
    await startWorker({}, '--files', '.');
    const input = JSON.stringify(examples[0]!.input);
    const args = ['sweep', name, input, '--each', 'response_format=concise,wrong'];
    const local = await quorate(createProject(), [...args, '--threads', '1']);
    expect(local.verdicts.failed, local.summary).toBe(1);
    expect(await quorate(createProject(), [...args, '--queue', url])).toEqual(local);
  });
});
