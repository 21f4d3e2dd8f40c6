/**
 * Sorts the sentences of a solution. One that `solve_problem` writes for the same problem holds; one that differs from
 * such a sentence only in a number or a "not" is false; one that a claim puts into fields is judged there. No others
 * are read: what they say was not checked.
 *
 * Rounded numbers match. Timeouts and retries are a free choice and have their own checks.
 */
import { attempt } from '../../../src/kernel/failure.ts';
import type { ProposedSolution } from '../../../src/runtime/schemas/solution.ts';
import type { Work } from '../solution/plan.ts';
import { solve } from '../solve.ts';
import type { Check, ReviewSetting } from './check.ts';
import { productFact } from './products.ts';
import { isKnownProtocol } from './protocol-names.ts';
import { mustAgree } from './setting.ts';
import { type ClaimedText, textsOf } from './texts.ts';

export interface SortedSentences {
  readonly checks: readonly Check[];
  readonly unread: readonly ClaimedText[];
}

export function sortSentences(solution: ProposedSolution, setting: ReviewSetting, work: Work): SortedSentences {
  const citesRuns = solution.evidence?.some(({ run }) => run !== undefined) === true;
  const sorted = compare(solution, setting, { ...work, isBrief: !citesRuns });
  // Simulations are repeated only for an answer of `solve_problem`, which has figures in common with the brief one. A
  // shorter time limit gives other figures, so those refute nothing.
  const isOurs = sorted.checks.some(({ refutation }) => refutation === undefined);
  if (citesRuns || sorted.unread.length === 0 || !isOurs) return sorted;
  const { checks, unread } = compare(solution, setting, work);
  const open = new Set([
    ...unread.map(({ text }) => text),
    ...checks.flatMap(({ claim, refutation }) => (refutation === undefined ? [] : claim)),
  ]);
  return { ...sorted, unread: sorted.unread.filter(({ text }) => open.has(text)) };
}

function compare(solution: ProposedSolution, setting: ReviewSetting, work: Work): SortedSentences {
  const { problem, settings } = setting;
  const solved = attempt(() => solve(problem, work));
  const isSolved = solved.ok && work.budget.exhausted === undefined;
  const own = isSolved ? passagesOf(solved.value.solution as ProposedSolution) : [];
  const chosen = new Set(
    Object.entries(settings).flatMap(([meaning, { value }]) => (meaning.endsWith('Ms') ? [value] : [])),
  );
  const inFields = (solution.claims ?? []).flatMap(({ text }) => text ?? []);
  const sorted = passagesOf(solution).flatMap(({ key, path, sentences }) => {
    const recomputed = own.filter((passage) => passage.key === key).flatMap((passage) => passage.sentences);
    // A sentence that occurs in both needs no other counterpart.
    const left = recomputed.filter((sentence) => !sentences.includes(sentence));
    return sentences.map((claim): SortedSentences => {
      if (recomputed.includes(claim)) {
        return { checks: /\d/.test(claim) ? [{ path, claim, refutation: undefined }] : [], unread: [] };
      }
      const computed = left.find((each) => contradicts(claim, each, chosen));
      if (computed === undefined) {
        return { checks: [], unread: inFields.some((text) => text.includes(claim)) ? [] : [{ path, text: claim }] };
      }
      const refutation = { computed, evidence: 'solve_problem on the same problem' };
      return { checks: [{ path, claim, refutation }], unread: [] };
    });
  });
  return {
    checks: sorted.flatMap(({ checks }) => checks),
    unread: [
      ...unknownProtocol(solution, setting, isSolved ? solved.value.solution.protocol : undefined),
      ...unknownSettings(solution, settings, isSolved ? solved.value.solution.configuration : {}),
      ...sorted.flatMap(({ unread }) => unread),
    ],
  };
}

function unknownProtocol(
  { protocol }: ProposedSolution,
  { problem, nodes, isIndependent }: ReviewSetting,
  own: string | undefined,
): ClaimedText[] {
  const product = productFact('linearizable', protocol, problem, nodes);
  // What a product gives by its defaults says nothing of settings that are not known.
  const isOpen =
    protocol !== own && product?.decides === false && !product.holds && mustAgree(problem) && !isIndependent;
  const isKnown = protocol === own || product !== undefined || isKnownProtocol(protocol);
  return isKnown && !isOpen ? [] : [{ path: 'protocol', text: protocol }];
}

