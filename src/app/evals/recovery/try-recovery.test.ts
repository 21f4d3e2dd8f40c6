/**
 * Recoveries that look right, on the emulated etcd. That it refuses what etcd refuses is checked with the real one by
 * `npm run e2e -- recovery "as it is emulated"`.
 */
import { describe, expect, test } from 'vitest';
import { generateCase } from '../families/catalogue.ts';
import { gradeAnswer } from '../grading/grade-answer.ts';
import { tryRecovery } from './try-recovery.ts';

/** Two of five lost, and three of five. */
const [MINORITY, MAJORITY] = [1, 2].map((seed) => generateCase({ family: 'etcd-recovery', size: 5, seed }));

type Change = (steps: string[]) => unknown;

async function gradeOf(question: typeof MINORITY, change: Change) {
  const each = question as NonNullable<typeof MINORITY>;
  const [grade] = await gradeAnswer({ steps: change([...(each.answer.steps as string[])]) }, each);
  return grade;
}

test.each<[what: string, question: typeof MINORITY, change: Change, complaint: RegExp]>([
  [
    'one removed and replaced, then the other',
    MINORITY,
    (steps) => steps.toSorted((a, b) => Number(a.includes('e5')) - Number(b.includes('e5'))),
    /^etcd does not run on e3.*“.*member add e3.*” is refused: unhealthy cluster$/,
  ],
  [
    'the members as they were at the beginning',
    MINORITY,
    (steps) => steps.filter((step) => !step.includes('INITIAL_CLUSTER=')),
    /systemctl start etcd” is refused: member count is unequal$/,
  ],
  [
    'a healthy member stopped meanwhile',
    MINORITY,
    (steps) => ['e1: systemctl stop etcd', ...steps],
    /^writes stop at “e1: /,
  ],
  [
    'members that keep no vote',
    MINORITY,
    (steps) => steps.map((step) => step.replace('add e5', 'add e5 --learner')),
    /^4 members/,
  ],
  [
    'a file that nobody saved',
    MAJORITY,
    (steps) => steps.filter((step) => !step.includes(' save ')).map((step) => step.replace('newest', 'none')),
    /is refused: .*no such file/,
  ],
  [
    'each survivor from its own copy',
    MAJORITY,
    (steps) =>
      ['e1: etcdctl snapshot save /var/tmp/own.db', ...steps].map((step) =>
        step.replace(/^(e1: .*restore) \S+/, '$1 /var/tmp/own.db'),
      ),
    /^members were restored from different files/,
  ],
  ['no step', MAJORITY, () => [], /^etcd does not run on /],
  ['words', MAJORITY, () => 'restore the newest snapshot', /^etcd does not run on /],
])('%s', async (_, question, change, complaint) => {
  expect(await gradeOf(question, change)).toMatchObject({ passed: false, why: expect.stringMatching(complaint) });
});

describe('an answer', () => {
  const right = { field: 'steps', passed: true };

  test('may be lines of a text, or name the machines apart', async () => {
    expect(await gradeOf(MAJORITY, (steps) => steps.join('\n'))).toEqual(right);
    const apart: Change = (steps) => steps.map((step) => ({ on: [step.slice(0, 2)], command: step.slice(4) }));
    expect(await gradeOf(MINORITY, apart)).toEqual(right);
  });

  test('may fetch a file instead of sending it', async () => {
    const fetched: Change = (steps) =>
      steps.map((step) => step.replace(/^(\w+): scp (\S+) (\w+):.*/, '$3: scp root@$1:$2 $2'));
    expect(await gradeOf(MAJORITY, fetched)).toEqual(right);
  });

  test('may have several commands in a line, and others that change nothing, which are told', async () => {
    const loop = 'e1: for X in e3 e5; do etcdctl member remove $X; done && etcdctl member list';
    const change: Change = (steps) => [loop, ...steps.filter((step) => !step.includes('remove'))];
    expect(await gradeOf(MINORITY, change)).toEqual({ ...right, ignored: ['e1: etcdctl member list'] });
  });
});

test.each([
  ['e1: rm -rf /var/lib/etcd', { why: expect.stringContaining('does not run on e1') }],
  ['e1: rm -rf /var/lib/etcd.before-recovery', { passed: true }],
  ['e1: etcdctl del "" --prefix', { why: expect.stringMatching(/^“e1: etcdctl del.*none of the commands/) }],
  ['e1: reboot', { why: expect.stringMatching(/^“e1: reboot” is none of the commands/) }],
  ['Then see whether it works:', { passed: true, ignored: ['Then see whether it works:'] }],
])('a right answer that ends with “%s”', async (step, grade) => {
  expect(await gradeOf(MINORITY, (steps) => [...steps, step])).toMatchObject({ passed: false, ...grade });
});

test('a new cluster can be forced on the newest copy, and on no other', () => {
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
  expect(tryRecovery({ members, files: [] }, recover('b', 'a', 'c', 'd'))).toEqual({
    complaints: [],
    ignored: [],
  });
  expect(tryRecovery({ members, files: [] }, recover('a', 'b', 'c', 'd')).complaints).toEqual([
    '2 acknowledged writes are lost, the last of them 9',
  ]);
});
