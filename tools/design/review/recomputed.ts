/**
 * Classifies the sentences of a solution. A sentence that `solve_problem` generates for the same problem holds. A
 * sentence that differs from a generated sentence only in a number or a negation is false. A sentence quoted by a
 * structured claim is checked through that claim. All other sentences are reported as unchecked.
 *
 * Rounded numbers match. Timeouts and retries are design choices and have their own checks.
 */

import { canonicalJson } from '../../../src/kernel/canonical-json.ts';
import { attempt } from '../../../src/kernel/failure.ts';
import type { ProposedSolution } from '../../../src/runtime/schemas/solution.ts';
import type { Problem } from '../problem.ts';
import type { SolveContext } from '../solution/plan.ts';
import { solve } from '../solve.ts';
import type { Check, ReviewContext } from './check.ts';
import { mustAgree } from './context.ts';
import { productFact } from './products.ts';
import { affirmedProtocol, isKnownProtocol } from './protocol-names.ts';
import { type ClaimedText, textsOf } from './texts.ts';

export interface ClassifiedSentences {
  readonly checks: readonly Check[];
  readonly unread: readonly ClaimedText[];
}

/** `problem` is the one that was solved. That of the context has the settings and the placement of the solution. */
export function classifySentences(
  problem: Problem,
  solution: ProposedSolution,
  context: ReviewContext,
  solveContext: SolveContext,
): ClassifiedSentences {
  const citesRuns = solution.evidence?.some(({ run }) => run !== undefined) === true;
  const classified = compare(problem, solution, context, { ...solveContext, isBrief: !citesRuns });
  // Rerun the simulations only for output of `solve_problem`, recognized by figures that match the brief solution.
  // Simulation figures depend on the time limit, so a mismatch does not refute a claim.
  const isGenerated = classified.checks.some(({ refutation }) => refutation === undefined);
  if (citesRuns || classified.unread.length === 0 || !isGenerated) return classified;
  const { checks, unread } = compare(problem, solution, context, solveContext);
  const unconfirmed = new Set([
    ...unread.map(({ text }) => text),
    ...checks.flatMap(({ claim, refutation }) => (refutation === undefined ? [] : claim)),
  ]);
  return { ...classified, unread: classified.unread.filter(({ text }) => unconfirmed.has(text)) };
}

function compare(
  problem: Problem,
  solution: ProposedSolution,
  context: ReviewContext,
  solveContext: SolveContext,
): ClassifiedSentences {
  const { settings } = context;
  const solved = attempt(() => solve(problem, solveContext));
  const isSolved = solved.ok && solveContext.budget.exhausted === undefined;
  const generated = isSolved ? passagesOf(solved.value.solution as ProposedSolution) : [];
  const configuredMs = new Set(
    Object.entries(settings).flatMap(([key, { value }]) => (key.endsWith('Ms') ? [value] : [])),
  );
  const quoted = [...(solution.claims ?? []).flatMap(({ text }) => text ?? []), ...(problem.readingNotes ?? [])];
  const classified = passagesOf(solution).flatMap(({ key, path, sentences }) => {
    const recomputed = generated.filter((passage) => passage.key === key).flatMap((passage) => passage.sentences);
    // An exact match is not also compared with other sentences.
    const unmatched = recomputed.filter((sentence) => !sentences.includes(sentence));
    return sentences.map((claim): ClassifiedSentences => {
      if (recomputed.includes(claim)) {
        return { checks: /\d/.test(claim) ? [{ path, claim, refutation: undefined }] : [], unread: [] };
      }
      const computed = unmatched.find((each) => contradicts(claim, each, configuredMs));
      if (computed === undefined) {
        const isClaim = !quoted.some((text) => text.includes(claim));
        return { checks: [], unread: isClaim ? [{ path, text: claim }] : [] };
      }
      const refutation = { computed, evidence: 'solve_problem on the same problem' };
      return { checks: [{ path, claim, refutation }], unread: [] };
    });
  });
  return {
    checks: classified.flatMap(({ checks }) => checks),
    unread: [
      ...unknownProtocol(solution, context, isSolved ? solved.value.solution.protocol : undefined),
      ...unknownSettings(solution, settings, (isSolved ? solved.value.solution.configuration : undefined) ?? {}),
      ...otherFigures(solution, isSolved ? solved.value.solution : {}),
      ...classified.flatMap(({ unread }) => unread),
    ],
  };
}

function unknownProtocol(
  { protocol }: ProposedSolution,
  { problem, nodes, isIndependent }: ReviewContext,
  generated: string | undefined,
): ClaimedText[] {
  const product = productFact('linearizable', affirmedProtocol(protocol), problem, nodes);
  // A product's default behavior is inconclusive if its actual settings are unknown.
  const isInconclusive =
    protocol !== generated && product?.isDecisive === false && !product.holds && mustAgree(problem) && !isIndependent;
  const isKnown = protocol === generated || product !== undefined || isKnownProtocol(affirmedProtocol(protocol));
  return isKnown && !isInconclusive ? [] : [{ path: 'protocol', text: protocol }];
}

/** The fields that hold only if `solve_problem` gives the same figures. */
const COMPUTED_FIELDS = ['write_outage', 'write_path', 'nearest_designs'] as const;

