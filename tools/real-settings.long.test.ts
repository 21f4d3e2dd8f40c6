/** The settings that real programs list, through the tools. */
import { describe, expect, test } from 'vitest';
import { productsWith } from '../src/catalog/products/catalog.ts';
import { readList } from '../src/catalog/products/testdata/setting-lists.ts';
import { toolCaller } from './testdata/tool-caller.ts';

type Settings = Record<string, string>;

const QUESTIONS = {
  analyze_quorum: { failure_tolerance: 1 },
  run_simulation: { scenario: 'leader-down', runs: 1, seed: 1 },
  tune_timeouts: {},
};

/** The verdict, or the code of the error, and whether a setting withheld anything. */
async function outcomeOf(tool: string, input: object): Promise<string> {
  const outcome = await toolCaller(tool).outcomeOf(input);
  if (!outcome.ok) return `${outcome.failure.code}: ${outcome.failure.message}`;
  const { verdict, summary } = outcome.value;
  const withheld = /.{0,200}(?:can change (?:the outcome|what)|Not modeled:|can turn off).{0,200}/.exec(
    String(summary),
  );
  return `${String(verdict)} ${withheld?.[0] ?? ''}`;
}

const SPELLINGS: Readonly<Record<string, (prefix: string, name: string, value: string) => [string, string]>> = {
  'as listed': (_, name, value) => [name, value],
  'as quoted variables': (prefix, name, value) => [
    // No variable sets a property of one member.
    name.startsWith('members.') ? name : `${prefix}_${name.replaceAll(/(?<=[a-z])(?=[A-Z])|[.-]/g, '_')}`.toUpperCase(),
    /['"]/.test(value) ? value : `"${value}"`,
  ],
};

/** No verdict rests on an omitted value of these. */
const KAFKA = { acks: 'all', 'default.replication.factor': '3', 'min.insync.replicas': '2' };

describe.each<[string, string[], Settings]>([
  ['etcd', ['etcd'], { 'initial-cluster': 'a=http://a:1,b=http://b:1,c=http://c:1' }],
  ['kafka', ['kafka'], KAFKA],
  ['mongodb', ['mongodb'], { w: 'majority' }],
  ['patroni', ['patroni', 'postgresql'], {}],
  ['redis-sentinel', ['redis', 'redis-sentinel'], { quorum: '2' }],
  ['zookeeper', ['zookeeper'], {}],
  ['cassandra', ['cassandra'], { rf: '3', cl: 'QUORUM' }],
])('stating the real defaults of %s', (system, lists, base) => {
  const listed = lists.flatMap(readList).filter(({ name, value }) => value !== '' && !(name in base));
  const defaults = listed.filter(({ name }, index) => listed.findIndex((each) => each.name === name) === index);

  describe.each(Object.entries(SPELLINGS))('%s', (_, spell) => {
    test.each(Object.entries(QUESTIONS))('does not change the verdict of %s', async (tool, question) => {
      const expected = await outcomeOf(tool, { system, ...question, settings: base });
      expect(expected).toMatch(/^\w+ $/);
      // A request has a limited number of settings.
      for (let start = 0; start < defaults.length; start += 300) {
        const part = defaults.slice(start, start + 300);
        const stated = part.map(({ name, value }) => spell(system.split('-')[0] ?? '', name, value));
        const settings = { ...Object.fromEntries(stated), ...base };
        expect(await outcomeOf(tool, { system, ...question, settings })).toBe(expected);
      }
    });
  });
});

test.each(productsWith('replication').map(({ id }) => id))(
  'for %s, an unknown name withholds the verdict, and plumbing does not',
  async (system) => {
    const analyze = (settings: object) =>
      toolCaller('analyze_quorum').resultOf({ system, failure_tolerance: 1, settings });
    const plumbing = { image: 'app', ports: ['1:1'], data_dir: '/d', tls: { enabled: true }, log_level: 'info' };
    expect((await analyze(plumbing)).summary).not.toMatch(/not modeled and can change/);
    for (const name of ['frobnicate', 'witness_host', 'quorum.timeout'])
      expect(await analyze({ [name]: 7 })).toMatchObject({
        verdict: 'unknown',
        summary: expect.stringContaining(name),
      });
  },
);

const SITES = { sites: { dc1: 3, dc2: 3 }, survive: ['zone'] };
const LOCAL = { replication_factor: 3, consistency: 'LOCAL_QUORUM' };
const LOCKS = { node_count: 5, failure_tolerance: 2, no_write_loss: true };
const STREAM = { node_count: 3, replication_factor: 3, no_write_loss: true };

test.each<[string, object, object | undefined, string]>([
  ['cassandra', SITES, LOCAL, 'holds'],
  ['cassandra', SITES, { ...LOCAL, serial_consistency: 'SERIAL' }, 'unknown'],
  ['redlock', LOCKS, undefined, 'unknown'],
  ['redlock', LOCKS, { appendonly: 'no' }, 'unknown'],
  ['redlock', LOCKS, { appendonly: 'yes' }, 'unknown'],
  ['redlock', LOCKS, { appendonly: 'yes', appendfsync: 'always' }, 'holds'],
  ['redlock', LOCKS, { appendonly: 'yes', appendfsync: 'always', 'maxmemory-policy': 'allkeys-lru' }, 'unknown'],
  ['nats', STREAM, undefined, 'unknown'],
  ['nats', STREAM, { sync_interval: '2m' }, 'unknown'],
  ['nats', STREAM, { jetstream: { sync_interval: 'always' } }, 'holds'],
  ['kafka', { failure_tolerance: 1 }, { ...KAFKA, 'replica.lag.time.max.ms': 5000 }, 'holds'],
  ['patroni', { failure_tolerance: 1 }, { etcd: { replicaCount: 1 } }, 'unknown'],
  ['mongodb', { failure_tolerance: 1 }, { command: 'mongod --setParameter=maintenanceMode=standalone' }, 'unknown'],
  ['redis-sentinel', { failure_tolerance: 1 }, { 'rename-command': 'FLUSHALL ""' }, 'holds'],
  ['redis-sentinel', { failure_tolerance: 1 }, { 'rename-command': 'CONFIG ""' }, 'unknown'],
])('%s with %j and %j is %s', async (system, request, settings, verdict) => {
  expect(await toolCaller('analyze_quorum').resultOf({ system, ...request, settings })).toMatchObject({ verdict });
});
