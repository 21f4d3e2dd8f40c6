/** Drain plans against brute force, and the verdicts on plans for each kind of product. */

import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, describe, expect, test } from 'vitest';
import { createTextFiles } from '../../src/runtime/files/text-files.ts';
import type { PlanReport } from '../../src/runtime/schemas/plan.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { AuditReport } from './schema.ts';
import { kafkaOutput, type Placement } from './testdata/placements.ts';

type Report = AuditReport & { [Name in 'drain' | 'plan' | 'if_down']: NonNullable<AuditReport[Name]> };

const EXAMPLES = join(import.meta.dirname, '../../examples/status');
const scratch = mkdtempSync(join(tmpdir(), 'quorate-plans-'));
afterAll(() => rmSync(scratch, { recursive: true }));
const { resultOf, failureOf } = toolCaller<Report>('audit_cluster', { files: createTextFiles([EXAMPLES, scratch]) });
const example = (name: string) => ({ paths: [join(EXAMPLES, name)] });
const stepsOf = (rows: PlanReport['steps'] = []) => rows.map(({ step }) => step);

const placements = fc
  .record({
    hosts: fc.integer({ min: 3, max: 7 }),
    brokers: fc.integer({ min: 5, max: 9 }),
    factor: fc.constantFrom(3, 3, 4, 5),
  })
  .chain(({ hosts, brokers, factor }) => {
    const ids = [...Array(brokers).keys()];
    const host = fc.nat(hosts - 1);
    return fc.record({
      brokers: fc.oneof(
        fc.constant(ids.map((id) => id % hosts)),
        fc.array(host, { minLength: brokers, maxLength: brokers }),
      ),
      controllers: fc.oneof(
        fc.shuffledSubarray([...Array(hosts).keys()], { minLength: 3 }),
        fc.array(host, { minLength: 3, maxLength: 5 }),
      ),
      partitions: fc.array(fc.shuffledSubarray(ids, { minLength: factor, maxLength: factor }), {
        minLength: 1,
        maxLength: 5,
      }),
      minIsr: fc.integer({ min: 1, max: factor - 1 }),
    });
  });

function canStop({ brokers, controllers, partitions, minIsr }: Placement, hosts: readonly string[]): boolean {
  const isUp = (host: number) => !hosts.includes(`h${host}`);
  return (
    2 * controllers.filter(isUp).length > controllers.length &&
    partitions.every((ids) => ids.filter((id) => isUp(brokers[id] as number)).length >= minIsr)
  );
}

function fewestBatches(placement: Placement, [host, ...rest]: readonly string[], batches: string[][] = []): number {
  if (host === undefined) return batches.length;
  const options = [...batches.map((batch, at) => batches.with(at, [...batch, host])), [...batches, [host]]];
  return Math.min(
    ...options
      .filter((each) => each.every((batch) => canStop(placement, batch)))
      .map((each) => fewestBatches(placement, rest, each)),
  );
}

test('a drain has the fewest batches, each passes the check of down, and the move frees a blocked host', async () => {
  const seen = { shared: 0, moved: 0 };
  const property = fc.asyncProperty(placements, async (placement) => {
    const text = kafkaOutput(placement);
    const { drain, plan, verdict, nodes } = await resultOf({ text, drain: 'host' });
    const hosts = [...new Set<string>(nodes.map(({ host = '' }) => host))];
    const free = hosts.filter((host) => canStop(placement, [host]));
    expect([verdict, drain.batches.flat().sort()]).toEqual([
      free.length === hosts.length ? 'holds' : 'violated',
      free.toSorted(),
    ]);
    expect([drain.batch_count, drain.proven_minimal]).toEqual([fewestBatches(placement, free), true]);
    for (const down of drain.batches) expect((await resultOf({ text, down })).if_down.outcome).toBe('safe');
    if (free.length > 0) expect((await resultOf({ text, plan: stepsOf(plan.steps) })).verdict).toBe('holds');
    seen.shared += Number(drain.batch_count < free.length);
    const [, node, to] = /move node (\d+) to host h(\d+)\.$/.exec(drain.blocked?.[0]?.remedy ?? '') ?? [];
    if (node === undefined) return;
    const all = [...placement.brokers, ...placement.controllers].with(Number(node), Number(to));
    const moved = {
      ...placement,
      brokers: all.slice(0, placement.brokers.length),
      controllers: all.slice(placement.brokers.length),
    };
    expect([drain.blocked?.[0]?.name ?? '', `h${to}`].map((host) => canStop(moved, [host]))).toEqual([true, true]);
    seen.moved++;
  });
  await fc.assert(property, { seed: 1, numRuns: 200 });
  expect(Math.min(seen.shared, seen.moved)).toBeGreaterThan(10);
});

