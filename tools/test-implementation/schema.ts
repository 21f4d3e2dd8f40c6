/**
 * What `test_implementation` takes and gives.
 */
import * as z from 'zod';
import { FAULT_KINDS } from '../../src/engines/harness/faults.ts';
import { STORE_NAMES } from '../../src/engines/harness/known-stores.ts';
import type { Latency } from '../../src/engines/harness/network.ts';
import { TOPOLOGIES } from '../../src/engines/harness/topology.ts';
import { WORKLOADS, type WorkloadName } from '../../src/engines/harness/workloads/catalogue.ts';
import type { WithVerdict } from '../../src/kernel/verdict.ts';
import {
  basisFields,
  closingFields,
  responseFormatField,
  seedField,
  summaryField,
  verdictSchema,
} from '../../src/runtime/schemas/answer.ts';
import { unlisted } from '../../src/runtime/schemas/unlisted.ts';
import { historyRequestSchema } from '../check-history/schema.ts';

const NODES_MAX = 100;
const CLIENTS_MAX = 1_000;
const RATE_MAX = 100_000;
export const SECONDS_MAX = 3_600;
const RUNS_MAX = 1_000;
const WORDS_MAX = 100;
const WORD_LENGTH_MAX = 4_096;
const FAULTS_MAX = 1_000;
const CLOCK_SPEED_MAX = 10;
const LATENCY_MS_MAX = 60_000;

const WORKLOAD_NAMES = Object.keys(WORKLOADS) as WorkloadName[];

const DISTRIBUTIONS = ['constant', 'uniform', 'exponential'] as const satisfies readonly Latency['distribution'][];

const words = z.array(z.string().max(WORD_LENGTH_MAX)).min(1).max(WORDS_MAX);
/** Extended faults can double the length of a run. */
const milliseconds = z
  .number()
  .min(0)
  .max(3 * SECONDS_MAX * 1_000);
const nodeNumber = z
  .int()
  .min(0)
  .max(NODES_MAX - 1);

const repeatedFaultSchema = z.strictObject({
  kind: z.enum(FAULT_KINDS).describe('What fails.'),
  after_ms: milliseconds.describe('Time after the first success.'),
  for_ms: milliseconds.describe('How long it lasts.'),
  aimed_at: nodeNumber.describe('Number of the node that had last acknowledged a change.'),
  links: z
    .array(z.array(nodeNumber).length(2))
    .max(NODES_MAX * NODES_MAX)
    .describe('Links it concerns: from, to.'),
  processes: z.array(nodeNumber).max(NODES_MAX).describe('Numbers of the nodes that it stops.'),
});

export const trialRequestSchema = z.strictObject({
  program: words
    .optional()
    .describe('Command of a node that speaks Maelstrom\'s protocol, e.g. ["./raft.py"]; each node is one process.'),
  server: unlisted(
    words
      .optional()
      .describe(
        'Instead, the command of a server, with {port}, {peer_port}, {peers}, {cluster}, {name} and {folder}, e.g. ["./kv","--port","{port}"].',
      ),
  ),
  client: unlisted(
    words.optional().describe('Command of a client of that server, with {address}; takes an operation a line.'),
  ),
  store: unlisted(z.enum(STORE_NAMES).optional().describe('Or a store that is installed here.')),
  workload: z.enum(WORKLOAD_NAMES).default('lin-kv').describe('What clients ask, and what is promised.'),
  consistency: unlisted(
    historyRequestSchema.shape.consistency.describe(
      'For transactions, e.g. "read-committed"; default strict-serializable.',
    ),
  ),
  nodes: z.int().min(1).max(NODES_MAX).default(5).describe('1 to 100.'),
  faults: z
    .array(z.enum(FAULT_KINDS))
    .max(FAULTS_MAX)
    .optional()
    .describe(
      'In turns, aimed at the leader; each must take effect. Default by workload. kill: only for nodes that keep a disk.',
    ),
  seconds: z
    .number()
    .min(1)
    .max(SECONDS_MAX)
    .optional()
    .describe('After the first success; default up to 7, or as long as `faults` need.'),
  clients: unlisted(
    z.int().min(1).max(CLIENTS_MAX).optional().describe('At the same time; default 20, or 9 for client programs.'),
  ),
  rate: unlisted(z.number().min(0.1).max(RATE_MAX).default(200).describe('Operations a second, all clients together.')),
  latency_ms: unlisted(
    z
      .number()
      .min(0)
      .max(LATENCY_MS_MAX)
      .optional()
      .describe('Between nodes, mean, e.g. 100; default 0, or 10 between servers.'),
  ),
  latency_distribution: unlisted(z.enum(DISTRIBUTIONS).default('constant').describe('Of the latency.')),
  topology: unlisted(
    z.enum(TOPOLOGIES).default('grid').describe('Of broadcast: the neighbours that nodes are told, as a suggestion.'),
  ),
  clock_speed: unlisted(
    z
      .number()
      .min(1)
      .max(CLOCK_SPEED_MAX)
      .default(1)
      .describe('Faster clocks for programs that wait by timers, e.g. 4; needs libfaketime. Not for Go or Java.'),
  ),
  majority_for: unlisted(
    z
      .enum(['all', 'writes', 'none'])
      .default('all')
      .describe(
        'Answers that a majority has to know of: writes if leases allow local reads, none for a single primary.',
      ),
  ),
  expect_failover: unlisted(
    z
      .boolean()
      .optional()
      .describe(
        'false if the system is not meant to serve while its leader is cut off; default true, except for a single primary.',
      ),
  ),
  expect_traffic: unlisted(
    z
      .boolean()
      .optional()
      .describe('false if the nodes need not communicate, so that network faults may hit nothing; default true.'),
  ),
  availability: unlisted(
    z.number().min(0).max(1).default(0).describe('Share of the requests that must succeed, e.g. 1 for all.'),
  ),
  runs: z.int().min(1).max(RUNS_MAX).default(1).describe('Trials with different seeds; tells how many failed.'),
  shrink: z.boolean().default(false).describe('Look for the fewest faults and links that still break it.'),
  replay: unlisted(
    z
      .strictObject({
        seed: z.int().min(0).max(Number.MAX_SAFE_INTEGER).describe('Seed.'),
        faults: z.array(repeatedFaultSchema).max(FAULTS_MAX).describe('Faults.'),
      })
      .optional()
      .describe('The `replay` of an earlier answer: the same faults again.'),
  ),
  include: unlisted(
    z
      .array(z.enum(['history', 'log', 'page_html', 'timeline_svg']))
      .max(4)
      .default([])
      .describe('Further output.'),
  ),
  keys: unlisted(z.int().min(1).max(1_000).optional().describe('Keys in use at the same time.')),
  transaction_length_max: unlisted(z.int().min(1).max(100).optional().describe('Operations in a transaction.')),
  writes_per_key_max: unlisted(z.int().min(1).max(10_000).optional().describe('For transactions.')),
  first_node: unlisted(z.int().min(0).max(1).default(0).describe('Number in the name of the first node: n0 or n1.')),
  seed: seedField,
  response_format: responseFormatField,
});

