/**
 * The format of case files. A case has a question, the right answer field by field, how each field is graded, and the
 * source of the question; then either the calls that answer it, with the place of each field in the tool's answer, or
 * the reason why no tool does.
 */
import * as z from 'zod';
import { PARSER_NAMES } from '../grading/real-parsers.ts';
import { outageSchema } from '../recovery/try-recovery.ts';
import { PROGRAM_NAMES } from '../settings/try-settings.ts';
import { wishSchema } from '../settings/wish.ts';

const jsonSchema = z.json();
const answerSchema = z.record(z.string().min(1), jsonSchema);

/** Each entry may give alternatives: "remove first | remove the dead member first". */
const phrases = z.array(z.string().min(1)).min(1);

const leafGradingSchema = z.union(
  [
    z.enum(['exact', 'set', 'verdict']),
    z.strictObject({ abs: z.number().positive() }),
    z.strictObject({ rel: z.number().positive() }),
    z.strictObject({ any_of: z.array(jsonSchema).min(1) }),
    z.strictObject({ mentions: phrases, never: phrases.optional() }),
    z.strictObject({ in_order: phrases, never: phrases.optional() }),
    z.strictObject({ accepted_by: z.enum(PARSER_NAMES), has: z.record(z.string().min(1), jsonSchema) }),
  ],
  {
    error:
      'expected exact, set, verdict, {abs: 0.001}, {rel: 0.01}, {any_of: [value]}, {mentions: [phrase], never: [phrase]}, {in_order: [phrase], never: [phrase]}, ' +
      '{accepted_by: grpc-js, has: {place: value}} or {map: one of these}',
  },
);

/** Settings that the program itself reads, and then shows what it does with them. */
const behaviourSchema = z.strictObject({ behaves_in: z.enum(PROGRAM_NAMES), wishes: z.array(wishSchema).min(1) });

/** Commands that bring back an emulated cluster. */
const recoverySchema = z.strictObject({ recovers: z.literal('etcd'), outage: outageSchema });

const gradingSchema = z.union(
  [leafGradingSchema, z.strictObject({ map: leafGradingSchema }), behaviourSchema, recoverySchema],
  {
    error:
      'expected exact, set, verdict, {abs}, {rel}, {any_of}, {mentions, never}, {in_order, never}, {accepted_by, has}, {map: one of these}, {behaves_in, wishes} or {recovers, outage}',
  },
);

/** A path into a tool's answer, or one for each key of a map. */
const placeSchema = z.union([z.string().min(1), z.record(z.string(), z.string().min(1))]);

const toolCallSchema = z.strictObject({
  tool: z.string().min(1),
  input: z.record(z.string(), jsonSchema),
  finds: z.record(z.string().min(1), placeSchema),
});

const trajectorySchema = z.strictObject({
  required: z.array(z.string().min(1)).default([]),
  forbidden: z.array(z.string().min(1)).default([]),
  /** By tool, arguments that one of its calls must have. */
  arguments: z.record(z.string(), z.record(z.string(), jsonSchema)).default({}),
});

const idSchema = z.string().regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'expected lower case words and digits joined by hyphens');

/** Part of `quorate eval headline`: no model answers it from memory. */
const headlineSchema = z.literal(true).optional();

/** Slow, or for a program that few have installed: asked only with --large. */
const largeSchema = z.literal(true).optional();

const writtenCaseSchema = z.strictObject({
  id: idSchema,
  headline: headlineSchema,
  source: z.string().min(1),
  question: z.string().min(1),
  answer: answerSchema,
  /** How fields are compared, unless exactly. */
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
  generate: z.strictObject({
    family: z.string().min(1),
    seed: z.int().min(0),
    size: z.int().min(1),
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
export type Place = z.output<typeof placeSchema>;
export type AnswerFields = z.output<typeof answerSchema>;
