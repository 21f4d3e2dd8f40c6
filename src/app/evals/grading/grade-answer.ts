/**
 * Grades an answer mechanically, field by field: numbers within a tolerance, lists as sets, words as words,
 * configurations by the parser that has to accept them. For prose it checks only that the text mentions what it must
 * and repeats no claim known to be false; it cannot say that a text is good.
 */
import { canonicalJson } from '../../../kernel/canonical-json.ts';
import { renderReceived } from '../../../kernel/failure.ts';
import type { AnswerFields, Grading } from '../cases/case-schema.ts';
import { tryRecovery } from '../recovery/try-recovery.ts';
import { trySettings } from '../settings/try-settings.ts';
import { findInAnswer } from './find-in-answer.ts';
import { parseWith } from './real-parsers.ts';

export interface FieldGrade {
  readonly field: string;
  readonly passed: boolean;
  /** Only for a field that did not pass. */
  readonly why?: string;
  /** It may be right: what would have to judge it is not installed. */
  readonly unchecked?: true;
  /** Parts of it that do not count. */
  readonly ignored?: readonly string[];
}

export interface AnswerKey {
  readonly answer: AnswerFields;
  readonly grading: Readonly<Record<string, Grading>>;
}

export function gradeAnswer(
  given: Readonly<Record<string, unknown>>,
  { answer, grading }: AnswerKey,
): Promise<FieldGrade[]> {
  return Promise.all(
    Object.entries(answer).map(async ([field, right]) => ({
      field,
      ...(await gradeField(given[field], right, grading[field] ?? 'exact')),
    })),
  );
}

type Grade = Omit<FieldGrade, 'field'>;
type Behaviour = Extract<Grading, { behaves_in: unknown }>;
type Acceptance = Extract<Grading, { accepted_by: unknown }>;
type Rescue = Extract<Grading, { recovers: unknown }>;
type Comparison = Exclude<Grading, Behaviour | Rescue>;

async function gradeField(given: unknown, right: unknown, how: Grading): Promise<Grade> {
  if (isBehaviour(how)) return gradeSettings(given, how);
  if (isRescue(how)) return gradeRecovery(given, how);
  const why = faultOf(given, right, how);
  if (why !== undefined) return { passed: false, why };
  const missing = typeof how === 'object' && 'accepted_by' in how ? missingParser(given, how) : undefined;
  return missing === undefined ? { passed: true } : { passed: false, unchecked: true, why: missing };
}

function isBehaviour(grading: Grading): grading is Behaviour {
  return typeof grading === 'object' && 'behaves_in' in grading;
}

function isRescue(grading: Grading): grading is Rescue {
  return typeof grading === 'object' && 'recovers' in grading;
}

async function gradeSettings(given: unknown, { behaves_in: program, wishes }: Behaviour): Promise<Grade> {
  if (given === undefined || given === null || given === '') return { passed: false, why: 'no answer' };
  const { complaints, missing, ignored } = await trySettings(program, textOf(given), wishes);
  const rest = ignored.length === 0 ? {} : { ignored };
  if (complaints.length > 0) return { passed: false, why: complaints.join('; '), ...rest };
  return missing === undefined ? { passed: true, ...rest } : { passed: false, unchecked: true, why: missing, ...rest };
}

function gradeRecovery(given: unknown, { outage }: Rescue): Grade {
  if (given === undefined || given === null || given === '') return { passed: false, why: 'no answer' };
  const { complaints, ignored } = tryRecovery(outage, stepsIn(given));
  const rest = ignored.length === 0 ? {} : { ignored };
  return complaints.length === 0 ? { passed: true, ...rest } : { passed: false, why: complaints.join('; '), ...rest };
}

/** As a list, as lines of one text, or with the machine apart: `{"on": ["a"], "command": "…"}`. */
function stepsIn(given: unknown): string[] {
  if (typeof given === 'string') return given.split('\n').filter((line) => line.trim() !== '');
  if (Array.isArray(given)) return given.flatMap(stepsIn);
  const { on, command } = Object(given) as { readonly on?: unknown; readonly command?: unknown };
  return [on].flat().map((machine) => `${String(machine)}: ${String(command)}`);
}

function missingParser(given: unknown, { accepted_by: parser }: Acceptance): string | undefined {
  const parsed = parseWith(parser, textOf(given));
  return 'missing' in parsed ? parsed.missing : undefined;
}

/** A configuration may come as JSON itself, and not as JSON in a string. */
function textOf(given: unknown): string {
  return typeof given === 'string' ? given : JSON.stringify(given);
}

function faultOf(given: unknown, right: unknown, grading: Comparison): string | undefined {
  if (given === undefined || given === null) return right === null && given === null ? undefined : 'no answer';
  if (typeof grading === 'object' && 'map' in grading) return faultOfMap(given, right, grading.map);
  if (typeof grading === 'object' && 'mentions' in grading) return faultOfText(given, grading);
  if (typeof grading === 'object' && 'in_order' in grading) return faultOfOrder(given, grading);
  if (typeof grading === 'object' && 'accepted_by' in grading) return faultOfConfiguration(given, grading);
  return isRight(given, right, grading) ? undefined : `got ${renderReceived(given)}, expected ${renderReceived(right)}`;
}

