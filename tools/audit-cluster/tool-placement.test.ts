import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { AuditReport } from './schema.ts';

const { resultOf } = toolCaller<AuditReport>('audit_cluster');

const outcomeIfDown = async (text: string, down: readonly string[], settings?: object): Promise<string | undefined> =>
  (await resultOf({ text, down, settings })).if_down?.outcome;

describe('nodetool status', () => {
  const center = (name: string, subnet: number, rows: readonly string[]): string =>
    [
      `Datacenter: ${name}`,
      '===============',
      'Status=Up/Down',
      '|/ State=Normal/Leaving/Joining/Moving',
      '--  Address   Load       Tokens  Owns (effective)  Host ID                               Rack',
      ...rows.map(
        (row, at) =>
          `${row.slice(0, 2)}  10.0.${subnet}.${at + 1}  1.2 GiB  16  ${(300 / rows.length).toFixed(1)}%  0000000${at}-0000-4000-8000-00000000000${subnet}  ${row.slice(3)}`,
      ),
      '',
    ].join('\n');
  const RACKS = center('east', 1, ['UN a', 'UN a', 'UN b', 'UN b', 'UN c', 'UN c']);

  test('a rack that owns more than one replica contradicts a placement by rack', async () => {
    const text = center('east', 1, ['UN a', 'UN b', 'UN c', 'UN c', 'UN c', 'UN c']);
    expect(await outcomeIfDown(text, ['c'])).toBe('unknown');
    expect(await outcomeIfDown(text, ['c'], { class: 'SimpleStrategy' })).not.toMatch(/safe|unknown/);
  });

  test('a rack may fail, but not nodes in two racks', async () => {
    expect((await resultOf({ text: RACKS })).unread).toEqual([]);
    expect(await outcomeIfDown(RACKS, ['a'])).toBe('safe');
    expect(await outcomeIfDown(RACKS, ['10.0.1.1', '10.0.1.3'])).toBe('stops_reads');
    expect(await outcomeIfDown(RACKS, ['10.0.1.1'], { replication_factor: 1 })).toBe('loses_data');
  });

  test('local levels count each data center, and QUORUM counts all', async () => {
    const text = center('east', 1, ['UN a', 'DN a', 'DN a']) + center('west', 2, ['UN a', 'UN a', 'UN a']);
    expect((await resultOf({ text })).at_risk[0]).toEqual({ group: 'data center east', risk: 'unreadable' });
    expect((await resultOf({ text, settings: { consistency: 'QUORUM' } })).verdict).toBe('holds');
  });

  test('a row that is cut off confirms nothing', async () => {
    expect((await resultOf({ text: RACKS.slice(0, -20) })).verdict).toBe('unknown');
  });
});

describe('ceph osd tree', () => {
  const tree = (...hosts: readonly (readonly string[])[]): string =>
    [
      'ID  CLASS  WEIGHT   TYPE NAME       STATUS  REWEIGHT  PRI-AFF',
      `-1         ${2 * hosts.length}.00000  root default`,
      ...hosts.flatMap((states, host) => [
        `-${host + 2}         2.00000      host h${host}`,
        ...states.map(
          (state, at) => ` ${2 * host + at}    ssd  1.00000          osd.${2 * host + at}  ${state}   1.00000  1.00000`,
        ),
      ]),
    ].join('\n');

  test('a host may fail unless another one has an OSD down', async () => {
    expect(await outcomeIfDown(tree(['up', 'up'], ['up', 'up'], ['up', 'up']), ['h0'])).toBe('safe');
    expect(await outcomeIfDown(tree(['up', 'up'], ['up', 'down'], ['up', 'up']), ['h0'])).toBe('stops_reads');
  });

  test('one host cannot meet min_size unless the failure domain is the OSD', async () => {
    const text = tree(['up', 'up']);
    expect((await resultOf({ text, settings: { size: 2, min_size: 2 } })).verdict).toBe('violated');
    expect((await resultOf({ text, settings: { size: 2, min_size: 2, failure_domain: 'osd' } })).verdict).toBe('holds');
  });
});

