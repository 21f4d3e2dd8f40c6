/**
 * Schemas of the knowledge base: literature, protocols, failure modes and terms. The data is in the YAML files in this
 * folder, and is validated and compiled to `knowledge.generated.ts` ahead of time, because engines cannot read files.
 * Runtime code imports only the types from this module.
 */
import * as z from 'zod';
import type { ReferenceId } from './reference-ids.generated.ts';

/** Deeply readonly, because all calls share the entries. */
type DeepReadonly<Entry> = { readonly [Name in keyof Entry]: DeepReadonly<Entry[Name]> };

const text = z.string().min(3);
const textList = z.array(text).min(1);
const id = z.string().regex(/^[a-z][a-z0-9-]*$/, 'a lower-case id');
/** Code generation checks that the referenced entry exists, after reading all files. */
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
export type BibliographyEntry = DeepReadonly<z.output<typeof bibliographyEntry>>;

/** Each citation names a section, figure or theorem, and what it contributes. */
const citations = z.array(z.strictObject({ reference, section: text })).min(1);

const proof = z.strictObject({
  theorem: text,
  lemma: text,
  /** The steps, in order. */
  argument: textList,
  /** The assumption without which the theorem is false. */
  restriction: text,
  sources: citations,
});
export type ProofArgument = DeepReadonly<z.output<typeof proof>>;

const behavior = z.strictObject({ behavior: text, recovery: text });

/** The failure scenarios that every consensus protocol card covers, in display order. */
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
  /** Messages between replicas per committed operation, e.g. `2(n − 1)`. */
  messageFormula: text,
  latency: text,
  throughput: text,
  availability: text,
});

/** Default timeouts for a LAN, with their sources. */
const timeouts = z.strictObject({
  electionTimeoutMinMs: z.int().min(1).max(60_000),
  electionTimeoutMaxMs: z.int().min(1).max(60_000),
  /** Absent if the leader sends no heartbeats. */
  heartbeatIntervalMs: z.int().min(1).max(60_000).optional(),
  sources: citations,
  note: text,
});
export type ProtocolTimeouts = DeepReadonly<z.output<typeof timeouts>>;

const plainCard = z.strictObject({
  id,
  name: text,
  problem: z.enum(['replication', 'transaction']),
  faultModel: z.enum(['crash', 'byzantine']),
  summary: text,
  /** Nodes needed for f failures, e.g. `n ≥ 2f + 1`. */
  nodesNeeded: text,
  quorum: z.strictObject({ formula: text, intersection: text }),
  /** Named as in the paper. */
  safetyProperties: z.array(z.strictObject({ name: text, statement: text })).min(1),
  proof,
  /** Conditions under which the protocol makes progress. */
  liveness: textList,
  behaviors: behaviors.partial(),
  performance,
  implementations: textList,
  /** Use cases for which the protocol is unsuitable. */
  /** Phrases that complete "not for …". */
  notFor: z.array(text),
  references: z.array(reference),
});

/** A consensus protocol card must cover every scenario and give numeric costs. */
const consensusCard = plainCard.extend({
  problem: z.literal('consensus'),
  behaviors,
  timeouts,
  performance: performance.extend({
    /** The message formula as quadratic·n² + linear·n + constant. */
    messageTerms: z.strictObject({ quadratic: z.int(), linear: z.int(), constant: z.int() }),
    /** Round trips between replicas until an operation commits; half a round trip is one message delay. */
    roundTripsPerCommit: z.number().positive(),
  }),
});
export type ConsensusCard = DeepReadonly<z.output<typeof consensusCard>>;

export const protocolCard = z.discriminatedUnion('problem', [plainCard, consensusCard]);
export type ProtocolCard = DeepReadonly<z.output<typeof protocolCard>>;

export const failureMode = z.strictObject({
  id,
  name: text,
  symptoms: textList,
  causes: textList,
  resolutions: textList,
  /** Steps in order. */
  recovery: textList,
  references: z.array(reference).min(1),
});
export type FailureMode = DeepReadonly<z.output<typeof failureMode>>;

export const glossaryEntry = z.strictObject({
  term: text,
  definition: text,
  references: z.array(reference).min(1).optional(),
});
export type GlossaryEntry = DeepReadonly<z.output<typeof glossaryEntry>>;
