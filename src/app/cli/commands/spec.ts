/**
 * `quorate spec`: a TLA+ or PlusCal specification from a file, answered by the tool `check_specification`.
 */

import { resolve } from 'node:path';
import type { Command } from 'commander';
import { defined } from '../../../kernel/defined.ts';
import { withNotes } from '../../../kernel/verdict.ts';
import { inputSchemaOf } from '../../../runtime/registry/json-schema.ts';
import type { CommandLine, Session } from '../context.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { addCommand } from '../help.ts';
import { applyAssignments } from '../input/assignments.ts';
import { type FieldFlags, fieldAssignments } from '../input/field-flags.ts';
import { repeatable } from '../input/repeatable.ts';
import { answerCall } from './answer-call.ts';
import { answerFiles, type FileFlags, writeAnswerFiles } from './answer-files.ts';
import { specificationFiles } from './spec-files.ts';
import { timeLimitMs } from './time-limit.ts';

const FIELDS = { maxStates: 'max_states', maxMemoryMb: 'max_memory_mb' } as const;

const FILES = { svg: 'timeline_svg' } as const;

interface SpecFlags extends FieldFlags<typeof FIELDS>, FileFlags<typeof FILES> {
  readonly config?: string;
  readonly constant: readonly string[];
  readonly invariant: readonly string[];
  readonly property: readonly string[];
  readonly deadlock: boolean;
  readonly parseOnly?: true;
  readonly fullSpace?: true;
  readonly timeLimitMs?: string;
  readonly continue?: string;
  readonly json?: true;
}

/** An hour: whoever waits at a terminal can stop it. */
const TIME_LIMIT_MS = '3600000';

export function addSpecCommand(program: Command, commandLine: Session): void {
  addCommand(program, 'spec', {
    summary: 'check a TLA+ or PlusCal specification',
    description:
      'Explores every state of a specification in TLA+ or PlusCal, with the counts of TLC, and shows a shortest path to a ' +
      'violation. Modules and the configuration are found beside the file.\n\n' +
      'Exit codes: 0 everything holds, 1 something is violated, 2 bad input, 3 not fully explored, 70 internal error.',
    examples: [
      ['quorate spec Raft.tla', 'with Raft.cfg beside it'],
      ['quorate spec Raft.tla --config small.cfg', 'another configuration'],
      ["quorate spec Counter.tla --constant Max=3 -i 'x <= Max'", 'without a configuration'],
    ],
  })
    .argument('<file>', 'the module to check, e.g. Raft.tla')
    .option('-c, --config <file>', 'TLC configuration; default: the one beside the module')
    .option('--constant <name=value>', 'value of a constant, e.g. N=3; repeatable', repeatable, [])
    .option('-i, --invariant <expression>', 'must hold in every state; repeatable', repeatable, [])
    .option('-p, --property <formula>', 'a temporal formula that must hold; repeatable', repeatable, [])
    .option('--no-deadlock', 'states without successor are fine')
    .option('--parse-only', 'only read it, and say what is wrong')
    .option('--full-space', 'continue after a violation and explore everything')
    .option('--max-states <count>', 'limit on distinct states')
    .option('--max-memory-mb <megabytes>', 'limit on the memory for states')
    .option('--time-limit-ms <ms>', `default ${TIME_LIMIT_MS}, an hour`)
    .option('--continue <checkpoint>', 'go on where an earlier check ended; options not given are as they were')
    .option('--svg <file>', 'draw the path to a violation')
    .option('--json', 'print the answer as an agent gets it')
    .action(async (file: string, flags: SpecFlags) => {
      commandLine.setExitCode(await check(commandLine, file, flags));
    });
}

async function check(commandLine: CommandLine, file: string, flags: SpecFlags): Promise<ExitCode> {
  const tool = commandLine.registry.find('check_specification');
  const config = flags.config === undefined ? undefined : resolve(flags.config);
  const { path, readable } = specificationFiles(resolve(file), config);
  const drawings = answerFiles(FILES, flags);
  const input = {
    ...(applyAssignments({}, fieldAssignments(FIELDS, flags), inputSchemaOf(tool)) as object),
    path,
    ...(flags.constant.length > 0 && { constants: Object.fromEntries(flags.constant.map(splitAssignment)) }),
    ...(flags.invariant.length > 0 && { invariants: flags.invariant }),
    ...(flags.property.length > 0 && { properties: flags.property }),
    ...(drawings.length > 0 && { include: drawings.map(({ member }) => member) }),
    ...(!flags.deadlock && { check_deadlock: false }),
    ...defined({
      config,
      parse_only: flags.parseOnly,
      full_space: flags.fullSpace,
      continue: flags.continue,
    }),
  };
  let hasMistakes = false;
  const code = await answerCall(commandLine, tool, input, {
    json: flags.json === true,
    folders: readable,
    timeLimitMs: timeLimitMs(flags.timeLimitMs ?? TIME_LIMIT_MS, 0),
    shown: (answer, executor) => {
      hasMistakes = answer.errors !== undefined;
      return writeAnswerFiles(
        withNotes({ ...answer, summary: String(answer.summary) }, repeatedConstants(flags.constant)),
        drawings,
        executor,
        commandLine.terminal,
      );
    },
  });
  // What is wrong with the text is bad input.
  return hasMistakes ? EXIT.refused : code;
}

/** `N=3`: everything after the first equals sign is the value. */
function splitAssignment(assignment: string): [name: string, value: string] {
  const at = assignment.indexOf('=');
  return at < 0 ? [assignment, assignment] : [assignment.slice(0, at).trim(), assignment.slice(at + 1).trim()];
}

function repeatedConstants(assignments: readonly string[]): string[] {
  const names = assignments.map((each) => splitAssignment(each)[0]);
  const repeated = new Set(names.filter((name, index) => names.indexOf(name) < index));
  return [...repeated].map((name) => `--constant ${name} is given more than once; only the last value was used.`);
}