function otherFigures(
  solution: ProposedSolution,
  generated: Partial<Record<(typeof COMPUTED_FIELDS)[number], unknown>>,
): ClaimedText[] {
  return COMPUTED_FIELDS.filter(
    (path) => solution[path] !== undefined && canonicalJson(solution[path]) !== canonicalJson(generated[path] ?? {}),
  ).map((path) => ({ path, text: 'it differs from what solve_problem gives' }));
}

function unknownSettings(
  { configuration = {} }: ProposedSolution,
  settings: ReviewContext['settings'],
  generated: Readonly<Record<string, unknown>>,
): ClaimedText[] {
  const checkedPaths = new Set(['configuration.leader_site', ...Object.values(settings).map(({ path }) => path)]);
  return Object.entries(configuration).flatMap(([name, value]) => {
    const fields = typeof value === 'object' ? Object.entries(value) : [['', value] as const];
    return fields.flatMap(([field, each]) => {
      const path = `configuration.${name}${field === '' ? '' : `.${field}`}`;
      const expected =
        field === '' ? generated[name] : (generated[name] as Record<string, unknown> | undefined)?.[field];
      // The check of a retry policy does not compare it with the product's outage.
      const isChecked = checkedPaths.has(path) && !(name === 'retry' && 'outage_ms' in generated);
      return isChecked || each === expected ? [] : [{ path, text: String(each) }];
    });
  });
}

interface Passage {
  readonly path: string;
  /** Identifies the subject, since scenarios and evidence may be in a different order. */
  readonly key: string;
  readonly sentences: readonly string[];
}

const SENTENCE_END = /(?<=[.!?;])\s+|\n+/;
const HAS_CONTENT = /[\p{L}\d]/u;

function passagesOf(solution: ProposedSolution): Passage[] {
  const texts = textsOf(solution).map(({ path, text }) => ({ path, key: keyOf(path, solution), text }));
  const evidence = (solution.evidence ?? []).flatMap(({ claim, method, result }, index) => [
    { path: `evidence[${index}].claim`, key: `claim of ${method}`, text: claim },
    { path: `evidence[${index}].result`, key: `result of ${method}`, text: result },
  ]);
  return [...texts, ...evidence].map(({ path, key, text }) => ({
    path,
    key,
    sentences: text.split(SENTENCE_END).filter((sentence) => HAS_CONTENT.test(sentence)),
  }));
}

function keyOf(
  path: string,
  { failure_scenarios: scenarios, alternatives = [], checklist = [] }: ProposedSolution,
): string {
  const index = Number(/\[(\d+)\]/.exec(path)?.[1] ?? 0);
  // A sentence moves from the summary to the assumptions if the summary has no room for it.
  if (path.startsWith('assumptions')) return 'summary';
  if (path.startsWith('failure_scenarios')) return `${scenarios[index]?.scenario} ${path.split('.')[1]}`;
  if (path.startsWith('alternatives')) return `instead of ${alternatives[index]?.protocol}`;
  return path.startsWith('checklist') ? `item ${checklist[index]?.item}` : path;
}

/** Two sentences with at least this similarity are assumed to make the same statement. */
const SIMILARITY_MIN = 0.8;
const WORD = /\d+(?:\.\d+)?|[\p{L}’']+|[^\s\p{L}\d]/gu;
const NUMBER = /^\d/;
/** Words that reverse the meaning of a sentence. */
const POLARITY_WORDS = new Set(
  (
    "not no never cannot can't doesn't without nothing none nobody only all every any both neither " +
    'continues continue stops stop accepts accept rejects refuses blocks at least most more fewer before after = ≠ < > ≤ ≥'
  ).split(' '),
);

function contradicts(claimed: string, recomputed: string, configuredMs: ReadonlySet<number>): boolean {
  const expected = wordsOf(recomputed);
  const actual = wordsOf(claimed);
  if (similarity(expected.words, actual.words) < SIMILARITY_MIN) return false;
  const isAboutTime = actual.words.includes('ms');
  const hasDifferentNumber =
    expected.numbers.length === actual.numbers.length &&
    expected.numbers.some((number, index) => {
      const other = actual.numbers[index] ?? number;
      return !isRounded(other, number) && !(isAboutTime && configuredMs.has(Number(other)));
    });
  return hasDifferentNumber || polarityOf(expected.words) !== polarityOf(actual.words);
}

function wordsOf(sentence: string): { readonly words: readonly string[]; readonly numbers: readonly string[] } {
  const all = sentence.toLowerCase().match(WORD) ?? [];
  return { words: all.filter((word) => !NUMBER.test(word)), numbers: all.filter((word) => NUMBER.test(word)) };
}

/** Dice's coefficient over words, with repetitions. */
function similarity(words: readonly string[], other: readonly string[]): number {
  const unmatched = [...other];
  const common = words.filter((word) => {
    const index = unmatched.indexOf(word);
    if (index >= 0) unmatched.splice(index, 1);
    return index >= 0;
  }).length;
  return words.length + other.length === 0 ? 1 : (2 * common) / (words.length + other.length);
}

function polarityOf(words: readonly string[]): string {
  return words.filter((word) => POLARITY_WORDS.has(word)).join(' ');
}

/** Whether `claimedNumber` is `exact` rounded or truncated to fewer digits. */
function isRounded(claimedNumber: string, exact: string): boolean {
  const decimals = claimedNumber.split('.')[1]?.length ?? 0;
  const scale = 10 ** decimals;
  const value = Number(exact);
  return (
    Number(claimedNumber) === Math.round(value * scale) / scale ||
    Number(claimedNumber) === Math.floor(value * scale) / scale
  );
}
