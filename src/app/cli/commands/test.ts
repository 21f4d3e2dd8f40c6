/**
 * `quorate test`: one's own program under faults, answered by the tool `test_implementation`.
 */

import type { Command } from 'commander';
import { withNotes } from '../../../kernel/verdict.ts';
import { inputSchemaOf, type JsonSchema } from '../../../runtime/registry/json-schema.ts';
import type { Session } from '../context.ts';
import { addCommand, type Examples } from '../help.ts';
import { applyAssignments } from '../input/assignments.ts';
import { repeatTrial } from '../input/earlier-trial.ts';
import { type FieldFlags, fieldAssignments } from '../input/field-flags.ts';
import { repeatable } from '../input/repeatable.ts';
import { wordsOf } from '../input/shell-words.ts';
import { trialForReaders } from '../render/trial.ts';
import { renderTrialJunit } from '../render/trial-junit.ts';
import { answerCall } from './answer-call.ts';
import { type AnswerFile, answerFiles, type FileFlags, writeAnswerFiles, writeText } from './answer-files.ts';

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

/** Flags for files, with the member of the answer that holds each, and what the tool calls it. */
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
  'was violated, during which fault. The program is a node that speaks the protocol of Maelstrom: a JSON message a line on ' +
  'standard input and output. Put -- before the program if it has options of its own.\n\n' +
  'The default faults are succession,pause,cut for lin-kv nodes and cut,pause otherwise, as far as they fit into the run. ' +
  'A default lin-kv run has time only for the succession; the summary names the kinds that were left out.\n\n' +
  'Exit codes: 0 no violation, 1 violation, 2 bad input, 3 no verdict (e.g. too little was exercised), 70 internal error.';

const EXAMPLES: Examples = [
  ['quorate test ./raft.py', 'a key-value store on 5 nodes, with partitions that force new leaders'],
  ['quorate test ./gossip --workload broadcast --nodes 25 --latency 100', 'messages that spread'],
  ['quorate test --store etcd --nodes 3', 'a real store, to see how it looks'],
  [
    'quorate test --nodes 3 --server "./kv --port {port} --peers {peers}" --client "./client.py {address}"',
    'a store of your own, with a client of twenty lines',
  ],
  ['quorate test ./raft.py --runs 5 --json > failing.json', 'how often it fails'],
  ['quorate test --replay failing.json', 'the same faults again'],
  ['quorate test --faults none -- java -jar node.jar --verbose', 'a program with options of its own'],
];

export function addTestCommand(program: Command, commandLine: Session): void {
  addCommand(program, 'test', {
    summary: 'test your own program under faults',
    description: DESCRIPTION,
    examples: EXAMPLES,
  })
    .argument('[program...]', 'the command of a node, e.g. ./raft.py')
    .option('--server <command>', 'a store of your own instead: ./kv --port {port} --peers {peers}')
    .option('--client <command>', 'its client: takes an operation a line, and answers an outcome a line')
    .option('--store <name>', 'or a store that is installed here: etcd, redis')
    .option('-w, --workload <name>', 'lin-kv, broadcast, g-set, g-counter, pn-counter, kafka, unique-ids, echo, txn-…')
    .option('-n, --nodes <count>', 'number of nodes; default 5')
    .option(
      '--faults <kinds>',
      'none, or some of cut,one-way,bridge,succession,loss,delay,duplicate,pause,kill; each must take effect',
    )
    .option(
      '--seconds <count>',
      'how long clients work after the first success; default up to 7, or as long as --faults need',
    )
    .option('--latency <ms>', 'mean latency between nodes; default 0, or 10 between servers')
    .option('--clients <count>', 'clients at the same time; default 20, or 9 for servers')
    .option('--rate <count>', 'operations a second, all clients together; default 200')
    .option('-c, --consistency <name>', 'what transactions promise; default strict-serializable')
    .option(
      '--majority-for <answers>',
      'all; writes if leases allow local reads; none for a single primary; default all',
    )
    .option(
      '--speed <times>',
      'faster clocks for programs that wait by timers, e.g. 4; needs libfaketime, not for Go or Java',
    )
    .option('--runs <count>', 'repeat with other seeds, and tell how many runs fail')
    .option('--seed <number>', 'of everything random on our side')
    .option('--shrink', 'find the fewest faults and cut links that still break it')
    .option('--replay <file>', 'the same test with the same faults again, from an answer saved with --json')
    .option(
      '--set <member=value>',
      'another input field, e.g. keys=2 or expect_failover=false; repeatable',
      repeatable,
      [],
    )
    .option('--html <file>', 'write a page with the verdict, the findings and the history')
    .option('--history <file>', 'write what the clients saw, for quorate check')
    .option('--log <file>', 'write the log of all nodes')
    .option('--junit <file>', 'write results for a CI server')
    .option('--json', 'print the answer as an agent gets it')
    .action((words: string[], flags: TestFlags) => runTest(commandLine, words, flags));
}

async function runTest(commandLine: Session, words: readonly string[], flags: TestFlags): Promise<void> {
  const tool = commandLine.registry.find('test_implementation');
  const files = answerFiles(FILES, flags);
  const schema = inputSchemaOf(tool);
  const asked = inputOf(words, flags, files, schema);
  const { stdin } = commandLine.terminal;
  const { input, notes } =
    flags.replay === undefined
      ? { input: asked, notes: [] }
      : await repeatTrial(flags.replay, stdin.chunks, asked, schema);
  const startMs = commandLine.terminal.nowMs();
  const code = await answerCall(commandLine, tool, input, {
    json: flags.json === true,
    shown: async (answer, executor) => {
      const { terminal } = commandLine;
      const seconds = (terminal.nowMs() - startMs) / 1_000;
      const noted = withNotes({ ...answer, summary: String(answer.summary) }, notes);
      const report = renderTrialJunit(noted, `quorate test ${words.join(' ')}`.trim(), seconds);
      if (flags.junit !== undefined) await writeText(flags.junit, report, terminal);
      const shown = await writeAnswerFiles(noted, files, executor, terminal);
      return flags.json === true ? shown : trialForReaders(shown);
    },
  });
  commandLine.setExitCode(code);
}

function inputOf(words: readonly string[], flags: TestFlags, files: readonly AnswerFile[], schema: JsonSchema): object {
  const asked = applyAssignments({}, [...fieldAssignments(FIELDS, flags), ...flags.set], schema) as {
    include?: unknown;
  };
  const included = [asked.include ?? [], files.map(({ member }) => INCLUDED[member])].flat();
  return {
    ...asked,
    ...(words.length > 0 && { program: words }),
    ...(flags.server !== undefined && { server: wordsOf(flags.server) }),
    ...(flags.client !== undefined && { client: wordsOf(flags.client) }),
    ...(flags.faults !== undefined && { faults: faultsOf(flags.faults) }),
    ...(files.length > 0 && { include: [...new Set(included)] }),
  };
}

function faultsOf(text: string): readonly string[] {
  return text === 'none' ? [] : text.split(',').map((kind) => kind.trim());
}
