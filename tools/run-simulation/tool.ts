import { respellProtocol } from '../../src/engines/protocols/names.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { PAGE_HTML_FIELD } from '../../src/runtime/registry/result-page.ts';
import { briefSimulation } from './brief-simulation.ts';
import { simulatePart } from './handler.ts';
import { ignoredBySimulation } from './ignored.ts';
import { SIMULATION_INPUT_RULES } from './input-rules.ts';
import { simulationNames } from './names.ts';
import { simulateEachReading } from './other-scenarios.ts';
import { simulationRequestSchema, simulationResultSchema } from './schema.ts';
import { declinedFields } from './unsimulated.ts';

export const runSimulation = defineTool({
  name: 'run_simulation',
  title: 'Simulate a protocol under faults',
  description:
    'Simulates Raft, Paxos, Zab, PBFT, primary-backup, Dynamo, gossip, a distributed lock (lease, Redlock, fencing ' +
    'token) or a product such as Redis Sentinel under a network partition, crash, pause or clock skew: data loss, ' +
    'latency, availability.',
  useWhen: 'asking what happens in a failover or leader election',
  notFor: 'proof over all schedules (check_model)',
  input: simulationRequestSchema,
  output: simulationResultSchema,
  briefKeeps: [
    'names',
    'invariants?.name',
    'invariants?.verdict',
    'metrics?.operations',
    'counterexample.property',
    'counterexample.explanation',
  ],
  isLongRunning: true,
  showsPage: true,
  diagram: PAGE_HTML_FIELD,
  examples: [
    {
      title: 'Raft with five nodes under random faults',
      input: { protocol: 'raft', nodes: 5, runs: 3, duration_ms: 3000 },
    },
    {
      title: 'The leader of three nodes is partitioned for one second',
      input: {
        protocol: 'raft',
        nodes: 3,
        runs: 2,
        duration_ms: 3000,
        faults: [{ kind: 'partition', at_ms: 1000, until_ms: 2000, nodes: ['leader'] }],
      },
    },
    {
      title: 'Asynchronous replication loses writes at failover',
      input: { protocol: 'primary-backup', settings: { mode: 'asynchronous' }, runs: 3, duration_ms: 2000 },
    },
    {
      title: 'Analysis of the state of a real Raft cluster',
      input: {
        protocol: 'raft',
        nodes: 3,
        runs: 1,
        duration_ms: 1000,
        scenario: 'none',
        given_states: [
          { term: 2, log: [1, 1, 2], commit_index: 2, role: 'leader' },
          { term: 2, log: [1, 1] },
          { term: 2, log: [1, 1] },
        ],
      },
    },
    {
      title: 'The value that a new Paxos proposer must propose, given the acceptor states',
      input: {
        protocol: 'paxos',
        runs: 1,
        duration_ms: 1000,
        scenario: 'none',
        given_states: [
          { promised: '1.n1', accepted_in: '1.n1', accepted: 7 },
          { promised: '2.n2' },
          { promised: '2.n2' },
        ],
      },
    },
    {
      title: 'PBFT needs four nodes to tolerate one Byzantine node',
      input: { protocol: 'pbft', nodes: 3 },
      fails: 'input/invalid',
    },
    { title: 'An invalid replay token', input: { replay: 'q1.00000000.e30' }, fails: 'simulation/foreign_token' },
  ],
  part: (part, { budget }) => simulatePart(part, budget),
  inputRules: [respellProtocol, ...SIMULATION_INPUT_RULES],
  declinedFields,
  run: (request, context) => simulationNames(request) ?? simulateEachReading(request, context),
  ignored: ignoredBySimulation,
  brief: briefSimulation,
});
