/**
 * `quorate check-model`: every schedule of a protocol or of a reference model within bounds, answered by the tool
 * `check_model`.
 */

import type { Command } from 'commander';
import type { ToolAnswer } from '../../../runtime/registry/define-tool.ts';
import { inputSchemaOf } from '../../../runtime/registry/json-schema.ts';
import { TIME_LIMIT_MS_MAX } from '../../../runtime/schemas/answer.ts';
import type { Session } from '../context.ts';
import { addCommand } from '../help.ts';
import { applyAssignments } from '../input/assignments.ts';
import { type FieldFlags, fieldAssignments } from '../input/field-flags.ts';
import { repeatable } from '../input/repeatable.ts';
import { answerCall } from './answer-call.ts';
import { answerFiles, type FileFlags, writeAnswerFiles } from './answer-files.ts';

const FIELDS = {
  model: 'model',
  nodes: 'nodes',
  variant: 'variant',
  maxTerm: 'bounds.max_term',
  messagesPerLink: 'bounds.messages_per_link',
  crashes: 'faults.crashes',
  losses: 'faults.losses',
  partitions: 'faults.partitions',
  search: 'search',
  maxStates: 'max_states',
  timeLimitMs: 'time_limit_ms',
  exact: 'exact',
  fullSpace: 'full_space',
  continue: 'continue',
} as const;

const FILES = { html: 'page_html' } as const;

interface CheckModelFlags extends FieldFlags<typeof FIELDS>, FileFlags<typeof FILES> {
  readonly set: readonly string[];
  readonly property: readonly string[];
  readonly json?: true;
}

export function addCheckModelCommand(program: Command, commandLine: Session): void {
  addCommand(program, 'check-model', {
    summary: 'explore every schedule within bounds, and see what can break',
    description:
      'Explores every schedule of a protocol (its real code) or of a reference model within bounds, and shows a shortest ' +
      'path to a violation. It runs until everything within the bounds is explored or a limit is reached; Ctrl-C stops ' +
      'it and leaves a checkpoint. Give other fields of the input as key=value, as in `quorate call`.\n\n' +
      'Exit codes: 0 every property holds within the bounds, 1 a property is violated, 2 bad input, 3 not fully explored or ' +
      'not exercised, 70 internal error.',
    examples: [
      ['quorate check-model raft --nodes 3 --max-term 1', 'one election and one write, in every order'],
      ['quorate check-model raft --variant forgets-vote --max-term 1 --crashes 1', 'how two leaders share a term'],
      ['quorate check-model --model two_phase_commit --set rms=5', 'a reference model, fully explored'],
    ],
  })
    .argument('[protocol]', 'raft, multi-paxos, pbft, primary-backup, two-phase-commit, …')
    .argument('[key=value...]', 'other fields of the input, e.g. bounds.timeouts=4 network=ordered')
    .option('-m, --model <name>', 'a reference model instead, e.g. two_phase_commit; an unknown name lists them')
    .option('-n, --nodes <count>', 'number of replicas')
    .option('--variant <name>', 'build in a known mistake; an unknown name lists them')
    .option('--set <name=value>', 'a setting of the protocol or model, e.g. rms=5; repeatable', repeatable, [])
    .option('-p, --property <text>', 'a property of your own; repeatable', repeatable, [])
    .option('--max-term <term>', 'highest term, view, ballot or epoch')
    .option('--messages-per-link <count>', 'how many messages may be in flight from one node to another')
    .option('--crashes <count>', 'how many crashes may happen')
    .option('--losses <count>', 'how many messages may be lost')
    .option('--partitions <count>', 'how often the network may split in two')
    .option('--search <order>', 'breadth_first, depth_first, iterative_deepening or random_walk')
    .option('--max-states <count>', 'limit on distinct states')
    .option('--time-limit-ms <ms>', 'limit on the time of the search; default none')
    .option('--exact', 'compare whole states instead of fingerprints')
    .option('--full-space', 'continue after a violation and explore everything')
    .option('--continue <checkpoint>', 'resume a search that was interrupted or reached a limit')
    .option('--html <file>', 'write the counterexample as a page')
    .option('--json', 'print the answer as an agent gets it')
    .action(async (protocol: string | undefined, assignments: string[], flags: CheckModelFlags) => {
      const tool = commandLine.registry.find('check_model');
      // With --model the first argument is an assignment already.
      const named = protocol === undefined ? [] : [protocol.includes('=') ? protocol : `protocol=${protocol}`];
      const member = flags.model === undefined ? 'settings' : 'config';
      const settings = flags.set.map((setting) => `${member}.${setting}`);
      const given = [...named, ...fieldAssignments(FIELDS, flags), ...settings, ...assignments];
      const input = applyAssignments({}, given, inputSchemaOf(tool)) as object;
      const properties = flags.property.length === 0 ? {} : { properties: flags.property };
      const files = answerFiles(FILES, flags);
      const include = files.length === 0 ? {} : { include: files.map(({ member }) => member) };
      const whole = { ...input, ...properties, ...include };
      const isUnlimited = !('time_limit_ms' in whole);
      const code = await answerCall(commandLine, tool, isUnlimited ? { ...whole, ...LONG_SLICE } : whole, {
        json: flags.json === true,
        follow: (answer) => (isUnlimited ? nextSlice(answer, include) : undefined),
        shown: (answer, executor) => writeAnswerFiles(answer, files, executor, commandLine.terminal),
      });
      commandLine.setExitCode(code);
    });
}

/** The time for one call, which also has to save a checkpoint. */
const LONG_SLICE = { time_limit_ms: TIME_LIMIT_MS_MAX };

/** A search that ran out of time continues by itself; one that ran out of states needs a higher limit. */
function nextSlice({ checkpoint, stopped_by }: ToolAnswer, include: object): object | undefined {
  if (typeof checkpoint !== 'string' || !String(stopped_by).startsWith('time limit')) return undefined;
  return { continue: checkpoint, ...LONG_SLICE, ...include };
}
