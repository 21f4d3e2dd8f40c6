/**
 * Dynamo as others run it: sizes, settings, known mistakes, workload.
 */
import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { Setup, Workload } from '../definition.ts';
import { defineProtocol, firstNodes, numbered } from '../kit/define-protocol.ts';
import { type GroupBed, type GroupShape, LEADER_LOG } from '../kit/replica-design.ts';
import { TWO_WRITES } from '../kit/trouble.ts';
import { acknowledgedWrite } from '../kit/write-steps.ts';
import { valuesOf } from '../settings.ts';
import { dynamo } from './dynamo.ts';
import type { DynamoConfig, DynamoDurable, DynamoMessage, DynamoState } from './dynamo-state.ts';
import { SETTINGS } from './dynamo-state.ts';
import { dynamoMistakes } from './mistakes.ts';

export const dynamoDefinition = defineProtocol<DynamoConfig, DynamoState, DynamoMessage, DynamoDurable>({
  name: 'dynamo',
  title: 'Dynamo-style quorums',
  description:
    'A leaderless key-value store with R, W and N, sloppy quorums, hinted handoff, read repair and anti-entropy (DeCandia et al., SOSP 2007).',
  card: 'dynamo-quorums',
  nodes: { min: 3, max: 25, standard: 5 },
  firstBounds: { timeouts: 3 },
  smallCluster: { nodes: 3, bounds: { timeoutsMax: 1 }, crashes: 0, operations: TWO_WRITES },
  design: {
    ...LEADER_LOG,
    serves: ['copies'],
    gives: 'eventual',
    copiesPerFailure: 1,
    servesEverySide: true,
    replication: 'leaderless',
    bed: dynamoBed,
    write: acknowledgedWrite('put', 'stored', (quorum) => `answered: ${quorum} stored it`),
  },
  settings: Object.values(SETTINGS),
  variants: dynamoMistakes,
  protocol: dynamo,
  configure: ({ nodes, settings }) => {
    const chosen = valuesOf(SETTINGS, settings);
    const { isSloppy, readQuorum, writeQuorum, replicas, gcGraceMs, readRepair } = chosen;
    const meets = !isSloppy && readQuorum + writeQuorum > replicas && gcGraceMs === 0;
    return { nodes, ...chosen, claimsMonotonicReads: meets && readRepair === 'blocking' };
  },
  check: checkQuorums,
  nodeNames: ({ nodes }) => numbered(nodes),
  clients: { contacts: ({ nodes }) => firstNodes(nodes), choice: 'any' },
  workload: workload(),
  // Not even with strict quorums and blocking repair: the order of writes is that of clocks, not that of time.
  history: () => 'none',
  messagesPerOperation: ({ nodes, replicas }) => ({
    count: 2 * replicas * (1 - 1 / nodes),
    formula:
      '2N(1 - 1/n): 2N where the coordinator is no replica, 2(N - 1) where it is, which N of n are; without anti-entropy',
  }),
});

function dynamoBed({ nodes, replicas, readQuorum, writeQuorum, noticeMs }: GroupShape): GroupBed | undefined {
  const everyMs = Math.ceil(noticeMs / 2);
  const settings = {
    n_replicas: replicas,
    read_quorum: readQuorum,
    write_quorum: writeQuorum,
    retry_ms: everyMs,
    handoff_interval_ms: everyMs,
    anti_entropy_interval_ms: everyMs,
  };
  return replicas < 3 ? undefined : { nodes, settings };
}

function checkQuorums({ nodes, replicas, readQuorum, writeQuorum }: DynamoConfig, { variant }: Setup): void {
  if (replicas > nodes) failConflict('n_replicas', replicas, `at most the ${nodes} nodes`);
  if (readQuorum > replicas) failConflict('read_quorum', readQuorum, `at most n_replicas, which is ${replicas}`);
  if (writeQuorum > replicas) failConflict('write_quorum', writeQuorum, `at most n_replicas, which is ${replicas}`);
  if (variant === 'quorum-no-read-repair' && readQuorum + writeQuorum <= replicas)
    failConflict(
      'read_quorum',
      readQuorum,
      `read_quorum + write_quorum above n_replicas, which is ${replicas}: the variant is about quorums that meet`,
    );
}

function failConflict(name: string, value: number, expected: string): never {
  return fail('input/conflict', {
    message: `${name} does not fit the other sizes`,
    path: `settings.${name}`,
    received: renderReceived(value),
    expected,
    nextStep: 'Give e.g. {"nodes":5,"settings":{"n_replicas":"3","read_quorum":"2","write_quorum":"2"}}.',
  });
}

/** Reads and writes; every tenth write deletes. */
function workload(): Workload<DynamoConfig> {
  return {
    command: (draw, sequence, { readFraction }) => {
      const isRead = draw.nextFloat() < readFraction;
      const key = draw.key();
      if (isRead) return { kind: 'read', key };
      return draw.nextInt(10) === 0 ? { kind: 'delete', key } : { kind: 'write', key, value: sequence };
    },
    isWrite: ({ kind }) => kind !== 'read',
  };
}
