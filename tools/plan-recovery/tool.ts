import { productIds } from '../../src/catalog/products/catalog.ts';
import { ALL_SCENARIOS } from '../../src/engines/recovery/scenarios.ts';
import { declined } from '../../src/kernel/verdict.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { briefRecovery } from './brief-recovery.ts';
import { handlePlanRecovery } from './handler.ts';
import { RECOVERY_INPUT_RULES } from './input-rules.ts';
import { recoveryReportSchema, recoveryRequestSchema } from './schema.ts';

export const planRecovery = defineTool({
  name: 'plan_recovery',
  title: 'Plan a recovery',
  description:
    'Writes a disaster recovery runbook with commands, checks and data loss risks, to restore etcd, ZooKeeper, ' +
    'Kafka, Patroni, Postgres, MongoDB, Redis, Galera, Elasticsearch, CockroachDB, Consul, Vault, RabbitMQ and others.',
  useWhen: 'a cluster is down: quorum lost, no leader, split brain, corrupt member, disk full',
  notFor: 'diagnosis (interpret_logs)',
  input: recoveryRequestSchema,
  output: recoveryReportSchema,
  choices: {
    names: { system: () => productIds('recovery'), scenario: () => ALL_SCENARIOS },
    emptyFields: {
      scenario: 'other',
      deployment: 'unknown',
      preconditions: [],
      never: [],
      data_loss: 'Not assessed.',
      steps: [],
    },
  },
  examples: [
    {
      title: 'etcd lost a member permanently',
      input: {
        system: 'etcd',
        version: '3.5',
        scenario: 'member-lost',
        topology: { nodes: ['etcd-1', 'etcd-2', 'etcd-3'], affected: ['etcd-3'] },
      },
    },
    {
      title: 'The Kubernetes control plane lost its quorum',
      input: {
        system: 'etcd',
        scenario: 'quorum-lost',
        deployment: 'kubeadm',
        topology: { nodes: ['cp-1', 'cp-2', 'cp-3'], affected: ['cp-2', 'cp-3'] },
      },
    },
    { title: 'The steps depend on an unknown version', input: { system: 'rabbitmq', scenario: 'quorum-lost' } },
    {
      title: 'A node name that contains a shell command',
      input: { system: 'etcd', scenario: 'member-lost', topology: { nodes: ['a', 'b; reboot'], affected: ['a'] } },
      fails: 'input/invalid',
    },
    {
      title: 'A deployment without runbooks',
      input: { system: 'consul', scenario: 'member-lost', deployment: 'helm' },
    },
    { title: 'A misspelled system', input: { system: 'ectd', scenario: 'quorum-lost' }, fails: 'input/invalid' },
  ],
  inputRules: RECOVERY_INPUT_RULES,
  run: (request) => {
    const report = handlePlanRecovery(request);
    return report.steps.length === 0 ? { ...report, ...declined(report.answer) } : report;
  },
  briefKeeps: [
    'deployment',
    'preconditions',
    'never',
    'data_loss',
    'steps.action',
    'steps.command',
    'steps.verify',
    'steps.danger?',
    'outline',
  ],
  brief: briefRecovery,
});
