/**
 * `quorate simulate`: simulates a protocol under faults with the tool `run_simulation`, and writes diagrams of the
 * reported run to files.
 */

import type { Command } from 'commander';
import { inputSchemaOf } from '../../../runtime/registry/json-schema.ts';
import type { CommandContext } from '../context.ts';
import { addCommand, DETAILED } from '../help.ts';
import { applyAssignments } from '../input/assignments.ts';
import { type FieldFlags, fieldAssignments } from '../input/field-flags.ts';
import { repeatable } from '../input/repeatable.ts';
import { resolveReplayToken } from '../input/replay-argument.ts';
import { type FileFlags, outputFiles, writeOutputFiles } from './output-files.ts';
import { runCall } from './run-call.ts';

const FIELDS = {
  nodes: 'nodes',
  variant: 'variant',
  scenario: 'scenario',
  runs: 'runs',
  seed: 'seed',
  durationMs: 'duration_ms',
  replay: 'replay',
  safetyOnly: 'safety_only',
} as const;

/** Maps each output file flag to its result field. */
const FILES = { svg: 'space_time_svg', html: 'page_html', shiviz: 'shiviz' } as const;

interface SimulateFlags extends FieldFlags<typeof FIELDS>, FileFlags<typeof FILES> {
  readonly set: readonly string[];
  readonly json?: true;
}

export function addSimulateCommand(program: Command, cli: CommandContext): void {
  addCommand(program, 'simulate', {
    calls: { tool: 'run_simulation', argument: 'protocol', fields: { ...FIELDS, set: 'settings' } },
    summary: 'simulate a protocol under faults and check its properties',
    description:
      'Runs a protocol in virtual time under a workload and faults, checks its properties at every step, and shrinks a ' +
      'violation to a minimal counterexample. Pass other input fields as key=value, as in `quorate call`.\n\n' +
      'Exit codes: 0 every property held, 1 a property was violated or writes never resumed, 2 bad input, ' +
      '3 no verdict, 70 internal error.',
    examples: [
      ['quorate simulate raft --nodes 5 --runs 100', 'a hundred random fault schedules'],
      ['quorate simulate raft --nodes 3 --scenario majority-partition --svg run.svg', 'one scenario, with a diagram'],
      ['quorate simulate primary-backup --set mode=asynchronous --html run.html', 'writes that a failover loses'],
    ],
  })
    .argument('[protocol]', 'raft, multi-paxos, pbft, primary-backup, dynamo, two-phase-commit, …')
    .argument('[key=value...]', 'other input fields, e.g. network.loss_probability=0.1 workload.clients=10')
    .option('-n, --nodes <count>', 'number of replicas')
    .option('--variant <name>', 'enable a seeded bug; an unknown name lists the variants')
    .option('--set <name=value>', 'a setting of the protocol, e.g. pre_vote=false; repeatable', repeatable, [])
    .option('--scenario <name>', 'swarm (random faults derived from the seed), none, or e.g. minority-partition')
    .option('--runs <count>', 'number of runs')
    .option('--seed <seed>', 'seed of the first run')
    .option('--duration-ms <ms>', 'duration of the fault phase, in virtual time')
    .option('--safety-only', 'judge only safety, so that writes need not resume')
    .option('--replay <id>', 'replay a counterexample, from its id or its token')
    .option('--svg <file>', 'write the space-time diagram of the reported run')
    .option('--html <file>', 'write the diagram as a zoomable HTML page')
    .option('--shiviz <file>', 'write the run as a ShiViz log')
    .option('--detailed', DETAILED)
    .option('--json', 'print the result as JSON, as an agent receives it')
    .action(async (protocol: string | undefined, assignments: string[], flags: SimulateFlags) => {
      const tool = cli.registry.find('run_simulation');
      // With --replay the protocol may be omitted, so the first argument may be an assignment.
      const protocolAssignments =
        protocol === undefined ? [] : [protocol.includes('=') ? protocol : `protocol=${protocol}`];
      const settings = flags.set.map((setting) => `settings.${setting}`);
      const replay = flags.replay === undefined ? undefined : await resolveReplayToken(String(flags.replay), cli.runs);
      const allAssignments = [
        ...protocolAssignments,
        ...fieldAssignments(FIELDS, { ...flags, replay }),
        ...settings,
        ...assignments,
      ];
      const files = outputFiles(FILES, flags);
      const include = files.map(({ field }) => field);
      const input = {
        ...(applyAssignments({}, allAssignments, inputSchemaOf(tool)) as object),
        ...(include.length > 0 && { include }),
      };
      const code = await runCall(cli, tool, input, {
        json: flags.json === true,
        postProcess: (result) => writeOutputFiles(result, files, cli),
      });
      cli.setExitCode(code);
    });
}
