/**
 * `quorate call`: calls any tool, with input from a file, a pipe or the command line; or makes one call per line.
 */
import type { Command } from 'commander';
import { attempt, type Failure, fail, type Result } from '../../../kernel/failure.ts';
import { renderOutcome } from '../../../runtime/registry/call-tool.ts';
import { inputSchemaOf, type ObjectSchema } from '../../../runtime/registry/json-schema.ts';
import type { AnyTool } from '../../../runtime/registry/tool-registry.ts';
import type { CommandLine, Session } from '../context.ts';
import { EXIT, type ExitCode, exitCodeOf, worstOf } from '../exit-code.ts';
import { addCommand, type Examples, examples } from '../help.ts';
import { applyAssignments } from '../input/assignments.ts';
import { parseDocument } from '../input/parse-document.ts';
import { parseJson } from '../input/parse-json.ts';
import { nameOf, readLines, readText, STANDARD_INPUT } from '../input/read-input.ts';
import { pageFor } from '../render/page.ts';
import { answerCall } from './answer-call.ts';
import { askForDrawings, createOutFolder, writeToFolder } from './out-folder.ts';
import { renderTool } from './tools.ts';

interface CallFlags {
  readonly input?: string;
  readonly out?: string;
  readonly json?: true;
  readonly jsonl?: true;
}

const EXAMPLES: Examples = [
  ['quorate call analyze_quorum node_count=5 node_availability=0.99', 'fields of the input as arguments'],
  ["quorate call analyze_quorum reads='a*b + c*d' nodes[0].id=a nodes[0].capacity=2000", 'paths and lists'],
  ['quorate call solve_problem --input problem.json --json', 'input from a file, answer as JSON'],
  [
    'quorate call generate_retry_config \'targets=["grpc","envoy"]\' --out settings',
    'settings/grpc.json, settings/envoy.yaml and the charts',
  ],
  ["quorate call analyze_quorum --jsonl --input systems.jsonl | jq '.quorum_size // .failure.code'", 'many calls'],
];

export function addCallCommand(program: Command, commandLine: Session): void {
  const call = addCommand(program, 'call', {
    summary: 'call a tool',
    description:
      'Calls a tool. The input is the JSON or YAML from --input, changed by each key=value. ' +
      'Values are read as JSON unless the tool expects a string; keys may be paths. The page has the conclusion; ' +
      'response_format=concise adds the working.\n\n' +
      'Exit codes: 0 holds or done, 1 violated, 2 bad input, 3 unknown, 70 internal error.',
  })
    .argument('<tool>', 'name of a tool; `quorate tools` lists them, and --help behind a name describes it')
    .argument('[key=value...]', 'fields of the input, e.g. nodes=5 network_assumptions.latency_ms=5')
    .option('-i, --input <file>', 'read the input from a file, or from standard input with -')
    .option('-o, --out <folder>', 'write charts, pages and settings to files in this folder')
    .option('--json', 'print the answer as an agent gets it')
    .option('--jsonl', 'read one input per line and print one answer per line; a failed call prints {"failure":…}')
    .action(async (name: string, assignments: string[], flags: CallFlags) => {
      const tool = commandLine.registry.find(name);
      if (flags.jsonl === true && flags.out !== undefined) failOnFolder();
      const outcome = flags.jsonl === true ? callEachLine : callOnce;
      commandLine.setExitCode(await outcome(commandLine, tool, assignments, flags));
    });
  helpWithTool(call, commandLine);
}

/** `quorate call plan_recovery --help` describes the tool. */
function helpWithTool(call: Command, { registry, terminal }: CommandLine): void {
  const named = (): AnyTool | undefined => registry.tools.find(({ name }) => name === call.args[0]);
  const usual = call.createHelp();
  call
    .configureHelp({
      ...call.configureHelp(),
      formatHelp: (command, helper) => {
        const tool = named();
        // The helper knows the width of the page.
        if (tool === undefined) return usual.formatHelp(command, helper);
        return renderTool(tool, 'none', pageFor(terminal.out, terminal.environment));
      },
    })
    .addHelpText('after', () =>
      named() === undefined ? examples(EXAMPLES) : '`quorate call --help` lists the options.',
    );
}

async function callOnce(
  commandLine: CommandLine,
  tool: AnyTool,
  assignments: readonly string[],
  flags: CallFlags,
): Promise<ExitCode> {
  const { terminal } = commandLine;
  const { stdin, err } = terminal;
  const { out } = flags;
  let input: unknown = {};
  if (flags.input !== undefined) {
    if (flags.input === STANDARD_INPUT && stdin.isTerminal) err.write('Type the input as JSON or YAML, then Ctrl-D.\n');
    input = await parseDocument(await readText(flags.input, stdin.chunks), nameOf(flags.input));
  }
  const schema = inputSchemaOf(tool);
  const changed = applyAssignments(input, assignments, schema);
  const json = flags.json === true;
  if (out === undefined) return answerCall(commandLine, tool, json ? changed : inBrief(changed, schema), { json });
  await createOutFolder(out);
  return answerCall(commandLine, tool, askForDrawings(changed, schema), {
    json,
    shown: (answer, executor) => writeToFolder(out, answer, executor, terminal),
  });
}

/** Who reads a page wants the conclusion first; `response_format=concise` adds the working. */
function inBrief(input: unknown, { properties }: ObjectSchema): unknown {
  const takesFormat = properties !== undefined && 'response_format' in properties;
  return takesFormat && isObject(input) ? { response_format: 'brief', ...input } : input;
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function failOnFolder(): never {
  return fail('input/conflict', {
    message: 'several answers would write files with the same names',
    path: '--out',
    received: '--jsonl with --out',
    expected: 'one of the two',
    nextStep: 'Call the tool once for each input, each time with its own folder.',
  });
}

async function callEachLine(
  { terminal, createExecutor }: CommandLine,
  tool: AnyTool,
  assignments: readonly string[],
  { input: source = STANDARD_INPUT }: CallFlags,
): Promise<ExitCode> {
  const executor = createExecutor();
  const schema = inputSchemaOf(tool);
  let worst: ExitCode = EXIT.done;
  let number = 0;
  for await (const line of readLines(source, terminal.stdin.chunks)) {
    number += 1;
    if (line.trim() === '') continue;
    const input = readInputLine(line, nameOf(source), number, assignments, schema);
    const outcome = input.ok ? await executor.call(tool.name, input.value) : input;
    terminal.out.write(`${outcome.ok ? renderOutcome(outcome) : renderLineFailure(outcome.failure, number)}\n`);
    worst = worstOf(worst, exitCodeOf(outcome));
  }
  await executor.close();
  return worst;
}

function readInputLine(
  line: string,
  source: string,
  number: number,
  assignments: readonly string[],
  schema: ObjectSchema,
): Result<unknown> {
  return attempt(() => applyAssignments(parseJson(line, source, number), assignments, schema));
}

function renderLineFailure(failure: Failure, line: number): string {
  return JSON.stringify({ failure: { ...failure, line } });
}