test('a plan fails at the first step that stops writes, and the better order holds', async () => {
  let failures = 0;
  const steps = fc.array(fc.option(fc.nat(6), { freq: 3 }), { minLength: 1, maxLength: 7 });
  const property = fc.asyncProperty(placements, steps, async (placement, choices) => {
    const text = kafkaOutput(placement);
    const hosts = [...new Set<string>((await resultOf({ text })).nodes.map(({ host = '' }) => host))];
    const named = choices.map((choice) => (choice === null ? undefined : hosts[choice % hosts.length]));
    const downAfter = (at: number) => named.slice(named.lastIndexOf(undefined, at) + 1, at + 1) as string[];
    const failing = named.findIndex((_, at) => !canStop(placement, downAfter(at)));
    const input = { text, plan: named.map((host) => (host ? `drain ${host}` : 'wait')) };
    if (!named.some(Boolean)) {
      expect((await failureOf(input)).message).toMatch(/only waits/);
      return;
    }
    const { plan, verdict } = await resultOf(input);
    expect([verdict, plan.failed_step]).toEqual(failing < 0 ? ['holds', undefined] : ['violated', failing + 1]);
    if (failing < 0) return;
    expect(plan.better_order !== undefined).toBe(named.every((host) => !host || canStop(placement, [host])));
    if (plan.better_order === undefined) return;
    failures++;
    expect((await resultOf({ text, plan: stepsOf(plan.better_order) })).verdict).toBe('holds');
    expect(new Set(stepsOf(plan.better_order).join().match(/h\d/g))).toEqual(new Set(named.filter(Boolean)));
  });
  await fc.assert(property, { seed: 2, numRuns: 200 });
  expect(failures).toBeGreaterThan(10);
});

describe('a node pool', () => {
  test('gets batches of hosts, also without drain', async () => {
    const { drain, verdict, summary } = await resultOf({
      ...example('node-pool'),
      survive: ['host'],
      response_format: 'brief',
    });
    expect([verdict, drain.batches.map(String).sort()]).toEqual([
      'holds',
      ['pool-a1', 'pool-a2', 'pool-b1,pool-b2', 'pool-c1,pool-c2'],
    ]);
    expect(drain.wait_for).toContain('--under-replicated-partitions');
    expect(summary).toContain('can be drained in 4 batches');
  });

  test('names a zone that cannot be drained first, with the move that frees it', async () => {
    const { summary, verdict } = await resultOf({ ...example('node-pool'), drain: 'zone' });
    expect(verdict).toBe('violated');
    expect(summary).toMatch(/^Zone europe-west4-a cannot be drained.* move node 1[01] to zone europe-west4-b\./);
  });

  test('can do that zone host by host', async () => {
    const { plan } = await resultOf({ ...example('node-pool'), plan: 'drain europe-west4-a' });
    expect(stepsOf(plan.better_order)).toEqual(['drain pool-a1', 'wait', 'drain pool-a2', 'wait']);
  });

  test('a misplaced partition needs only a replica to move', async () => {
    const { summary } = await resultOf({ ...example('kafka'), drain: 'zone' });
    expect(summary).toContain(
      'move a replica of partition payments-1 from node 1 or 4 to a zone that has fewer of them',
    );
  });
});

