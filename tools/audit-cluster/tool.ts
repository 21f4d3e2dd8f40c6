import { arg, text } from '../../src/kernel/text.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { briefAuditReport } from './brief-report.ts';
import { handleAuditCluster } from './handler.ts';
import { auditReportSchema, auditRequestSchema } from './schema.ts';

export const auditCluster = defineTool({
  name: 'audit_cluster',
  title: 'Audit a running cluster',
  description:
    'Reads status output (kafka-topics --describe, redis cluster nodes, etcdctl, patronictl list, rs.status(), ' +
    '_cat/shards, nodetool, ceph, consul, rabbitmqctl, kubectl get pods/nodes): current risks, what losing a node, host or zone stops, and safe restart or drain batches.',
  useWhen: 'such output is at hand',
  notFor: 'a cluster described in words (analyze_quorum)',
  input: auditRequestSchema,
  output: auditReportSchema,
  showsPage: true,
  briefKeeps: ['at_risk?', 'warnings?', 'if_down', 'losses?'],
  examples: [
    {
      title: 'A Kafka topic with two replicas of a partition in one rack',
      input: {
        text:
          'Topic: orders PartitionCount: 2 ReplicationFactor: 3 Configs: min.insync.replicas=2\n' +
          'Topic: orders Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\n' +
          'Topic: orders Partition: 1 Leader: 4 Replicas: 4,1,2 Isr: 4,1,2\n',
        zones: { broker1: 'a', broker2: 'b', broker3: 'c', broker4: 'a' },
        survive: ['zone'],
      },
    },
    { title: 'Text that is not status output', input: { text: 'The cluster is slow.' }, fails: 'input/unparsable' },
  ],
  run: (request, context) => handleAuditCluster(request, context),
  ignored: ({ down = [], survive = [], drain, plan }) =>
    down.length + survive.length === 0 && (drain ?? plan) === undefined
      ? [
          {
            path: 'no_write_loss',
            reason: text`it applies to ${arg('down')}, ${arg('survive')}, ${arg('drain')} and ${arg('plan')}`,
          },
        ]
      : [],
  brief: briefAuditReport,
});
