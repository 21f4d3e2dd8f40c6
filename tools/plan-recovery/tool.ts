import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { briefRecovery } from './brief-recovery.ts';
import { answerRecovery } from './handler.ts';
import { recoveryReportSchema, recoveryRequestSchema } from './schema.ts';

export const planRecovery = defineTool({
  name: 'plan_recovery',
  title: 'Plan a recovery',
  description: 'Writes the runbook: commands, checks, dangers, data loss.',
  useWhen: 'a cluster is broken',
  notFor: 'diagnosis (interpret_logs)',
  input: recoveryRequestSchema,
  output: recoveryReportSchema,
  examples: [
    {
      title: 'etcd lost a member for good',
      input: {
        system: 'etcd',
        version: '3.5',
        scenario: 'member-lost',
        topology: { nodes: ['etcd-1', 'etcd-2', 'etcd-3'], affected: ['etcd-3'] },
      },
    },
    {
      title: 'The control plane of Kubernetes lost its majority',
      input: {
        system: 'etcd',
        scenario: 'quorum-lost',
        deployment: 'kubeadm',
        topology: { nodes: ['cp-1', 'cp-2', 'cp-3'], affected: ['cp-2', 'cp-3'] },
      },
    },
    { title: 'The version decides and is not known', input: { system: 'rabbitmq', scenario: 'quorum-lost' } },
    {
      title: 'A name that is a command',
      input: { system: 'etcd', scenario: 'member-lost', topology: { nodes: ['a', 'b; reboot'], affected: ['a'] } },
      fails: 'input/invalid',
    },
    {
      title: 'A deployment without runbooks',
      input: { system: 'consul', scenario: 'quorum-lost', deployment: 'helm' },
      fails: 'input/invalid',
    },
    { title: 'A system without runbooks', input: { system: 'ectd', scenario: 'quorum-lost' }, fails: 'input/invalid' },
  ],
  run: (request) => answerRecovery(request),
  brief: briefRecovery,
});
