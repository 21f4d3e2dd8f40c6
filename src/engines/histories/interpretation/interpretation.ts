/**
 * Normalizes the conventions of a recording: the case of function names, keys inside arguments, numbers as strings, and
 * replies that signal success or failure. The conventions are inferred once from a sample and then applied to each
 * operation, so this also works for histories that do not fit in memory.
 *
 * Ambiguous replies get the default interpretation. The alternatives are returned too, so that the caller can test
 * whether any of them changes the verdict.
 */
import type { Operation, Outcome, Remark } from '../history.ts';
import { normalizeFunctionName } from './function-names.ts';
import { keyedArguments } from './keyed-arguments.ts';
import { normalizeNumbers } from './normalize-numbers.ts';
import { IDENTITY, inferReplyConventions, type ReplyConvention, type ReplyConventions } from './replies.ts';

type Normalizer = (operation: Operation) => Operation;

export interface Interpretation {
  /** Undefined if no operation needs normalizing. */
  readonly normalize: Normalizer | undefined;
  readonly assumptions: readonly string[];
  readonly remarks: readonly Remark[];
  readonly alternatives: readonly AlternativeInterpretation[];
}

export interface AlternativeInterpretation {
  readonly normalize: Normalizer;
  readonly line: number;
  /** The assumption of this interpretation, and that of the default interpretation. */
  readonly description: string;
  readonly defaultDescription: string;
  /** The `map` entries that select this interpretation and the default. */
  readonly entry: string;
  readonly defaultEntry: string;
}

export function inferInterpretation(
  operations: readonly Operation[],
  overrides: ReadonlyMap<string, Outcome> = new Map(),
): Interpretation {
  const steps: Normalizer[] = [];
  let sample = operations;
  const add = (step: Normalizer | undefined): void => {
    if (step === undefined) return;
    steps.push(step);
    sample = sample.map(step);
  };
  if (operations.some(({ f }) => normalizeFunctionName(f) !== f))
    add((operation) => ({ ...operation, f: normalizeFunctionName(operation.f) }));
  const numbers = normalizeNumbers(sample);
  add(numbers?.normalize);
  add(keyedArguments(sample));
  const replies = inferReplyConventions(sample, overrides);
  const compose = (chosen: ReadonlyMap<string, ReplyConvention>): Normalizer | undefined => {
    const isNeeded = [...chosen.values()].some((convention) => convention !== IDENTITY);
    const all = isNeeded ? [...steps, applyConventions(chosen)] : steps;
    return all.length === 0 ? undefined : (operation) => all.reduce((current, step) => step(current), operation);
  };
  const defaults = new Map(replies.map(({ f, conventions }) => [f, conventions[0]]));
  return {
    normalize: compose(defaults),
    assumptions: replies.flatMap(({ conventions: [{ description }] }) => description ?? []),
    remarks: numbers?.remarks ?? [],
    alternatives: alternativeEntries(replies).map(({ group, convention }) => {
      // A reply has the same meaning for every function.
      const chosen = new Map(defaults);
      for (const { f, conventions } of replies) {
        const same = conventions.find(({ entry }) => entry === convention.entry);
        if (same !== undefined) chosen.set(f, same);
      }
      return { ...describeAlternative(group, convention), normalize: compose(chosen) ?? ((operation) => operation) };
    }),
  };
}

/** The distinct `map` entries that select a non-default convention. */
function alternativeEntries(
  replies: readonly ReplyConventions[],
): { readonly group: ReplyConventions; readonly convention: ReplyConvention }[] {
  const all = replies.flatMap((group) => group.conventions.slice(1).map((convention) => ({ group, convention })));
  return all.filter(
    ({ convention }, index) => all.findIndex((each) => each.convention.entry === convention.entry) === index,
  );
}

function applyConventions(chosen: ReadonlyMap<string, ReplyConvention>): Normalizer {
  return (operation) => {
    if (operation.outcome !== 'ok') return operation;
    return chosen.get(operation.f)?.normalize(operation) ?? operation;
  };
}

function describeAlternative(
  { f, line, conventions: [defaults] }: ReplyConventions,
  other: ReplyConvention,
): Omit<AlternativeInterpretation, 'normalize'> {
  return {
    line,
    description: other.description ?? `${f} succeeded regardless of its reply`,
    defaultDescription: defaults.description ?? `${f} succeeded regardless of its reply`,
    entry: other.entry ?? '',
    defaultEntry: defaults.entry ?? '',
  };
}
