/** The input and output schemas of `run_simulation`. */

import * as z from 'zod';
import type { Deployment } from '../../src/deployment/deployment.ts';
import type { Answered, Verdict, WithVerdict } from '../../src/kernel/verdict.ts';
import {
  adviceFields,
  basisFields,
  reproduceField,
  responseFormatField,
  seedField,
  summaryField,
  timeLimitField,
  trailingFields,
  verdictSchema,
} from '../../src/runtime/schemas/common-fields.ts';
import { omittedIfEmpty } from '../../src/runtime/schemas/omitted-if-empty.ts';
import { outageSchema, writeOutageSchema } from '../../src/runtime/schemas/outage.ts';
import {
  deploymentField,
  downField,
  productSettingsSchema,
  sitesField,
  systemField,
} from '../../src/runtime/schemas/system.ts';
import { listedAs, terse } from '../../src/runtime/schemas/unlisted.ts';

export const SIMULATED_NODES_MAX = 50;
export const SIMULATION_RUNS_MAX = 10_000;
/** A day of virtual time. */
export const DURATION_MS_MAX = 86_400_000;
const CLIENTS_MAX = 200;
const FAULTS_MAX = 200;
const SETTINGS_LENGTH_MAX = 60;
const DELAY_MS_MAX = 60_000;
const TOKEN_LENGTH_MAX = 256_000;

/** Settings by name. */
export const settingsSchema = listedAs(
  'object',
  z.record(z.string().max(100), z.union([z.string().max(200), z.number(), z.boolean()])),
);

const milliseconds = (max: number) => z.number().min(0).max(max);
const probability = (description: string) =>
  z.number().min(0).max(1).default(0).describe(`${description}, 0 to 1, default 0, e.g. 0.05.`);
const nodeNames = z.array(z.string().max(SETTINGS_LENGTH_MAX)).max(SIMULATED_NODES_MAX);

const faultSchema = z.strictObject({
  kind: z
    .enum(['partition', 'crash', 'pause', 'slow', 'slow-disk', 'clock', 'link', 'command'])
    .describe('Fault kind. link: loss, duplication and reordering on all links; command: an administrative command.'),
  at_ms: milliseconds(DURATION_MS_MAX).default(1000).describe('Start, in ms of virtual time, default 1000.'),
  until_ms: milliseconds(DURATION_MS_MAX).optional().describe('End, e.g. 3000; a crash without one is permanent.'),
  nodes: nodeNames
    .optional()
    .describe('Affected nodes: names such as "n1", or leader, follower, minority (with the leader), other-minority.'),
  from: nodeNames.optional().describe('partition: the nodes on the other side; default all others.'),
  direction: z.enum(['both', 'inbound', 'outbound']).default('both').describe('partition: default both.'),
  flap_period_ms: milliseconds(DURATION_MS_MAX).optional().describe('partition: period of a flapping link, e.g. 200.'),
  loses_disk: z.boolean().default(false).describe('crash: the node restarts with an empty disk.'),
  graceful: z.boolean().default(false).describe('crash: a clean shutdown, in which a leader can hand over.'),
  torn_write: z.boolean().default(false).describe('crash: the write in progress is only partially persisted.'),
  delay_ms: milliseconds(DELAY_MS_MAX)
    .default(0)
    .describe('slow, slow-disk: added delay in ms, e.g. 200; link: maximum delay of a reordered message.'),
  clock_rate: z.number().min(0.01).max(100).default(1).describe('clock: clock speed, where 1 is normal, e.g. 0.5.'),
  jump_ms: z.number().min(-DURATION_MS_MAX).max(DURATION_MS_MAX).default(0).describe('clock: jump in ms, e.g. 500.'),
  loss_probability: probability('link: loss'),
  duplication_probability: probability('link: duplication'),
  reordering_probability: probability('link: extra delay of up to delay_ms'),
  command: z.string().max(SETTINGS_LENGTH_MAX).optional().describe('command: the command kind, e.g. "switchover".'),
  command_nodes: nodeNames.optional().describe('command: the target nodes, e.g. ["n2"].'),
});

