/** Schema fields common to all tool inputs and results. */

import * as z from 'zod';
import { VERIFICATIONS } from '../../kernel/fact.ts';
import { TIME_LIMIT_MS_DEFAULT, TIMER_MS_MAX } from '../../kernel/limits.ts';
import { BASES, VERDICT_STATUSES } from '../../kernel/verdict.ts';
import { terse } from './unlisted.ts';

export const seedField = terse(
  z.int().min(0).max(Number.MAX_SAFE_INTEGER).default(0).describe('Random seed, e.g. 42.'),
);

/** A result that hit the time limit suggests raising this argument. */
export const timeLimitField = terse(
  z
    .int()
    .min(1)
    .overwrite((limitMs) => Math.min(limitMs, TIMER_MS_MAX))
    .max(TIMER_MS_MAX)
    .default(TIME_LIMIT_MS_DEFAULT)
    .describe('Time limit for the search, e.g. 10000.'),
);

/** Engines support only `concise` and `detailed`. The registry derives `brief` from the concise result. */
export const responseFormatField = z
  .enum(['brief', 'concise', 'detailed'])
  .default('concise')
  .describe('Level of detail.')
  .transform((format) => (format === 'brief' ? 'concise' : format));

export const evidenceSchema = z.object({
  kind: z
    .enum(['computation', 'certificate', 'exploration', 'simulation', 'history', 'log', 'reference'])
    .describe('Kind of evidence.'),
  claim: z.string().describe('The claim.'),
  method: z.string().describe('How the claim was established.'),
  result: z.string().describe('The result.'),
  run: z.string().optional().describe('Id of the stored run with the details.'),
});

export const referenceSchema = z.object({
  id: z.string().describe('Key in the bibliography, e.g. "ongaro2014".'),
  title: z.string().describe('Title.'),
  authors: z.string().describe('Authors.'),
  year: z.int().min(1900).max(2100).describe('Year of publication.'),
  venue: z.string().describe('Publication venue.'),
  doi: z.string().optional().describe('DOI.'),
  url: z.string().optional().describe('URL.'),
});

export const runReferenceSchema = z.object({
  id: z.string().describe('Run id, for read_run.'),
  uri: z.string().describe('Resource URI, quorate://runs/{id}.'),
});

export const verdictSchema = z.enum(VERDICT_STATUSES);

/** The fields that follow `verdict` in a result; `src/kernel/verdict.ts` fills them. */
export const basisFields = {
  basis: z
    .enum(BASES)
    .describe(
      'Method behind the verdict. proof: a theorem or exact computation; exhaustive: every case within the bounds; sampled: some runs; observed: a recording of a real system.',
    ),
  exercised: z.record(z.string(), z.number()).describe('Counts of what the check exercised.'),
};

/** The verdict of a tool that designs or generates something, and so has none if it succeeds. */
export function shortfallFields(violatedIf?: string) {
  const violated = violatedIf === undefined ? '' : `violated: ${violatedIf}; `;
  return {
    verdict: verdictSchema.optional().describe(`${violated}unknown: undecided; otherwise absent.`),
    basis: basisFields.basis.optional(),
    exercised: basisFields.exercised.optional(),
  };
}

/** The first field of every result. */
export const summaryField = z.string().describe('The result, conclusion first.');

/** The command that reproduces the call; the registry fills it in. */
export const reproduceField = z.string().describe('Command that reproduces this result.');

/** The trailing fields of every computed result; spread them at the end of an output schema. */
export const trailingFields = {
  evidence: z.array(evidenceSchema).describe('Evidence for each claim.'),
  assumptions: z.array(z.string()).describe('Assumptions under which the result holds.'),
  references: z.array(referenceSchema).describe('Literature that the result relies on.'),
  next_steps: z.array(z.string()).describe('Suggested next steps.'),
  reproduce: reproduceField,
  run: runReferenceSchema.optional().describe('Stored run with the full content of truncated lists and strings.'),
};

/** The fields that the registry may add, for an output schema without `trailingFields`. */
export const truncationFields = {
  assumptions: trailingFields.assumptions.optional(),
  next_steps: trailingFields.next_steps.optional(),
  run: trailingFields.run,
};

export const premisesField = z
  .array(
    z.object({
      text: z.string().describe('The fact.'),
      url: z.string().describe('Its source.'),
      versions: z.string().describe('Releases that the source describes, or that it was executed on.'),
      verified: z.enum(VERIFICATIONS).describe('Executed on real servers, or read in the source code or the docs.'),
    }),
  )
  .optional()
  .describe('Product facts that the result rests on, the decisive one first. Check that they fit your deployment.');

const scalar = z.union([z.string().max(100_000), z.number(), z.boolean()]);

const fields = z.record(z.string(), z.union([scalar, z.array(scalar)]));

const nextCallSchema = z.object({
  purpose: z.string().describe('The question that the call answers.'),
  tool: z.string().describe('Name of the tool.'),
  arguments: z
    .record(z.string(), z.union([scalar, z.array(z.union([scalar, fields])), fields]))
    .describe('Its arguments.'),
});

export const nextCallsField = z.array(nextCallSchema).optional().describe('Suggested calls.');

/** The fields of a result that applies the rules of a product. */
export const adviceFields = { premises: premisesField, next_calls: nextCallsField };

export type NextCall = z.output<typeof nextCallSchema>;
export type Evidence = z.output<typeof evidenceSchema>;
export type Reference = z.output<typeof referenceSchema>;
