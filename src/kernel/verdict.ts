/**
 * The verdict of a check, with its evidence. The summary, the JSON, the HTML page, JUnit and the exit code are all
 * rendered from this one value.
 *
 * Only the functions in this file can construct a `Verdict`. `holdsIfExercised` is the only way to `holds`: it takes
 * counts of what was exercised, the checker's requirements and the input that was not used. It returns `unknown` if
 * the check was vacuous, or if unused input could have changed the result.
 */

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
  readonly missing: string;
  /** An imperative clause without a trailing period, e.g. "check that the client can write". */
  readonly remedy: string;
}

/**
 * Input that a check received and did not use as given: an unread line, a damaged or unknown field, a hook that never
 * ran, a rule that matched nothing, an empty log. It withholds `holds` unless the reader can say why it is harmless.
 */
export type UnusedInput = {
  /** A capitalized clause without a trailing period, e.g. "Line 4 of topics.txt was not read". */
  readonly what: string;
} & (
  | {
      /** An imperative clause without a trailing period, e.g. "pass the output without line wrapping". */
      readonly remedy: string;
    }
  | {
      /** A clause that says why the input cannot change the verdict, e.g. "it repeats line 3". */
      readonly harmlessBecause: string;
    }
);

export interface Evidence {
  /** One to three sentences. For `holds`, they state the property that holds. */
  readonly summary: string;
  /** For `unknown`, the method that was attempted. */
  readonly basis: Basis;
  readonly exercised: Exercised;
}

declare const constructed: unique symbol;

// The brand repeats the status, so `{ ...verdict, verdict: 'holds' }` does not type-check.
type Constructed<Status extends VerdictStatus> = Evidence & {
  readonly verdict: Status;
  readonly [constructed]: Status;
};

/** The leading fields of a tool result; spread the value into the report. */
export type Verdict = Constructed<'holds'> | Constructed<'violated'> | Constructed<'unknown'>;

/** `Report` with its verdict fields replaced by a constructed `Verdict`. */
export type WithVerdict<Report> = Omit<Report, keyof Evidence | 'verdict'> & Verdict;

/** The report of a tool that gives a verdict for some calls only. */
export type WithOptionalVerdict<Report> = WithVerdict<Report> | (Report & { readonly verdict?: undefined });

const NOTHING_EXERCISED = 'Nothing was exercised: supply input that gives the check something to examine.';

interface PassedCheck extends Evidence {
  readonly requires: readonly [Requirement, ...Requirement[]];
  /** Every part of the input that was not used as given. It is empty only if the check can drop or replace nothing. */
  readonly unused: readonly UnusedInput[];
}

/**
 * The verdict of a check that finished without finding a violation: `holds` if every requirement is met and all unused
 * input is harmless. Otherwise it is `unknown`, with one sentence for each reason. Unused input comes first, because it
 * is often why a requirement is not met.
 */
export function holdsIfExercised(check: PassedCheck): Verdict {
  const reasons = [
    ...check.unused.filter((input) => 'remedy' in input).map(describeUnused),
    ...check.requires.filter(({ isMet }) => !isMet).map(({ missing, remedy }) => `${missing}: ${remedy}.`),
  ];
  if (reasons.length === 0 && !isAnythingExercised(check.exercised)) reasons.push(NOTHING_EXERCISED);
  const verdict = reasons.length === 0 ? construct('holds', check) : unknown({ ...check, summary: reasons.join(' ') });
  return withNotes(verdict, check.unused.filter((input) => 'harmlessBecause' in input).map(describeUnused));
}

/** One sentence, for the summary of any result. */
export function describeUnused(input: UnusedInput): string {
  return `${input.what}: ${'remedy' in input ? input.remedy : input.harmlessBecause}.`;
}

export function violated(evidence: Evidence): Constructed<'violated'> {
  return construct('violated', evidence);
}

/** The verdict of a check that could not finish. The summary begins with the reason. */
export function unknown(evidence: Evidence): Verdict {
  return construct('unknown', evidence);
}

/** Appends sentences to the summary, such as the name of an argument that had no effect. */
export function withNotes<Report extends { readonly summary: string }>(
  report: Report,
  notes: readonly string[],
): Report {
  return { ...report, summary: [report.summary, ...notes].filter((sentence) => sentence !== '').join(' ') };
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
  { summary, basis, exercised }: Evidence,
): Constructed<Status> {
  return { summary, verdict, basis, exercised } as Constructed<Status>;
}
