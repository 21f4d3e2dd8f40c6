/** `quorate test`: tests the user's program with fault injection, using the tool `test_implementation`. */

import type { Command } from 'commander';
import { withNotes } from '../../../kernel/verdict.ts';
import { inputSchemaOf, type JsonSchema } from '../../../runtime/registry/json-schema.ts';
import type { CommandContext } from '../context.ts';
import { addCommand, type Examples } from '../help.ts';
import { applyAssignments } from '../input/assignments.ts';
import { type FieldFlags, fieldAssignments } from '../input/field-flags.ts';
import { repeatable } from '../input/repeatable.ts';
import { loadReplayInput } from '../input/replay-input.ts';
import { splitShellWords } from '../input/shell-words.ts';
import { withoutReplay } from '../render/test-run.ts';
import { renderTestRunJunit } from '../render/test-run-junit.ts';
import { type FileFlags, type OutputFile, outputFiles, writeOutputFiles, writeText } from './output-files.ts';
import { runCall } from './run-call.ts';

const FIELDS = {
  workload: 'workload',
  store: 'store',
  nodes: 'nodes',
  seconds: 'seconds',
  latency: 'latency_ms',
  clients: 'clients',
  rate: 'rate',
  consistency: 'consistency',
  majorityFor: 'majority_for',
  speed: 'clock_speed',
  runs: 'runs',
  seed: 'seed',
  shrink: 'shrink',
} as const;

/** `FILES` maps each output flag to its result field; `INCLUDED` maps that field to its `include` value. */
const FILES = { html: 'page_html', history: 'recorded', log: 'log' } as const;
const INCLUDED: Readonly<Record<string, string>> = { page_html: 'page_html', recorded: 'history', log: 'log' };

interface TestFlags extends FieldFlags<typeof FIELDS>, FileFlags<typeof FILES> {
  readonly server?: string;
  readonly client?: string;
  readonly faults?: string;
  readonly replay?: string;
  readonly set: readonly string[];
  readonly junit?: string;
  readonly json?: true;
}

const DESCRIPTION =
  'Starts your program as a cluster, injects faults while clients use it, and reports which guarantee ' +
  'was violated, and under which fault. The program is a node that implements the Maelstrom protocol: one JSON message per line on ' +
  'standard input and output. Put -- before the program if it takes options.\n\n' +
  'The default faults are leader-churn,pause,partition for lin-kv nodes and partition,pause otherwise, as many as fit in the run. ' +
  'A default lin-kv run has time only for leader-churn; the summary names the faults that were skipped.\n\n' +
  'Exit codes: 0 no violation, 1 violation, 2 bad input, 3 no verdict (e.g. too little was exercised), 70 internal error.';

const EXAMPLES: Examples = [
  ['quorate test ./raft.py', 'a key-value store on 5 nodes, with partitions that force new leaders'],
  ['quorate test ./gossip --workload broadcast --nodes 25 --latency 100', 'a broadcast workload on 25 nodes'],
  ['quorate test --store etcd --nodes 3', 'try it on a real store'],
  [
    'quorate test --nodes 3 --server "./kv --port {port} --peers {peers}" --client "./client.py {address}"',
    'your own store, with a short client script',
  ],
  ['quorate test ./raft.py --runs 5 --json > failing.json', 'measure how often it fails'],
  ['quorate test --replay failing.json', 'replay the same faults'],
  ['quorate test --faults none -- java -jar node.jar --verbose', 'a program that takes options'],
];