const workloadSchema = z.strictObject({
  clients: z
    .int()
    .min(0)
    .max(CLIENTS_MAX)
    .default(3)
    .describe('Clients, each with one operation in progress, default 3.'),
  think_ms: milliseconds(DELAY_MS_MAX)
    .default(20)
    .describe('Closed loop: mean think time between operations, default 20.'),
  rate_per_second: z
    .number()
    .min(0.01)
    .max(100_000)
    .optional()
    .describe('Open loop: operations per second over all clients, e.g. 100.'),
  read_fraction: z.number().min(0).max(1).default(0.5).describe('Fraction of operations that read, default 0.5.'),
  keys: z.int().min(1).max(1000).default(3).describe('Number of keys, default 3.'),
  zipf: z.number().min(0).max(5).default(0).describe('Zipf exponent of the keys; 0 (default) is uniform.'),
  operations_max: z.int().min(0).max(1_000_000).optional().describe('Maximum operations per run.'),
  timeout_ms: z.number().min(1).max(DELAY_MS_MAX).default(1000).describe('Timeout of one attempt, default 1000.'),
  attempts: z
    .int()
    .min(1)
    .max(100)
    .default(5)
    .describe('Attempts before the client gives up on an operation, default 5.'),
});

export const networkSchema = z.strictObject({
  distribution: z
    .enum(['constant', 'uniform', 'exponential', 'normal', 'lognormal'])
    .default('uniform')
    .describe('Distribution of one-way delays between nodes, default uniform.'),
  one_way_ms: milliseconds(DELAY_MS_MAX)
    .default(1)
    .describe(
      'One-way delay: exact (constant), minimum (uniform, exponential), mean (normal) or median (lognormal); default 1.',
    ),
  spread_ms: milliseconds(DELAY_MS_MAX)
    .default(2)
    .describe('Range above the minimum (uniform), mean above it (exponential), or standard deviation; default 2.'),
  client_one_way_ms: milliseconds(DELAY_MS_MAX)
    .default(1)
    .describe('One-way delay between clients and nodes, default 1.'),
  regions: z
    .array(z.string().max(SETTINGS_LENGTH_MAX))
    .max(SIMULATED_NODES_MAX)
    .default([])
    .describe(
      'Region of each node, e.g. ["us-east-1", "eu-west-1", "us-west-2"]: delays are half the measured round trips.',
    ),
  client_regions: z
    .array(z.string().max(SETTINGS_LENGTH_MAX))
    .max(CLIENTS_MAX)
    .default([])
    .describe('Client regions, assigned round-robin, e.g. ["us-east-1"]; default: the node regions.'),
  dataset: z
    .enum(['aws-2020', 'aws-2021', 'gcp-2020'])
    .default('aws-2020')
    .describe('Source of the measured round trips.'),
  loss_probability: probability('Message loss probability'),
  duplication_probability: probability('Message duplication probability'),
  reordering_probability: probability('Message reordering probability'),
  reordering_ms: milliseconds(DELAY_MS_MAX).default(0).describe('Maximum extra delay of a reordered message in ms.'),
  fifo: z.boolean().default(false).describe('Each link delivers messages in order, default false.'),
  bandwidth_bytes_per_ms: z
    .number()
    .min(1)
    .max(1e9)
    .optional()
    .describe('Bandwidth of a link, e.g. 125000 for 1 Gbit/s.'),
  payload_bytes: z.int().min(0).max(10_000_000).default(256).describe('Size of a command, default 256.'),
});

const givenNodeSchema = z.strictObject({
  term: z.int().min(0).max(1_000_000_000).describe('Current term.'),
  voted_for: z.string().max(SETTINGS_LENGTH_MAX).optional().describe('Vote in the current term, e.g. "n2".'),
  log: z
    .array(z.int().min(0).max(1_000_000_000))
    .max(1000)
    .describe('Terms of the log entries in order, e.g. [1,1,2].'),
  commit_index: z.int().min(0).max(1000).default(0).describe('Commit index, 0 for none.'),
  role: z.enum(['leader', 'follower', 'candidate']).default('follower').describe('Role, default follower.'),
  reachable: z.boolean().default(true).describe('Whether the other nodes can reach this node.'),
});

