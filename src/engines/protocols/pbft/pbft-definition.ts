/**
 * PBFT as others run it: sizes, settings, known mistakes.
 */
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { registerWorkload } from '../definition.ts';
import { defineProtocol, firstNodes, numbered } from '../kit/define-protocol.ts';
import { LEADER_LOG } from '../kit/replica-design.ts';
import { WRITE } from '../kit/trouble.ts';
import { message, times } from '../kit/write-steps.ts';
import { valuesOf } from '../settings.ts';
import { pbftMistakes } from './mistakes.ts';
import { pbft } from './pbft.ts';
import { type PbftConfig, type PbftDurable, type PbftMessage, type PbftState, SETTINGS } from './pbft-state.ts';

const definition = defineProtocol<PbftConfig, PbftState, PbftMessage, PbftDurable>({
  name: 'pbft',
  title: 'PBFT',
  description:
    'Practical Byzantine Fault Tolerance: three phases order requests among 3f + 1 replicas of which f may lie (Castro, Liskov, OSDI 1999).',
  card: 'pbft',
  nodes: { min: 4, max: 25, standard: 4 },
  firstBounds: { timeouts: 2, lateSteps: 1 },
  smallCluster: {
    nodes: 4,
    bounds: { termMax: 1, timeoutsMax: 1, lateStepsMax: 2 },
    crashes: 0,
    operations: [[WRITE]],
  },
  design: {
    ...LEADER_LOG,
    serves: ['decisions', 'copies'],
    faultModel: 'byzantine',
    copiesPerFailure: 3,
    messageDelays: 3,
    argument:
      'No two correct replicas execute different requests at one sequence number. Any two quorums share f + 1 replicas, so at least one correct one. It never signs two requests for one number, and it reports what it prepared to every later view.',
    // The number of its messages grows with the square of the nodes.
    bed: ({ replicas, noticeMs }) =>
      replicas < 4 || replicas > 7
        ? undefined
        : {
            nodes: replicas,
            settings: { request_timeout_ms: noticeMs, retransmit_ms: Math.ceil(noticeMs / 2) },
            clients: 2,
          },
    lying: (count) => ({ byzantine_nodes: String(count) }),
    write: (backups, quorum) => {
      const ends = ['n1', backups.at(-1)?.name ?? 'n1'];
      return [
        message('client', 'n1', 'request'),
        ...backups.map(({ name, nodes }) => message('n1', name, times('PRE-PREPARE', nodes))),
        { kind: 'note', over: ends, text: `PREPARE from all to all, until ${quorum} agree` },
        { kind: 'note', over: ends, text: `COMMIT from all to all, until ${quorum} agree` },
        message('n1', 'client', 'reply'),
        ...backups.map(({ name, nodes }) => message(name, 'client', times('reply', nodes))),
      ];
    },
  },
  settings: Object.values(SETTINGS),
  variants: pbftMistakes,
  protocol: pbft,
  configure: ({ nodes, settings }) => {
    const faults = Math.floor((nodes - 1) / 3);
    const quorum = Math.ceil((nodes + faults + 1) / 2);
    return {
      nodes,
      faults,
      quorum,
      commitQuorum: quorum,
      ...valuesOf(SETTINGS, settings),
      clientReplies: settings.client_replies === 'f+1' ? faults + 1 : 2 * faults + 1,
      reportsPrepared: true,
    };
  },
  check: ({ byzantine, nodes }) => {
    if (byzantine >= nodes)
      fail('input/conflict', {
        message: `${byzantine} of ${nodes} replicas cannot lie: properties are about the honest ones`,
        path: 'settings.byzantine_nodes',
        received: renderReceived(byzantine),
        expected: `fewer than ${nodes}; the protocol claims to tolerate ${Math.floor((nodes - 1) / 3)}`,
        nextStep: 'Give e.g. {"settings":{"byzantine_nodes":"1"}}.',
      });
  },
  nodeNames: ({ nodes }) => numbered(nodes),
  clients: {
    contacts: ({ nodes }) => firstNodes(nodes),
    choice: 'leader',
    asksAll: true,
    repeatsToAll: true,
    answersNeeded: ({ clientReplies }) => clientReplies,
  },
  workload: registerWorkload,
  history: () => 'linearizable',
  messagesPerOperation: ({ nodes }) => ({
    count: 2 * nodes * (nodes - 1),
    formula: '2n(n - 1): n - 1 pre-prepares, (n - 1)² prepares, n(n - 1) commits; checkpoints not counted',
  }),
});

export const pbftDefinition: typeof definition = {
  ...definition,
  configure: (setup) => (setup.nodes < 4 ? failTooFew(setup.nodes) : definition.configure(setup)),
};

function failTooFew(nodes: number): never {
  return fail('input/invalid', {
    message: 'pbft tolerates no liar among fewer than four replicas: n >= 3f + 1',
    path: 'nodes',
    received: renderReceived(nodes),
    expected: '3f + 1 nodes for f liars: 4, 7, 10, 13, ...',
    nextStep: 'Give e.g. {"nodes":4}.',
  });
}
