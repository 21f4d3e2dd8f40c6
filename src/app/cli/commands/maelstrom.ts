/**
 * `quorate maelstrom test`: takes the options of Maelstrom's own command, so that one that was copied from a course runs
 * as it is. Answered by the tool `test_implementation`.
 */
import type { Command } from 'commander';
import { fail } from '../../../kernel/failure.ts';
import { listed } from '../../../kernel/format.ts';
import { withNotes } from '../../../kernel/verdict.ts';
import type { Session } from '../context.ts';
import { addCommand } from '../help.ts';
import { trialForReaders } from '../render/trial.ts';
import { answerCall } from './answer-call.ts';

interface MaelstromFlags {
  readonly workload: string;
  readonly bin: string;
  readonly nodeCount?: string;
  readonly nodes?: string;
  readonly timeLimit: string;
  readonly rate: string;
  readonly concurrency: string;
  readonly latency: string;
  readonly latencyDist?: string;
  readonly nemesis?: string;
  readonly nemesisInterval?: string;
  readonly logStderr?: true;
  readonly logNetSend?: true;
  readonly logNetRecv?: true;
  readonly topology?: string;
  readonly availability?: string;
  readonly consistencyModels?: string;
  readonly keyCount?: string;
  readonly maxTxnLength?: string;
  readonly maxWritesPerKey?: string;
  readonly json?: true;
}

/** Maelstrom's faults, by ours. */
const NEMESES: Readonly<Record<string, readonly string[]>> = {
  none: [],
  partition: ['cut'],
  pause: ['pause'],
  kill: ['kill'],
};

const NODES_DEFAULT = 5;
const BRIDGE_NODES_MIN = 3;
/** Including the quiet period after it. */
const SECONDS_PER_FAULT_MAX = 5;

export function addMaelstromCommand(program: Command, commandLine: Session): void {
  const maelstrom = program.command('maelstrom').summary("run a test by Maelstrom's own options");
  addCommand(maelstrom, 'test', {
    description:
      "Tests a node with the options of Maelstrom's `test`, without a JVM. What is no option goes to the program. " +
      'Messages per operation and latencies stand under Statistics; `quorate test` has more faults, and finds the smallest.',
    examples: [
      [
        'quorate maelstrom test -w broadcast --bin ./node --node-count 25 --time-limit 20 --rate 100 --latency 100',
        'a broadcast, as the Gossip Glomers ask for it',
      ],
    ],
  })
    .argument('[arguments...]', 'arguments for the program')
    .option('-w, --workload <name>', 'broadcast, echo, g-counter, g-set, kafka, lin-kv, pn-counter, txn-…', 'lin-kv')
    .requiredOption('--bin <file>', 'the program of a node')
    .option('--node-count <count>', `number of nodes; default ${NODES_DEFAULT}`)
    .option('--nodes <names>', 'their names instead: n1,n2,n3')
    .option('--time-limit <seconds>', 'how long clients work', '10')
    .option('--rate <count>', 'operations a second', '5')
    .option('--concurrency <count>', 'clients; 4n are four for each node', '1n')
    .option('--latency <ms>', 'mean latency between nodes', '0')
    .option('--latency-dist <name>', 'constant, uniform or exponential; default constant')
    .option('--nemesis <kinds>', Object.keys(NEMESES).join(', '))
    .option('--nemesis-interval <seconds>', 'accepted; faults last longer than an election here')
    .option('--topology <name>', 'neighbours that nodes are told: grid, line, total, tree2, tree3, tree4; default grid')
    .option('--availability <share>', 'total, or the share of requests that must succeed')
    .option('--consistency-models <name>', 'what transactions promise')
    .option('--key-count <count>', 'keys at the same time')
    .option('--max-txn-length <count>', 'operations in a transaction')
    .option('--max-writes-per-key <count>', 'writes until a key is replaced')
    .option('--log-stderr', 'accepted; findings quote the log')
    .option('--log-net-send', 'accepted')
    .option('--log-net-recv', 'accepted')
    .option('--json', 'print the answer as an agent gets it')
    .action(async (words: string[], flags: MaelstromFlags) => {
      refuseDashes(words);
      const tool = commandLine.registry.find('test_implementation');
      commandLine.setExitCode(
        await answerCall(commandLine, tool, inputOf(words, flags), {
          json: flags.json === true,
          shown: (answer) => {
            const noted = withNotes({ ...answer, summary: String(answer.summary) }, ignoredFlagNotes(flags));
            return Promise.resolve(flags.json === true ? noted : trialForReaders(noted));
          },
        }),
      );
    });
}