test('a drain keeps survive where smaller batches can', async () => {
  const five = [0, 1, 2, 3, 4];
  const text = kafkaOutput({ brokers: five, controllers: five, partitions: [five], minIsr: 3 });
  const drainWith = async (survive?: string[]) => {
    const { verdict, drain } = await resultOf({ text, drain: 'host', survive });
    return [verdict, drain.batch_count];
  };
  expect([await drainWith(), await drainWith(['host']), await drainWith(['zone'])]).toEqual([
    ['holds', 3],
    ['holds', 5],
    ['violated', 3],
  ]);
});

test('two clusters of one product are read from their folders, and share the hosts', async () => {
  const hostsOf = { orders: [1, 2, 3], users: [3, 4, 5] };
  for (const [name, hosts] of Object.entries(hostsOf)) {
    mkdirSync(join(scratch, name));
    for (const file of ['member-list.txt', 'endpoint-status.txt'])
      writeFileSync(
        join(scratch, name, file),
        readFileSync(join(EXAMPLES, 'etcd', file), 'utf8').replaceAll('etcd-', `${name}-`),
      );
    writeFileSync(
      join(scratch, `${name}.csv`),
      ['node,host', ...hosts.map((host, at) => `${name}-${at},worker-${host}`)].join('\n'),
    );
  }
  cpSync(join(EXAMPLES, 'etcd/nodes.txt'), join(scratch, 'nodes.txt'));
  const { verdict, drain } = await resultOf({ paths: [scratch], drain: 'host' });
  expect([verdict, drain.batch_count, drain.batches.find((batch) => batch.includes('worker-3'))]).toEqual([
    'holds',
    3,
    ['worker-3'],
  ]);
  const { summary } = await resultOf({ paths: [scratch], plan: 'drain worker-4, worker-5' });
  expect(summary).toMatch(/^Step 1 .* stops reads and writes of the etcd cluster of users\./);
});

describe('members with the names of other pods', () => {
  const read = (file: string): string => readFileSync(join(EXAMPLES, 'etcd', file), 'utf8');
  const statusIn = (namespace: string): string =>
    (read('member-list.txt') + read('endpoint-status.txt')).replaceAll('.db.', `.${namespace}.`);
  const verdictOf = async (files: Record<string, string>): Promise<string> => {
    const root = mkdtempSync(join(scratch, 'pods-'));
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text);
    }
    return (await resultOf({ paths: [root], drain: 'host' })).verdict;
  };
  const both = { 'shop/status.txt': statusIn('shop'), 'pay/status.txt': statusIn('pay') };
  const podsIn = (namespace: string): string =>
    read('pods.txt')
      .replace('NAME ', 'NAMESPACE   NAME ')
      .replaceAll(/^etcd/gm, `${namespace.padEnd(12)}etcd`);

  test.each([
    ['its own namespace', { 'status.txt': statusIn('shop'), 'pods.txt': podsIn('shop') }, 'holds'],
    ['another namespace', { 'status.txt': statusIn('shop'), 'pods.txt': podsIn('pay') }, 'unknown'],
    ['one of two clusters', { ...both, 'pods.txt': read('pods.txt') }, 'unknown'],
    [
      'each folder',
      { ...both, 'shop/pods.txt': read('pods.txt'), 'pay/pods.txt': read('pods.txt').replaceAll('worker', 'metals') },
      'holds',
    ],
  ])('pods of %s', async (_, files, verdict) => {
    expect(await verdictOf(files)).toBe(verdict);
  });
});

