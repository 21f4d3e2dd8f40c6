/**
 * Transactions across several participants: a commit protocol, and a replicated log that makes the decision durable.
 *
 * The pattern is chosen as in `plan_transaction`, for the isolation level that the consistency requirement implies.
 * With Byzantine faults, every replica executes the whole transaction as one command, so no commit protocol is needed.
 */

import type { ProtocolId } from '../../../src/catalog/knowledge/knowledge.generated.ts';
import { protocolCard } from '../../../src/catalog/knowledge/protocol-cards.ts';
import { choosePattern, type EvaluatedPattern } from '../../../src/engines/transactions/choice/choose-pattern.ts';
import { titleOf } from '../../../src/engines/transactions/pattern.ts';
import { NO_REQUIREMENTS } from '../../../src/engines/transactions/requirements.ts';
import type { Step } from '../../../src/engines/transactions/step.ts';
import { capitalize } from '../../../src/kernel/format.ts';
import { alternativesTo } from '../solution/candidates.ts';
import { describeRuns } from '../solution/describe-results.ts';
import { precomputedExploration } from '../solution/explore.ts';
import { chooseGroup } from '../solution/group-choice.ts';
import { observe } from '../solution/observe.ts';
import type { Layer, NamedObservation, Plan, SolveContext } from '../solution/plan.ts';
import { layerProof } from '../solution/proof.ts';
import { type ReplicaGroup, replicaGroup } from '../solution/replica-group.ts';
import type { Requirements } from '../solution/requirements.ts';
import type { ClusterConfig, FaultScenario } from '../solution/simulation-request.ts';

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
      isolation: requirements.consistency === 'linearizable' ? 'strict' : 'none',
      isNonBlocking: true,
    },
  });
  const isSaga = chosen.pattern === 'saga';
  return {
    protocol: isSaga ? 'Saga with its log on Raft' : 'Two-phase commit over Raft groups',
    group,
    alternatives: others.filter(({ pattern }) => COMPARED.has(pattern)).map(whyNot),
    layer: isSaga ? sagaLayer(group, context) : commitLayer(group, context),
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
  return { protocol: titleOf(pattern), why_not: reason };
}

const SINGLE_COMMAND_LAYER: Layer = {
  summary:
    'Each transaction is one command, and every replica executes all commands in the same order, so no separate commit is needed.',
  proof: [
    'Transactions: replicas execute whole transactions one after another in the agreed order, which is a serial order. Execution is deterministic, so all replicas reach the same outcome.',
  ],
  assumptions: ['Every replica stores all data that a transaction touches, and executes it deterministically.'],
  references: ['schneider1990'],
};

function commitLayer(group: ReplicaGroup, context: SolveContext): Layer {
  const cluster = clusterConfigOf('two-phase-commit', group);
  return {
    ...layerOf('two-phase-commit', context),
    summary:
      'Coordinator and participants are Raft groups (Paxos Commit, Gray and Lamport 2006), so a crash delays the decision by a failover instead of blocking it.',
    condition: 'Every participant must be able to prepare, which most brokers and APIs cannot.',
    ...simulateScenarios(cluster, context, [
      {
        name: 'coordinator down',
        fault: { kind: 'leader_down' },
        scenario: 'The coordinator crashes after the votes',
        behavior:
          'Participants that voted yes hold their locks until the next leader of the coordinator group reads the decision from the log; no participant decides alone.',
        recovery: 'The group elects a leader, which completes the transactions in doubt.',
      },
      {
        name: 'participant down',
        fault: { kind: 'nodes_down', count: 1 },
        scenario: 'A participant is down before it votes',
        behavior: 'The transaction aborts after a timeout, and its locks are released.',
        recovery: 'The client retries with the same id.',
      },
    ]),
    latency: `A transaction takes two consecutive commits (prepare, then decide): about ${8 * group.oneWayMs} ms between nodes.`,
    throughput: 'Transactions on the same keys block each other for that long.',
  };
}

function sagaLayer(group: ReplicaGroup, context: SolveContext): Layer {
  const cluster = clusterConfigOf('saga', group);
  return {
    ...layerOf('saga', context),
    summary:
      'Each step commits on its own and is compensated if a later one fails; other transactions see the intermediate states.',
    ...simulateScenarios(cluster, context, [
      {
        name: 'orchestrator down',
        fault: { kind: 'leader_down' },
        scenario: 'The orchestrator crashes between two steps',
        behavior:
          'The saga pauses until another orchestrator resumes it from the log; no lock is held in the meantime.',
        recovery: 'The new leader retries the last step, which is idempotent, and then continues or compensates.',
      },
      {
        name: 'participant down',
        fault: { kind: 'nodes_down', count: 1 },
        scenario: 'A participant is down',
        behavior: "The participant's step is retried; after the last attempt the earlier steps are compensated.",
        recovery: 'Compensations are retried until they succeed.',
      },
    ]),
    latency: 'The latency of a saga is the sum of the latencies of its steps.',
    assumptions: ['Every step has a compensation, and steps and compensations are idempotent.'],
  };
}

function clusterConfigOf(protocol: string, { noticeMs, oneWayMs }: ReplicaGroup): ClusterConfig {
  return { protocol, nodes: PARTICIPANTS.length, settings: { retry_ms: String(noticeMs) }, noticeMs, oneWayMs };
}

function layerOf(id: ProtocolId, context: SolveContext): Omit<Layer, 'summary'> {
  const card = protocolCard(id);
  const exploration = precomputedExploration(id, context);
  return {
    proof: layerProof(card),
    references: id === 'two-phase-commit' ? [...card.references, 'gray2006'] : card.references,
    implementations: card.implementations,
    explorations: exploration === undefined ? [] : [exploration],
  };
}

interface ScenarioSpec {
  readonly name: string;
  readonly fault: FaultScenario;
  readonly scenario: string;
  readonly behavior: string;
  readonly recovery: string;
}

function simulateScenarios(
  cluster: ClusterConfig,
  { budget, isBrief = false }: SolveContext,
  specs: readonly ScenarioSpec[],
): Pick<Layer, 'scenarios' | 'observations'> {
  const observations: NamedObservation[] = [];
  const scenarios = specs.map(({ name, fault, scenario, behavior, recovery }) => {
    const observation = isBrief ? undefined : observe(cluster, fault, budget);
    if (observation !== undefined) observations.push({ name, observation });
    return { scenario, behavior: `${behavior}${describeRuns(observation)}`, recovery };
  });
  return { scenarios, observations };
}