const ballot = (description: string) =>
  z.string().max(SETTINGS_LENGTH_MAX).describe(`${description}: round and proposer, e.g. "2.n1", or none.`);

const givenAcceptorSchema = z.strictObject({
  promised: ballot('Highest promised ballot'),
  accepted_in: ballot('Ballot of the last accepted value').default('none'),
  accepted: z.int().min(0).max(1_000_000_000).optional().describe('Last accepted value, e.g. 7.'),
});

export const simulationFields = {
  protocol: omittedIfEmpty(z.string().max(SETTINGS_LENGTH_MAX)).optional().describe('E.g. raft, pbft, dynamo.'),
  system: systemField,
  nodes: terse(z.int().min(1).max(SIMULATED_NODES_MAX).optional().describe('Replicas.')),
  variant: omittedIfEmpty(z.string().max(100)).optional().describe('Seeded bug; "list" shows all names.'),
  settings: productSettingsSchema.default({}).describe('E.g. pre_vote=false.'),
  sites: sitesField,
  down: downField,
  scenario: omittedIfEmpty(z.string().max(SETTINGS_LENGTH_MAX))
    .default('swarm')
    .describe('E.g. leader-down; default random faults.'),
  faults: z
    .array(listedAs('object', faultSchema))
    .max(FAULTS_MAX)
    .optional()
    .describe('E.g. {kind: partition, at_ms: 900, until_ms: 2000, nodes: [leader]}.'),
  workload: terse(workloadSchema.optional().describe('Clients.')),
  network: terse(networkSchema.optional().describe('Links.')),
  disk_write_min_ms: terse(milliseconds(DELAY_MS_MAX).default(0).describe('Minimum disk write time, e.g. 1.')),
  disk_write_max_ms: terse(milliseconds(DELAY_MS_MAX).default(0).describe('Maximum disk write time, e.g. 10.')),
  duration_ms: terse(
    z
      .number()
      .min(1)
      .max(DURATION_MS_MAX)
      .default(10_000)
      .describe('Virtual time; default 10000, or more for long timeouts.'),
  ),
  settle_ms: terse(
    milliseconds(600_000).default(5000).describe('Virtual recovery time after the faults, default 5000.'),
  ),
  runs: z.int().min(1).max(SIMULATION_RUNS_MAX).default(20).describe('Default 20, each with its own faults.'),
  safety_only: z.boolean().default(false).describe('Writes need not resume.'),
  seed: seedField,
  replay: omittedIfEmpty(z.string().max(TOKEN_LENGTH_MAX)).optional().describe('Counterexample token.'),
  given_states: omittedIfEmpty(z.array(listedAs('object', givenNodeSchema, givenAcceptorSchema)).max(12))
    .optional()
    .describe('Per node, raft {term, log: [1,1,2]} or paxos {promised: 2.n1}.'),
  include: terse(
    z
      .array(z.enum(['space_time_svg', 'page_html', 'shiviz', 'events']))
      .max(4)
      .default([])
      .describe('Adds diagrams or events.'),
  ),
  time_limit_ms: timeLimitField,
  response_format: responseFormatField,
};

export const simulationRequestSchema = z.strictObject(simulationFields);

const count = z.int().min(0).max(Number.MAX_SAFE_INTEGER);

const distributionSchema = z.object({
  count: count.describe('Samples.'),
  mean: z.number().describe('Mean.'),
  min: z.number().describe('Minimum.'),
  p50: z.number().describe('Median.'),
  p90: z.number().describe('90th percentile.'),
  p99: z.number().describe('99th percentile.'),
  max: z.number().describe('Maximum.'),
});

