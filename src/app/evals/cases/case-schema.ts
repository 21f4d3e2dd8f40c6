/**
 * The schema of case files. A case has a question, the expected answer by field, the grading of each field, and the
 * source of the question. It also has either the tool calls that answer it, with a selector for each field, or the
 * reason why no tool does.
 */
import * as z from 'zod';
import { PARSER_NAMES } from '../grading/real-parsers.ts';
import { outageSchema } from '../recovery/check-recovery.ts';
import { exposureSchema } from '../scenarios/check-scenario.ts';
import { detectionSchema } from '../services/check-service-test.ts';
import { PROGRAM_NAMES } from '../settings/check-settings.ts';
import { requirementSchema } from '../settings/requirement.ts';

const jsonSchema = z.json();
const answerSchema = z.record(z.string().min(1), jsonSchema);

/** The keywords of older case files. They are accepted, and their field is graded as `prose`. */
const phrases = z.array(z.string().min(1)).min(1);

const leafGradingSchema = z.union(
  [
    z.enum(['exact', 'set', 'verdict', 'prose']),
    z.strictObject({ abs: z.number().positive() }),
    z.strictObject({ rel: z.number().positive() }),
    z.strictObject({ any_of: z.array(jsonSchema).min(1) }),
    z.strictObject({ mentions: phrases, never: phrases.optional() }),
    z.strictObject({ in_order: phrases, never: phrases.optional() }),
    z.strictObject({ accepted_by: z.enum(PARSER_NAMES), has: z.record(z.string().min(1), jsonSchema) }),
  ],
  {
    error:
      'expected exact, set, verdict, prose, {abs: 0.001}, {rel: 0.01}, {any_of: [value]}, ' +
      '{accepted_by: grpc-js, has: {path: value}} or {map: one of these}',
  },
);

/** Grades settings by running the actual program with them and observing its behavior. */
const behaviorSchema = z.strictObject({ behaves_in: z.enum(PROGRAM_NAMES), wishes: z.array(requirementSchema).min(1) });

/** Grades commands by whether they recover an emulated cluster. */
const recoverySchema = z.strictObject({ recovers: z.literal('etcd'), outage: outageSchema });

const gradingSchema = z.union(
  [
    leafGradingSchema,
    z.strictObject({ map: leafGradingSchema }),
    behaviorSchema,
    recoverySchema,
    exposureSchema,
    detectionSchema,
  ],
  {
    error:
      'expected exact, set, verdict, prose, {abs}, {rel}, {any_of}, {accepted_by, has}, {map: one of these}, {behaves_in, wishes}, {recovers, outage}, {exposes, steps_max} or {detects}',
  },
);

/** A selector into a tool result, or one selector per key of a map. */
const selectorSchema = z.union([z.string().min(1), z.record(z.string(), z.string().min(1))]);

export const filesSchema = z.record(z.string().regex(/^(?:\w+\/)?\w[\w.-]*$/), z.string());

const toolCallSchema = z.strictObject({
  tool: z.string().min(1),
  input: z.record(z.string(), jsonSchema),
  /** Files that only the offline arm gets, because they contain the answer. */
  files: filesSchema.optional(),
  finds: z.record(z.string().min(1), selectorSchema),
});

const trajectorySchema = z.strictObject({
  required: z.array(z.string().min(1)).default([]),
  /** `*` forbids every tool. */
  forbidden: z.array(z.string().min(1)).default([]),
  /** For each tool, arguments that at least one of its calls must have. */
  arguments: z.record(z.string(), z.record(z.string(), jsonSchema)).default({}),
  /** A deviation makes the answer wrong. By default it is only reported. */
  graded: z.literal(true).optional(),
});

const idSchema = z.string().regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'expected lowercase words and digits joined by hyphens');

/** Marks the case as part of `quorate eval headline`: questions that no model can answer from memory. */
const headlineSchema = z.literal(true).optional();

/** Marks a case that is slow or needs a rarely installed program. It runs only with --large. */
const largeSchema = z.literal(true).optional();

const instanceSchema = z.strictObject({ family: z.string().min(1), seed: z.int().min(0), size: z.int().min(1) });

const writtenCaseSchema = z.strictObject({
  id: idSchema,
  headline: headlineSchema,
  source: z.string().min(1),
  question: z.string().min(1),
  /** The question's files: a Brotli-compressed JSON object of texts by file name, relative to the case file. */
  archive: z.string().min(1).optional(),
  /** Adds the files of a generated question. */
  files_of: instanceSchema.optional(),
  /** Adds short files, as texts by file name. */
  files: filesSchema.optional(),
  answer: answerSchema,
  /** Per-field grading. The default is `exact`. */
  grading: z.record(z.string(), gradingSchema).default({}),
  /** A plausible wrong answer, which must not pass. */
  wrong: answerSchema.optional(),
  calls: z.array(toolCallSchema).min(1).optional(),
  not_covered: z.string().min(1).optional(),
  trajectory: trajectorySchema.optional(),
  large: largeSchema,
});

const generatedCaseSchema = z.strictObject({
  id: idSchema,
  headline: headlineSchema,
  generate: instanceSchema.extend({
    /** The size with --large. */
    large_size: z.int().min(1).optional(),
  }),
  large: largeSchema,
});

export const caseFileSchema = z.strictObject({
  topic: idSchema,
  cases: z.array(z.union([writtenCaseSchema, generatedCaseSchema])).min(1),
});

export const caseKinds = { written: writtenCaseSchema, generated: generatedCaseSchema };

export type WrittenCase = z.output<typeof writtenCaseSchema>;
export type GeneratedCase = z.output<typeof generatedCaseSchema>;
export type Grading = z.output<typeof gradingSchema>;
export type Trajectory = z.output<typeof trajectorySchema>;
export type DirectCall = z.output<typeof toolCallSchema>;
export type Selector = z.output<typeof selectorSchema>;
export type AnswerFields = z.output<typeof answerSchema>;
