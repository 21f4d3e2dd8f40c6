import { renderChartsPage } from '../../src/render/diagrams/charts-page.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { briefConsistency } from './brief-consistency.ts';
import { answerConsistency } from './handler.ts';
import { consistencyReportSchema, consistencyRequestSchema } from './schema.ts';

export const analyzeConsistency = defineTool({
  name: 'analyze_consistency',
  title: 'Analyze consistency',
  description:
    'Says which consistency models a replication set-up keeps, how stale its reads are, and which is cheapest.',
  useWhen: 'the question is about R + W > N, stale reads or replication lag',
  notFor: 'recorded histories (check_history)',
  input: consistencyRequestSchema,
  output: consistencyReportSchema,
  showsPage: true,
  drawn: {
    field: 'charts',
    asked: (input) => ({ ...input, response_format: 'detailed' }),
    pageOf: (charts) => renderChartsPage('Consistency and latency', Object.values(charts as Record<string, string>)),
  },
  examples: [
    {
      title: 'Quorums that meet are not linearizable',
      input: { replicas: 3, read_quorum: 2, write_quorum: 2, required: ['linearizable'] },
    },
    {
      title: 'How long reads are stale with one answer each, on disks',
      input: { replicas: 3, read_quorum: 1, write_quorum: 1, latency: { preset: 'linkedin-disk' } },
    },
    {
      title: 'Reads from followers of a leader, sessions stay with one',
      input: { replication: 'consensus', reads: 'any', sticky_sessions: true, latency: { write_ms: [2, 40] } },
    },
    { title: 'More answers than replicas', input: { replicas: 3, read_quorum: 4 }, fails: 'input/conflict' },
  ],
  run: (request, { budget }) => answerConsistency(request, budget),
  brief: briefConsistency,
});