const count = z.int().min(0).max(Number.MAX_SAFE_INTEGER);
const figure = z.number().min(0);

export const trialReportSchema = z.object({
  summary: summaryField,
  verdict: verdictSchema.describe(
    'holds: these runs exercised the program and showed no violation; that proves nothing about other schedules.',
  ),
  ...basisFields,
  history: verdictSchema.describe('What the answers alone say, without the findings about messages and processes.'),
  findings: z
    .array(
      z.object({
        kind: z.string().describe('acknowledged-by-few, history-violated, lost, node-ended, …'),
        blame: z.enum(['program', 'client', 'surroundings']).describe('Who has to change.'),
        text: z.string().describe('What happened.'),
        at_ms: count.describe('When, since the clients began.'),
        operation: z.string().optional().describe('The first operation that shows it.'),
        nodes: z.array(z.string()).describe('Nodes concerned.'),
        fault: z.int().min(0).optional().describe('Which of `faults` was active, or the last one before.'),
        others: count.describe('More of the same kind.'),
        log_lines: z.array(z.string()).describe("The nodes' own last lines before it."),
      }),
    )
    .describe('What is wrong, the most telling first.'),
  faults: z
    .array(
      z.object({
        what: z.string().describe('What happened to whom.'),
        from_ms: count.describe('Since the clients began.'),
        to_ms: count.describe('End.'),
        messages_struck: count.describe('Lost, delayed or repeated: 0 means that it met nothing.'),
        answers: count.describe('To requests made during it.'),
        acknowledged_by: z.array(z.string()).describe('Who acknowledged changes before it, and at its end.'),
      }),
    )
    .describe('In order.'),
  statistics: z
    .object({
      ok: count.describe('Answered.'),
      failed: count.describe('Certainly without effect.'),
      unknown: count.describe('Without a certain answer.'),
      messages_per_operation: figure
        .optional()
        .describe('Between nodes and with services; absent for servers, whose messages nobody counts.'),
      latency_ms: z.object({ p50: figure.describe('Median.'), p99: figure.describe('99%.') }).describe('Of answers.'),
      stable_latency_ms: z
        .object({ p50: figure.describe('Median.'), max: figure.describe('Longest.') })
        .optional()
        .describe('Until no read misses an acknowledged element.'),
    })
    .describe('Of the run that is reported.'),
  repeats: z
    .object({ failed: count.describe('Runs that broke something.'), runs: count.describe('All runs.') })
    .describe('How often it happens.'),
  replay: z
    .object({ seed: count.describe('Seed.'), faults: z.array(repeatedFaultSchema).describe('Faults.') })
    .describe('Repeats these faults.'),
  recorded: z.string().optional().describe('The history, as JSON lines for check_history.'),
  log: z.string().optional().describe("The nodes' standard error."),
  timeline_svg: z.string().optional().describe('The verdict and the history as a drawing.'),
  page_html: z.string().optional().describe('The verdict, the findings and the history as a page, to zoom and search.'),
  ...closingFields,
});

export type TrialRequest = z.output<typeof trialRequestSchema>;
/** What is computed; the registry adds how to repeat it. */
export type TrialReport = WithVerdict<Omit<z.input<typeof trialReportSchema>, 'reproduce'>>;