const metricsSchema = z.object({
  latency_ms: distributionSchema.optional().describe('Latency of successful operations, in ms of virtual time.'),
  write_latency_ms: distributionSchema.optional().describe('Latency of successful writes.'),
  throughput: z.number().describe('Successful operations per second.'),
  availability: z
    .object({
      mean: z.number().describe('Mean over the runs.'),
      min: z.number().describe('The worst run.'),
    })
    .optional()
    .describe('Fraction of the fault phase in which attempted writes succeeded.'),
  failover_ms: distributionSchema.optional().describe("Time from a leader's failure until a new leader is elected."),
  leaderless_fraction: z.number().describe('Fraction of time without a leader; 1 for a leaderless protocol.'),
  elections_per_run: z.number().describe('Leader elections per run.'),
  operations: z
    .object({
      ok: count.describe('Succeeded.'),
      failed: count.describe('Definitely had no effect.'),
      open: count.describe('No response: may have taken effect.'),
      shed: count.describe('Open loop: dropped because no client was idle.'),
    })
    .describe('Client operations over all runs.'),
  lost_writes: z
    .object({
      count: count.describe('Total over all runs.'),
      runs: count.describe('Runs that lost at least one write.'),
    })
    .optional()
    .describe('Acknowledged writes missing at the end of a run, if the protocol has a durability property.'),
  messages_per_op: z
    .number()
    .optional()
    .describe('Messages between nodes per operation, heartbeats and retries included.'),
  bytes_per_op: z.number().optional().describe('Bytes between nodes per operation, in the first run.'),
  messages_sent: count.describe('Messages between nodes over all runs.'),
  messages_lost: count.describe('Messages that were lost or dropped by a partition.'),
  events: count.describe('Simulated events over all runs.'),
});

