/** The question families, and generation of a question from a family, size and seed. */
import { closestName } from '../../../kernel/closest-name.ts';
import { fail } from '../../../kernel/failure.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { EvalCase } from '../cases/eval-case.ts';
import { causalOrder } from './causal-order.ts';
import { clusterIncident } from './cluster-incident.ts';
import { crashedOperations } from './crashed-operations.ts';
import { etcdRecovery } from './etcd-recovery.ts';
import type { Family, Instance } from './family.ts';
import { fencingSpecification } from './fencing-specification.ts';
import { gridRacks } from './grid-racks.ts';
import { hashSlots } from './hash-slots.ts';
import { layeredIncident } from './layered-incident.ts';
import { nestedQuorums } from './nested-quorums.ts';
import { nodeProgram } from './node-program/node-program.ts';
import { observedRemoveSet } from './observed-remove-set.ts';
import { programSettings } from './program-settings/program-settings.ts';
import { queueSpecification } from './queue-specification.ts';
import { raftRules } from './raft-rules.ts';
import { raftScenario } from './raft-scenario/raft-scenario.ts';
import { raftVotes } from './raft-votes.ts';
import { registerHistory } from './register-history.ts';
import { registerTransactions } from './register-transactions.ts';
import { serviceTest } from './service-test.ts';
import { transactionHistory } from './transaction-history.ts';
import { weightedVotes } from './weighted-votes.ts';

export const FAMILIES: readonly Family[] = [
  weightedVotes,
  registerHistory,
  transactionHistory,
  clusterIncident,
  causalOrder,
  observedRemoveSet,
  hashSlots,
  raftVotes,
  crashedOperations,
  registerTransactions,
  nestedQuorums,
  layeredIncident,
  fencingSpecification,
  nodeProgram,
  raftRules,
  queueSpecification,
  gridRacks,
  programSettings,
  etcdRecovery,
  raftScenario,
  serviceTest,
];

export interface InstanceRequest {
  readonly family: string;
  readonly size: number;
  readonly seed: number;
}

/**
 * The content is generated lazily, because many commands need only a few questions and large questions take seconds.
 */
export function generateCase({ family: name, size, seed }: InstanceRequest): EvalCase {
  const family = findFamily(name);
  if (size < family.sizeMin || size > family.sizeMax) failOnSize(family, size);
  let instance: Instance | undefined;
  const getInstance = (): Instance => {
    instance ??= family.generate(size, createPrng(seed).fork(name));
    return instance;
  };
  return {
    id: `${name}-${size}-${seed}`,
    source: `generated: ${name}, ${size} ${family.unit}, seed ${seed}`,
    topic: 'generated',
    get question() {
      return getInstance().question;
    },
    get answer() {
      return getInstance().answer;
    },
    get grading() {
      return getInstance().grading;
    },
    get calls() {
      return getInstance().calls;
    },
    get files() {
      return getInstance().files ?? {};
    },
  };
}

function findFamily(name: string): Family {
  const names = FAMILIES.map((each) => each.name);
  const closest = FAMILIES.find((each) => each.name === closestName(name, names)) ?? weightedVotes;
  return (
    FAMILIES.find((each) => each.name === name) ??
    fail('eval/unreadable_case', {
      message: 'unknown question family',
      received: JSON.stringify(name),
      expected: `one of ${names.join(', ')}`,
      nextStep: `quorate eval generate ${closest.name} --size ${closest.sizeMin} --seed 1`,
    })
  );
}

function failOnSize({ name, unit, sizeMin, sizeMax }: Family, size: number): never {
  return fail('eval/unreadable_case', {
    message: `${name} does not support this size`,
    received: `${size} ${unit}`,
    expected: `${sizeMin} to ${sizeMax} ${unit}`,
    nextStep: `quorate eval generate ${name} --size ${sizeMin} --seed 1`,
  });
}
