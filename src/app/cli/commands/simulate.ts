/**
 * `quorate simulate`: runs a protocol under faults, with the tool `run_simulation`; diagrams of the shown run go to
 * files.
 */

import type { Command } from 'commander';
import { inputSchemaOf } from '../../../runtime/registry/json-schema.ts';
import type { Session } from '../context.ts';
import { addCommand } from '../help.ts';
import { applyAssignments } from '../input/assignments.ts';
import { type FieldFlags, fieldAssignments } from '../input/field-flags.ts';
import { repeatable } from '../input/repeatable.ts';
import { answerCall } from './answer-call.ts';
import { answerFiles, type FileFlags, writeAnswerFiles } from './answer-files.ts';

const FIELDS = {
  nodes: 'nodes',
  variant: 'variant',
  scenario: 'scenario',
  runs: 'runs',
  seed: 'seed',
  durationMs: 'duration_ms',
  replay: 'replay',
} as const;

/** Flags for files of the run, with the member of the answer that holds each. */
const FILES = { svg: 'space_time_svg', html: 'page_html', shiviz: 'shiviz' } as const;

interface SimulateFlags extends FieldFlags<typeof FIELDS>, FileFlags<typeof FILES> {
  readonly set: readonly string[];
  readonly json?: true;
}

export function addSimulateCommand(program: Command, commandLine: Session): void {
  addCommand(program, 'simulate', {
    summary: 'run a protocol under faults, and see what breaks',
    description:
      'Runs a protocol in virtual time under a workload and faults, checks its properties at every step, and reduces a ' +
      'violation to the smallest run that shows it. Give other fields of the input as key=value, as in `quorate call`.\n\n' +
      'Exit codes: 0 every property held, 1 a property was violated, 2 bad input, 3 stopped early or not ' +
      'exercised, 70 internal error.',
    examples: [
      ['quorate simulate raft --nodes 5 --runs 100', 'a hundred random fault schedules'],
      ['quorate simulate raft --nodes 3 --scenario majority-partition --svg run.svg', 'one scenario, drawn'],
      ['quorate simulate primary-backup --set mode=asynchronous --html run.html', 'writes that a failover loses'],
    ],
  })
    .argument('[protocol]', 'raft, multi-paxos, pbft, primary-backup, dynamo, two-phase-commit, …')
    .argument('[key=value...]', 'other fields of the input, e.g. network.loss_probability=0.1 workload.clients=10')
    .option('-n, --nodes <count>', 'number of replicas')
    .option('--variant <name>', 'build in a known mistake; an unknown name lists them')
    .option('--set <name=value>', 'a setting of the protocol, e.g. pre_vote=false; repeatable', repeatable, [])
    .option('--scenario <name>', 'swarm (faults drawn from the seed), none, or e.g. minority-partition')
    .option('--runs <count>', 'number of runs')
    .option('--seed <seed>', 'seed of the first run')
    .option('--duration-ms <ms>', 'virtual time with faults')
    .option('--replay <token>', 'replay a counterexample')
    .option('--svg <file>', 'write the space-time diagram of the shown run')
    .option('--html <file>', 'write it as a page that can be zoomed')
    .option('--shiviz <file>', 'write it as a log for ShiViz')
    .option('--json', 'print the answer as an agent gets it')
    .action(async (protocol: string | undefined, assignments: string[], flags: SimulateFlags) => {
      const tool = commandLine.registry.find('run_simulation');
      // With --replay the protocol may be omitted, so the first argument may be an assignment.
      const named = protocol === undefined ? [] : [protocol.includes('=') ? protocol : `protocol=${protocol}`];
      const settings = flags.set.map((setting) => `settings.${setting}`);
      const given = [...named, ...fieldAssignments(FIELDS, flags), ...settings, ...assignments];
      const files = answerFiles(FILES, flags);
      const include = files.map(({ member }) => member);
      const input = {
        ...(applyAssignments({}, given, inputSchemaOf(tool)) as object),
        ...(include.length > 0 && { include }),
      };
      const code = await answerCall(commandLine, tool, input, {
        json: flags.json === true,
        shown: (answer, executor) => writeAnswerFiles(answer, files, executor, commandLine.terminal),
      });
      commandLine.setExitCode(code);
    });
}