describe('a leader that moves', () => {
  const patroni = (second: string, mode: string): string =>
    [
      '+ Cluster: shop (7301) ------------+-----------+----+-----------+',
      '| Member | Host     | Role         | State     | TL | Lag in MB |',
      '+--------+----------+--------------+-----------+----+-----------+',
      '| pg1    | 10.0.1.1 | Leader       | running   | 4  |           |',
      `| pg2    | 10.0.1.2 | ${second.padEnd(12)} | streaming | 4  | 0         |`,
      '| pg3    | 10.0.1.3 | Replica      | streaming | 4  | 0         |',
      '+--------+----------+--------------+-----------+----+-----------+',
      `synchronous_mode: ${mode}`,
    ].join('\n');
  const [asynchronous, synchronous] = [patroni('Replica', 'false'), patroni('Sync Standby', 'true')];

  test.each([
    [asynchronous, 'restart pg2; wait; restart pg1', 3],
    [asynchronous, 'restart pg2; wait; move-leader pg2; restart pg1; wait; restart pg3', undefined],
    [asynchronous, 'move-leader pg2; restart pg1; wait; restart pg2', 4],
    [asynchronous, 'restart pg2; move-leader pg2', 2],
    [synchronous, 'restart pg1, pg3', undefined],
    [synchronous, 'move-leader pg3; restart pg1', 1],
    [synchronous, 'restart pg2; wait; move-leader pg2; restart pg1', 3],
    [`${asynchronous}\npause: true`, 'move-leader pg2; restart pg1', undefined],
    // While pg2 is away, pg3 becomes the synchronous standby.
    [synchronous, 'restart pg2; wait; restart pg1, pg3', 3],
  ])('takes its role along: %#', async (text, plan, failed) => {
    const report = await resultOf({ text, plan });
    expect([report.verdict, report.plan.failed_step]).toEqual([failed ? 'violated' : 'holds', failed]);
    if (failed) expect((await resultOf({ text, plan: stepsOf(report.plan.better_order) })).verdict).toBe('holds');
  });

  test('is switched over before its host is drained', async () => {
    const { verdict, plan } = await resultOf({ text: asynchronous, drain: 'host' });
    expect(verdict).toBe('holds');
    expect(stepsOf(plan.steps).join('; ')).toMatch(
      /^drain 10.0.1.(\d); wait; move-leader pg\1; drain 10.0.1.1.*; wait$/,
    );
  });

  test('is drained alone if the synchronous standby may have changed', async () => {
    const { verdict, plan } = await resultOf({ text: synchronous, drain: 'host' });
    expect([verdict, stepsOf(plan.steps).filter((step) => /move|,/.test(step))]).toEqual(['holds', []]);
  });

  test('pauses writes for the timers of the captured configuration, or of the settings', async () => {
    const plan = 'move-leader pg2';
    const usual = await resultOf({ text: asynchronous, plan });
    const captured = await resultOf({ text: `${asynchronous}\nttl: 120`, plan });
    const given = await resultOf({ text: asynchronous, plan, settings: { ttl: 120 } });
    expect([captured, given].map((each) => Number(each.plan.pause_ms) - Number(usual.plan.pause_ms))).toEqual([
      90_000, 90_000,
    ]);
    expect(captured.summary + given.summary).not.toMatch(/not used|not read/);
  });
});

test('a host with two of three Redis masters is drained after their switchovers', async () => {
  const { verdict, plan } = await resultOf({ ...example('redis'), drain: 'host' });
  const steps = stepsOf(plan.steps);
  const at = steps.indexOf('drain 10.0.0.1');
  expect([verdict, steps.slice(at - 2, at)]).toEqual([
    'holds',
    ['move-leader 10.0.0.2:7001', 'move-leader 10.0.0.3:7000'],
  ]);
  expect((await resultOf({ ...example('redis'), plan: 'drain 10.0.0.1' })).verdict).toBe('violated');
});

test('a Redis Cluster on six hosts takes two batches', async () => {
  const text = readFileSync(join(EXAMPLES, 'redis/cluster-nodes.txt'), 'utf8').replaceAll(
    /10\.0\.0\.(\d):700(\d)/g,
    '10.0.$2.$1:7000',
  );
  expect(await resultOf({ text, drain: 'host' })).toMatchObject({
    verdict: 'holds',
    drain: { batch_count: 2, proven_minimal: true },
  });
});