export const simulationReportSchema = z.object({
  summary: summaryField,
  verdict: verdictSchema.describe(
    'Whether every property held in every run, and writes resumed unless safety_only is set; unknown if runs were incomplete, no write was acknowledged, a failover was not tested, or a requested fault or bug had no effect.',
  ),
  ...basisFields,
  outages: z
    .array(
      outageSchema.omit({ started_at: true }).extend({
        share_of_runs: z.number().describe('The share of the runs that had this outage, 0 to 1.'),
        count: z.int().min(2).optional().describe('How often writes stopped in the median run, if more than once.'),
        total_s: z.number().optional().describe('The sum of those stops in seconds; length_s is the longest.'),
        lost_after_return_s: z
          .number()
          .optional()
          .describe('Seconds for which the old leader, after its return, acknowledged writes that were lost.'),
        planned: z.enum(['shutdown', 'switchover']).optional().describe('The operation, if no fault is the trigger.'),
        leader_lost: z
          .boolean()
          .optional()
          .describe('The leader lost its role in some run. Absent if that is unknown.'),
      }),
    )
    .optional()
    .describe('The write outage of each fault, worst first, with its median and range. Absent for random faults.'),
  write_outage: writeOutageSchema.optional(),
  deployment: deploymentField,
  calibrated_on: z
    .string()
    .optional()
    .describe('The release on which these faults were measured. Without it, the outages of a product have no length.'),
  protocol: z.string().describe('The simulated protocol.'),
  nodes: z.array(z.string()).describe('Names of all nodes.'),
  runs_done: count.describe('Finished runs.'),
  runs_broken: count.describe('Runs that violated a property.'),
  invariants: z
    .array(
      z.object({
        name: z.string().describe("The property's name from its paper."),
        kind: z
          .enum(['always', 'sometimes', 'eventually', 'history'])
          .describe(
            'always, sometimes (guards against vacuous runs), eventually (after the faults), history (over all client operations).',
          ),
        statement: z.string().describe('Statement of the property.'),
        verdict: verdictSchema.describe('Verdict over all runs.'),
        broken_in: count.describe(
          'Runs that violated the property; for a sometimes property, runs that never reached it.',
        ),
        first: z.string().optional().describe('The first violation: seed, time, values.'),
      }),
    )
    .describe('Every property that was checked.'),
  metrics: metricsSchema.describe('Metrics over all runs.'),
  faults: z.array(z.string()).describe('Faults of the displayed run.'),
  timeline: z
    .array(z.string())
    .describe(
      'Key events of the displayed run: the counterexample, or else the median run of the worst outage, or else the first run.',
    ),
  diagram: z.string().describe('Mermaid sequence diagram of the displayed run, around the violation.'),
  counterexample: z
    .object({
      property: z.string().describe('The violated property.'),
      seed: count.describe('Seed of the failing run.'),
      values: z.string().describe('The values that violate it.'),
      explanation: z.array(z.string()).describe('The key steps.'),
      faults: z.array(z.string()).describe('The faults that remain after shrinking.'),
      reduced: z.string().describe('The number of faults and operations before and after shrinking.'),
      minimal: z
        .boolean()
        .describe('Whether every remaining fault and operation is needed; false if the time limit ended shrinking.'),
      replay: z.string().describe('Token that replays exactly this run: run_simulation {"replay": …}.'),
    })
    .optional()
    .describe('The smallest run found that violates the first property.'),
  given: z
    .object({
      electable: z.array(z.string()).optional().describe('Raft: the electable nodes and their voters.'),
      entries: z
        .array(z.string())
        .optional()
        .describe('Raft: whether each log entry is committed, can still commit, or can be lost, and why.'),
      repair: z.array(z.string()).optional().describe('Raft: the next log repair steps.'),
      chosen: z
        .array(z.string())
        .optional()
        .describe('Paxos: each value that is, may be, or can still be chosen in an old ballot, and why.'),
      proposals: z
        .array(z.string())
        .optional()
        .describe('Paxos: the value that a new proposer must propose, per quorum.'),
    })
    .optional()
    .describe('Analysis of the given states.'),
  messages_expected: z.string().optional().describe('Closed form of the messages per operation without faults.'),
  hash: z.string().describe('Hash of all events in all runs; the same call gives the same hash.'),
  space_time_svg: z.string().optional().describe('Space-time diagram as SVG.'),
  page_html: z.string().optional().describe('The diagram as a standalone HTML page.'),
  shiviz: z.string().optional().describe('Log for ShiViz, with vector clocks.'),
  events: z.array(z.string()).optional().describe('Every event of the displayed run.'),
  ...adviceFields,
  ...trailingFields,
});

const names = (description: string) => z.array(z.string()).optional().describe(description);

/** Either a report or a listing of names. */
export const simulationResultSchema = z.object({
  ...simulationReportSchema.partial().shape,
  summary: summaryField,
  names: z
    .object({
      protocols: names('Protocols.'),
      variants: names('Seeded bugs of the protocol.'),
      settings: names('Settings of the protocol with their defaults.'),
      scenarios: names('Fault scenarios.'),
    })
    .optional()
    .describe('Valid names, returned instead of a report for "variant":"list".'),
  reproduce: reproduceField,
});

export type SimulationResult = z.output<typeof simulationResultSchema>;
export type SimulationNames = Answered<Pick<z.input<typeof simulationResultSchema>, 'names'>>;
export type SimulationArguments = z.output<typeof simulationRequestSchema>;
/** After the input rules, `settings` has only those of the protocol, and `nodes` and `sites` are the simulated group. */
export type SimulationToolRequest = Omit<SimulationArguments, 'system'> & {
  /** The whole cluster, if the request names a product. */
  readonly deployment?: Deployment;
  /** Set by an input rule: the other named scenarios that the given name can mean. */
  readonly otherScenarios?: readonly string[];
  /** Set by an input rule: the given name does not say that the crashed nodes return. */
  readonly isRestartAssumed?: boolean;
};
/** A decline has no figures. */
export type SimulationDecline = Verdict & Partial<Omit<SimulationReport, keyof Verdict>>;
export type SimulationReport = WithVerdict<Omit<z.input<typeof simulationReportSchema>, 'reproduce'>>;
