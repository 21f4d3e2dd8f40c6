import type { BriefAnswer } from '../../src/kernel/brief-answer.ts';
import { roundFigures } from '../../src/kernel/figures.ts';
import { renderChartsPage } from '../../src/render/diagrams/charts-page.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { answerPartitions } from './handler.ts';
import { type PartitionReport, partitionReportSchema, partitionRequestSchema } from './schema.ts';

export const planPartitions = defineTool({
  name: 'plan_partitions',
  title: 'Plan partitions',
  description:
    'Locates keys as Redis Cluster, Kafka, Cassandra, memcached or Envoy do; computes balance, movement, hot keys.',
  useWhen: 'sharding data',
  notFor: 'quorums',
  input: partitionRequestSchema,
  output: partitionReportSchema,
  showsPage: true,
  drawn: {
    field: 'charts',
    asked: (input) => ({ ...input, charts: true }),
    pageOf: (charts) => renderChartsPage('Where the keys are', Object.values(charts as Record<string, string>)),
  },
  examples: [
    { title: 'Ten points a node are few', input: { nodes: ['a', 'b', 'c'], virtual_nodes: 10, keys: ['user:1'] } },
    { title: 'Slots of Redis Cluster', input: { algorithm: 'redis', keys: ['{user:1}.cart', '{user:1}.orders'] } },
    { title: 'The same key in Kafka from Java', input: { algorithm: 'kafka', partitions: 15, keys: ['TT0124'] } },
    { title: 'and from librdkafka', input: { algorithm: 'librdkafka', partitions: 15, keys: ['TT0124'] } },
    {
      title: 'A table of Envoy with weights',
      input: { algorithm: 'maglev', hosts: ['127.0.0.1:90', '127.0.0.1:91'], weights: [1, 2], table_size: 17 },
    },
    {
      title: 'What a new node moves, how long that takes, and where copies go',
      input: {
        nodes: [
          { id: 'a', zone: 'east' },
          { id: 'b', zone: 'east' },
          { id: 'c', zone: 'west' },
        ],
        replicas: 2,
        change: { add: ['d'] },
        data_gb: 600,
      },
    },
    {
      title: 'Popular keys against the limits of a partition',
      input: { nodes: 8, key_distribution: { zipf_exponent: 1 }, system: 'dynamodb', requests_per_second: 40_000 },
    },
    {
      title: 'Where to split a table',
      input: { scheme: 'range', partitions: 3, keys: ['ada', 'bob', 'cleo', 'dora', 'emil', 'fay', 'gus'] },
    },
    {
      title: 'Tenants that need partitions of their own',
      input: { scheme: 'composite', partitions: 4, keys: ['acme:1', 'acme:2', 'acme:3', 'b:1', 'c:1', 'd:1'] },
    },
    {
      title: 'A node that is not there goes',
      input: { nodes: ['a', 'b'], change: { remove: ['c'] } },
      fails: 'input/invalid',
    },
    { title: 'Two nodes of one name', input: { nodes: ['a', 'a'] }, fails: 'input/conflict' },
    { title: 'An algorithm nobody knows', input: { algorithm: 'ketamo', nodes: ['a'] }, fails: 'input/invalid' },
  ],
  run: (request, { files }) => answerPartitions(request, files),
  brief: briefReport,
});

const NODES_SHOWN_MAX = 20;
const HOT_KEYS_SHOWN_MAX = 5;

/**
 * Keys that are looked up are asked for one by one, and the summary says how even the whole is; of a sample of
 * requests, and of nodes alone, the balance is the answer.
 */
function briefReport(report: PartitionReport): BriefAnswer<PartitionReport> {
  const { placement, balance, movement, ranges, tenants, charts, hot_keys: hotKeys, lookups } = report;
  const isSample = balance?.of === 'requests';
  const isLookup = !isSample && lookups.some(({ key }) => key !== undefined);
  const isAboutNodes = !isLookup && movement === undefined && ranges === undefined && tenants === undefined;
  const areNodesShown = isAboutNodes && (placement?.nodes.length ?? 0) <= NODES_SHOWN_MAX;
  const shown = { nodes: areNodesShown ? placement?.nodes : undefined, copies: placement?.copies };
  return {
    lookups: isSample ? [] : lookups.map(placeOf),
    ...roundFigures({
      movement,
      ranges,
      tenants,
      placement: areNodesShown || shown.copies ? shown : undefined,
      balance: isLookup ? undefined : balance,
      hot_keys: isLookup ? undefined : hotKeys?.slice(0, HOT_KEYS_SHOWN_MAX),
    }),
    charts,
  };
}

/** Where a key goes, in the words of the system; its hash is only the way there. */
const PLACES: ReadonlySet<string> = new Set(['key', 'slot', 'token', 'partition', 'shard', 'bucket', 'node']);

function placeOf(lookup: PartitionReport['lookups'][number]): PartitionReport['lookups'][number] {
  const place = Object.entries(lookup).filter(([name]) => PLACES.has(name));
  return place.length > 1 ? Object.fromEntries(place) : lookup;
}