export function addTestCommand(program: Command, cli: CommandContext): void {
  addCommand(program, 'test', {
    summary: 'test your own program with fault injection',
    description: DESCRIPTION,
    examples: EXAMPLES,
  })
    .argument('[program...]', 'the command that starts a node, e.g. ./raft.py')
    .option('--server <command>', 'test your own store instead, e.g. ./kv --port {port} --peers {peers}')
    .option('--client <command>', 'client for --server: reads one operation per line and writes one outcome per line')
    .option('--store <name>', 'test a locally installed store instead: etcd, redis')
    .option('-w, --workload <name>', 'lin-kv, broadcast, g-set, g-counter, pn-counter, kafka, unique-ids, echo, txn-…')
    .option('-n, --nodes <count>', 'number of nodes; default 5')
    .option(
      '--faults <kinds>',
      'none, or a list of partition,one-way,bridge,leader-churn,loss,delay,duplicate,pause,kill; each must take effect',
    )
    .option(
      '--seconds <count>',
      'workload duration after the first success; default up to 7, or as long as --faults requires',
    )
    .option('--latency <ms>', 'mean latency between nodes; default 0, or 10 between servers')
    .option('--clients <count>', 'number of concurrent clients; default 20, or 9 for servers')
    .option('--rate <count>', 'total operations per second; default 200')
    .option('-c, --consistency <name>', 'the isolation level to check; default strict-serializable')
    .option(
      '--majority-for <operations>',
      'operations that require a majority: all; writes if leases allow local reads; none for a single primary; default all',
    )
    .option(
      '--speed <times>',
      'clock speedup for timer-driven programs, e.g. 4; requires libfaketime and does not work for Go or Java',
    )
    .option('--runs <count>', 'repeat with different seeds, and report how many runs fail')
    .option('--seed <number>', 'random seed for workload and faults')
    .option('--shrink', 'find the fewest faults and partitioned links that still cause the violation')
    .option('--replay <file>', 'rerun a test with the same faults, from a result saved with --json')
    .option(
      '--set <field=value>',
      'another input field, e.g. keys=2 or expect_failover=false; repeatable',
      repeatable,
      [],
    )
    .option('--html <file>', 'write an HTML page with the verdict, the findings and the history')
    .option('--history <file>', 'write the client history, for quorate check')
    .option('--log <file>', 'write the log of all nodes')
    .option('--junit <file>', 'write a JUnit XML report')
    .option('--json', 'print the result as JSON, as an agent receives it')
    .action((programArgs: string[], flags: TestFlags) => runTest(cli, programArgs, flags));
}

async function runTest(cli: CommandContext, programArgs: readonly string[], flags: TestFlags): Promise<void> {
  const tool = cli.registry.find('test_implementation');
  const files = outputFiles(FILES, flags);
  const schema = inputSchemaOf(tool);
  const request = inputOf(programArgs, flags, files, schema);
  const { stdin } = cli.terminal;
  const { input, notes } =
    flags.replay === undefined
      ? { input: request, notes: [] }
      : await loadReplayInput(flags.replay, stdin.chunks, request, schema);
  const startMs = cli.terminal.nowMs();
  const code = await runCall(cli, tool, input, {
    json: flags.json === true,
    postProcess: async (result, executor) => {
      const { terminal } = cli;
      const seconds = (terminal.nowMs() - startMs) / 1_000;
      const annotated = withNotes({ ...result, summary: String(result.summary) }, notes);
      const report = renderTestRunJunit(annotated, `quorate test ${programArgs.join(' ')}`.trim(), seconds);
      if (flags.junit !== undefined) await writeText(flags.junit, report, terminal);
      const remaining = await writeOutputFiles(annotated, files, executor, terminal);
      return flags.json === true ? remaining : withoutReplay(remaining);
    },
  });
  cli.setExitCode(code);
}

function inputOf(
  programArgs: readonly string[],
  flags: TestFlags,
  files: readonly OutputFile[],
  schema: JsonSchema,
): object {
  const request = applyAssignments({}, [...fieldAssignments(FIELDS, flags), ...flags.set], schema) as {
    include?: unknown;
  };
  const included = [request.include ?? [], files.map(({ field }) => INCLUDED[field])].flat();
  return {
    ...request,
    ...(programArgs.length > 0 && { program: programArgs }),
    ...(flags.server !== undefined && { server: splitShellWords(flags.server) }),
    ...(flags.client !== undefined && { client: splitShellWords(flags.client) }),
    ...(flags.faults !== undefined && { faults: faultsOf(flags.faults) }),
    ...(files.length > 0 && { include: [...new Set(included)] }),
  };
}

function faultsOf(text: string): readonly string[] {
  return text === 'none' ? [] : text.split(',').map((kind) => kind.trim());
}