function unknownSettings(
  { configuration = {} }: ProposedSolution,
  settings: ReviewSetting['settings'],
  own: Readonly<Record<string, unknown>>,
): ClaimedText[] {
  const read = new Set(Object.values(settings).map(({ path }) => path));
  return Object.entries(configuration).flatMap(([name, value]) => {
    const members = typeof value === 'object' ? Object.entries(value) : [['', value] as const];
    return members.flatMap(([member, each]) => {
      const path = `configuration.${name}${member === '' ? '' : `.${member}`}`;
      return read.has(path) || value === own[name] ? [] : [{ path, text: String(each) }];
    });
  });
}

interface Passage {
  readonly path: string;
  /** What it is about, since scenarios and evidence may come in another order. */
  readonly key: string;
  readonly sentences: readonly string[];
}

const SENTENCE_END = /(?<=[.!?;])\s+|\n+/;
const SAYS_SOMETHING = /[\p{L}\d]/u;

function passagesOf(solution: ProposedSolution): Passage[] {
  const texts = textsOf(solution).map(({ path, text }) => ({ path, key: keyOf(path, solution), text }));
  const evidence = (solution.evidence ?? []).flatMap(({ claim, method, result }, index) => [
    { path: `evidence[${index}].claim`, key: `claim of ${method}`, text: claim },
    { path: `evidence[${index}].result`, key: `result of ${method}`, text: result },
  ]);
  return [...texts, ...evidence].map(({ path, key, text }) => ({
    path,
    key,
    sentences: text.split(SENTENCE_END).filter((sentence) => SAYS_SOMETHING.test(sentence)),
  }));
}

function keyOf(
  path: string,
  { failure_scenarios: scenarios, alternatives = [], checklist = [] }: ProposedSolution,
): string {
  const index = Number(/\[(\d+)\]/.exec(path)?.[1] ?? 0);
  if (path.startsWith('failure_scenarios')) return `${scenarios[index]?.scenario} ${path.split('.')[1]}`;
  if (path.startsWith('alternatives')) return `instead of ${alternatives[index]?.protocol}`;
  return path.startsWith('checklist') ? `item ${checklist[index]?.item}` : path;
}

/** Two sentences with this share of common words are assumed to say the same thing. */
const LIKENESS_MIN = 0.8;
const WORD = /\d+(?:\.\d+)?|[\p{L}’']+|[^\s\p{L}\d]/gu;
const NUMBER = /^\d/;
/** Words that reverse the meaning of a sentence. */
const TURNS = new Set(
  (
    "not no never cannot can't doesn't without nothing none nobody only all every any both neither " +
    'continues continue stops stop accepts accept rejects refuses blocks at least most more fewer before after = ≠ < > ≤ ≥'
  ).split(' '),
);

function contradicts(claimed: string, recomputed: string, chosen: ReadonlySet<number>): boolean {
  const ours = wordsOf(recomputed);
  const theirs = wordsOf(claimed);
  if (likeness(ours.words, theirs.words) < LIKENESS_MIN) return false;
  const isAboutTime = theirs.words.includes('ms');
  const isOtherNumber =
    ours.numbers.length === theirs.numbers.length &&
    ours.numbers.some((number, index) => {
      const other = theirs.numbers[index] ?? number;
      return !isRounded(other, number) && !(isAboutTime && chosen.has(Number(other)));
    });
  return isOtherNumber || turnsOf(ours.words) !== turnsOf(theirs.words);
}

function wordsOf(sentence: string): { readonly words: readonly string[]; readonly numbers: readonly string[] } {
  const all = sentence.toLowerCase().match(WORD) ?? [];
  return { words: all.filter((word) => !NUMBER.test(word)), numbers: all.filter((word) => NUMBER.test(word)) };
}

/** Dice's coefficient over words, with repetitions. */
function likeness(one: readonly string[], other: readonly string[]): number {
  const left = [...other];
  const common = one.filter((word) => {
    const place = left.indexOf(word);
    if (place >= 0) left.splice(place, 1);
    return place >= 0;
  }).length;
  return one.length + other.length === 0 ? 1 : (2 * common) / (one.length + other.length);
}

function turnsOf(words: readonly string[]): string {
  return words.filter((word) => TURNS.has(word)).join(' ');
}

/** Whether `given` is `exact` with fewer digits. */
function isRounded(given: string, exact: string): boolean {
  const decimals = given.split('.')[1]?.length ?? 0;
  const scale = 10 ** decimals;
  const value = Number(exact);
  return Number(given) === Math.round(value * scale) / scale || Number(given) === Math.floor(value * scale) / scale;
}
