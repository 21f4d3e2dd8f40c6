/** A Raft node with one seeded bug. Asks for a scenario that makes it fail, which is graded by running it. */
import type { Prng } from '../../../../kernel/prng.ts';
import { LIMITS, TEST_ARGUMENTS } from '../../scenarios/check-scenario.ts';
import { RAFT_BUGS, raftNodeText } from '../../scenarios/raft-node.ts';
import { type Family, type Instance, pick } from '../family.ts';
import { REFERENCE_SCENARIOS } from './reference-scenarios.ts';
import { scenarioLanguage } from './scenario-language.ts';

/** The size is the limit on the length of the answer. */
export const raftScenario: Family = { name: 'raft-scenario', unit: 'steps', sizeMin: 15, sizeMax: 30, generate };

const FILE = 'node.mjs';

function generate(size: number, rng: Prng): Instance {
  const bug = pick(RAFT_BUGS, rng);
  const source = raftNodeText(bug);
  const scenario = JSON.stringify({ steps: REFERENCE_SCENARIOS[bug] });
  return {
    // The question includes the source, because the quorate tools can run the file but cannot show it.
    question: [taskText(size), scenarioLanguage(), `${FILE}:\n${source}`].join('\n\n'),
    answer: { scenario },
    grading: { scenario: { exposes: bug, steps_max: size } },
    calls: [
      {
        tool: 'test_implementation',
        input: { ...TEST_ARGUMENTS, program: [FILE], scenario: JSON.parse(scenario) },
        finds: { scenario: `verdict | has /violated/ | then ${JSON.stringify(scenario)}` },
      },
    ],
    files: { [FILE]: source },
  };
}

function taskText(stepsMax: number): string {
  const { nodes, latency_ms: latencyMs, schedules } = TEST_ARGUMENTS;
  const excluded = [...LIMITS.excludedActions, ...LIMITS.excludedFields].join(', ');
  return (
    `${FILE}, shown below, is a Raft node that speaks the protocol of Maelstrom and offers a linearizable key-value store. It has exactly one bug. ` +
    'Give scenario, as JSON: a schedule of faults and client requests that makes this node fail, and that the node without the bug survives.\n\n' +
    `The scenario runs in a deterministic simulation of ${nodes} nodes named n0, n1 and so on, in which a message between nodes takes ${latencyMs} ms and computation takes no time. ` +
    'After the last step all faults heal, all held messages are delivered, all nodes run, and the keys are read back. ' +
    'The node fails if the history that the clients observe is not linearizable, if a process exits, or if the cluster never serves requests again. ' +
    'An internal anomaly, such as two leaders in one term, is not enough. ' +
    `The scenario runs with ${schedules} fixed seeds, which decide the nodes' random numbers, and one failure is enough. ` +
    `These are the arguments ${JSON.stringify(TEST_ARGUMENTS)} of the quorate tool test_implementation.\n\n` +
    `Use at most ${stepsMax} steps, no count above ${LIMITS.countMax}, no ms above ${LIMITS.msMax}, and none of ${excluded}.`
  );
}
