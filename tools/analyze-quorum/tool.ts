import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { briefQuorumReport } from './brief-report.ts';
import { handleAnalyzeQuorum } from './handler.ts';
import { QUORUM_INPUT_RULES } from './input-rules.ts';
import { fieldsWithoutQuorums } from './reports-without-quorums.ts';
import { quorumReportSchema, quorumRequestSchema } from './schema.ts';

export const analyzeQuorum = defineTool({
  name: 'analyze_quorum',
  title: 'Analyze a quorum system',
  description:
    'Computes which node, zone or region outages a cluster survives (etcd, ZooKeeper, Kafka ISR, acks and ' +
    'min.insync.replicas, MongoDB arbiter, Patroni, Redis Sentinel, Cassandra, CockroachDB, Elasticsearch, ' +
    'RabbitMQ), and the load, latency, availability (SLA) and ' +
    'durability of majority, weighted, flexible or Byzantine quorums.',
  useWhen: 'sizing or placing a cluster, or ruling out split brain',
  notFor: 'choosing a protocol (solve_problem)',
  input: quorumRequestSchema,
  output: quorumReportSchema,
  showsPage: true,
  briefKeeps: [
    'failure_tolerance',
    'now?',
    'restart?',
    'intersection?.read_write',
    'resilience?.overall',
    'strategy?.load',
    'durability?',
  ],
  examples: [
    { title: 'Five nodes, crash failures', input: { node_count: 5, node_availability: 0.99 } },
    {
      title: 'A grid with different capacities, 80% reads',
      input: {
        nodes: [
          { id: 'a', capacity: 2000 },
          { id: 'b', capacity: 1000 },
          { id: 'c', capacity: 2000 },
          { id: 'd', capacity: 1000 },
        ],
        reads: 'a*b + c*d',
        read_fraction: 0.8,
      },
    },
    {
      title: 'Disjoint read and write quorums: a counterexample',
      input: { reads: 'a*b', writes: 'c + d' },
    },
    {
      title: 'Six replicas in three zones, Aurora style',
      input: {
        nodes: ['a', 'b', 'c', 'd', 'e', 'f'].map((id, index) => ({ id, zone: `z${Math.floor(index / 2) + 1}` })),
        zones: [1, 2, 3].map((zone) => ({ id: `z${zone}`, availability: 0.999 })),
        node_availability: 0.99,
        reads: 'choose(3, a, b, c, d, e, f)',
        writes: 'choose(4, a, b, c, d, e, f)',
      },
    },
    {
      title: 'A misspelled node',
      input: { nodes: [{ id: 'alpha' }, { id: 'beta' }], reads: 'alpha * betta' },
      fails: 'quorum/unknown_node',
    },
  ],
  inputRules: QUORUM_INPUT_RULES,
  declinedFields: fieldsWithoutQuorums,
  run: (request, { budget, progress, isUndecided, isBrief }) =>
    handleAnalyzeQuorum(request, budget, progress, { isUndecided, isBrief }),
  brief: briefQuorumReport,
});