describe('RabbitMQ', () => {
  const queue = (...states: readonly string[]): string =>
    [
      'Status of quorum queue jobs on node rabbit@a ...',
      '┌───────────┬────────────┬───────────┐',
      '│ Node Name │ Raft State │ Log Index │',
      ...states.flatMap((state, at) => [
        '├───────────┼────────────┼───────────┤',
        `│ rabbit@${'abc'[at]} │ ${state} │ 7 │`,
      ]),
      '└───────────┴────────────┴───────────┘',
    ].join('\n');
  const cluster = (partitions: string): string =>
    `Cluster status of node rabbit@a ...\nDisk Nodes\n\nrabbit@a\nrabbit@b\nrabbit@c\n\nRunning Nodes\n\nrabbit@a\nrabbit@b\n\nAlarms\n\n(none)\n\nNetwork Partitions\n\n${partitions}\n`;

  test('quorum_status shows the margin of a queue, and a missing leader', async () => {
    expect(await outcomeIfDown(queue('leader', 'follower', 'follower'), ['rabbit@b'])).toBe('safe');
    expect(await outcomeIfDown(queue('leader', 'follower', 'noproc'), ['rabbit@b'])).toBe('stops_reads');
    expect((await resultOf({ text: queue('follower', 'follower', 'follower') })).at_risk).toEqual([
      { group: 'quorum queue jobs', risk: 'unreadable' },
    ]);
  });

  test('cluster_status shows stopped nodes, and a partition confirms nothing', async () => {
    expect(await resultOf({ text: cluster('(none)'), settings: { queue_type: 'quorum' } })).toMatchObject({
      verdict: 'holds',
      now: { further_failures: 0 },
    });
    expect((await resultOf({ text: cluster('Node rabbit@a cannot communicate with rabbit@c') })).verdict).toBe(
      'unknown',
    );
  });

  test('reads the Erlang term of older releases', async () => {
    const text =
      'Cluster status of node rabbit@a\n[{nodes,[{disc,[rabbit@a,rabbit@b,\n rabbit@c]}]},\n {running_nodes,[rabbit@a]},\n {cluster_name,<<"rabbit@b">>},\n {partitions,[]}]';
    expect((await resultOf({ text })).nodes.map(({ state }) => state)).toEqual(['up', 'down', 'down']);
  });
});

describe('consul members', () => {
  const members = (...states: readonly string[]): string =>
    [
      'Node  Address  Status  Type  Build  Protocol  DC',
      ...states.map((state, at) => `s${at}  10.0.0.${at}:8301  ${state}  server  1.21.0  2  dc1`),
    ].join('\n');
  const PEERS = [
    'Node  ID  Address  State  Voter',
    ...['leader', 'follower', 'follower'].map((role, at) => `s${at}  id${at}  10.0.0.${at}:8300  ${role}  true`),
  ].join('\n');

  test('gossip alone can show a lost quorum, but not a working one', async () => {
    expect((await resultOf({ text: members('alive', 'failed', 'failed') })).verdict).toBe('violated');
    expect((await resultOf({ text: members('alive', 'alive', 'alive') })).verdict).toBe('unknown');
  });

  test('gossip gives the state of the peers', async () => {
    const text = `${PEERS}\n\n${members('alive', 'alive', 'failed')}`;
    expect(await resultOf({ text })).toMatchObject({ verdict: 'holds', now: { further_failures: 0 } });
  });
});

test.each([
  ['broker,rack', '-,', ''],
  ['broker;rack;host', '-;-;-', ';h'],
])('a placeholder row below the header %s is no location', async (header, placeholder, hostPrefix) => {
  const topics = readFileSync(new URL('../../examples/status/kafka/topics.txt', import.meta.url), 'utf8');
  const separator = placeholder.charAt(1);
  const rows = 'a b c a b c'
    .split(' ')
    .map((rack, at) => `${at + 1}${separator}${rack}${hostPrefix && hostPrefix + at}`);
  const audit = async (...lines: string[]) => {
    const { summary, verdict, unread } = await resultOf({ text: [topics, ...lines].join('\n'), survive: ['zone'] });
    return { summary, verdict, unread };
  };
  expect(await audit(header, placeholder, ...rows)).toEqual(await audit(header, ...rows));
});
