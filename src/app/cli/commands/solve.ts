/** `quorate solve`: builds a problem from a few options and calls the tool `solve_problem`. */
import type { Command } from 'commander';
import { inputSchemaOf } from '../../../runtime/registry/json-schema.ts';
import type { CommandContext } from '../context.ts';
import { addCommand, DETAILED } from '../help.ts';
import { applyAssignments } from '../input/assignments.ts';
import { type FieldFlags, fieldAssignments } from '../input/field-flags.ts';
import { repeatable } from '../input/repeatable.ts';
import { writeOutputFiles } from './output-files.ts';
import { pictureFiles, requestFiles } from './picture-files.ts';
import { runCall } from './run-call.ts';

/** Only the flags that the user sets are passed; the tool has defaults for the rest. */
const FIELDS = {
  nodes: 'nodes',
  failures: 'failure_tolerance',
  consistency: 'consistency_requirement',
  latencyMs: 'network_assumptions.latency_ms',
  partitionProbability: 'network_assumptions.partition_probability',
  byzantine: 'network_assumptions.byzantine_tolerance',
  maxWriteLatencyMs: 'max_write_latency_ms',
  rpoMs: 'rpo_ms',
  clientSites: 'client_sites',
} as const;

interface SolveFlags extends FieldFlags<typeof FIELDS> {
  readonly json?: true;
  readonly html?: string;
  readonly svg?: string;
}

export function addSolveCommand(program: Command, cli: CommandContext): void {
  addCommand(program, 'solve', {
    calls: { tool: 'solve_problem', argument: 'problem_type', fields: FIELDS },
    summary: 'recommend a protocol and settings, with failure scenarios and evidence',
    description:
      'Recommends a protocol for a distributed-systems problem, with its settings, a correctness argument and failure scenarios.\n\n' +
      'Exit codes: 0 solved, 1 the design does not meet a requirement, 2 bad input or a problem that no protocol can solve, 3 not modeled or undecided, 70 internal error.',
    examples: [
      ['quorate solve consensus --nodes 5 --failures 2', 'crash-tolerant consensus'],
      ['quorate solve consensus --nodes 7 --failures 2 --byzantine --latency-ms 20', 'Byzantine fault tolerance'],
      ['quorate solve consensus sites.paris=3 sites.rome=2 --html design.html', 'draw the effect of each loss'],
      [
        'quorate solve replication sites.us-east-1=1 sites.us-east-2=1 sites.us-west-2=1 --rpo-ms 0',
        'place the leader',
      ],
      ['quorate solve consensus --nodes 5 --failures 2 --json | jq .configuration', 'extract one field of the result'],
    ],
  })
    .argument('<type>', 'consensus, replication, partitioning, transaction or conflict')
    .argument('[key=value...]', 'other input fields, e.g. system=etcd sites.paris=3')
    .option('-n, --nodes <count>', 'number of nodes')
    .option('-f, --failures <count>', 'number of node failures to tolerate')
    .option('-c, --consistency <model>', 'strong, linearizable, causal or eventual')
    .option('--latency-ms <ms>', 'one-way latency between nodes')
    .option('--partition-probability <p>', 'probability that a node is partitioned, 0 to 1')
    .option('--byzantine', 'tolerate Byzantine faults as well as crashes')
    .option('--max-write-latency-ms <ms>', 'longest network time of a write')
    .option('--rpo-ms <ms>', 'acknowledged writes that a failure may lose, e.g. 0 or 5s')
    .option('--client-sites <site,...>', 'sites or cloud regions of the clients', repeatable, [])
    .option('--html <file>', 'write an HTML page with the effect of each loss')
    .option('--svg <file>', 'write only the diagram')
    .option('--detailed', DETAILED)
    .option('--json', 'print the result as JSON, as an agent receives it')
    .action(async (type: string, others: string[], flags: SolveFlags) => {
      const tool = cli.registry.find('solve_problem');
      const assignments = [`problem_type=${type}`, ...fieldAssignments(FIELDS, flags), ...others];
      const problem = applyAssignments({}, assignments, inputSchemaOf(tool));
      const files = pictureFiles(tool, flags);
      const exitCode = await runCall(cli, tool, requestFiles(problem, files), {
        json: flags.json === true,
        postProcess: (result) => writeOutputFiles(result, files, cli),
      });
      cli.setExitCode(exitCode);
    });
}
