/** Input and output schemas of `check_history`. */
import * as z from 'zod';
import type { ModelSpec } from '../../src/engines/histories/models/catalog.ts';
import { OBJECT_MODELS } from '../../src/engines/histories/object-consistency/object-models.ts';
import { FORMATS, type Format } from '../../src/engines/histories/readers/format.ts';
import { DECIDED_MODELS } from '../../src/engines/histories/transactions/check-transactions.ts';
import type { WithVerdict } from '../../src/kernel/verdict.ts';
import {
  basisFields,
  responseFormatField,
  summaryField,
  timeLimitField,
  trailingFields,
  verdictSchema,
} from '../../src/runtime/schemas/common-fields.ts';
import { listedAs, terse } from '../../src/runtime/schemas/unlisted.ts';

/** Longer histories must be passed by path. */
const HISTORY_CHARACTERS_MAX = 4_000_000;
const PATH_LENGTH_MAX = 4_096;
const STATE_LENGTH_MAX = 100;
const ROWS_MAX = 1_000;
const NAMES_MAX = 100;
const NAME_LENGTH_MAX = 200;

const FORMAT_NAMES = Object.keys(FORMATS) as Format[];

const MODEL_NAMES = [
  'register',
  'cas-register',
  'kv',
  'multi-register',
  'counter',
  'set',
  'fifo-queue',
  'unordered-queue',
  'stack',
  'mutex',
  'bank',
  'list-append',
  'rw-register',
  'log',
  'table',
] as const satisfies readonly (ModelSpec['name'] | 'rw-register' | 'log')[];

/** Causal consistency is defined for objects and for transactions. */
const CONSISTENCY_NAMES = [
  ...new Set([
    ...OBJECT_MODELS,
    ...DECIDED_MODELS,
    'constant-total' as const,
    'nothing-lost' as const,
    'intact-log' as const,
  ]),
];

const plainValue = z.union([z.string().max(PATH_LENGTH_MAX), z.number(), z.boolean()]);
const stateName = z.string().min(1).max(STATE_LENGTH_MAX);

/** The example in the description of `table` shows the fields, so the tool list can omit them. */
const tableSchema = z.strictObject({
  initial: stateName.describe('Initial state, e.g. "idle".'),
  rows: z
    .array(
      z.strictObject({
        from: stateName.describe('State in which the operation is possible.'),
        f: stateName.describe('Operation, e.g. "start".'),
        input: plainValue.optional().describe('Argument; default: any.'),
        output: plainValue.optional().describe('Result; default: any.'),
        to: stateName.describe('State after the operation.'),
      }),
    )
    .min(1)
    .max(ROWS_MAX)
    .describe('The possible operations, 1 to 1000 rows.'),
});

export const historyRequestSchema = z.strictObject({
  history: z
    .string()
    .min(1)
    .max(HISTORY_CHARACTERS_MAX)
    .optional()
    .describe('E.g. lines of {"process":1,"f":"write","input":5,"start_ns":10,"end_ns":20}; end_ns only if completed.'),
  path: z.string().min(1).max(PATH_LENGTH_MAX).optional().describe('Or a file.'),
  format: z.enum(FORMAT_NAMES).optional().describe('Default: detected.'),
  model: z.enum(MODEL_NAMES).optional().describe('E.g. "kv"; default: detected.'),
  table: listedAs('object', tableSchema)
    .optional()
    .describe('Custom model: {"initial":"free","rows":[{"from":"free","f":"take","to":"taken"}]}.'),
  consistency: z.enum(CONSISTENCY_NAMES).optional().describe('E.g. "snapshot-isolation".'),
  initial: plainValue.optional().describe('Value before any write.'),
  observe_failed_cas: z.boolean().default(false).describe('A failed CAS means the value differed, as in etcd.'),
  assume: terse(
    z
      .array(z.enum(['linearizable_keys', 'sequential_keys', 'writes_follow_reads', 'prior_values', 'empty_store']))
      .max(5)
      .default([])
      .describe(
        'For rw-register: per-key guarantees, e.g. ["linearizable_keys"]. prior_values: the store already had data; empty_store: it was empty.',
      ),
  ),
  map: z
    .array(z.string().min(3).max(NAME_LENGTH_MAX))
    .max(NAMES_MAX)
    .default([])
    .describe('Canonical=recorded names, e.g. ["process=client","read=lookup"].'),
  skip_broken: terse(z.boolean().default(false).describe('Skip bad events; then never holds.')),
  include: terse(
    z
      .array(z.enum(['order', 'outcomes', 'timeline_svg', 'page_html']))
      .max(4)
      .default([])
      .describe('outcomes: possible final states.'),
  ),
  time_limit_ms: timeLimitField,
  response_format: responseFormatField,
});

const count = z.int().min(0).max(Number.MAX_SAFE_INTEGER);

const operationSchema = z.object({
  label: z.string().optional().describe('Name of the transaction in the explanation, e.g. T1.'),
  process: z.string().describe('Client.'),
  did: z.string().describe('Operation and result.'),
  line: count.describe('Line of its invocation.'),
  completed_line: count.optional().describe('Line of its completion; absent while it is open.'),
});

