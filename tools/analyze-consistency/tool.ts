import { productsWith } from '../../src/catalog/products/catalog.ts';
import { ignoredWhen } from '../../src/kernel/ignored-arguments.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { chartsField } from '../../src/render/diagrams/charts-page.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { briefConsistency } from './brief-consistency.ts';
import { handleAnalyzeConsistency } from './handler.ts';
import { CONSISTENCY_INPUT_RULES } from './input-rules.ts';
import { consistencyReportSchema, consistencyRequestSchema } from './schema.ts';
import { declinedFields } from './unmodeled-report.ts';

export const analyzeConsistency = defineTool({
  name: 'analyze_consistency',
  title: 'Analyze consistency',
  description:
    'Reports the guarantees (linearizable, causal, read your writes, eventual; CAP, PACELC) and staleness of a ' +
    'Cassandra consistency level, MongoDB read and write concern, Kafka acks, Postgres or MySQL read replicas.',
  useWhen: 'asked about R + W > N, stale reads or replication lag',
  notFor: 'recorded histories (check_history)',
  input: consistencyRequestSchema,
  output: consistencyReportSchema,
  briefKeeps: [
    'guarantees',
    'violates.models',
    'violates.because',
    'violates.history',
    'pacelc',
    'staleness?.p_consistent_at_0',
    'cheapest',
  ],
  showsPage: true,
  diagram: chartsField('Consistency and latency'),
  choices: {
    names: {
      system: () => productsWith('replication').flatMap(({ id, consistency }) => (consistency === undefined ? [] : id)),
    },
    emptyFields: { guarantees: [], guarantees_without_faults: [], violates: [] },
  },
  examples: [
    {
      title: 'Intersecting quorums are not linearizable',
      input: { replicas: 3, read_quorum: 2, write_quorum: 2, required: ['linearizable'] },
    },
    {
      title: 'Read staleness with R = W = 1 on spinning disks',
      input: { replicas: 3, read_quorum: 1, write_quorum: 1, latency: { preset: 'linkedin-disk' } },
    },
    {
      title: 'Follower reads with sticky sessions',
      input: { replication: 'consensus', reads: 'any', sticky_sessions: true, latency: { write_ms: [2, 40] } },
    },
    {
      title: 'A quorum larger than the replica count',
      input: { replicas: 3, read_quorum: 4 },
      fails: 'input/conflict',
    },
  ],
  inputRules: CONSISTENCY_INPUT_RULES,
  declinedFields,
  ignored: ({ system }) => ignoredWhen(system === undefined, ['settings'], text`no ${arg('system')} is given`),
  run: (request, { budget }) => handleAnalyzeConsistency(request, budget),
  brief: briefConsistency,
});