test('a host without a member may be drained, and a host that is not ready leaves the drain open', async () => {
  expect((await resultOf({ ...example('etcd'), plan: 'drain worker-4; drain worker-1' })).verdict).toBe('holds');
  const files = ['member-list', 'endpoint-status', 'pods', 'nodes'].map((name) =>
    readFileSync(join(EXAMPLES, `etcd/${name}.txt`), 'utf8'),
  );
  const text = files.join('\n').replace('worker-3   Ready   ', 'worker-3   NotReady');
  expect(await resultOf({ text, drain: 'host' })).toMatchObject({
    verdict: 'unknown',
    summary: expect.stringContaining('etcd-2'),
  });
});

describe('products that name one host differently', () => {
  const consul = (prefix: string): string =>
    [
      'Node  ID                                    Address        State     Voter  RaftProtocol',
      ...[1, 2, 3].map(
        (n) =>
          `${prefix}${n}    ${n}1111111-1111-1111-1111-111111111111  10.0.3.${n}:8300  ${n === 1 ? 'leader  ' : 'follower'}  true   3`,
      ),
      '',
      'Node  Address        Status  Type    Build   Protocol  DC   Partition  Segment',
      ...[1, 2, 3].map(
        (n) => `${prefix}${n}    10.0.3.${n}:8301  alive   server  1.20.1  2         dc1  default    <all>`,
      ),
      '',
      'ID                            HOSTNAME   STATUS    AVAILABILITY   MANAGER STATUS   ENGINE VERSION',
      ...[1, 2, 3].map(
        (n) =>
          `aaaaaaaaaaaaaaaaaaaaaaaa${n}     h${n}         Ready     Active         ${n === 2 ? 'Leader   ' : 'Reachable'}        27.0.1`,
      ),
    ].join('\n');

  test('share it if a node has its name', async () => {
    const { drain } = await resultOf({ text: consul('h'), drain: 'host' });
    expect(drain.batches.map(String).sort()).toEqual(['h1', 'h2', 'h3']);
  });

  test('get no plan otherwise', async () => {
    expect(await resultOf({ text: consul('c'), drain: 'host' })).toMatchObject({
      verdict: 'unknown',
      summary: expect.stringMatching(/the host of .* is unknown/),
    });
  });
});

test('a new member has the zone that the input gives it', async () => {
  const plan = 'add etcd-3; wait; promote etcd-3; remove etcd-1';
  const report = await resultOf({ ...example('etcd'), plan, zones: { 'etcd-3': 'eu-1c' }, survive: ['zone'] });
  expect(report.plan.steps.map(({ exposed_to }) => exposed_to)).toEqual([
    ['zone eu-1a'],
    ['zone eu-1a'],
    ['zone eu-1a'],
    undefined,
  ]);
});

test.each([
  [{ ...example('kafka'), drain: 'host' }, /the host of .* is unknown/],
  [
    { ...example('etcd'), plan: 'add-learner d', survive: ['node'], settings: { 'strict-reconfig-check': false } },
    /strict-reconfig-check/,
  ],
  [
    {
      text: readFileSync(join(EXAMPLES, 'kafka/topics.txt'), 'utf8').split('\n').slice(0, 4).join('\n'),
      plan: 'restart 1',
    },
    /incomplete/,
  ],
])('no steps are returned without a verdict: %#', async (input, reason) => {
  const { verdict, summary, plan, drain } = await resultOf(input);
  expect([verdict, plan, drain]).toEqual(['unknown', undefined, undefined]);
  expect(summary).toMatch(reason);
});

test.each([
  ['etcd', 'cordon worker-1', /not understood/],
  ['etcd', 'drain worker-9', /no node, host or zone/],
  ['etcd', 'promote etcd-1', /not a learner/],
  ['etcd', 'add etcd-1', /already a member/],
  ['etcd', 'wait; wait', /only waits/],
  ['etcd', 'remove worker-1', /not one member/],
  ['etcd', 'remove etcd-0; remove etcd-1; remove etcd-2', /last voter/],
  ['kafka', 'remove 1', /not modeled/],
  ['kafka', 'move-leader 1', /no way to move the leadership/],
])('a step that cannot apply is an error: %s, %s', async (name, plan, message) => {
  expect((await failureOf({ ...example(name), plan })).message).toMatch(message);
});
