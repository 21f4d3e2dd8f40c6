/**
 * The verdict of a check, with its evidence. The summary, the JSON, the HTML page, JUnit and the exit code are all
 * rendered from this one value.
 *
 * Only the functions in this file can construct a `Verdict`. `holdsIfExercised` is the only way to `holds`: it takes
 * counts of what was exercised and the checker's requirements, and returns `unknown` if the check was vacuous.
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

interface Evidence {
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

const SOMETHING_EXERCISED = {
  missing: 'Nothing was exercised',
  remedy: 'supply input that gives the check something to examine',
};

/**
 * The verdict of a check that finished without finding a violation: `holds` if every requirement is met, otherwise
 * `unknown` with one sentence for each unmet requirement, in the order given.
 */
export function holdsIfExercised(
  evidence: Evidence & { readonly requires: readonly [Requirement, ...Requirement[]] },
): Verdict {
  const unmet: Omit<Requirement, 'isMet'>[] = evidence.requires.filter(({ isMet }) => !isMet);
  if (unmet.length === 0 && !isAnythingExercised(evidence.exercised)) unmet.push(SOMETHING_EXERCISED);
  if (unmet.length === 0) return construct('holds', evidence);
  return unknown({ ...evidence, summary: unmet.map(({ missing, remedy }) => `${missing}: ${remedy}.`).join(' ') });
}

export function violated(evidence: Evidence): Verdict {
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

function construct(verdict: VerdictStatus, { summary, basis, exercised }: Evidence): Verdict {
  return { summary, verdict, basis, exercised } as Verdict;
}