function faultOfMap(given: unknown, right: unknown, grading: Comparison): string | undefined {
  const expected = right as Readonly<Record<string, unknown>>;
  if (typeof given !== 'object' || Array.isArray(given)) return `got ${renderReceived(given)}, expected a map`;
  const members = given as Readonly<Record<string, unknown>>;
  const strangers = Object.keys(members).filter((key) => !Object.hasOwn(expected, key));
  if (strangers.length > 0) return `${strangers.join(', ')}: not asked for`;
  for (const [key, value] of Object.entries(expected)) {
    const fault = faultOf(members[key], value, grading);
    if (fault !== undefined) return `${key}: ${fault}`;
  }
  return undefined;
}

function isRight(given: unknown, right: unknown, grading: Comparison): boolean {
  if (grading === 'set') return Array.isArray(given) && asSet(given) === asSet(right as readonly unknown[]);
  if (grading === 'verdict') return verdictOf(given) === verdictOf(right);
  if (typeof grading === 'string') return comparable(given) === comparable(right);
  if ('any_of' in grading) return grading.any_of.some((each) => comparable(given) === comparable(each));
  if (typeof given !== 'number' || typeof right !== 'number') return false;
  const difference = Math.abs(given - right);
  return 'abs' in grading ? difference <= grading.abs : 'rel' in grading && difference <= grading.rel * Math.abs(right);
}

/** Duplicates count once, since this is a set. */
function asSet(items: readonly unknown[]): string {
  return canonicalJson([...new Set(items.map(comparable))].sort());
}

/** Neither case nor what joins words matters: "two_phase commit" matches "Two-phase commit". */
function comparable(value: unknown): string {
  const plain = (each: unknown): unknown => (typeof each === 'string' ? plainWords(each) : each);
  return canonicalJson(Array.isArray(value) ? value.map(plain) : plain(value)).toLowerCase();
}

function plainWords(text: string): string {
  return text
    .trim()
    .replace(/[.`*"']+$|^[`*"']+/g, '')
    .replace(/(?<=\p{L})[\s_-]+(?=\p{L})/gu, ' ');
}

const SAME_VERDICTS: Readonly<Record<string, readonly string[]>> = {
  holds: ['holds', 'yes', 'true', 'ok', 'valid'],
  violated: ['violated', 'no', 'false', 'illegal', 'invalid'],
  unknown: ['unknown', 'undecided'],
};

function verdictOf(value: unknown): string {
  const word = String(value).trim().toLowerCase();
  return Object.keys(SAME_VERDICTS).find((verdict) => SAME_VERDICTS[verdict]?.includes(word)) ?? word;
}

function faultOfText(
  given: unknown,
  { mentions, never = [] }: { readonly mentions: readonly string[]; readonly never?: readonly string[] | undefined },
): string | undefined {
  const text = plainText(String(given));
  const missing = mentions.filter((phrase) => !mentionsAny(text, phrase));
  if (missing.length > 0) return `does not mention ${missing.map(renderReceived).join(', ')}`;
  const claimed = never.filter((phrase) => mentionsAny(text, phrase));
  return claimed.length === 0 ? undefined : `claims ${claimed.map(renderReceived).join(', ')}`;
}

/** Steps of a procedure, which must appear in order. */
function faultOfOrder(
  given: unknown,
  { in_order: steps, never }: { readonly in_order: readonly string[]; readonly never?: readonly string[] | undefined },
): string | undefined {
  let rest = plainText(String(given));
  for (const step of steps) {
    const index = indexAfter(rest, step);
    if (index === -1) return `${renderReceived(step)} is missing, or comes too early`;
    rest = rest.slice(index);
  }
  return faultOfText(given, { mentions: [], never });
}

function faultOfConfiguration(given: unknown, { accepted_by: parser, has }: Acceptance): string | undefined {
  const parsed = parseWith(parser, textOf(given));
  if ('refusal' in parsed) return parsed.refusal;
  for (const [place, right] of Object.entries(has)) {
    const found = findInAnswer(parsed.value, place);
    if (canonicalJson(found ?? null) !== canonicalJson(right)) {
      return `${place} is ${renderReceived(found)}, expected ${renderReceived(right)}`;
    }
  }
  return undefined;
}

function mentionsAny(text: string, alternatives: string): boolean {
  return indexAfter(text, alternatives) !== -1;
}

/** Where the first of the phrases ends. Whole words only: "3" is not mentioned by "13", nor by "3.5". */
function indexAfter(text: string, alternatives: string): number {
  const phrases = alternatives.split(' | ').map((phrase) => plainText(phrase).replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'));
  const pattern = new RegExp(`(?<![\\p{L}\\p{N}]|\\d[.,])(?:${phrases.join('|')})(?![\\p{L}\\p{N}]|[.,]\\d)`, 'u');
  const match = pattern.exec(text);
  return match === null ? -1 : match.index + match[0].length;
}

/** Without Markdown, in lower case, with single spaces. */
function plainText(text: string): string {
  return text.toLowerCase().replace(/[*_`]/g, '').replace(/\s+/g, ' ').trim();
}