function inputOf(words: readonly string[], flags: MaelstromFlags): object {
  const named = flags.nodes === undefined ? undefined : numbered(flags.nodes);
  // Its nodes are n0, n1, … where their number is given, and n1, n2, … otherwise.
  const { nodes, first } =
    flags.nodeCount === undefined
      ? (named ?? { nodes: NODES_DEFAULT, first: 1 })
      : { nodes: Number(flags.nodeCount), first: 0 };
  const { nemesis = 'none', availability } = flags;
  const seconds = Number(flags.timeLimit);
  const faults = faultsOf(nemesis, nodes, seconds);
  const optional = {
    // Courses run `--nemesis partition` on nodes that rightly exchange no messages, such as id generators.
    expect_traffic: faults.includes('cut') ? false : undefined,
    latency_distribution: flags.latencyDist,
    topology: flags.topology,
    consistency: flags.consistencyModels?.trim(),
    availability: availability === undefined ? undefined : availability === 'total' ? 1 : Number(availability),
    keys: flags.keyCount === undefined ? undefined : Number(flags.keyCount),
    transaction_length_max: flags.maxTxnLength === undefined ? undefined : Number(flags.maxTxnLength),
    writes_per_key_max: flags.maxWritesPerKey === undefined ? undefined : Number(flags.maxWritesPerKey),
  };
  return {
    program: [flags.bin, ...words],
    workload: flags.workload,
    nodes,
    faults,
    seconds,
    rate: Number(flags.rate),
    clients: clientsOf(flags.concurrency, nodes),
    latency_ms: Number(flags.latency),
    first_node: first,
    ...Object.fromEntries(Object.entries(optional).filter(([, value]) => value !== undefined)),
  };
}

function faultsOf(nemesis: string, nodes: number, seconds: number): readonly string[] {
  const names = nemesis.split(',').map((name) => name.trim());
  const kinds = names.flatMap((name) => (Object.hasOwn(NEMESES, name) ? (NEMESES[name] ?? []) : failOnNemesis(name)));
  // A bridge is a second shape of partition. Each kind in the list must run, so it is added only if it can.
  const hasRoom = nodes >= BRIDGE_NODES_MIN && seconds >= SECONDS_PER_FAULT_MAX * (kinds.length + 1);
  return kinds.includes('cut') && hasRoom ? [...kinds, 'bridge'] : kinds;
}

function ignoredFlagNotes(flags: MaelstromFlags): string[] {
  const note = (given: Readonly<Record<string, unknown>>, reason: string): string[] => {
    const names = Object.keys(given).filter((name) => given[name] !== undefined);
    return names.length === 0 ? [] : [`${listed(names)} had no effect: ${reason}.`];
  };
  const { nemesisInterval, logStderr, logNetSend, logNetRecv, nodes, nodeCount } = flags;
  return [
    ...note({ '--nemesis-interval': nemesisInterval }, 'each kind of fault has its own length'),
    ...note({ '--log-stderr': logStderr }, 'quorate test --log writes the log of the nodes'),
    ...note({ '--log-net-send': logNetSend, '--log-net-recv': logNetRecv }, 'messages are not logged'),
    ...note({ '--nodes': nodeCount && nodes }, '--node-count takes precedence'),
  ];
}

/** `n1,n2,n3`: how many, and where they begin. */
function numbered(names: string): { readonly nodes: number; readonly first: number } {
  const given = names.split(',').map((name) => name.trim());
  const first = given[0] === 'n0' ? 0 : 1;
  if (given.every((name, index) => name === `n${index + first}`)) return { nodes: given.length, first };
  return fail('input/invalid', {
    message: 'nodes are named by numbers, beginning with n0 or n1',
    path: '--nodes',
    received: JSON.stringify(names),
    expected: given.map((_, index) => `n${index + 1}`).join(','),
    nextStep: `For example: --node-count ${given.length}`,
  });
}

function clientsOf(concurrency: string, nodes: number): number {
  return concurrency.endsWith('n') ? Number(concurrency.slice(0, -1)) * nodes : Number(concurrency);
}

/** Pages turn the hyphens of an option into a dash, and then the option would silently go to the program. */
function refuseDashes(words: readonly string[]): void {
  const word = words.find((each) => /^[\u2010-\u2015\u2212]/.test(each));
  if (word === undefined) return;
  fail('input/invalid', {
    message: 'this begins with a dash that is no hyphen, so it would not be an option',
    received: JSON.stringify(word),
    expected: `--${word.replace(/^[\u2010-\u2015\u2212-]+/, '')}`,
    nextStep: 'Type the hyphens anew; pages often change them.',
  });
}

function failOnNemesis(kind: string): never {
  return fail('input/invalid', {
    message: 'there is no such fault',
    path: '--nemesis',
    received: JSON.stringify(kind),
    expected: Object.keys(NEMESES).join(', '),
    nextStep: 'For example: --nemesis partition',
  });
}
