/** Input and output schemas of `resolve_conflict`. */

import * as z from 'zod';
import { parseTimestamp } from '../../src/kernel/calendar.ts';
import type { Json } from '../../src/kernel/canonical-json.ts';
import type { WithOptionalVerdict } from '../../src/kernel/verdict.ts';
import {
  responseFormatField,
  shortfallFields,
  summaryField,
  trailingFields,
} from '../../src/runtime/schemas/common-fields.ts';
import { terse } from '../../src/runtime/schemas/unlisted.ts';
import { normalizeSteps, normalizeVersions } from './normalize-input.ts';

const NAME_LENGTH_MAX = 64;
const LINE_LENGTH_MAX = 10_000;
/** Every pair of versions is compared. */
const VERSIONS_MAX = 3_000;
/** `script-size.ts` has the limits that depend on the kind of script. */
const STEPS_MAX = 5_000;
/** The year 2286 in nanoseconds. */
const TIMESTAMP_MAX = 1e19;
const SKEW_MS_MAX = 1e9;

const count = z
  .int()
  .min(0)
  .max(Number.MAX_SAFE_INTEGER - 1);
const name = z.string().min(1).max(NAME_LENGTH_MAX);

/**
 * Any JSON value. It is published as a string, because a schema for all of JSON is neither short nor portable, so a
 * string that contains a JSON list or object is parsed.
 */
const anyValue = z
  .preprocess((value) => (value === undefined ? undefined : JSON.stringify(value)), z.string())
  .transform((text) => parseEmbeddedJson(JSON.parse(text) as Json));

function parseEmbeddedJson(value: Json): Json {
  if (typeof value !== 'string' || !/^\s*[[{]/.test(value)) return value;
  try {
    return JSON.parse(value) as Json;
  } catch {
    return value;
  }
}

/** Also accepts ISO 8601, in UTC unless it has an offset. */
const timestamp = z.preprocess((value) => {
  if (typeof value !== 'string') return value;
  if (/^\d+(?:\.\d+)?$/.test(value)) return Number(value);
  return parseTimestamp(value) ?? value;
}, z.number().min(0).max(TIMESTAMP_MAX));

const versionSchema = z.strictObject({
  id: name.optional().describe('Default v1, v2 and so on, e.g. "v1".'),
  value: z
    .union([z.array(anyValue), z.record(z.string(), anyValue), anyValue])
    .describe('Any JSON, e.g. ["milk"]; null for a deletion.'),
  clock: z
    .union([z.record(z.string(), count), anyValue])
    .optional()
    .describe(
      'Vector clock {"A": 2, "B": 1}; dotted {"dot": ["A", 3], "context": {"A": 1}}; Lamport 7; hybrid {"physical": 1700000000000, "logical": 2}; ' +
        'interval tree "((1, 0), (1, 2, 0))"; or the ids of parent versions, ["v1"].',
    ),
  timestamp: timestamp.optional().describe('Wall-clock time, ms, e.g. 1700000000000.'),
  node: name.optional().describe('Writing node, e.g. "A".'),
});

export const conflictRequestSchema = z.strictObject({
  versions: z
    .preprocess(normalizeVersions, z.array(versionSchema).min(1).max(VERSIONS_MAX))
    .optional()
    .describe('Clock {A: 2, B: 1}.'),
  operations: z
    .preprocess(
      normalizeSteps,
      z
        .array(z.preprocess(lineOf, z.string().min(1).max(LINE_LENGTH_MAX)))
        .min(1)
        .max(STEPS_MAX),
    )
    .optional()
    .describe('Or steps: "A: add(x)", "B merges A"; "P1 sends m1", "P2 receives m1".'),
  data_type: name.optional().describe('E.g. or_set; ? lists all.'),
  strategy: name.optional().describe('E.g. lww.'),
  clock_skew_ms: terse(z.number().min(0).max(SKEW_MS_MAX).default(0).describe('Upper bound.')),
  response_format: responseFormatField,
});

/** Steps given as objects are serialized for the script parser. */
function lineOf(step: unknown): unknown {
  return typeof step === 'object' && step !== null && !Array.isArray(step) ? JSON.stringify(step) : step;
}

const ids = z.array(z.string());
/** Typed as the readonly `Json`. */
const json = z.json() as unknown as z.ZodType<Json, Json>;

const relationSchema = z.enum([
  'before',
  'after',
  'concurrent',
  'equal',
  'before_or_concurrent',
  'after_or_concurrent',
  'unknown',
]);

export const conflictReportSchema = z.object({
  summary: summaryField,
  ...shortfallFields('the merge table lets replicas diverge'),
  merged: json.optional().describe('The result of merging everything with the requested strategy.'),
  converges: z.boolean().optional().describe('Whether all replicas end with the same value regardless of merge order.'),
  siblings: z
    .array(z.object({ id: z.string().describe('Version.'), value: json.describe('Its value.') }))
    .optional()
    .describe('Concurrent versions from which no other version descends.'),
  lost_updates: z
    .array(
      z.object({
        id: z.string().describe('Version or step.'),
        value: json.describe('The value written.'),
        because: z.string().describe('Why it is lost.'),
      }),
    )
    .optional()
    .describe('Updates that are discarded although no later update superseded them.'),
  causality: z
    .object({
      by: z.string().describe('Source of the causal order.'),
      ordered_pairs: count.describe('Pairs in which one precedes the other.'),
      concurrent_pairs: count.describe('Pairs in which neither precedes the other.'),
      undecided_pairs: count.describe('Pairs whose order the clocks cannot determine.'),
      longest_chain: ids.optional().describe('A longest chain of events, each before the next.'),
    })
    .optional()
    .describe('Statistics of the causal order.'),
  relations: z
    .array(
      z.object({
        a: z.string().describe('The first version or event.'),
        relation: relationSchema.describe('Relation of a to b.'),
        b: z.string().describe('The second version or event.'),
      }),
    )
    .optional()
    .describe('Causal relations of at most 100 pairs; only pairs of siblings if there are more.'),
  events: z
    .array(
      z.object({
        id: z.string().describe('Event.'),
        clock: z.record(z.string(), count).describe('Vector clock.'),
        lamport: count.describe('Lamport clock.'),
      }),
    )
    .optional()
    .describe('Events with their clocks.'),
  comparison: z
    .array(
      z.object({
        strategy: z.string().describe('Strategy or data type.'),
        merged: json.describe('The result.'),
        replicas: z.record(z.string(), json).optional().describe("Each replica's value before the final merge."),
        converges: z.boolean().optional().describe('Whether all replicas agree after the final merge.'),
        loses: ids.describe('Versions or steps whose update is lost.'),
        note: z.string().describe('How the strategy resolves this conflict.'),
        certain: z
          .boolean()
          .optional()
          .describe('For lww: whether the winner is the last write under any skew within clock_skew_ms.'),
      }),
    )
    .optional()
    .describe('The same conflict under each strategy.'),
  ...trailingFields,
});

export type ConflictRequest = z.output<typeof conflictRequestSchema>;
export type ConflictReport = WithOptionalVerdict<Omit<z.input<typeof conflictReportSchema>, 'reproduce'>>;
