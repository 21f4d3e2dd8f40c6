/**
 * Transactions across several participants: a commit protocol, and a replicated log that makes the decision durable.
 *
 * The pattern is chosen as in `plan_transaction`, for the isolation level that the consistency requirement implies.
 * With Byzantine faults, every replica executes the whole transaction as one command, so no commit protocol is needed.
 */

import type { ProtocolId } from '../../../src/catalog/knowledge/knowledge.generated.ts';
import { protocolCard } from '../../../src/catalog/knowledge/protocol-cards.ts';
import { message, type WriteStep } from '../../../src/engines/protocols/kit/write-steps.ts';
import { choosePattern, type EvaluatedPattern } from '../../../src/engines/transactions/choice/choose-pattern.ts';
import { outboxCondition } from '../../../src/engines/transactions/outbox-steps.ts';
import { titleOf } from '../../../src/engines/transactions/pattern.ts';
import { NO_REQUIREMENTS } from '../../../src/engines/transactions/requirements.ts';
import type { Step } from '../../../src/engines/transactions/step.ts';
import { capitalize } from '../../../src/kernel/format.ts';
import { arg, call, text } from '../../../src/kernel/text.ts';
import { renderSequenceDiagram } from '../../../src/render/diagrams/sequence-diagram.ts';
import { alternativesTo } from '../solution/candidates.ts';
import type { Distances } from '../solution/distances.ts';
import { precomputedExploration } from '../solution/explore.ts';
import { chooseGroup } from '../solution/group-choice.ts';
import type { Layer, Plan, SolveContext } from '../solution/plan.ts';
import { layerProof } from '../solution/proof.ts';
import { type ReplicaGroup, replicaGroup } from '../solution/replica-group.ts';
import { describeWait, replicaWait, type Wait } from '../solution/replica-wait.ts';
import type { Requirements } from '../solution/requirements.ts';

export function planTransactions(requirements: Requirements, context: SolveContext): Plan {
  const choice = chooseGroup(requirements);
  const group = replicaGroup(choice.chosen, requirements, context.budget);
  if (requirements.faultModel === 'byzantine') {
    return { protocol: group.card.name, group, alternatives: alternativesTo(choice), layer: SINGLE_COMMAND_LAYER };
  }
  const { chosen, others } = choosePattern({
    steps: PARTICIPANTS.map(stepAt),
    participants: PARTICIPANTS.map((name) => ({ name, canPrepare: true, canReserve: true })),
    requirements: {
      ...NO_REQUIREMENTS,
      isolation: requirements.consistency === 'eventual' ? 'none' : 'strict',
      isNonBlocking: true,
    },
  });
  const isSaga = chosen.pattern === 'saga';
  return {
    protocol: isSaga ? 'Saga with its log on Raft' : 'Two-phase commit over Raft groups',
    group,
    alternatives: others.filter(({ pattern }) => COMPARED.has(pattern)).map(whyNot),
    layer: isSaga ? sagaLayer(context) : commitLayer(group, requirements.distances, context),
  };
}

/** The problem does not name the participants, so assume three services that can undo their work. */
const PARTICIPANTS = ['first service', 'second service', 'third service'];

function stepAt(participant: string): Step {
  const action = `work of the ${participant}`;
  const rest = { kind: 'compensatable', isKindGiven: true, dependsOn: [], hasExternalEffect: false } as const;
  return { name: action, participant, action, compensation: { name: `undo ${action}` }, ...rest };
}

const COMPARED: ReadonlySet<string> = new Set(['2pc', 'paxos_commit', 'tcc', 'saga', '3pc']);

function whyNot({ pattern, objections, givesUp }: EvaluatedPattern): Plan['alternatives'][number] {
  const [objection] = objections;
  const reason = objection === undefined ? givesUp : `${capitalize(objection)}.`;
  return { protocol: `${titleOf(pattern)}${pattern === '2pc' ? ' with one coordinator node' : ''}`, why_not: reason };
}

const SINGLE_COMMAND_LAYER: Layer = {
  summary:
    'Transactions are strictly serializable, because each is one command, and every replica executes the commands in the same order.',
  proof: [
    'Transactions: replicas execute whole transactions one after another in the agreed order, which is a serial order. Execution is deterministic, so all replicas reach the same outcome.',
  ],
  assumptions: ['Every replica stores all data that a transaction touches, and executes it deterministically.'],
  references: ['schneider1990'],
};

const OTHER_PATTERNS = [
  `If the later steps of a transaction across systems cannot be rejected, such as sending a message, an outbox is enough. That is true ${outboxCondition()}.`,
  text`For existing databases or services, ${call('plan_transaction')} chooses a pattern from your steps.`,
];

