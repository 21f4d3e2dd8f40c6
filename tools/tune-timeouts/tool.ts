import { chartsField } from '../../src/render/diagrams/charts-page.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { handleTuneTimeouts } from './handler.ts';
import { ignoredTimeoutArguments } from './ignored.ts';
import { TIMEOUT_INPUT_RULES } from './input-rules.ts';
import { timeoutReportSchema, timeoutRequestSchema } from './schema.ts';
import { timeoutSystems } from './scope.ts';

export const tuneTimeouts = defineTool({
  name: 'tune_timeouts',
  title: 'Tune election timeouts',
  description:
    'Computes heartbeat, leader election timeout, lease TTL and failure detector settings for etcd, ZooKeeper, ' +
    'Consul, Kafka, MongoDB, Patroni, Kubernetes and others.',
  useWhen: 'leaders are flapping or failover is slow',
  notFor: 'client timeouts (generate_retry_config)',
  input: timeoutRequestSchema,
  output: timeoutReportSchema,
  briefKeeps: ['recommended', 'config', 'failover_ms', 'lease', 'warnings?'],
  showsPage: true,
  diagram: chartsField('Failovers and false elections'),
  choices: { names: { system: timeoutSystems }, emptyFields: { warnings: [] } },
  examples: [
    { title: 'etcd across regions', input: { system: 'etcd', nodes: 5, rtt_ms: 130, rtt_p99_ms: 180 } },
    { title: 'Consul within a zone', input: { system: 'consul', rtt_ms: 0.5 } },
    {
      title: 'Too little randomness for Raft',
      input: { nodes: 5, rtt_ms: 4, election_timeout_min_ms: 150, election_timeout_max_ms: 155 },
    },
    {
      title: 'A timeout shorter than a round trip',
      input: { system: 'etcd', rtt_ms: 200, election_timeout_min_ms: 100 },
      fails: 'input/conflict',
    },
    { title: 'An unknown system', input: { system: 'ectd', rtt_ms: 1 }, fails: 'input/invalid' },
  ],
  brief: ({ recommended, config, failover_ms, write_outage, split_vote_rate, lease, warnings, next_calls }) => ({
    recommended,
    config,
    failover_ms,
    write_outage,
    split_vote_rate,
    lease,
    warnings,
    next_calls: next_calls?.filter(({ tool }) => tool === 'generate_retry_config'),
  }),
  clampedArguments: ['nodes'],
  inputRules: TIMEOUT_INPUT_RULES,
  declinedFields: () => ({ warnings: [], evidence: [], references: [] }),
  run: handleTuneTimeouts,
  ignored: ignoredTimeoutArguments,
});
