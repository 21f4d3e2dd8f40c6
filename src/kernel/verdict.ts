/**
 * The verdict of a check, with its evidence. The summary, the JSON, the HTML page, JUnit and the exit code are all
 * rendered from this one value.
 *
 * Only the functions in this file can construct a `Verdict`. `holdsIfExercised` is the only way to `holds`: it takes
 * counts of what was exercised, the checker's requirements and the input that was not used. It returns `unknown` if
 * the check was vacuous, or if unused input could have changed the result.
 */

import { type Additions, type Answer, type IgnoredInput, mergeAdditions } from './answer.ts';
import { type Text, text } from './text.ts';

export const VERDICT_STATUSES = ['holds', 'violated', 'unknown'] as const;

/** The status alone, for individual properties and for results inside an engine. */
export type VerdictStatus = (typeof VERDICT_STATUSES)[number];

/**
 * The method behind a verdict, from strongest to weakest:
 *
 * - `proof`: a theorem, a certificate or an exact computation.
 * - `exhaustive`: every case within the stated bounds.
 * - `sampled`: some of the possible runs.
 * - `observed`: a recording of what a real system did.
 */
export const BASES = ['proof', 'exhaustive', 'sampled', 'observed'] as const;
export type Basis = (typeof BASES)[number];

/** Counts of what a check exercised, by snake_case name, e.g. `{ states: 349, properties: 2 }`. */
export type Exercised = Readonly<Record<string, number>>;

/** A condition that must be met for "no violation found" to be meaningful. */
export interface Requirement {
  readonly isMet: boolean;
  /** A capitalized clause without a trailing period, e.g. "No write was acknowledged". */
  readonly missing: Text;
  /** An imperative clause without a trailing period, e.g. "check that the client can write". */
  readonly remedy: Text;
}

/**
 * Input that a check received and did not use as given: an unread line, a damaged or unknown field, a hook that never
 * ran, a rule that matched nothing, an empty log. It withholds `holds` unless the reader can say why it is harmless.
 */
export type UnusedInput =
  | IgnoredInput
  | {
      /** A capitalized clause without a trailing period, e.g. "Line 4 of topics.txt was not read". */
      readonly what: Text;
      /** An imperative clause without a trailing period, e.g. "pass the output without line wrapping". */
      readonly remedy: Text;
    };

export interface Coverage {
  /** For `unknown`, the method that was attempted. */
  readonly basis: Basis;
  readonly exercised: Exercised;
}

/** For `holds`, the outcome states the property that holds. */
export type Evidence = Answer & Coverage;

declare const constructed: unique symbol;

// The brand repeats the status, so `{ ...verdict, verdict: 'holds' }` does not type-check.
type Constructed<Status extends VerdictStatus> = Coverage & {
  readonly answer: Answer;
  readonly verdict: Status;
  readonly [constructed]: Status;
};

/** The leading fields of a tool result; spread the value into the report. */
export type Verdict = Constructed<'holds'> | Constructed<'violated'> | Constructed<'unknown'>;

/** A result as a tool returns it: the registry renders `answer` as the three fields of text. */
export type Answered<Report> = Omit<Report, 'summary' | 'assumptions' | 'next_steps'> & { readonly answer: Answer };

/** `Report` with its answer and its verdict fields replaced by a constructed `Verdict`. */
export type WithVerdict<Report> = Omit<Answered<Report>, keyof Coverage | 'verdict'> & Verdict;

/** The report of a tool that gives a verdict for some calls only. */
export type WithOptionalVerdict<Report> = WithVerdict<Report> | (Answered<Report> & { readonly verdict?: undefined });

const NOTHING_EXERCISED = 'Nothing was exercised: supply input that gives the check something to examine.';

interface PassedCheck extends Answer, Coverage {
  readonly requires: readonly [Requirement, ...Requirement[]];
  /** Every part of the input that was not used as given. It is empty only if the check can drop or replace nothing. */
  readonly unused: readonly UnusedInput[];
}

/**
 * The verdict of a check that finished without finding a violation: `holds` if every requirement is met and all unused
 * input is harmless. Otherwise it is `unknown`, with one sentence for each reason. Unused input comes first, because it
 * is often why a requirement is not met.
 */
export function holdsIfExercised({ requires, unused, ...evidence }: PassedCheck): Verdict {
  const unmet = requires.filter(({ isMet }) => !isMet).map(({ missing, remedy }) => text`${missing}: ${remedy}.`);
  const { conditions: harmful, ignored } = unusedInputNotes(unused);
  const [outcome, ...conditions] = [...harmful, ...unmet];
  if (outcome === undefined && isAnythingExercised(evidence.exercised))
    return construct('holds', { ...evidence, ...mergeAdditions(evidence, { ignored }) });
  // The facts and the remedy of the check describe a property that holds.
  const notes = mergeAdditions({ conditions }, { ...evidence, facts: [], remedy: undefined }, { ignored });
  return unknown({ ...evidence, ...notes, outcome: outcome ?? NOTHING_EXERCISED });
}

/** Names unused input in the answer of any result. */
export function unusedInputNotes(unused: readonly UnusedInput[]): Additions & { readonly conditions: Text[] } {
  return {
    conditions: unused.flatMap((input) => ('remedy' in input ? [text`${input.what}: ${input.remedy}.`] : [])),
    ignored: unused.filter((input) => 'harmlessBecause' in input),
  };
}

export function violated(evidence: Evidence): Constructed<'violated'> {
  return construct('violated', evidence);
}

/** The verdict of a check that could not finish. The outcome gives the reason. */
export function unknown(evidence: Evidence): Verdict {
  return construct('unknown', evidence);
}

/** The verdict on a question that the model does not cover. The result has no figures. */
export function declined(answer: Answer, basis: Basis = 'proof'): Verdict {
  return unknown({ ...answer, basis, exercised: {} });
}

/** The verdict of a tool that designs or generates something. It is undefined if the result does what was asked. */
export type Shortfall = 'violated' | 'unknown' | undefined;

export function withShortfall(answer: Answer, status: Shortfall, coverage: Coverage): WithOptionalVerdict<object> {
  if (status === undefined) return { answer };
  return (status === 'violated' ? violated : unknown)({ ...answer, ...coverage });
}

/** A combined result is only as strong as its weakest part. */
export function weakestBasis(bases: readonly Basis[]): Basis {
  return BASES.findLast((basis) => bases.includes(basis)) ?? 'observed';
}

export function isAnythingExercised(exercised: Exercised): boolean {
  return Object.values(exercised).some((count) => count > 0);
}

function construct<Status extends VerdictStatus>(
  verdict: Status,
  { basis, exercised, outcome, ...additions }: Evidence,
): Constructed<Status> {
  return { answer: { ...mergeAdditions(additions), outcome }, verdict, basis, exercised } as Constructed<Status>;
}