export const historyReportSchema = z.object({
  summary: summaryField,
  verdict: verdictSchema.describe(
    'holds: this history satisfies the model; that proves nothing about other runs of the store.',
  ),
  ...basisFields,
  consistency: z.string().describe('Consistency model that was checked.'),
  levels: z
    .object({
      holds: z.array(z.string()).describe('Models that this history satisfies.'),
      violated: z.array(z.string()).describe('Models that this history violates.'),
      not_checked: z.array(z.string()).describe('Undecided models; set consistency to check one.'),
    })
    .optional()
    .describe('Every applicable consistency model, weakest first.'),
  model: z.string().describe('Data model or transaction workload.'),
  format: z.string().describe('Input format.'),
  operations: z
    .object({
      total: count.describe('Operations, or transactions.'),
      ok: count.describe('Completed successfully.'),
      failed: count.describe('Known to have had no effect.'),
      open: count.describe('Indeterminate: may take effect at any later time, or never.'),
      processes: count.describe('Clients.'),
      keys: count.optional().describe('Keys accessed.'),
      span_ms: z.number().min(0).optional().describe('From the first invocation to the last event.'),
      objects: count.optional().describe('Partitions that were checked separately, such as keys.'),
    })
    .describe('Counts.'),
  anomalies: z
    .array(
      z.object({
        type: z.string().describe('Name used by Adya and Elle, or not-linearizable.'),
        count: count.describe('Number found.'),
        forbidden: z.boolean().describe('Whether the checked model forbids it.'),
        text: z.string().describe('Description of the first occurrence.'),
      }),
    )
    .describe('Anomalies, forbidden ones first; the rest are allowed by the checked model.'),
  witness: z
    .object({
      text: z.string().describe('One-sentence explanation.'),
      key: z.string().optional().describe('Key of the violated object.'),
      culprit: operationSchema.optional().describe('The operation whose result no order explains.'),
      possible_states: z
        .array(
          z.object({
            state: z.string().describe('Possible state of the object.'),
            why_not: z.string().describe('Why the culprit is illegal in this state.'),
          }),
        )
        .optional()
        .describe('States that are possible just before the culprit.'),
      cycle: z.array(z.string()).optional().describe('Steps of the shortest cycle, with reasons.'),
      minimal_history: z
        .array(operationSchema)
        .describe('A small set of operations with no valid order, or the transactions T1, T2, … of the anomaly.'),
      minimal_history_length: count.optional().describe('Full length of minimal_history, if it is truncated.'),
      is_minimal: z.boolean().optional().describe('Whether every listed operation is needed.'),
      clock_slack_ns: count.optional().describe('Minimum clock error that would explain the violation.'),
      longest_valid_prefix: z
        .object({
          operations: count.describe('Number of operations linearized before the culprit completes.'),
          last: z.array(operationSchema).describe('The last operations of that linearization.'),
        })
        .optional()
        .describe('The longest prefix without a violation.'),
    })
    .optional()
    .describe('Proof of a violation.'),
  unknown: z
    .object({
      because: z.array(z.string()).describe('Why the search ended.'),
      advice: z.string().describe('Suggested remedy.'),
    })
    .optional()
    .describe('Why the verdict is unknown.'),
  ruled_out: z.array(z.string()).describe('The weakest consistency models that the history rules out.'),
  strongest_not_ruled_out: z
    .array(z.string())
    .describe('The strongest models that no anomaly contradicts; only the checked model is decided.'),
  remarks: z
    .array(
      z.object({
        kind: z.string().describe('Kind of irregularity.'),
        count: count.describe('Occurrences.'),
        line: count.describe('Line of the first occurrence.'),
        text: z.string().describe('Description of the first occurrence.'),
      }),
    )
    .describe('Input that was repaired or skipped while reading.'),
  order: z
    .array(
      z.object({ object: z.string().describe('Key.'), operations: z.array(operationSchema).describe('In order.') }),
    )
    .optional()
    .describe('An order that explains every result.'),
  outcomes: z
    .object({
      open_reads: z
        .array(
          z.object({
            read: operationSchema.describe('The read.'),
            may_return: z.array(z.string()).describe('Values.'),
          }),
        )
        .describe('Possible results of reads that never completed.'),
      final_states: z
        .array(z.object({ object: z.string().describe('Key.'), states: z.array(z.string()).describe('States.') }))
        .describe('Possible final states.'),
      complete: z.boolean().describe('Whether these lists are complete.'),
    })
    .optional()
    .describe('Possible outcomes.'),
  timeline_svg: z
    .string()
    .optional()
    .describe('Timeline diagram with a row for each client and a bar for each operation.'),
  page_html: z.string().optional().describe('The timeline as a web page with zoom and search.'),
  ...trailingFields,
});

export type HistoryRequest = z.output<typeof historyRequestSchema>;
/** The handler's result. The registry adds `reproduce`. */
export type HistoryReport = WithVerdict<Omit<z.input<typeof historyReportSchema>, 'reproduce'>>;
export type ReportedOperation = z.input<typeof operationSchema>;
