/** The schemas of a scenario step and of a trace query. */

import * as z from 'zod';
import { ACTIONS, STEP_COUNT_MAX as COUNT_MAX, DISK_FAULTS, STEP_MS_MAX } from '../../src/engines/harness/scenario.ts';
import type { Json } from '../../src/kernel/canonical-json.ts';
import { FILE_OPERATIONS } from '../../src/kernel/simulated-disk.ts';
import { unlisted } from '../../src/runtime/schemas/unlisted.ts';

const NAME_LENGTH_MAX = 200;
const NODES_MAX = 100;
const SESSION_MAX = 1_000_000_000;
export const OFFSET_MS_MAX = 366 * 24 * 3_600_000;
export const DRIFT_MAX = 0.9;
const TRACE_PAGE_MAX = 500;

const name = z.string().max(NAME_LENGTH_MAX);
const names = z.array(name).max(NODES_MAX);
const datum = z.union([z.number(), name]);
const scalar = z.union([z.number(), name, z.boolean(), z.null()]);
const json = z.json() as unknown as z.ZodType<Json, Json>;
const milliseconds = z.number().min(0).max(STEP_MS_MAX);

/** The tool list omits the descriptions of nested fields, so this text must be enough to write a scenario. */
export const SCENARIO_LANGUAGE = [
  'Steps instead of a search, with up to 100 seeds, e.g. {"steps":[{"do":"elect","node":"n0"},{"do":"write","key":1,"value":5},',
  '{"do":"partition","groups":[["n0"]]},{"do":"elect","node":"n1"},{"do":"write","key":1,"value":6},{"do":"read","node":"n0","key":1}]}.',
  'Nodes: n0, n1, …, a role, leader (default), follower. Latency is 1 ms, and time passes only while a step waits. do:',
  'elect(node; ms 0 returns before its first messages arrive), timeout(node) fires its timer once, wait_for_leader(as, followers, nodes);',
  'write(node, key, value, count), read, cas(expected, value), request(body): an idle client waits briefly, or ms (0: not at all), or for outcome; load(count, ms): random requests;',
  'partition(groups, or one-way from/to) also cuts messages in flight, and replaces the last groups;',
  'hold(copy), drop, duplicate(ms), delay(ms): for the next count (default all) messages that match from, to, type, where {field: value};',
  'release(same) delivers held messages now; heal ends all but holds; wait_for_message(same);',
  'crash(node, power_loss, ms until restart; with type or to: right after such a send; after: a file operation), restart, stop (graceful), start, upgrade, pause, resume, advance(ms), clock(node, offset_ms, drift), disk(node, error), expect_progress (of a connected majority).',
  'A step that cannot happen gives unknown, unless optional. Afterwards all faults heal and everything is read back.',
].join(' ');

export const stepSchema = z.strictObject({
  do: z
    .enum(ACTIONS)
    .describe(
      "elect: fires node's election timer until it leads, then waits a few round trips, or ms; ms 0 returns before its first messages arrive. timeout: fires it once. " +
        'write, read, cas, request: wait briefly for the response. load: count random requests in the background, over ms. ' +
        'hold, drop, duplicate, delay: rules for messages that match from, to, type, where, also those in flight. ' +
        'heal: ends partitions and rules, except holds. release: delivers matching held messages now, across partitions; without count it ends the hold. ' +
        "crash: now, or with type or to, right after the next such send. stop: graceful shutdown. start: a spare or stopped node. upgrade: stop, then the role's upgrade command. Time passes only in waits, requests and advance.",
    ),
  node: name
    .optional()
    .describe(
      'n0, n1, …, a role, a name from as or followers, "leader" or "follower". Default: the leader; all for crash, restart, resume.',
    ),
  nodes: names.optional().describe('wait_for_leader: one of these, else any new leader. crash: several.'),
  as: name.optional().describe('wait_for_leader: names the leader.'),
  followers: names.optional().describe('wait_for_leader: names the other nodes.'),
  groups: z
    .array(names)
    .max(NODES_MAX)
    .optional()
    .describe(
      'partition, e.g. [["n0"]]; unlisted nodes form one group; replaces the last. With from or to instead: one-way.',
    ),
  key: datum.optional().describe('Default 0.'),
  value: datum.optional().describe('To write; default unique.'),
  expected: datum.optional().describe('cas: the old value.'),
  body: z
    .record(name, z.union([scalar, unlisted(json)]))
    .optional()
    .describe('request: for other workloads, e.g. {"type":"add","delta":1}.'),
  session: z
    .int()
    .min(1)
    .max(SESSION_MAX)
    .optional()
    .describe("request: sends the next request of this session of the workload, if it has the body's type."),
  outcome: z.enum(['ok', 'error', 'pending']).optional().describe('The request must end like this.'),
  from: name.optional().describe('Sender.'),
  to: name.optional().describe('Receiver; for crash and wait_for_message also "client".'),
  type: name.optional().describe('Message type.'),
  at: name
    .min(1)
    .optional()
    .describe('For a service: a part of a statement, e.g. "POST /charges"; count selects the nth match.'),
  where: z.record(name, scalar).optional().describe('Body fields, e.g. {"term":2,"entries.length":0}.'),
  count: z.int().min(1).max(COUNT_MAX).optional().describe('Messages (rules: default all), or writes.'),
  probability: z.number().gt(0).max(1).optional().describe('The share of matching messages that a rule affects.'),
  skip: z
    .int()
    .min(0)
    .max(SESSION_MAX)
    .optional()
    .describe('Matching messages or file operations that pass before the step applies.'),
  offset_ms: z
    .number()
    .min(-OFFSET_MS_MAX)
    .max(OFFSET_MS_MAX)
    .optional()
    .describe('clock: the wall clock is ahead of true time by this much, e.g. -50.'),
  drift: z
    .number()
    .min(-DRIFT_MAX)
    .max(DRIFT_MAX)
    .optional()
    .describe("clock: the error of the clocks' rate, e.g. -0.01 for 1% slow."),
  error: z
    .enum(DISK_FAULTS)
    .optional()
    .describe('disk: EIO fails count syncs, ENOSPC count writes; corrupt flips a bit and restarts the node.'),
  copy: z.boolean().optional().describe('hold: deliver the message, and hold a duplicate.'),
  power_loss: z.boolean().optional().describe('crash: unsynced writes are lost.'),
  after: z.enum(FILE_OPERATIONS).optional().describe('crash: right after the next such file operation.'),
  ms: milliseconds
    .optional()
    .describe('Duration, delay or longest wait (0: none); latency is 1 ms. crash, stop, upgrade: restart after this.'),
  optional: z.boolean().optional().describe('The step need not happen, e.g. an election that correct code refuses.'),
});

export const traceQuerySchema = z.strictObject({
  step: z.int().min(0).max(COUNT_MAX).optional().describe('During this step, from 1.'),
  node: name.optional().describe('From, to or at this node.'),
  type: name.optional().describe('A message type, or "log".'),
  contains: name.optional().describe('Text that the line contains.'),
  from_ms: milliseconds.optional().describe('Start of the period.'),
  to_ms: milliseconds.optional().describe('End of the period.'),
  offset: z.int().min(0).max(1_000_000).default(0).describe('Events to skip.'),
  at_violation: z
    .boolean()
    .optional()
    .describe('Instead of offset: the page that ends at the violation, if there is one.'),
  limit: z.int().min(1).max(TRACE_PAGE_MAX).default(25).describe('Events per page.'),
});

export type TraceQuery = z.output<typeof traceQuerySchema>;
