/**
 * `quorate solve`: a problem given by a few options, for the tool `solve_problem`.
 */
import type { Command } from 'commander';
import { inputSchemaOf } from '../../../runtime/registry/json-schema.ts';
import type { Session } from '../context.ts';
import { addCommand } from '../help.ts';
import { applyAssignments } from '../input/assignments.ts';
import { type FieldFlags, fieldAssignments } from '../input/field-flags.ts';
import { answerCall } from './answer-call.ts';

/** Only what the user gives; the tool has defaults for the rest. */
const FIELDS = {
  nodes: 'nodes',
  failures: 'failure_tolerance',
  consistency: 'consistency_requirement',
  latencyMs: 'network_assumptions.latency_ms',
  partitionProbability: 'network_assumptions.partition_probability',
  byzantine: 'network_assumptions.byzantine_tolerance',
} as const;

interface SolveFlags extends FieldFlags<typeof FIELDS> {
  readonly json?: true;
}

export function addSolveCommand(program: Command, commandLine: Session): void {
  addCommand(program, 'solve', {
    summary: 'solve a problem: protocol, settings, failures, evidence',
    description:
      'Solves a distributed problem: a protocol, its settings, why it is correct, and what failures do to it.\n\n' +
      'Exit codes: 0 solved, 2 bad input or a problem that no protocol can solve, 70 internal error.',
    examples: [
      ['quorate solve consensus --nodes 5 --failures 2', 'the classical case'],
      ['quorate solve consensus --nodes 7 --failures 2 --byzantine --latency-ms 20', 'nodes that may lie'],
      ['quorate solve consensus --nodes 5 --failures 2 --json | jq .configuration', 'one part of the answer'],
    ],
  })
    .argument('<type>', 'consensus, replication, partitioning, transaction or conflict')
    .option('-n, --nodes <count>', 'number of nodes')
    .option('-f, --failures <count>', 'node failures to survive')
    .option('-c, --consistency <model>', 'strong, linearizable, causal or eventual')
    .option('--latency-ms <ms>', 'one-way latency between nodes')
    .option('--partition-probability <p>', 'probability that a node is cut off, 0 to 1')
    .option('--byzantine', 'nodes may lie as well as crash')
    .option('--json', 'print the answer as an agent gets it')
    .action(async (type: string, flags: SolveFlags) => {
      const tool = commandLine.registry.find('solve_problem');
      const given = [`problem_type=${type}`, ...fieldAssignments(FIELDS, flags)];
      const problem = applyAssignments({}, given, inputSchemaOf(tool));
      commandLine.setExitCode(await answerCall(commandLine, tool, problem, { json: flags.json === true }));
    });
}
