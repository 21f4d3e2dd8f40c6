/** `quorate call`: calls any tool with input from a file, a pipe or the arguments, or makes one call per input line. */

import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { defined } from '../../../kernel/defined.ts';
import { attempt, type Failure, fail, type Result, spellFailure } from '../../../kernel/failure.ts';
import { renderOutcome } from '../../../runtime/registry/call-tool.ts';
import { inputSchemaOf, type ObjectSchema } from '../../../runtime/registry/json-schema.ts';
import type { AnyTool, ListedTool } from '../../../runtime/registry/tool-registry.ts';
import { withFileRemedy } from '../advice/file-remedy.ts';
import type { CliContext, CommandContext } from '../context.ts';
import { EXIT, type ExitCode, exitCodeOf, worstOf } from '../exit-code.ts';
import { addCommand, DETAILED, type Examples, examples } from '../help.ts';
import { applyAssignments } from '../input/assignments.ts';
import { parseDocument } from '../input/parse-document.ts';
import { parseJson } from '../input/parse-json.ts';
import { nameOf, readLines, readText, STANDARD_INPUT } from '../input/read-input.ts';
import { pageFor } from '../render/page.ts';
import { createOutFolder, requestDiagrams, writeToFolder } from './out-folder.ts';
import { writeOutputFiles } from './output-files.ts';
import { pictureFiles, requestFiles } from './picture-files.ts';
import { runCall } from './run-call.ts';
import { renderTool } from './tools.ts';

interface CallFlags {
  readonly input?: string;
  readonly out?: string;
  readonly html?: string;
  readonly svg?: string;
  readonly json?: true;
  readonly jsonl?: true;
}

const EXAMPLES: Examples = [
  ['quorate call analyze_quorum node_count=5 node_availability=0.99', 'input fields as arguments'],
  ["quorate call analyze_quorum reads='a + b' nodes.0.id=a nodes.0.capacity=2000 nodes.1.id=b", 'paths and lists'],
  ['quorate call solve_problem --input examples/inputs/problem.json --json', 'input from a file, result as JSON'],
  [
    'quorate call generate_retry_config \'targets=["grpc","envoy"]\' --out settings',
    'write settings/grpc.json, settings/envoy.yaml and the charts',
  ],
  [
    "quorate call analyze_quorum --jsonl --input examples/inputs/systems.jsonl | jq '.quorum_size // .failure.code'",
    'one call per input line',
  ],
];

export function addCallCommand(program: Command, cli: CommandContext): void {
  const call = addCommand(program, 'call', {
    summary: 'call any tool: timeouts, recovery, partitions and more',
    description:
      'Calls a tool. The input is the JSON or YAML from --input, overridden by each key=value. ' +
      'Values are parsed as JSON unless the tool expects a string; keys may be paths. The name of a file may replace --input.\n\n' +
      'Exit codes: 0 holds or done, 1 violated, 2 bad input, 3 unknown, 70 internal error.',
  })
    .argument('<tool>', 'tool name; `quorate tools` lists the tools, and --help after a name describes that tool')
    .argument('[key=value...]', 'input fields, e.g. nodes=5 network_assumptions.latency_ms=5, or an input file')
    .option('-i, --input <file>', 'read the input from a file, or from standard input with -')
    .option('-o, --out <folder>', 'write charts, pages and settings to files in this folder')
    .option('--html <file>', 'write the diagrams of the result as an HTML page')
    .option('--svg <file>', 'write only the diagrams, as one SVG')
    .option('--detailed', DETAILED)
    .option('--json', 'print the result as JSON, as an agent receives it')
    .option('--jsonl', 'read one input per line and print one result per line; a failed call prints {"failure":…}')
    .action(async (name: string, words: string[], options: CallFlags) => {
      const tool = await cli.findTool(name);
      const file = options.input === undefined ? words.find(isInputFile) : undefined;
      const flags = { ...options, ...defined({ input: file }) };
      const assignments = words.filter((word) => word !== file);
      const output = (['out', 'html', 'svg'] as const).find((flag) => flags[flag] !== undefined);
      if (flags.jsonl === true && output !== undefined) failOnOutputFiles(`--${output}`);
      const run = flags.jsonl === true ? callEachLine : callOnce;
      cli.setExitCode(await run(cli, tool, assignments, flags));
    });
  helpWithTool(call, cli);
}

function isInputFile(word: string): boolean {
  return !word.includes('=') && !word.startsWith('{') && (/\.(?:json|jsonl|ya?ml)$/i.test(word) || existsSync(word));
}

/** `quorate call plan_recovery --help` describes the tool. */
function helpWithTool(call: Command, { registry, terminal }: CliContext): void {
  const namedTool = (): ListedTool | undefined => registry.tools.find(({ name }) => name === call.args[0]);
  const defaultHelp = call.createHelp();
  call
    .configureHelp({
      ...call.configureHelp(),
      formatHelp: (command, helper) => {
        const tool = namedTool();
        // Pass the helper on, because it carries the terminal width.
        if (tool === undefined) return defaultHelp.formatHelp(command, helper);
        return renderTool(tool, 'none', pageFor(terminal.out, terminal.environment));
      },
    })
    .addHelpText('after', () =>
      namedTool() === undefined ? examples(EXAMPLES) : '`quorate call --help` lists the options.',
    );
}

async function callOnce(
  cli: CommandContext,
  tool: AnyTool,
  assignments: readonly string[],
  flags: CallFlags,
): Promise<ExitCode> {
  const { terminal } = cli;
  const { stdin, err } = terminal;
  const { out } = flags;
  let input: unknown = {};
  if (flags.input !== undefined) {
    if (flags.input === STANDARD_INPUT && stdin.isTerminal) err.write('Type the input as JSON or YAML, then Ctrl-D.\n');
    input = await parseDocument(await readText(flags.input, stdin.chunks), nameOf(flags.input));
  }
  const schema = inputSchemaOf(tool);
  const request = applyAssignments(input, assignments, schema);
  const json = flags.json === true;
  const files = pictureFiles(tool, flags);
  if (out !== undefined) await createOutFolder(out);
  return runCall(cli, tool, requestFiles(out === undefined ? request : requestDiagrams(request, tool), files), {
    json,
    postProcess: async (result) => {
      const rest = files.length === 0 ? result : await writeOutputFiles(result, files, cli);
      return out === undefined ? rest : writeToFolder(out, rest, cli);
    },
  });
}

function failOnOutputFiles(flag: string): never {
  return fail('input/conflict', {
    message: 'several results would write files with the same names',
    path: flag,
    received: `--jsonl with ${flag}`,
    expected: 'one of the two',
    nextStep: 'Call the tool once for each input, each time with its own path.',
  });
}

async function callEachLine(
  { terminal, createExecutor, runningCommand }: CommandContext,
  tool: ListedTool,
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
    const shown = outcome.ok
      ? renderOutcome(outcome)
      : renderLineFailure(
          withFileRemedy(outcome.failure, runningCommand(), tool.name, input.ok && input.value),
          number,
        );
    terminal.out.write(`${shown}\n`);
    worst = worstOf(worst, exitCodeOf(outcome, tool.name));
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
  return JSON.stringify({ failure: { ...spellFailure(failure), line } });
}