function commitLayer(group: ReplicaGroup, distances: Distances, context: SolveContext): Layer {
  const { proof = [], ...layer } = layerOf('two-phase-commit', context);
  const span = 'until the decision (a round trip between leaders, then the commits of the vote and of the decision)';
  return {
    ...layer,
    summary: 'Transactions are strictly serializable, by strict two-phase locking.',
    conditions: [
      text`The coordinator and each participant are Raft groups, and ${arg('nodes')} is the size of each.`,
      'Every participant must be able to prepare, which most brokers and APIs cannot.',
      ...OTHER_PATTERNS,
    ],
    scope: 'one group',
    proof: [
      `${proof[0]} Isolation (argued, not model-checked): a transaction holds every lock until its decision, so the order of the decisions is a serial order that respects real time.`,
      ...proof.slice(1),
    ],
    scenarios: [
      {
        scenario: 'The coordinator’s leader crashes after the votes',
        behavior:
          'Participants that voted yes hold their locks until the next leader of the coordinator group finds or makes the decision; no participant decides alone.',
        recovery: 'The group elects a leader, which completes the transactions in doubt.',
      },
      {
        scenario: 'A participant has no quorum before it votes',
        behavior: 'The transaction aborts after a timeout, and the other participants release its locks.',
        recovery: 'The client retries the transaction.',
      },
      {
        scenario: 'Two transactions wait for each other’s locks',
        behavior: 'The older transaction aborts the younger one (wound-wait), so no deadlock lasts.',
        recovery: 'The client of the younger transaction retries with its original timestamp.',
      },
    ],
    // XA and PREPARE TRANSACTION do not replicate their coordinator.
    implementations: ['Google Spanner (over Paxos groups)'],
    references: [...(layer.references ?? []), 'gray2006'],
    diagram: diagramOf('coordinator', [
      ['participant', 'prepare', 'Raft commits the vote, and the locks stay', 'yes'],
      ['participant', 'commit', 'Raft commits the outcome, and the locks are released', 'done'],
    ]),
    latency: describeWait(decisionWait(group, distances), span, distances),
    throughput:
      'Bounded by the locks: transactions on the same keys run one at a time, each until its decision arrives.',
    availability: 'A transaction needs a quorum in the coordinator and in each of its participants.',
  };
}

/** Undefined if a distance is unknown, because the leader of a participant may be at any site. */
function decisionWait({ replicas, writeQuorum }: ReplicaGroup, distances: Distances): Wait | undefined {
  const commit = replicaWait(distances, { replicas, count: writeQuorum - 1, areNearest: true });
  const hop = replicaWait(distances, { replicas, count: 1, areNearest: false });
  if (commit?.minMs === undefined || hop?.minMs === undefined) return undefined;
  return { minMs: hop.minMs + 2 * commit.minMs, maxMs: hop.maxMs + 2 * commit.maxMs };
}

function sagaLayer(context: SolveContext): Layer {
  return {
    ...layerOf('saga', context),
    summary: 'Transactions have no isolation: each step commits on its own, and is compensated if a later one fails.',
    conditions: [text`The log is one Raft group, and ${arg('nodes')} is its size.`, ...OTHER_PATTERNS],
    scope: 'the log',
    scenarios: [
      {
        scenario: 'The orchestrator crashes between two steps',
        behavior:
          'The saga pauses until another orchestrator resumes it from the log; no lock is held in the meantime.',
        recovery: 'The new leader retries the last step, which is idempotent, and then continues or compensates.',
      },
      {
        scenario: 'A participant is down',
        behavior: "The participant's step is retried; after the last attempt the earlier steps are compensated.",
        recovery: 'Compensations are retried until they succeed.',
      },
    ],
    diagram: diagramOf('orchestrator', [
      ['first service', 'step 1', 'commits, and others see it', 'done'],
      ['second service', 'step 2', 'commits, and others see it', 'done'],
    ]),
    latency: 'The sum of the latencies of the steps, plus one commit of the log for each step.',
    throughput: 'Bounded by the slowest participant, and by the leader of the log, which records every step.',
    availability: 'A saga also waits for the participant of each step.',
    assumptions: ['Every step has a compensation, and steps and compensations are idempotent.'],
  };
}

function layerOf(id: ProtocolId, context: SolveContext): Omit<Layer, 'summary'> {
  const card = protocolCard(id);
  const exploration = precomputedExploration(id, context);
  return {
    proof: layerProof(card),
    references: card.references,
    implementations: card.implementations,
    explorations: exploration === undefined ? [] : [exploration],
  };
}

type Round = readonly [to: string, request: string, effect: string, reply: string];

/** The driver logs the result of each round before the next one. */
function diagramOf(driver: string, rounds: readonly Round[]): string {
  const steps = rounds.flatMap(([to, request, effect, reply]): WriteStep[] => [
    message(driver, to, request),
    { kind: 'note', over: [to], text: effect },
    message(to, driver, reply),
    { kind: 'note', over: [driver], text: 'Raft commits the result' },
  ]);
  return renderSequenceDiagram({ participants: [driver, ...new Set(rounds.map(([to]) => to))], steps });
}
