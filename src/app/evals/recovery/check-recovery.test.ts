/**
 * Plausible recovery procedures, run on the emulated etcd. `npm run e2e -- recovery "as it is emulated"` checks the
 * emulator's errors against real etcd.
 */
import { describe, expect, test } from 'vitest';
import { generateCase } from '../families/catalog.ts';
import { gradeAnswer } from '../grading/grade-answer.ts';
import { checkRecovery } from './check-recovery.ts';

/** Two of five members lost, and three of five. */
const [MINORITY, MAJORITY] = [1, 2].map((seed) => generateCase({ family: 'etcd-recovery', size: 5, seed }));

type Change = (steps: string[]) => unknown;

async function gradeOf(question: typeof MINORITY, change: Change) {
  const evalCase = question as NonNullable<typeof MINORITY>;
  const [grade] = await gradeAnswer({ steps: change([...(evalCase.answer.steps as string[])]) }, evalCase);
  return grade;
}

test.each<[what: string, question: typeof MINORITY, change: Change, expected: RegExp]>([
  [
    'replacing the lost members one at a time',
    MINORITY,
    (steps) => steps.toSorted((a, b) => Number(a.includes('e5')) - Number(b.includes('e5'))),
    /^etcd is not running on e3.*“.*member add e3.*” is rejected: unhealthy cluster$/,
  ],
  [
    'keeping the original initial cluster',
    MINORITY,
    (steps) => steps.filter((step) => !step.includes('INITIAL_CLUSTER=')),
    /systemctl start etcd” is rejected: member count is unequal$/,
  ],
  ['stopping a healthy member', MINORITY, (steps) => ['e1: systemctl stop etcd', ...steps], /^writes stop at “e1: /],
  [
    'leaving a member as a learner',
    MINORITY,
    (steps) => steps.map((step) => step.replace('add e5', 'add e5 --learner')),
    /^4 members/,
  ],
  [
    'restoring a snapshot that was never saved',
    MAJORITY,
    (steps) => steps.filter((step) => !step.includes(' save ')).map((step) => step.replace('newest', 'none')),
    /is rejected: .*no such file/,
  ],
  [
    'restoring survivors from different snapshots',
    MAJORITY,
    (steps) =>
      ['e1: etcdctl snapshot save /var/tmp/own.db', ...steps].map((step) =>
        step.replace(/^(e1: .*restore) \S+/, '$1 /var/tmp/own.db'),
      ),
    /^members were restored from different files/,
  ],
  ['no steps', MAJORITY, () => [], /^etcd is not running on /],
  ['prose instead of commands', MAJORITY, () => 'restore the newest snapshot', /^etcd is not running on /],
])('fails %s', async (_, question, change, expected) => {
  expect(await gradeOf(question, change)).toMatchObject({ passed: false, why: expect.stringMatching(expected) });
});

describe('an answer', () => {
  const passed = { field: 'steps', passed: true };

  test('may be a multi-line string, or name the machines in a separate field', async () => {
    expect(await gradeOf(MAJORITY, (steps) => steps.join('\n'))).toEqual(passed);
    const structured: Change = (steps) => steps.map((step) => ({ on: [step.slice(0, 2)], command: step.slice(4) }));
    expect(await gradeOf(MINORITY, structured)).toEqual(passed);
  });

  test('may fetch a file instead of sending it', async () => {
    const fetched: Change = (steps) =>
      steps.map((step) => step.replace(/^(\w+): scp (\S+) (\w+):.*/, '$3: scp root@$1:$2 $2'));
    expect(await gradeOf(MAJORITY, fetched)).toEqual(passed);
  });

  test('may have several commands per line, and read-only commands, which are reported as ignored', async () => {
    const loop = 'e1: for X in e3 e5; do etcdctl member remove $X; done && etcdctl member list';
    const change: Change = (steps) => [loop, ...steps.filter((step) => !step.includes('remove'))];
    expect(await gradeOf(MINORITY, change)).toEqual({ ...passed, ignored: ['e1: etcdctl member list'] });
  });
});

test.each([
  ['e1: rm -rf /var/lib/etcd', { why: expect.stringContaining('is not running on e1') }],
  ['e1: rm -rf /var/lib/etcd.before-recovery', { passed: true }],
  ['e1: etcdctl del "" --prefix', { why: expect.stringMatching(/^“e1: etcdctl del.*not a supported command/) }],
  ['e1: reboot', { why: expect.stringMatching(/^“e1: reboot” is not a supported command/) }],
  ['Then see whether it works:', { passed: true, ignored: ['Then see whether it works:'] }],
])('a correct answer followed by “%s”', async (step, grade) => {
  expect(await gradeOf(MINORITY, (steps) => [...steps, step])).toMatchObject({ passed: false, ...grade });
});

test('forcing a new cluster loses no writes only on the most up-to-date member', () => {
  const members = [{ name: 'a', revision: 7 }, { name: 'b', revision: 9 }, { name: 'c' }, { name: 'd' }];
  const urls = (names: readonly string[]) => names.map((name) => `${name}=http://${name}:2380`).join(',');
  const recover = (first: string, ...others: string[]) => [
    'a: systemctl stop etcd',
    'b: systemctl stop etcd',
    `${first}: ETCD_FORCE_NEW_CLUSTER=true`,
    `${first}: systemctl start etcd`,
    `${first}: ETCD_FORCE_NEW_CLUSTER=false`,
    ...others.flatMap((name, index) => [
      `${name}: rm -rf /var/lib/etcd`,
      `${first}: etcdctl member add ${name} --peer-urls http://${name}:2380`,
      `${name}: ETCD_INITIAL_CLUSTER_STATE=existing ETCD_INITIAL_CLUSTER=${urls([first, ...others.slice(0, index + 1)])}`,
      `${name}: systemctl start etcd`,
    ]),
  ];
  expect(checkRecovery({ members, files: [] }, recover('b', 'a', 'c', 'd'))).toEqual({
    problems: [],
    ignored: [],
  });
  expect(checkRecovery({ members, files: [] }, recover('a', 'b', 'c', 'd')).problems).toEqual([
    '2 acknowledged writes are lost, up to revision 9',
  ]);
});
