/** `quorate quorum`: computes which failures a cluster survives, with the tool `analyze_quorum`. */
import { type Command, Option } from 'commander';
import { defined } from '../../../kernel/defined.ts';
import { inputSchemaOf } from '../../../runtime/registry/json-schema.ts';
import type { CommandContext } from '../context.ts';
import { addCommand, DETAILED, type Examples } from '../help.ts';
import { applyAssignments } from '../input/assignments.ts';
import { type ClusterFlags, clusterAssignments } from '../input/cluster-arguments.ts';
import { type FieldFlags, fieldAssignments } from '../input/field-flags.ts';
import { repeatable } from '../input/repeatable.ts';
import { writeOutputFiles } from './output-files.ts';
import { pictureFiles, requestFiles } from './picture-files.ts';
import { runCall } from './run-call.ts';

const FIELDS = {
  failures: 'failure_tolerance',
  survive: 'survive',
  down: 'down',
  behind: 'behind',
  noWriteLoss: 'no_write_loss',
  replicationFactor: 'replication_factor',
  faultModel: 'fault_model',
  availability: 'node_availability',
} as const;

interface QuorumFlags extends FieldFlags<typeof FIELDS>, ClusterFlags {
  readonly plan?: string;
  readonly json?: true;
  readonly html?: string;
  readonly svg?: string;
}

const EXAMPLES: Examples = [
  ['quorate quorum etcd --nodes 5', 'how many nodes may fail'],
  ['quorate quorum etcd --sites paris=3,rome=2 --survive site', 'whether the cluster survives the loss of any site'],
  ['quorate quorum etcd --nodes 5 --down n1,n2', 'whether reads and writes continue during an outage'],
  [
    'quorate quorum kafka --nodes 3 --replication-factor 3 --set acks=all --set min.insync.replicas=2 --failures 1',
    'whether these settings tolerate a failed broker',
  ],
  ['quorate quorum 5 --availability 0.99', 'majority quorums, and their downtime per year'],
  ['quorate quorum 5 --reads 2 --writes 4', 'whether read and write quorums intersect'],
];

export function addQuorumCommand(program: Command, cli: CommandContext): void {
  const noWriteLoss = new Option('--no-write-loss', 'also require that these failures lose no acknowledged write');
  // Commander would read this flag as the negation of --write-loss.
  noWriteLoss.negate = false;
  addCommand(program, 'quorum', {
    calls: {
      tool: 'analyze_quorum',
      argument: 'system',
      fields: {
        ...FIELDS,
        nodes: 'node_count',
        sites: 'sites',
        set: 'settings',
        reads: 'reads',
        writes: 'writes',
        plan: 'plan',
      },
    },
    summary: 'compute which node and site failures a cluster survives',
    description:
      'Computes the quorums of a cluster, and whether reads and writes continue after the loss of nodes or sites. ' +
      'Without a product, the quorums are majorities. `quorate tools analyze_quorum` lists the other input fields.\n\n' +
      'Exit codes: 0 the requirements hold, 1 one is violated, 2 bad input, 3 unknown, 70 internal error.',
    examples: EXAMPLES,
  })
    .argument('[system]', 'a product such as etcd, kafka, mongodb or zookeeper, or the number of nodes')
    .argument('[key=value...]', 'other input fields, e.g. construction=grid shape=[3,3]')
    .option('-n, --nodes <count>', 'cluster size: members, servers, replicas or brokers; a count, or names, e.g. a,b,c')
    .option(
      '--sites <name=count,...>',
      'nodes in each site, zone, region or datacenter, e.g. paris=3,rome=2',
      repeatable,
      [],
    )
    .option('--set <name=value>', 'a setting of the product, e.g. min.insync.replicas=2; repeatable', repeatable, [])
    .option('--replication-factor <count>', 'replicas of each item')
    .option('-f, --failures <count>', 'require that the cluster tolerates this many node failures')
    .option('--survive <kind,...>', 'require that it survives the loss of any node, site or region', repeatable, [])
    .option('--down <name,...>', 'nodes or sites that are down; nodes are named n1, n2, … by default', repeatable, [])
    .option('--behind <name,...>', 'nodes that are up but lag', repeatable, [])
    .option('--plan <steps>', "check each step of your plan, e.g. 'add-learner d; wait; promote d; remove a'")
    .addOption(noWriteLoss)
    .option('--fault-model <model>', 'crash, byzantine or hybrid; default crash')
    .option('--availability <p>', 'probability that a node is up, e.g. 0.99')
    .option('--reads <quorums>', "read quorums: their size, or an expression such as 'a*b + c'")
    .option('--writes <quorums>', 'write quorums, in the same form')
    .option('--html <file>', 'write an HTML page with the effect of each loss')
    .option('--svg <file>', 'write only the diagram')
    .option('--detailed', DETAILED)
    .option('--json', 'print the result as JSON, as an agent receives it')
    .action(async (_system: unknown, _others: unknown, flags: QuorumFlags, { args }: Command) => {
      const tool = cli.registry.find('analyze_quorum');
      const assignments = [...fieldAssignments(FIELDS, flags), ...clusterAssignments(args, flags)];
      const input = applyAssignments(defined({ plan: flags.plan }), assignments, inputSchemaOf(tool));
      const files = pictureFiles(tool, flags);
      const exitCode = await runCall(cli, tool, requestFiles(input, files), {
        json: flags.json === true,
        postProcess: (result) => writeOutputFiles(result, files, cli),
      });
      cli.setExitCode(exitCode);
    });
}
