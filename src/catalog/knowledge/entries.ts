/**
 * What is known by heart: literature, protocols, failure modes, terms. Written as YAML beside this file, in the form
 * that the schemas here demand, and turned into `knowledge.generated.ts` before anything runs, since engines read no
 * files. The product takes only the types from here.
 */
import * as z from 'zod';
import type { ReferenceId } from './knowledge.generated.ts';

/** All calls share the entries, so nobody may change them, however deep. */
type Fixed<Entry> = { readonly [Name in keyof Entry]: Fixed<Entry[Name]> };

const text = z.string().min(3);
const texts = z.array(text).min(1);
const id = z.string().regex(/^[a-z][a-z0-9-]*$/, 'a lower-case id');
/** Whether there is such an entry is looked up when all files are read. */
const reference = id.transform((name) => name as ReferenceId);

export const bibliographyEntry = z.strictObject({
  id: reference,
  title: text,
  authors: text,
  year: z.int().min(1970).max(2100),
  venue: text,
  doi: z
    .string()
    .regex(/^10\.\d{4,}\/\S+$/, 'a DOI')
    .optional(),
  url: z.url({ protocol: /^https$/ }).optional(),
});
export type BibliographyEntry = Fixed<z.output<typeof bibliographyEntry>>;

/** Places in the literature: section, figure or theorem, and what it contributes. */
const citations = z.array(z.strictObject({ reference, section: text })).min(1);

const proof = z.strictObject({
  theorem: text,
  lemma: text,
  /** The steps, in order. */
  argument: texts,
  /** What the argument rests on; without it the theorem is false. */
  restriction: text,
  sources: citations,
});
export type ProofArgument = Fixed<z.output<typeof proof>>;

const behavior = z.strictObject({ behavior: text, recovery: text });

/** The failure scenarios that every consensus answer covers, in the order in which they are shown. */
const behaviors = z.strictObject({
  none_down: behavior,
  one_down: behavior,
  f_down: behavior,
  more_than_f_down: behavior,
  minority_partition: behavior,
  majority_partition: behavior,
  clock_skew: behavior,
  message_reordering_and_duplication: behavior,
  slow_leader: behavior,
  crash_during_recovery: behavior,
});
export type ScenarioId = keyof z.output<typeof behaviors>;

const performance = z.strictObject({
  /** Messages of one committed operation between replicas, e.g. `2(n − 1)`. */
  messageFormula: text,
  latency: text,
  throughput: text,
  availability: text,
});

/** Default timeouts for a LAN, and where the figures come from. */
const timeouts = z.strictObject({
  electionTimeoutMinMs: z.int().min(1).max(60_000),
  electionTimeoutMaxMs: z.int().min(1).max(60_000),
  /** Absent where the leader sends none. */
  heartbeatIntervalMs: z.int().min(1).max(60_000).optional(),
  sources: citations,
  note: text,
});
export type ProtocolTimeouts = Fixed<z.output<typeof timeouts>>;

const plainCard = z.strictObject({
  id,
  name: text,
  problem: z.enum(['replication', 'transaction']),
  faultModel: z.enum(['crash', 'byzantine']),
  summary: text,
  /** Nodes needed for f failures, e.g. `n ≥ 2f + 1`. */
  nodesNeeded: text,
  quorum: z.strictObject({ formula: text, intersection: text }),
  /** By the names that the paper gives them. */
  safetyProperties: z.array(z.strictObject({ name: text, statement: text })).min(1),
  proof,
  /** Conditions under which it makes progress. */
  liveness: texts,
  behaviors: behaviors.partial(),
  performance,
  implementations: texts,
  /** Where it is the wrong choice. */
  notFor: text,
  references: z.array(reference),
});

/** A consensus protocol: every scenario is described, and its costs are numbers. */
const consensusCard = plainCard.extend({
  problem: z.literal('consensus'),
  behaviors,
  timeouts,
  performance: performance.extend({
    /** The message formula as quadratic·n² + linear·n + constant. */
    messageTerms: z.strictObject({ quadratic: z.int(), linear: z.int(), constant: z.int() }),
    /** Round trips between replicas until an operation commits; half a round trip is one message delay. */
    roundTripsPerCommit: z.number().positive(),
    /** The same with the client's own. */
    clientRoundTrips: z.number().positive(),
  }),
});
export type ConsensusCard = Fixed<z.output<typeof consensusCard>>;

export const protocolCard = z.discriminatedUnion('problem', [plainCard, consensusCard]);
export type ProtocolCard = Fixed<z.output<typeof protocolCard>>;

export const failureMode = z.strictObject({
  id,
  name: text,
  symptoms: texts,
  causes: texts,
  resolutions: texts,
  /** Steps in order. */
  recovery: texts,
  references: z.array(reference).min(1),
});
export type FailureMode = Fixed<z.output<typeof failureMode>>;

export const glossaryEntry = z.strictObject({
  term: text,
  definition: text,
  references: z.array(reference).min(1).optional(),
});
export type GlossaryEntry = Fixed<z.output<typeof glossaryEntry>>;
