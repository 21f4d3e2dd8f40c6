import { describe, expect, test } from 'vitest';
import { freePort } from '../../../runtime/processes/relay.ts';
import { runQuorate } from './testdata/run-quorate.ts';

/** Replaces `CLOSED` with a loopback address whose port this test has just opened and closed. */
async function withClosedPort(text: string): Promise<string> {
  return text.includes('CLOSED') ? text.replace('CLOSED', `127.0.0.1:${await freePort()}`) : text;
}

describe('quorate sweep', () => {
  test('compares configurations, in the order in which they were given', async () => {
    const { out, exitCode } = await runQuorate(['sweep', 'analyze_quorum', '-e', 'node_count=3,4,5', '--json']);
    const { rows, verdict } = JSON.parse(out);
    expect(
      rows.map((row: { arguments: { node_count: number }; summary: string }) => [
        row.arguments.node_count,
        /survives (\d)/.exec(row.summary)?.[1],
      ]),
    ).toEqual([
      [3, '1'],
      [4, '1'],
      [5, '2'],
    ]);
    expect([verdict, exitCode]).toEqual(['holds', 0]);
  });

  test('of a tool without verdicts exits with 0, and claims no property', async () => {
    const { out, exitCode } = await runQuorate([
      'sweep',
      'plan_partitions',
      'algorithm=redis',
      '-e',
      'keys=a,b',
      '--json',
    ]);
    const { verdict, verdicts, summary } = JSON.parse(out);
    expect([verdict, verdicts, exitCode]).toEqual(['holds', { answered: 2 }, 0]);
    expect(summary).toContain('No property was checked');
    expect(summary).not.toContain('holds');
  });

  test('runs every seed once, whatever the size of a job', async () => {
    const common = [
      'run_simulation',
      'protocol=raft',
      'nodes=3',
      'duration_ms=200',
      'settle_ms=0',
      '--seeds',
      '7',
      '--json',
    ];
    const [one, many] = await Promise.all(
      ['7', '2'].map(async (perJob) => JSON.parse((await runQuorate(['sweep', ...common, '--per-job', perJob])).out)),
    );
    expect([one.jobs, many.jobs]).toEqual([1, 4]);
    expect(many.totals).toEqual(one.totals);
    expect(one.totals.runs_done).toBe(7);
  });

  const counter = (init: string): string =>
    `specification=EXTENDS Naturals CONSTANT N VARIABLE x Init == ${init} Next == x' = (x + 1) % N Safe == x < 3`;

  test.each([
    ['holds', 'x = 0', '2,3', 0, /^All 2 jobs are done: 2 holds\./],
    ['violated', 'x = 0', '3,4', 1, /^All 2 jobs are done: 1 holds, 1 violated\./],
    ['unknown', 'x \\in 2..(N - 1)', '2,3', 3, /^1 of 2 jobs ended with the verdict unknown.*constants\.N=2.*Init/],
  ])('summary, JSON, text and exit code agree on %s', async (verdict, init, sizes, exitCode, summary) => {
    const args = ['sweep', 'check_specification', counter(init), 'invariants=Safe', '-e', `constants.N=${sizes}`];
    const json = await runQuorate([...args, '--json']);
    const text = await runQuorate(args);
    expect(JSON.parse(json.out)).toMatchObject({
      verdict,
      basis: 'exhaustive',
      summary: expect.stringMatching(summary),
    });
    expect(text.out).toMatch(new RegExp(`^verdict +${verdict}$`, 'm'));
    expect([json.exitCode, text.exitCode]).toEqual([exitCode, exitCode]);
  });

  test('does not hold for a known bug that the bounds cannot trigger', async () => {
    const args = ['check_model', 'protocol=raft', 'variant=forgets-vote', 'bounds.max_term=1', '-e', 'nodes=2,3'];
    const { out, exitCode } = await runQuorate(['sweep', ...args, '--json']);
    expect([JSON.parse(out).verdicts, exitCode]).toEqual([{ unknown: 1, violated: 1 }, 1]);
  });

  test('concatenates the values of a field that appears twice', async () => {
    const { out } = await runQuorate(['sweep', 'analyze_quorum', '-e', 'node_count=3', '-e', 'node_count=5', '--json']);
    expect(JSON.parse(out).rows).toMatchObject([{ arguments: { node_count: 3 } }, { arguments: { node_count: 5 } }]);
  });

  test.each(['nodes[1].availability', 'nodes.1.availability'])('varies %s inside a list', async (path) => {
    const nodes = (second: number): string =>
      `nodes=${JSON.stringify([0.9, second, 0.9].map((availability, at) => ({ id: `n${at}`, availability })))}`;
    const swept = await runQuorate(['sweep', 'analyze_quorum', nodes(0.9), '-e', `${path}=0.5`, '--json']);
    const called = await runQuorate(['call', 'analyze_quorum', nodes(0.5), '--json']);
    expect(JSON.parse(swept.out).rows[0].summary).toBe(JSON.parse(called.out).summary);
  });

  test.each([
    [['--first-seed', '1'], '--first-seed had no effect'],
    [['--per-job', '5'], '--per-job had no effect'],
    [['--name', 'x'], '--name had no effect'],
    [['-e', 'nodes=5'], 'nodes had no effect: --each replaces it'],
    [['seed=9', '--seeds', '1'], 'seed had no effect: --seeds sets'],
  ])('reports %j as ignored', async (args, note) => {
    const { out } = await runQuorate([
      'sweep',
      'run_simulation',
      'protocol=raft',
      'nodes=3',
      'duration_ms=100',
      ...args,
      '--json',
    ]);
    expect(JSON.parse(out).summary).toContain(note);
  });

  test.each([
    'redis://:secret@CLOSED',
    'redis://ada:secret@secret@CLOSED/2',
    'redis://CLOSED?password=secret',
    'redis://CLOSED/?password=secret@secret',
    'CLOSED?password=secret',
    ':secret@CLOSED',
    'redis://:secret/secret@CLOSED',
    'redis://:secret#secret@CLOSED',
    'redis://:secret?secret@CLOSED',
    'redis://:secret%@CLOSED',
  ])('does not print the password in %s', async (address) => {
    const { err, exitCode } = await runQuorate(['sweep', 'analyze_quorum', '--queue', await withClosedPort(address)]);
    expect([err, exitCode]).toEqual([expect.not.stringContaining('secret'), 2]);
  });

  test.each([
    [['run_simulation', '--seeds', '100000000000', '--per-job', '1'], 'too many jobs'],
    [['run_simulation', ...'abcdefghijklmnop'.split('').flatMap((name) => ['-e', `${name}=1,2,3,4`])], 'too many jobs'],
    [['run_simulation', '--seeds', '5', '-e', 'seed=1,2'], 'overwritten by --seeds'],
    [['run_simulation', '-e', 'settings.pre_vote=true', '-e', 'settings={}'], 'overwritten by --each settings'],
    [['analyze_quorum', '--queue', ''], 'the queue address is not valid'],
    [['analyze_quorum', '--files', 'no-such-folder'], '(at --files)'],
    [['analyze_quorum', '--seeds', '5'], 'takes no seeds'],
    [['analyze_quorum', '-e', 'node_count'], 'no values to try'],
    [['analyze_quorum', '--queue', 'redis://CLOSED'], 'cannot connect to the queue server'],
  ])('rejects %j', async (args, message) => {
    const { err, exitCode } = await runQuorate(['sweep', ...(await Promise.all(args.map(withClosedPort)))]);
    expect([err, exitCode]).toEqual([expect.stringContaining(message), 2]);
  });
});

test.each([
  ['test', '--queue=redis://:s3cret@host'],
  ['worker', '--queu=redis://host?password=s3cret'],
  ['sweep', 'analyze_quorum', `redis://ada:s3cret"${'x'.repeat(400)}@host`],
  ['sweep', 'redis://:s3cret@host'],
  ['scan', '-q:s3cret@host'],
  ['redis://:s3cret@host'],
])('a usage error omits the password of a queue (%#)', async (...args) => {
  const { out, err, exitCode } = await runQuorate(args);
  expect(exitCode).toBe(2);
  expect(out + err).not.toContain('s3cret');
});
